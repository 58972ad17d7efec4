// The log's note that an apply job has succeeded. Its facts can't show that: a plan may write nothing, and a job that
// is killed between two steps leaves only finished ones.
import type { ApplyReport } from '../documents/plan.ts';
import { type Json, objectOf, textAt } from '../values/value.ts';

export type JobSuccess = {
  /** The job's `--name`. */
  readonly job: string;
  /** The merge's commit. */
  readonly commit: string;
  readonly digest: string;
};

/** Null if the job fails with this report. */
export type SuccessOf = (report: ApplyReport) => Promise<JobSuccess | null>;

const NOTE = 'an apply job has succeeded';

export function successRow(detail: JobSuccess) {
  return { type: 'log.note', note: NOTE, detail } as const;
}

/** Null for any other row. */
export function successIn(row: Json): JobSuccess | null {
  const { type, note, detail } = objectOf(row);
  if (type !== 'log.note' || note !== NOTE) return null;
  const text = (key: keyof JobSuccess) => textAt(objectOf(detail), key);
  return { job: text('job'), commit: text('commit'), digest: text('digest') };
}
