import type { DescribedDanger } from '../changes/dangers.ts';
import type { SourcePosition } from '../diagnostics.ts';
import type { Json } from '../values/value.ts';

/** Why `adopt --write` can't write a live value into the playbook. */
export const EDIT_OBSTACLES = ['secret', 'template', 'shared', 'not_in_your_files', 'not_written', 'pending'] as const;
export type EditObstacle = (typeof EDIT_OBSTACLES)[number];

/** A declared value that differs from the live value. For a secret, `declared` and `accepted` are both null. */
export interface EditedValue {
  readonly address: string;
  readonly path: string;
  /** The file position that is edited. If the value is left alone, the position where it is written. */
  readonly source: SourcePosition;
  readonly declared: Json;
  readonly accepted: Json;
  readonly leftAlone: EditObstacle | null;
  /** If the value is left alone as `shared`: the other stacks of infra.yaml that read it too, by name or pattern. */
  readonly sharedWith: readonly string[];
  /** The value is a variable, but the stack shares each workload file that could override it. */
  readonly lacksOwnFile?: boolean;
  readonly dangers: readonly DescribedDanger[];
  /** No step declares the field, so no apply reverts it. Not part of the JSON. */
  readonly isUndeclared?: boolean;
  /** Where a line would declare a value that the step lacks, if one can. Not part of the JSON. */
  readonly addition?: Addition | null;
  /** The value describes a file, as its digest does. Not part of the JSON. */
  readonly isOfFile?: boolean;
}

export interface Addition {
  /** The path of the innermost map of the step's input around the field. Empty for the input itself. */
  readonly under: string;
  /** The keys that lead from there to the field. */
  readonly keys: readonly string[];
  /** The other stacks that read the step. */
  readonly otherStacks: readonly string[];
}

/** A run of whole lines of a file, before and after the edit. `line` is the number of the first line. */
export interface EditedPassage {
  readonly line: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export interface PlaybookEdit {
  readonly values: readonly EditedValue[];
  /** The edited files. `passages` is null if the edited lines can't be shown, because they may also hold a secret. */
  readonly files: readonly {
    readonly path: string;
    readonly passages: readonly EditedPassage[] | null;
  }[];
  /** Whether the files were really changed. False while the edit is only shown for review. */
  readonly isWritten: boolean;
}
