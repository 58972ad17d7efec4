import { segmentName } from '../../../src/eventlog/shared/segments.ts';
import { SharedLog } from '../../../src/eventlog/shared/shared-log.ts';
import type { ObjectStore } from '../../../src/eventlog/stores/object-store.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { context } from './facts.ts';

export const TTL_MS = 600_000;

/** A store in memory. Its clock and the machines' wall clock move only when a test moves them. */
export function memoryBucket(pageSize = 7) {
  const objects = new Map<string, { bytes: Buffer; at: number }>();
  const clocks = { store: 0, wall: Date.UTC(2026, 0, 1) };
  const gets: string[] = [];
  const put = (name: string, bytes: Buffer | string) =>
    objects.set(name, { bytes: Buffer.from(bytes), at: clocks.store });
  const store: ObjectStore = {
    url: 'memory://log',
    endpoint: '',
    mayIgnoreConditions: true,
    create: async (name, bytes) => !objects.has(name) && put(name, bytes).has(name),
    async get(name) {
      gets.push(name);
      return objects.get(name)?.bytes ?? null;
    },
    async list({ prefix, after, token }) {
      const names = [...objects.keys()]
        .sort()
        .filter((name) => name.startsWith(prefix) && name > (token ?? after ?? ''));
      const items = names
        .slice(0, pageSize)
        .map((name) => ({ name, ageMs: clocks.store - Number(objects.get(name)?.at) }));
      return { items, next: names[pageSize - 1] ?? null };
    },
    close: async () => undefined,
  };
  const open = (changes: Partial<ObjectStore> = {}, ttlMs = TTL_MS) => {
    const options = { ttlMs, cacheFolder: temporaryFolder(), context: context(), now: () => clocks.wall };
    return closeAfterwards(new SharedLog({ ...options, store: { ...store, ...changes } }));
  };
  const bytesOf = (name: string) => objects.get(name)?.bytes ?? Buffer.alloc(0);
  const actionsIn = (segment: number) => String(bytesOf(segmentName(segment))).match(/(?<="action":")\w+/g);
  return { objects, clocks, gets, store, put, open, bytesOf, actionsIn };
}
