// The request of `infra init --access` to a cloud, and its answer.
import type { Declaration } from '../steps/action-spec.ts';
import type { GuardSpec } from '../steps/step.ts';

/** The values of the bootstrap that decide where access may be granted. */
export interface BootstrapValues {
  readonly file: string;
  /** The pipeline's own project, or its folder on a cloud without projects. */
  readonly project: string;
  readonly logBucket: string | null;
  readonly repositoryId: string;
  readonly organization: string | null;
  readonly previewProject: string | null;
  readonly existingProjects: readonly string[];
  readonly additions: readonly PipelineGrant[];
}

export interface PipelineGrant {
  readonly place: string;
  /** An identity of the bootstrap, such as `plan` or `apply-prod`. */
  readonly identity: string;
  readonly role: string;
}

export const [PLANNER, WATCHER, PREVIEWER] = ['plan', 'watch', 'preview'];

export interface AccessStep {
  readonly declaration: Declaration;
  readonly guard: GuardSpec | null;
  /** False for a read, and for a step that only reports or adopts. */
  readonly mayWrite: boolean;
}

/** The steps of one apply job, or of the previews. */
export interface PipelineEnvironment {
  readonly name: string;
  readonly applier: string;
  readonly steps: readonly AccessStep[];
}

/** One element of a list in the file of values. `keys` lead to the list, and start with the environment. */
export interface AccessEntry {
  readonly keys: readonly string[];
  readonly value: string;
  /** Says what makes a role powerful. */
  readonly mark?: string | undefined;
}

export interface DerivedAccess {
  readonly entries: readonly AccessEntry[];
  /** The grants that steps need, that only the team may add, and that it has not added. */
  readonly proposals: readonly (PipelineGrant & Pick<AccessEntry, 'mark'>)[];
  readonly warnings: readonly string[];
}

export type DeriveAccess = (environments: readonly PipelineEnvironment[], bootstrap: BootstrapValues) => DerivedAccess;

/** A cloud's part in `init --access`. */
export interface PipelineAccess {
  /** The key of a bootstrap's workload that has the pipeline's own project or folder. It tells the bootstrap's cloud. */
  readonly homeKey: string;
  /** The lists of the file of values, each with its line in the file's header. */
  readonly lists: Readonly<Record<string, string>>;
  derivation(): Promise<DeriveAccess>;
}

export function grantsIn(entries: readonly AccessEntry[]): readonly PipelineGrant[] {
  return entries.flatMap(({ keys: [, list, place = '', identity = ''], value: role }) =>
    list === 'grants' ? { place, identity, role } : [],
  );
}

/** A loop's steps are named once. */
export function warningWithSteps(text: string, addresses: readonly string[]): string {
  const steps = new Set(addresses.map((address) => address.replace(/\[[^\]]*\]+/g, '')));
  return `${text} Steps: ${[...steps].sort().join(', ')}.`;
}
