import type { AheadReader, ReadSession } from '../../providers/lifecycle-provider.ts';

/** The readers that one plan has sent ahead; see start-reads.ts. */
export class AheadReaders {
  /** No read made ahead was sent before this time, in milliseconds since the epoch. Infinite if none was made. */
  since = Number.POSITIVE_INFINITY;
  readonly #used = new Set<AheadReader>();
  #isDropped = false;

  /** Null if the session can't read ahead, or the plan is over. */
  use({ ahead }: ReadSession, now: number): AheadReader | null {
    if (ahead === undefined || this.#isDropped) return null;
    this.since = Math.min(this.since, now);
    this.#used.add(ahead);
    return ahead;
  }

  drop(): void {
    this.#isDropped = true;
    for (const reader of this.#used) reader.drop();
  }
}
