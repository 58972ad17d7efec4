// The log's notes that an apply job has begun to write, and that it has succeeded. Its facts can't show either: two
// merges may have the same digest, a plan may write nothing, and a killed job leaves only finished steps.
import type { ApplyReport } from '../documents/plan.ts';
import { type Json, objectOf, textAt } from '../values/value.ts';

/** Equal for all attempts of one job. */
export type JobRun = {
  /** The job's `--name`. */
  readonly job: string;
  /** The merge's commit. */
  readonly commit: string;
  readonly digest: string;
};

/** Null if the job fails with this report. */
export type SuccessOf = (report: ApplyReport) => Promise<JobRun | null>;

const NOTES = { begun: 'an apply job has begun', succeeded: 'an apply job has succeeded' } as const;

export function jobNote(event: keyof typeof NOTES, detail: JobRun) {
  return { type: 'log.note', note: NOTES[event], detail } as const;
}

/** The job of which a row says this. Null for any other row. */
export function jobThatHas(event: keyof typeof NOTES, row: Json): JobRun | null {
  const { type, note, detail } = objectOf(row);
  if (type !== 'log.note' || note !== NOTES[event]) return null;
  const text = (key: keyof JobRun) => textAt(objectOf(detail), key);
  return { job: text('job'), commit: text('commit'), digest: text('digest') };
}
