// The request of `infra init --access` to a cloud, and its answer.
import type { Declaration } from '../steps/action-spec.ts';
import type { GuardSpec } from '../steps/step.ts';

/** The values of the bootstrap that decide where access may be granted. */
export interface BootstrapValues {
  readonly file: string;
  /** The pipeline's own project. */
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
