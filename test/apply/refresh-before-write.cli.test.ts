import { expect, it, onTestFinished, vi } from 'vitest';
import { stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../support/cloud/resources.ts';
import { FREE, remove } from '../support/scenes/data-stores.ts';

it('sends nothing with a value that a held step does not have yet', async () => {
  const topic = (name: string, fields: object, tool = {}) =>
    google(name, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}`, ...fields }, tool);
  const cloud = await openProjectWith([topic('news', {})]);
  cloud.declare([
    topic('news', {}, { dry_run: true, until: '{{ resource.kmsKeyName is defined }}' }),
    topic('mail', { kmsKeyName: '{{ steps.news.resource.kmsKeyName }}' }),
  ]);
  cloud.resetRequests();
  expect(stepAt((await cloud.converge()).report, 'mail').outcome).toBe('blocked');
  expect(cloud.writes).toEqual([]);
});

it('deletes a parent whose etag moved during the slow delete of its contents', async () => {
  const name = `${PROJECT}/datasets/sales`;
  const cloud = await openProjectWith([
    google('sales', 'bigquery.datasets.ensure', { name }, FREE),
    google('orders', 'bigquery.datasets.tables.ensure', { name: `${name}/tables/orders` }, FREE),
  ]);
  const moved = { kind: 'respond', status: 200, body: { etag: 'moved' } } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'datasets/sales(\\?|$)', nth: 3, action: moved });
  cloud.resetRequests();
  const start = Date.now();
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => start + 60_000 * cloud.writes.length);
  onTestFinished(() => clock.mockRestore());
  expect(await remove(cloud, 'destroy')).toMatchObject({ code: 0, deleted: ['orders', 'sales'] });
});

it('keeps an empty parent whose etag moved during the slow delete of another resource', async () => {
  const dataset = (name: string) =>
    google(name, 'bigquery.datasets.ensure', { name: `${PROJECT}/datasets/${name}` }, FREE);
  const cloud = await openProjectWith([dataset('costs'), dataset('sales')]);
  const digest = await cloud.digestOf('destroy playbook.yaml');
  const moved = { kind: 'respond', status: 200, body: { etag: 'moved' } } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'datasets/sales(\\?|$)', nth: 2, action: moved });
  cloud.resetRequests();
  const start = Date.now();
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => start + 60_000 * cloud.writes.length);
  onTestFinished(() => clock.mockRestore());
  await cloud.run(['destroy', 'playbook.yaml', '--parallelism=1', '--confirm', digest]);
  expect(cloud.writes).toEqual([expect.stringMatching(/^DELETE .*costs$/)]);
});
