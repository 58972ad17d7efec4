// The stacks that a pull request changes, as the jobs of `infra ci` hold them. Paths start at the job's folder.

/** How a stack differs between two checkouts. For its entry and the other settings, `path` is infra.yaml. */
export interface StackDifference {
  readonly kind: 'changed' | 'added' | 'removed' | 'settings' | 'new_stack' | 'removed_stack';
  readonly path: string;
}

export type SelectionReason =
  | StackDifference
  | { readonly kind: 'needs'; readonly stack: string }
  /** `base_fails`: that checkout can't load it. `files_unknown`: another stack's outputs decide which files it reads. */
  | { readonly kind: 'fails' | 'base_fails' | 'files_unknown' };

export interface ComparedStack {
  readonly name: string;
  readonly environment: string | null;
  /** The job would plan it without `--changed-from`. */
  readonly isOfJob: boolean;
  /** Null if it is not selected. */
  readonly reason: SelectionReason | null;
  /** An edit of any of these selects it. So does one of the pipeline's files, which are not listed. */
  readonly files: readonly string[];
  /** Its playbooks and files of variables: those of `files` in which a new comment changes no resource. */
  readonly sources: readonly string[];
  /** The stacks that need it directly. */
  readonly neededBy: readonly string[];
  /** How it differs in the checkout of `--latest`. Null if it does not, or without that flag. */
  readonly atTip: StackDifference | { readonly kind: 'tip_fails' } | null;
  /** A later merge selects it too: it differs at the tip, or needs a stack that does. */
  readonly isCoveredLater: boolean;
}

export interface StackSelection {
  /** The lasting stacks of all environments. Needed stacks and earlier environments come first. */
  readonly stacks: readonly ComparedStack[];
  /** The stacks that only the base has, except those of another job's environment. */
  readonly removed: readonly string[];
}

/** The stacks that the job plans or applies. */
export function selectedForJob({ stacks }: StackSelection): readonly ComparedStack[] {
  return stacks.filter(({ isOfJob, reason }) => isOfJob && reason !== null);
}
