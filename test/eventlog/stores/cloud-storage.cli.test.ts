import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { FaultAction } from '../../../src/emulator/google/options.ts';
import { machine, startCloud, type Variables } from '../../support/scenes/team.ts';
import { BUCKET, PROJECT, topic } from '../../support/scenes/team-project.ts';
import { ended, LOG, team } from '../support/team.ts';

test.each<FaultAction>([
  ...[409, 412, 429, 503].map((status) => ({ kind: 'respond', status }) as const),
  { kind: 'reset' },
  { kind: 'resetAfter' },
])('an append that meets %o is stored exactly once', async (action) => {
  const { store, fresh } = await team();
  store.addFault({ method: 'POST', path: 'jsonl', nth: 1, times: 3, action });
  store.addFault({ path: 'alt=media', nth: 1, action: { kind: 'reset' } });
  expect((await fresh().apply()).code).toBe(0);
  expect((await fresh().run('log', 'verify')).json).toMatchObject({ ok: true, rows: 9 });
});

test('a 403 for a name that exists is a lost race: the writer may create, but not replace', async () => {
  const { store, fresh } = await team();
  const [late, early] = [fresh({}, [topic('late')]), fresh({}, [topic('early')])];
  await early.apply();
  // The late writer's listing misses all segments, as if they were created just after it.
  const digest = await late.plan();
  rmSync(join(late.cwd, '.cache'), { recursive: true });
  store.addFault({ path: 'startOffset', times: 1, action: { kind: 'respond', status: 200, body: {} } });
  store.addFault({ method: 'POST', path: '000000000001.jsonl', action: { kind: 'respond', status: 403 } });
  expect(await late.run('apply', '--confirm', digest)).toMatchObject({ code: 0 });
  expect(store.requests.filter(({ status }) => status === 403)).toHaveLength(1);
});

test("a step that would delete the log's bucket is blocked", async () => {
  const { fresh } = await team();
  const tool = { kind: 'provider', action: 'google.storage.buckets.delete', input: { name: BUCKET, project: PROJECT } };
  const plan = (variables: Variables) => fresh(variables, [{ step: 'bucket', tool }]).run('plan', 'p.yaml');
  expect(await plan({ INFRA_EVENTLOG: '' })).toMatchObject({ json: { steps: [{ change: 'delete' }] } });
  expect(await plan({})).toMatchObject({
    json: { steps: [{ change: 'blocked' }] },
    ...ended(0, 'delete the event log'),
  });
});

test("so is one that would delete the bucket's project, though the log does not own the bucket", async () => {
  const cloud = await startCloud();
  const tool = {
    kind: 'provider',
    action: 'google.cloudresourcemanager.projects.delete',
    input: { project_id: PROJECT },
  };
  const laptop = machine(cloud, { INFRA_EVENTLOG: LOG, STORAGE_EMULATOR_HOST: cloud.url }, [{ step: 'project', tool }]);
  expect(await laptop.run('plan', 'p.yaml')).toMatchObject(ended(0, 'delete the event log'));
  cloud.addFault({ path: 'fields=projectNumber', action: { kind: 'respond', status: 403 } });
  expect((await laptop.run('plan', 'p.yaml')).json.steps).toMatchObject([{ change: 'delete' }]);
});
