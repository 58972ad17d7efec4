// The stacks that a pull request changes, as the jobs of `infra ci` hold them. Paths start at the job's folder.

import { closureOf } from '../graph.ts';
import type { PlannedBy, Progress } from './stale-digest.ts';

/** How a stack differs between two checkouts. For its entry and the other settings, `path` is infra.yaml. */
export interface StackDifference {
  readonly kind: 'changed' | 'added' | 'removed' | 'settings' | 'new_stack' | 'removed_stack';
  readonly path: string;
}

export type SelectionReason =
  | StackDifference
  | { readonly kind: 'needs'; readonly stack: string }
  /** No stack needed it before `stack`, so it has yet to publish its outputs. */
  | { readonly kind: 'first_reader'; readonly stack: string }
  /** `base_fails`: that checkout can't load it. `files_unknown`: another stack's outputs decide which files it reads. */
  | { readonly kind: 'fails' | 'base_fails' | 'files_unknown' };

export interface StackFiles {
  readonly name: string;
  readonly environment: string | null;
  /** An edit of any of these selects it. So does one of the pipeline's files, which are not listed. */
  readonly files: readonly string[];
  /** Its playbooks, files of variables and modules: those of `files` in which a new comment changes no resource. */
  readonly sources: readonly string[];
  /** The stacks that need it directly. */
  readonly neededBy: readonly string[];
}

export interface ComparedStack extends StackFiles {
  /** The change gives it another environment, which `--rules-from` admits only from the next pull request on. */
  readonly isMoving: boolean;
  /** Another stack's outputs decide which files it reads, so `files` may lack some. */
  readonly hasUnknownFiles: boolean;
  /** The job would plan it without `--changed-from`. */
  readonly isOfJob: boolean;
  /** Null if it is not selected. */
  readonly reason: SelectionReason | null;
  /**
   * How it differs in the checkout of `--latest`. Null if it does not, or without that flag. The pipeline's files count
   * only if the change edits one too.
   */
  readonly atTip: StackDifference | { readonly kind: 'tip_fails' } | null;
  /**
   * How it differs between the base and the checkout of `--latest`, if the change touches it or a stack that it needs.
   * A plan of such a stack would undo another merge.
   */
  readonly behindTip: StackDifference | null;
  /** A later merge's edit of its files or settings, or else of the pipeline, or else of a stack that it needs. */
  readonly changedLater: StackDifference | null;
  /** A later merge's job applies it too. If it is selected for a change of its own, a needed stack's job does not. */
  readonly isCoveredLater: boolean;
}

/** The checkout of `--latest`. */
export interface Tip {
  /** The path of infra.yaml in each checkout. */
  readonly configPath: string;
  readonly stacks: readonly StackFiles[];
}

/** Why an apply job's live plan of `stack` must not run, now that the tip has later merges. */
export type TipConflict = { readonly stack: string } & (
  | { readonly kind: 'declared'; readonly by: string }
  | { readonly kind: 'gained_reader'; readonly gained: readonly string[] }
  | { readonly kind: 'file' | 'pipeline' | 'no_pipeline'; readonly path: string }
  | { readonly kind: 'left_environment'; readonly environment: string }
  /** The step `step` of the stack `by` uses what the plan prunes. */
  | { readonly kind: 'used'; readonly by: string; readonly step: string }
  /** `names` are those of steps, outputs and keys that the plan writes or uses. */
  | { readonly kind: 'edited'; readonly names: readonly string[] }
  | { readonly kind: 'unloaded' }
);

/** The stacks that a new pull request must select to end the conflict. */
export function stacksInConflict(conflict: TipConflict): readonly string[] {
  return 'by' in conflict ? [conflict.stack, conflict.by] : [conflict.stack];
}

/** The signs of why an apply job's live plan is not the reviewed one. */
export interface Mismatch {
  readonly plannedBy: PlannedBy | undefined;
  readonly progress: Progress | null;
  /** The environment variables that the playbooks read. */
  readonly variables: readonly string[];
  /** The live plan's steps that are not done. `work` is the step's change, or `held` or `record`. */
  readonly steps: readonly { readonly address: string; readonly work: string; readonly isChangedOutside: boolean }[];
  /** The last applies of other plans, to the job's stacks and to those that they need. `at` is in milliseconds. */
  readonly applies: readonly { readonly stack: string; readonly isNeeded: boolean; readonly at: number }[];
  /** The stacks for which another plan has published outputs that a stack of the job was not applied with. */
  readonly published: readonly string[];
}

export interface StackSelection {
  /** Null without `--latest`, and if its infra.yaml is not valid. */
  readonly tip: Tip | null;
  /** The lasting stacks of all environments. Needed stacks and earlier environments come first. */
  readonly stacks: readonly ComparedStack[];
  /** The stacks that only the base has, except those of another job's environment. */
  readonly removed: readonly string[];
}

type SelectedStack = ComparedStack & { readonly reason: SelectionReason };

/** The stacks that the job plans or applies. */
export function selectedForJob({ stacks }: StackSelection): readonly SelectedStack[] {
  return stacks.filter((stack): stack is SelectedStack => stack.isOfJob && stack.reason !== null);
}

export function isYamlFile(path: string): boolean {
  return /\.ya?ml$/.test(path);
}

/**
 * A file to touch for each of these stacks. Stacks that read the same file share it, and one that needs another of them
 * gets none, unless it is edited itself. The files are YAML, unless a stack has only JSON.
 */
export function filesSelecting(selection: StackSelection, names: readonly string[]): readonly string[] {
  // A new pull request starts from the tip.
  const known = [...selection.stacks, ...(selection.tip?.stacks ?? [])].filter(({ sources }) => sources.length > 0);
  const byName = new Map(known.map((stack): [string, StackFiles] => [stack.name, stack]));
  const reads = [...byName.values()].flatMap((stack) => stack.files.map((file) => ({ stack, file })));
  const readers = Map.groupBy(reads, ({ file }) => file);
  const edited = new Set(selection.stacks.flatMap(({ reason }) => (reason && 'path' in reason ? reason.path : [])));
  const chosen: string[] = [];
  const wanted = names.flatMap((name) => byName.get(name) ?? []);
  const dependent = closureOf(
    wanted.flatMap(({ neededBy }) => neededBy),
    { get: (name) => byName.get(name)?.neededBy },
  );
  for (const { name, environment, files, sources } of wanted) {
    if (dependent.has(name) && !files.some((file) => edited.has(file))) continue;
    if (chosen.some((file) => files.includes(file))) continue;
    const candidates = (sources.some(isYamlFile) ? sources.filter(isYamlFile) : sources).map((file) => {
      const all = readers.get(file) ?? [];
      return { file, all: all.length, neighbours: all.filter(({ stack }) => stack.environment === environment).length };
    });
    // The other stacks of its environment may be other teams', which are holding a change back.
    candidates.sort((a, b) => a.neighbours - b.neighbours || a.all - b.all);
    const best = candidates.find(({ file }) => edited.has(file)) ?? candidates[0];
    if (best !== undefined) chosen.push(best.file);
  }
  return chosen;
}
