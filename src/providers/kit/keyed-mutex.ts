import type { WriteHooks } from '../write-records.ts';
import { whileIdle } from './release-slot.ts';

/** Runs the writes with the same id one after the other. A write without an id waits for none. */
export class KeyedMutex {
  readonly #last = new Map<string, Promise<void>>();

  async runExclusive<T>(id: string | null, hooks: Partial<WriteHooks>, work: () => Promise<T>): Promise<T> {
    if (id === null) return await work();
    const earlier = this.#last.get(id);
    const { promise: own, resolve: release } = Promise.withResolvers<void>();
    this.#last.set(id, own);
    try {
      // Waits without its parallelism slot, which the earlier write may need in order to finish.
      if (earlier !== undefined) await whileIdle(hooks, () => earlier);
      return await work();
    } finally {
      if (this.#last.get(id) === own) this.#last.delete(id);
      release();
    }
  }
}
