// The log's note of the commit that a run's playbook was at.
import { type Json, objectOf, textAt } from '../values/value.ts';

export type RunCommit = {
  readonly commit: string;
  /** A file that the run has read differs from the commit. */
  readonly has_edits: boolean;
};

export const COMMIT_NOTE = 'the playbook of this run is at a commit';

export function commitRow(detail: RunCommit) {
  return { type: 'log.note', note: COMMIT_NOTE, detail } as const;
}

/** Null for any other row. */
export function commitIn(row: Json): RunCommit | null {
  const { type, note, detail } = objectOf(row);
  if (type !== 'log.note' || note !== COMMIT_NOTE) return null;
  return { commit: textAt(objectOf(detail), 'commit'), has_edits: objectOf(detail)['has_edits'] === true };
}
