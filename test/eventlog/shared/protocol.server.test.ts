import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { storeLocation } from '../../../src/eventlog/stores/location.ts';
import { openSharedLog } from '../../../src/library/wiring/shared-log.ts';
import { startRace } from '../../support/cloud/race.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { ensureBuilt, environment } from '../../support/program/cli-process.ts';
import { machine, startCloud, topicWrites, type Variables } from '../../support/scenes/team.ts';
import { playbookOf, topic } from '../../support/scenes/team-project.ts';
import {
  LONG_WAIT,
  type StoreServer,
  startCloudStorage,
  startMinio,
  startPostgres,
} from '../../support/servers/servers.ts';
import { casesOf } from '../../support/soak.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const EIGHT = [...'abcdefgh'];
const BATCHES = casesOf(100);
const BATCH_SIZE = 100;
const CHAIN = [topic('one'), { ...topic('two'), depends_on: ['one'] }];
const THROTTLED = { kind: 'respond', status: 429, headers: { 'retry-after': '2' } } as const;
const TWO_STACKS = 'stacks: { org: { playbooks: [p.yaml] }, app: { playbooks: [app.yaml], needs: [org] } }';
const appender = join(temporaryFolder(), 'appender.mjs');

beforeAll(async () => {
  const input = fileURLToPath(new URL('../../support/servers/appender.ts', import.meta.url));
  await build({ input, platform: 'node', logLevel: 'silent', output: { file: appender, codeSplitting: false } });
  await ensureBuilt();
});

function startAppender(log: Variables, name: string, batches: number, size: number) {
  const cwd = temporaryFolder();
  const words = [appender, name, String(batches), String(size)];
  const child = spawn(process.execPath, words, {
    cwd,
    env: environment(cwd, log),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const confirmed: string[] = [];
  createInterface({ input: child.stdout }).on('line', (line) => confirmed.push(line));
  return { child, confirmed, ended: once(child, 'close').then(([code]) => code) };
}

/** Expects one chain without gaps or repeats that has every confirmed row. Returns the number of rows. */
async function expectWholeChain(env: Variables, writers: readonly { confirmed: string[] }[]): Promise<number> {
  const location = storeLocation(env['INFRA_EVENTLOG'] ?? '') ?? expect.unreachable();
  const caller = { host: fakeHost({ env }), flags: { actor: null, impersonate: null } };
  const log = await openSharedLog(caller, location, { cacheFolder: temporaryFolder() });
  onTestFinished(() => log.close());
  const missing = new Set(writers.flatMap(({ confirmed }) => confirmed));
  const urns = new Set<string>();
  // Reading the history verifies every hash.
  await log.history(({ entry: { item, sequence, key } }) => {
    if (item.kind === 'fact') urns.add(item.fact.urn);
    if (sequence !== urns.size) throw new Error(`row ${sequence} follows a gap, or repeats a fact`);
    missing.delete(`${sequence}:${key}`);
  });
  expect([...missing]).toEqual([]);
  return urns.size;
}

describe.each([
  ['PostgreSQL', startPostgres],
  ['MinIO', startMinio],
  ["the emulator's Cloud Storage", startCloudStorage],
])('%s', (_name, start) => {
  let server: StoreServer;
  beforeAll(async () => {
    server = await start();
  });

  test('of eight applies of one stack exactly one runs', async () => {
    const [cloud, log] = [await startCloud(), await server.newLog('same')];
    const digest = await machine(cloud, log, CHAIN).plan('--share');
    // The winner can't finish until the others have.
    cloud.addFault({ method: 'PUT', action: { kind: 'respond', status: 429 } });
    const refusals: string[] = [];
    const codes = EIGHT.map(async () => {
      const { code, stdout } = await machine(cloud, log, CHAIN).start('apply', '--confirm', digest).ended;
      if (code !== 0 && refusals.push(JSON.parse(stdout).diagnostics[0]?.code) === 7) cloud.clearFaults();
      return code;
    });
    expect((await Promise.all(codes)).sort()).toEqual([0, 5, 5, 5, 5, 5, 5, 5]);
    expect(new Set(refusals)).toEqual(new Set(['LOCK_HELD']));
    expect(cloud.requests.filter(({ method, status }) => method === 'PUT' && status !== 429)).toHaveLength(2);
  });

  test('of eight stacks all run', async () => {
    const [cloud, log] = [await startCloud(), await server.newLog('eight')];
    const codes = EIGHT.map(async (stack) => {
      const own = machine(cloud, log, [topic(`topic_${stack}`)], stack);
      return (await own.start('apply', '--confirm', await own.plan()).ended).code;
    });
    expect(await Promise.all(codes)).toEqual(EIGHT.map(() => 0));
    expect((await machine(cloud, log).run('log', 'owned')).json.owned).toHaveLength(8);
  });

  test('a claim and a delete of one topic by two stacks never both succeed', async () => {
    const log = await server.newLog('race');
    const { gate, stack } = await startRace(log);
    const dev = stack('dev', [topic('shared')]);
    await dev.apply();
    const held = gate.hold('DELETE', '/topics/shared');
    const destroying = dev.destroy();
    await held.reached;
    const claim = await stack('prod', [topic('shared')]).apply();
    held.open();
    expect(claim).toMatchObject({ code: 5, text: expect.stringContaining('is deleting this resource') });
    expect((await destroying).code).toBe(0);
  });

  test('a fresh machine reads the outputs that another has published, until a destroy withdraws them', async () => {
    const [cloud, log] = [await startCloud(), await server.newLog('outputs')];
    /** Runs a verb on a fresh machine, and confirms its plan. The output of `org` names the topic of `app`. */
    const confirmOnNewMachine = async (verb: string, stack: string, name = 'first') => {
      const { cwd, run } = machine(cloud, log);
      const org = { ...JSON.parse(playbookOf(cloud.url, 'org', [topic('base')])), outputs: { name } };
      writeFileSync(join(cwd, 'p.yaml'), JSON.stringify(org));
      const named = { ...topic('{{ needs.org.outputs.name }}'), step: 'named' };
      writeFileSync(join(cwd, 'app.yaml'), playbookOf(cloud.url, 'app', [named]));
      writeFileSync(join(cwd, 'infra.yaml'), TWO_STACKS);
      const flags = ['--stack', stack, ...(verb === 'apply' ? ['--prune'] : [])];
      const plan = await run(verb === 'apply' ? 'plan' : verb, ...flags);
      return plan.code === 0 ? await run(verb, ...flags, '--confirm', plan.json.digest) : plan;
    };
    const unpublished = { code: 3, text: expect.stringContaining('OUTPUT_NOT_PUBLISHED') };
    expect(await confirmOnNewMachine('apply', 'app')).toMatchObject(unpublished);
    for (const name of ['first', 'second']) {
      expect(await confirmOnNewMachine('apply', 'org', name)).toMatchObject({ code: 0 });
      expect(await confirmOnNewMachine('apply', 'app', 'unapplied')).toMatchObject({ code: 0 });
    }
    expect(topicWrites(cloud)).toEqual(['base', 'first', 'second']);
    expect((await confirmOnNewMachine('destroy', 'org')).text).toContain('STACK_NEEDED');
    for (const stack of ['app', 'org']) expect(await confirmOnNewMachine('destroy', stack)).toMatchObject({ code: 0 });
    expect(await confirmOnNewMachine('apply', 'app')).toMatchObject(unpublished);
    expect((await machine(cloud, log).run('log', 'verify')).json).toMatchObject({ ok: true });
  });

  test('killing a writer or the server loses no confirmed fact', async () => {
    const log = { ...(await server.newLog('killed')), INFRA_LEASE_TTL: '4m' };
    const writers = [...'abc'].map((name) => startAppender(log, name, Number.POSITIVE_INFINITY, 5));
    const count = () => writers.flatMap(({ confirmed }) => confirmed).length;
    const progress = (from = count()) => vi.waitFor(() => expect(count()).toBeGreaterThan(from + 20), LONG_WAIT);
    await progress();
    await server.crashAndRestart();
    for (const { child, ended } of writers) {
      await progress();
      child.kill('SIGKILL');
      expect(await ended).toBeNull();
    }
    await expectWholeChain(log, writers);
  });

  test('a holder paused past its lease starts no further write, and a fresh machine resumes', async () => {
    const [cloud, log] = [await startCloud(), await server.newLog('paused')];
    const holder = machine(cloud, { ...log, INFRA_LEASE_TTL: '3s' }, CHAIN);
    const digest = await holder.plan();
    cloud.addFault({ method: 'PUT', path: 'two', action: THROTTLED });
    const { child, ended } = holder.start('apply', '--confirm', digest);
    onTestFinished(() => void child.kill('SIGKILL'));
    await vi.waitFor(() => expect(topicWrites(cloud)).toContain('two'), LONG_WAIT);
    child.kill('SIGSTOP');
    cloud.clearFaults();
    const resumed = await machine(cloud, log, CHAIN).run('apply', '--confirm', digest, '--lock-timeout', '2m');
    expect(resumed).toMatchObject({ code: 0, text: expect.stringContaining('LEASE_EXPIRED') });
    cloud.resetRequests();
    child.kill('SIGCONT');
    const { code, stdout, stderr } = await ended;
    expect(stdout, `exit ${code}: ${stderr}`).toContain('LEASE_LOST');
    expect(topicWrites(cloud)).toEqual([]);
    expect((await machine(cloud, log).run('log', 'verify')).json).toMatchObject({ ok: true, head: resumed.json.head });
  });

  test(`8 processes append ${BATCHES * BATCH_SIZE} rows each without gap, fork or loss`, async () => {
    const log = await server.newLog('bulk');
    const writers = EIGHT.map((name) => startAppender(log, name, BATCHES, BATCH_SIZE));
    expect(await Promise.all(writers.map(({ ended }) => ended))).toEqual(EIGHT.map(() => 0));
    expect(await expectWholeChain(log, writers)).toBe(EIGHT.length * BATCHES * BATCH_SIZE);
  });
});
