import { expect } from 'vitest';
import { machine, startCloud, type Variables } from '../../support/scenes/team.ts';
import { BUCKET, topic } from '../../support/scenes/team-project.ts';

export const LOG = `gs://${BUCKET}/team`;
export const STEPS = [topic('one'), { ...topic('two'), depends_on: ['one'] }];
export const ended = (code: number, text: string) => ({ code, text: expect.stringContaining(text) });

export async function team() {
  const [cloud, store] = [await startCloud(), await startCloud()];
  const fresh = (variables: Variables = {}, steps: readonly object[] = STEPS) =>
    machine(cloud, { INFRA_EVENTLOG: LOG, STORAGE_EMULATOR_HOST: store.url, ...variables }, steps);
  const created = () => store.requests.flatMap(({ query }) => query['name'] ?? []);
  const object = (name = '', method = 'GET') =>
    fetch(`${store.url}/storage/v1/b/${BUCKET}/o/${encodeURIComponent(name)}?alt=media`, { method });
  return { cloud, store, fresh, created, object };
}
