import { randomBytes } from 'node:crypto';
import type { RetryingStore } from '../stores/retrying-store.ts';
import type { SegmentReader } from './reader.ts';
import { twelveDigits } from './segments.ts';

export interface PlanToShare {
  readonly digest: string;
  readonly savedAt: string;
  readonly by: 'plan' | 'apply';
  readonly document: object;
}

/** The plans beside a log, named `plans/<digest>/<time>-<by>-<segment>-<random>`. */
export class SharedPlans {
  readonly #store: RetryingStore;
  readonly #reader: SegmentReader;

  constructor(store: RetryingStore, reader: SegmentReader) {
    this.#store = store;
    this.#reader = reader;
  }

  async save({ digest, savedAt, by, document }: PlanToShare): Promise<void> {
    const segment = (await this.#reader.load()).head.segment + 1;
    const unique = [savedAt.replace(/\D/g, ''), by, twelveDigits(segment), randomBytes(6).toString('hex')].join('-');
    await this.#store.claim(`plans/${digest}/${unique}`, Buffer.from(JSON.stringify({ ...document, segment })));
  }

  /** The copies of a plan, newest first. */
  async *copiesOf(digest: string): AsyncGenerator<{ readonly text: string; readonly ageMs: number }> {
    for (const { name, ageMs } of (await this.#store.list(`plans/${digest}/`)).toReversed()) {
      const bytes = await this.#store.get(name);
      if (bytes !== null) yield { text: bytes.toString(), ageMs };
    }
  }

  /** The segment at which the whole plan was last begun. An apply that resumes a part of it stores no copy. */
  async lastStartOf(digest: string): Promise<number | undefined> {
    const listed = await this.#store.list(`plans/${digest}/`);
    const starts = listed
      .map(({ name }) => Number(/-apply-(\d{12})-/.exec(name)?.[1]))
      .filter((segment) => segment > 0);
    return starts.sort((a, b) => a - b).at(-1);
  }
}
