// An approval covers its plan, and what other runs have left of it. For that, the plan's comment has a hash of the
// plan's files, and a mark for each write. All are salted with the digest, so they count for no other plan.
import { hash } from 'node:crypto';
import type { JobRun } from '../log/job-notes.ts';
import type { Uncovered } from './stale-digest.ts';

/** A step that writes or records, or an output that is published or withdrawn. */
export interface MarkedWrite {
  readonly address: string;
  /** A plan has it among its `done` once the write is made. */
  readonly key: string;
  /** The hash of its entry in the digest. */
  readonly entry: string;
}

interface Write extends MarkedWrite {
  /** The run that last recorded its resource, or empty if none has. Null if the plan does not know the resource yet. */
  readonly lastRun: string | null;
  /** It only undoes drift. Any other write changes what the log has, so only a run can do it. */
  readonly isRepair: boolean;
}

/** A live plan, as an approval sees it. */
export interface Work {
  readonly writes: readonly Write[];
  /** It has no write, and records no step's new name or dependency either. */
  readonly isIdle: boolean;
  /** The writes in which it finds nothing to change. A held or skipped step is neither among these nor among the `writes`. */
  done(): readonly Pick<Write, 'key' | 'lastRun'>[];
  /** By key, the addresses that may name a write which is neither. */
  names(): ReadonlyMap<string, string>;
}

/** A plan job's work, with the hash of its files. Without that hash, `untracked` names the file that is in its way. */
export type PlannedWork = Work & ({ readonly files: string } | { readonly untracked: string });

/** The marks of an apply job's review, and the job's name in the log. */
export interface Approval {
  readonly marks: Marks;
  /** Null if the forge does not tell the job's commit. */
  readonly job: JobRun | null;
  /** Hears that the job goes on with another plan than the reviewed one. */
  onRest(hasWrites: boolean): void;
}

/** In characters of base64. Only `files` and `entry` must withstand a search for a second input. */
const WIDTHS = { files: 16, key: 5, entry: 10, lastRun: 4 } as const;
const MARK = new RegExp(`(.{${WIDTHS.key}})(.{${WIDTHS.entry}})(.{${WIDTHS.lastRun}})`, 'g');

function short(digest: string, part: keyof typeof WIDTHS, ...values: readonly unknown[]): string {
  return hash('sha256', JSON.stringify([digest, part, ...values]), 'base64').slice(0, WIDTHS[part]);
}

/** The text that a comment carries. `files` is the hash of the plan's files. */
export function marksText(digest: string, files: string, { writes }: Work): string {
  const markOf = ({ key, entry, lastRun, isRepair }: Write) =>
    short(digest, 'key', key) + short(digest, 'entry', entry) + short(digest, 'lastRun', key, lastRun, isRepair);
  return short(digest, 'files', files) + writes.map(markOf).join('');
}

/** The marks of a reviewed plan. */
export class Marks {
  readonly #digest: string;
  readonly #text: string;
  readonly #entries = new Set<string>();
  /** By the hash of a write's key. */
  readonly #lastRuns = new Map<string, string>();

  constructor(digest: string, text: string) {
    this.#digest = digest;
    this.#text = text;
    for (const [, key = '', entry = '', lastRun = ''] of text.slice(WIDTHS.files).matchAll(MARK)) {
      this.#entries.add(key + entry);
      this.#lastRuns.set(key, lastRun);
    }
  }

  /** The plan got no marks, so nothing tells which writes it had. */
  get areUnknown(): boolean {
    return this.#text === '';
  }

  shows({ key, entry }: MarkedWrite): boolean {
    return this.#entries.has(this.#hashOf(key) + short(this.#digest, 'entry', entry));
  }

  hadLastRun(key: string, lastRun: string | null): boolean {
    return this.#had(key, lastRun, true) || this.#had(key, lastRun, false);
  }

  /** The addresses of the writes whose resources the review had, and a run has recorded since. */
  recordedSince({ writes }: Work): readonly string[] {
    return writes.flatMap(({ address, key, lastRun }) => {
      const isAsReviewed = this.hadLastRun(key, lastRun) || this.hadLastRun(key, null);
      return isAsReviewed || !this.#lastRuns.has(this.#hashOf(key)) ? [] : address;
    });
  }

  /**
   * Null if the approval covers the plan. `resumed` has the reviewed writes that differ today only by the progress of an
   * earlier attempt, and `recorded` the addresses that another run has recorded.
   */
  uncovered(work: Work, files: string, resumed: readonly MarkedWrite[] = [], recorded = this.recordedSince(work)) {
    const { writes } = work;
    const begun = new Set(resumed.map(({ address }) => address));
    const found: Uncovered = {
      hasOtherFiles: !work.isIdle && !this.#text.startsWith(short(this.#digest, 'files', files)),
      unreviewed: writes.flatMap((write) => (this.shows(write) || begun.has(write.address) ? [] : write.address)),
      recorded,
      missing: this.#missing(work, [...writes, ...resumed]),
    };
    return found.hasOtherFiles || found.unreviewed.length + recorded.length + found.missing.length > 0 ? found : null;
  }

  #missing(work: Work, present: readonly MarkedWrite[]): Uncovered['missing'] {
    const missing = new Set(this.#lastRuns.keys());
    for (const { key } of present) missing.delete(this.#hashOf(key));
    // `done` and `names` have each resource of the log.
    for (const { key, lastRun } of missing.size > 0 ? work.done() : []) {
      // The step had an edit that no run has applied. So a value from outside the files has gone back, such as an output.
      const isWithdrawn = lastRun !== null && this.#had(key, lastRun, false);
      if (work.isIdle || !isWithdrawn) missing.delete(this.#hashOf(key));
    }
    if (missing.size === 0) return [];
    const names = new Map([...work.names()].map(([key, address]) => [this.#hashOf(key), address]));
    return [...missing].map((key) => names.get(key) ?? null);
  }

  #had(key: string, lastRun: string | null, isRepair: boolean): boolean {
    return this.#lastRuns.get(this.#hashOf(key)) === short(this.#digest, 'lastRun', key, lastRun, isRepair);
  }

  #hashOf(key: string): string {
    return short(this.#digest, 'key', key);
  }
}
