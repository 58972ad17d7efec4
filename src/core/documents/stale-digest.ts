// The things that every refusal of a stale digest tells, in the terminal and on a pull request.

/** The release of infra that made a plan. Null if the stored plan or the comment names none. */
export type PlannedBy = string | null;

/** Empty if the `running` release made the plan, or if nothing tells which one did. */
export function otherReleaseText(plannedBy: PlannedBy | undefined, running: string): string {
  if (plannedBy === undefined || plannedBy === running) return '';
  const maker = plannedBy === null ? 'An earlier release' : `Release ${plannedBy}`;
  return `${maker} of infra made the reviewed plan, and this is ${running}. An upgrade can change a plan's digest.`;
}

/** The digest covers a public variable's value, and only the name of a secret one. Empty without variables. */
export function variableListsText(variables: readonly string[]): string {
  const names = variables.map((name) => `env.${name}`).join(', ');
  return variables.length === 0 ? '' : `The plan and the apply need the same public_env for ${names}.`;
}

/** How far the earlier applies of a plan have got. */
export interface Progress {
  readonly done: number;
  /** The number of its steps that write or record. Null if the plan is not stored. */
  readonly total: number | null;
  /** The addresses of the steps that `--replace` names, and whose old resource is gone. */
  readonly replaced: readonly string[];
}

/** Empty if no apply of the plan has begun. */
export function progressText(progress: Progress | null): string {
  if (progress === null) return '';
  const { done, total } = progress;
  const steps = `${total ?? done} ${(total ?? done) === 1 ? 'step' : 'steps'}`;
  return `An earlier apply of this plan has done ${total === null ? steps : `${done} of its ${steps}`}.`;
}

/** How a live plan differs from what the marks of its comment cover. Each list has addresses. */
export interface Uncovered {
  readonly hasOtherFiles: boolean;
  /** The writes that the review did not show like this. */
  readonly unreviewed: readonly string[];
  /** The writes whose resources a run has recorded since the review. */
  readonly recorded: readonly string[];
  /** The reviewed writes that are neither planned nor done. Null stands for one whose step the job does not know. */
  readonly missing: readonly (string | null)[];
}

/** Why an approval does not cover a plan of another digest. */
export type WhyUncovered = Uncovered | keyof typeof NO_REST;

const NO_REST = {
  no_tip: 'The review showed all that is left to do, but only a job with --latest applies such a rest.',
  no_marks:
    "The job takes the reviewed plan only whole, because git does not track one of its files. The plan job's log has that file.",
} as const;

export function uncoveredText(uncovered: WhyUncovered, list: (names: readonly string[]) => string): string {
  if (typeof uncovered === 'string') return NO_REST[uncovered];
  const { hasOtherFiles, unreviewed, recorded, missing } = uncovered;
  const named = missing.filter((address) => address !== null);
  const unnamed = missing.length - named.length;
  return [
    hasOtherFiles && 'The playbooks, or files that they read, are not the reviewed ones.',
    unreviewed.length > 0 && `The review did not show today's change of ${list(unreviewed)}.`,
    recorded.length > 0 &&
      `Since the review, another run has written ${list(recorded)}. If that is an older merge's job that has failed, run it again, and then this one.`,
    named.length > 0 && `The reviewed change of ${list(named)} is neither planned nor done.`,
    unnamed > 0 && `The playbooks no longer have the steps of ${unnamed} of the reviewed changes.`,
  ]
    .filter(Boolean)
    .join(' ');
}
