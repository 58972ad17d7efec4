import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { topicWrites, type Variables } from '../../support/scenes/team.ts';
import { ended, LOG, STEPS, team } from '../support/team.ts';

const LONG_WAIT = { timeout: 30_000 };
const SHORT = { INFRA_LEASE_TTL: '3s' };

test('one machine plans, a second applies by digest, a third repeats the job, a fourth reads', async () => {
  const { cloud, store, fresh, created, object } = await team();
  const planner = fresh();
  const { digest } = (await planner.run('plan', join(planner.cwd, 'p.yaml'), '--share')).json;
  expect(created()).toEqual([expect.stringContaining(`team/plans/${digest}/`)]);
  expect(await (await object(created()[0])).text()).not.toContain(planner.cwd);
  expect(await fresh().run('apply', '--confirm', digest, '--max-age', '1ms')).toMatchObject(ended(5, 'PLAN_TOO_OLD'));
  const applied = await fresh().run('apply', '--confirm', digest, '--max-age', '1h');
  expect(applied.code, applied.text).toBe(0);
  expect((await fresh().run('log', 'verify')).json).toMatchObject({ ok: true, head: applied.json.head });
  expect((await fresh().run('apply', 'p.yaml', '--confirm', digest)).code).toBe(0);
  expect(topicWrites(cloud)).toEqual(['one', 'two']);

  store.resetRequests();
  expect((await fresh().run('drift', 'p.yaml')).json.resources).toHaveLength(2);
  expect((await fresh().run('plan', 'p.yaml', '--detailed-exitcode')).code).toBe(0);
  expect((await fresh().run('log', 'owned', '--at', '2999-01-01')).json.owned).toHaveLength(2);
  expect((await fresh().run('log', 'show', '--limit', '2')).json.rows).toMatchObject([
    { type: 'log.lease', action: 'take', stacks: ['prod'], ttl_ms: 60_000, digest },
    { type: 'log.lease', action: 'release' },
  ]);
  expect(created()).toEqual([]);
});

test.each([
  { status: 403, nth: 1, code: 4, writes: [] },
  { status: 503, nth: 1, code: 6, writes: [] },
  { status: 403, nth: 2, code: 4, writes: [] },
  { status: 403, nth: 3, code: 4, writes: [] },
  { status: 403, nth: 4, code: 7, writes: ['one'] },
])('HTTP $status from segment $nth on exits with $code', async ({ status, nth, code, writes }) => {
  const { cloud, store, fresh } = await team();
  store.addFault({ method: 'POST', path: 'jsonl', nth, times: 1000, action: { kind: 'respond', status } });
  expect((await fresh(status === 503 ? SHORT : {}).apply()).code).toBe(code);
  expect(topicWrites(cloud)).toEqual(writes);
});

test('a live lease refuses others; once it is forced, its holder stops retrying a write', async () => {
  const { cloud, fresh } = await team();
  cloud.addFault({ method: 'PUT', action: { kind: 'respond', status: 429 } });
  const holder = fresh({ INFRA_LEASE_TTL: '6s' }).apply('--actor', 'ada');
  await vi.waitFor(() => expect(topicWrites(cloud)).not.toEqual([]), LONG_WAIT);
  const refused = await fresh().run('apply', 'p.yaml', '--confirm', 'a'.repeat(64));
  expect(refused).toMatchObject({ code: 5, text: expect.stringMatching(/ada .* at 2.* digest [0-9a-f]{64}/) });
  const id = /infra unlock --force ([0-9a-f]{12})/.exec(refused.text)?.[1] ?? 'none';
  expect((await fresh().run('doctor', '--provider', 'google')).text).toContain(id);
  expect(await fresh().run('unlock', id)).toMatchObject(ended(5, 'LOCK_HELD'));
  expect(await fresh().run('unlock', '0'.repeat(12))).toMatchObject(ended(3, id));
  expect((await fresh().run('unlock', '--force', id)).json.unlocked).toMatchObject({ id, user: 'ada' });
  expect(await holder).toMatchObject(ended(5, 'LEASE_LOST'));
});

test('a gap breaks the chain; a lost end does on a machine that saw it', async () => {
  const { fresh, created, object } = await team();
  const witness = fresh();
  const { head } = (await witness.apply()).json;
  await object(created().at(-1), 'DELETE');
  expect((await fresh().run('log', 'verify', '--head', head)).code).toBe(5);
  const refused = await witness.run('plan', 'p.yaml');
  expect(refused).toMatchObject(ended(5, 'CHAIN_BROKEN'));
  rmSync(refused.json.diagnostics[0].hint.split(' ').at(-1));
  expect((await witness.run('plan', 'p.yaml')).code).toBe(0);
  await object('team/log/000000000002.jsonl', 'DELETE');
  expect(await fresh().run('plan', 'p.yaml')).toMatchObject(ended(5, '000000000002.jsonl is missing'));
  expect(await fresh().run('log', 'verify')).toMatchObject({ code: 5, json: { ok: false } });
});

test.each(['--offline', '--untrusted'])('%s skips a shared log', async (flag) => {
  const { store, fresh } = await team();
  expect(await fresh().run('plan', 'p.yaml', flag)).toMatchObject(ended(0, 'LOG_SKIPPED'));
  expect(store.requests).toEqual([]);
});

test.each<[Variables, number, string]>([
  [{}, 3, 'There is no event log'],
  [{ INFRA_EVENTLOG: 'gs://missing/team' }, 6, 'log copy'],
  [{ INFRA_EVENTLOG: 'gs://missing' }, 6, 'LOG_UNAVAILABLE'],
  [{ INFRA_EVENTLOG: 's3://key:hunter2@bucket/team' }, 3, 'without user'],
  [{ INFRA_EVENTLOG: `${LOG}?token=hunter2` }, 3, 'query'],
  [{ INFRA_EVENTLOG: 'postgres://me:1/hunter2@127.0.0.1/db' }, 3, 'percent-encode'],
  [{ INFRA_LEASE_TTL: '2s' }, 3, 'at least 3s'],
])('reading with %o exits with %i', async (variables, code, words) => {
  const result = await (await team()).fresh(variables).run('log', 'owned');
  expect(result).toMatchObject(ended(code, words));
  expect(result.text).not.toContain('hunter2');
});

test('a shared plan is applied with the modules of another checkout', async () => {
  const { fresh, created, object } = await team();
  const steps = [{ step: 'topics', use: './topics.yaml' }];
  const [planner, applier] = [fresh({}, steps), fresh({}, steps)];
  const topics = { apiVersion: 'infra/v1', metadata: { name: 'topics' }, workflow: STEPS };
  for (const { cwd } of [planner, applier]) writeFileSync(join(cwd, 'topics.yaml'), JSON.stringify(topics));
  const { digest } = (await planner.run('plan', join(planner.cwd, 'p.yaml'), '--share')).json;
  expect(await (await object(created()[0])).text()).not.toContain(planner.cwd);
  expect((await applier.run('apply', '--confirm', digest)).code).toBe(0);
});

test('a report does not blame the cloud for an outcome that the store refused', async () => {
  const { store, fresh } = await team();
  store.addFault({ method: 'POST', path: 'jsonl', nth: 4, times: 1000, action: { kind: 'respond', status: 403 } });
  const runner = fresh();
  await runner.apply('--out', 'human=report');
  expect(readFileSync(join(runner.cwd, 'report'), 'utf8')).toContain('uncertain: sent, but not recorded');
});
