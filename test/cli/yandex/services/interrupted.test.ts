import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { expectExit } from '../../../support/e2e/cloud.ts';
import { outcomes, type YcCloud } from '../../../support/e2e/yandex.ts';
import {
  applied,
  census,
  changes,
  cloudWith,
  declare,
  destroy,
  EVERYTHING,
  edited,
  intercepted,
  only,
  openCloud,
  SERVICE,
  settled,
  theOne,
  writesOf,
} from './support.ts';

type Moment =
  | 'killed before it is sent'
  | 'killed after it is sent'
  | 'killed while it runs'
  | 'left without its answer';

const LOST = new CommandResult({ end: 'timeout', exitCode: null, stdout: '', stderr: '', elapsedMs: 1 });
const isWrite = (command: readonly string[]) =>
  command.length > 1 && !command.slice(0, 5).some((word) => /^(get|list)/.test(word));

/** Applies until one run ends well. Each write meets the mishap once. Returns how many did. */
async function applyThrough(cloud: YcCloud, moment: Moment): Promise<number> {
  const files = [join(cloud.folder, '.infra/eventlog.jsonl'), cloud.fake.stateFile];
  const met = new Set<string>();
  // A kill leaves the log and the cloud as they are at that moment.
  let atKill: readonly Buffer[] | null = null;
  let lastWrite = '';
  const troubled = intercepted(cloud, (run) => async (command, ...rest) => {
    if (atKill !== null) return LOST;
    if (isWrite(command)) lastWrite = command.join(' ').replace(/\b[0-9a-f]{32}\b/g, '');
    const isDue = moment === 'killed while it runs' ? command[0] === 'operation' && lastWrite !== '' : isWrite(command);
    if (!isDue || met.has(lastWrite)) return await run(command, ...rest);
    met.add(lastWrite);
    if (moment === 'killed after it is sent' || moment === 'left without its answer') await run(command, ...rest);
    if (moment !== 'left without its answer') atKill = files.map((file) => readFileSync(file));
    return LOST;
  });
  for (let round = 0; round < 40; round += 1) {
    let { plan } = await cloud.plan();
    // A create that never left can't be told from one that is still under way, so a person says so.
    const unsent = plan.steps.find(({ diagnostics }) => diagnostics.some(({ code }) => code === 'OUTCOME_UNKNOWN'));
    if (unsent !== undefined) {
      expect(moment).toBe('killed before it is sent');
      expectExit(await cloud.recover('--credential', 'sandbox', '--abandon', unsent.urn ?? ''), 0);
      ({ plan } = await cloud.plan());
    }
    // An operation that ends between the plan and the apply makes the digest stale, and the next round plans again.
    const { code } = await troubled.run([
      'apply',
      'playbook.yaml',
      '--confirm',
      plan.digest ?? '',
      '--parallelism',
      '1',
    ]);
    if (code === 0) return met.size;
    for (const [index, file] of files.entries()) if (atKill !== null) writeFileSync(file, atKill[index] ?? '');
    atKill = null;
  }
  throw new Error('the service did not converge');
}

const MOMENTS: readonly Moment[] = [
  'killed before it is sent',
  'killed after it is sent',
  'killed while it runs',
  'left without its answer',
];

test.each(MOMENTS)(
  'each write of the service is %s, and nothing is made twice',
  { timeout: 120_000 },
  async (moment) => {
    const cloud = await openCloud({ operationPolls: 4 });
    cloud.writeText('playbook.yaml', SERVICE);
    expect(await applyThrough(cloud, moment)).toBeGreaterThanOrEqual(moment === 'killed while it runs' ? 5 : 21);
    expect(await changes(cloud)).toEqual({});
    expect(census(cloud)).toEqual({
      network: 1,
      subnet: 3,
      grants: 2,
      'vpc gateway': 1,
      'vpc route-table': 1,
      'managed-postgresql cluster': 1,
      'managed-postgresql cluster: hosts': 1,
      'managed-postgresql cluster: user': 1,
      'managed-postgresql cluster: database': 1,
      'lockbox secret': 1,
      'lockbox secret: versions': 1,
      'iam service-account': 1,
      'serverless container': 1,
      'serverless container: deployments': 1,
      'storage bucket': 1,
      'dns zone': 1,
      'dns zone: records': 3,
      'certificate-manager certificate': 1,
    });
    const creates = writesOf(cloud).filter(
      (words) => / (create|request|deploy)/.test(words) && words !== 'vpc subnet create',
    );
    expect(creates).toEqual([...new Set(creates)]);

    cloud.writeText('playbook.yaml', SERVICE.replace('name: shop-db,', 'name: shop-db, rotation: 2, disk_gib: 30,'));
    await applyThrough(cloud, moment);
    expect(await changes(cloud)).toEqual({});
    expect(census(cloud)).toMatchObject({ 'lockbox secret: versions': 2, 'serverless container: deployments': 2 });
    expect((await cloud.recover('--credential', 'sandbox')).document.unresolved).toEqual([]);
  },
);

const DATABASE = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg', 'db'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }],
} as const;

describe('a long operation', () => {
  test('is in the log before the first poll, and the next run waits for it', async () => {
    const cloud = await openCloud({ operationPolls: 12 });
    const [kind = '', input = {}] = EVERYTHING['pg'] ?? [];
    declare(cloud, { ...DATABASE, pg: [kind, input, { poll: { max_attempts: 2 } }] });
    const first = await cloud.converge();
    expect([first.code, outcomes(first)]).toMatchObject([7, { pg: 'pending', owner: 'blocked' }]);
    expect((await cloud.recover('--credential', 'sandbox')).document.unresolved[0]?.hint).toContain('still running');
    declare(cloud, DATABASE);
    await settled(cloud);
    expect(writesOf(cloud).filter((words) => words.endsWith('cluster create'))).toHaveLength(1);
  });

  test('that has failed is settled by the next plan', async () => {
    const cloud = await openCloud({ services: { failingOperation: 'managed-postgresql database create' } });
    declare(cloud, DATABASE);
    expect(outcomes(await cloud.converge())).toMatchObject({ db: 'uncertain' });
    cloud.fake.setKnobs({ services: {} });
    await settled(cloud);
  });

  test('never overlaps another one of its cluster', async () => {
    const user = (name: string) => ['postgresql.user', { cluster_dependency: 'pg', name }] as const;
    const cloud = await cloudWith({ ...DATABASE, one: user('one'), two: user('two') }, { operationPolls: 4 });
    declare(cloud, { ...edited(DATABASE, { pg: { disk_size_gib: 20 } }), three: user('three') });
    await applied(cloud, '--prune');
    expect(cloud.fake.commands().filter(({ exitCode }) => exitCode !== 0)).toEqual([]);
  });
});

test('a database whose create lost its answer counts as found, because nothing proves who made it', async () => {
  const cloud = await openCloud();
  declare(cloud, DATABASE);
  cloud.fake.addFaults({ match: 'managed-postgresql database create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  const { document } = await cloud.recover('--credential', 'sandbox', '--rollback');
  expect(document.rolled_back.map(({ address }) => address)).toEqual([]);
  expect(cloud.rows.findLast((row) => JSON.stringify(row).includes('postgresql_database'))).toMatchObject({
    provider_fact: { origin: 'found' },
  });
});

test('a static key whose secret was lost is deleted, and another takes its place', async () => {
  const cloud = await openCloud();
  declare(cloud, only(EVERYTHING, 'account', 'kms', 'secret', 'key'));
  cloud.fake.addFaults({ match: 'iam access-key create', nth: 1, action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  await settled(cloud);
  const [key, ...more] = theOne(cloud, 'iam service-account').parts['keys'] ?? [];
  expect(more).toEqual([]);
  expect(JSON.stringify(theOne(cloud, 'lockbox secret').parts['versions'])).toContain(key?.['key_id']);
});

test.each(['before', 'after'] as const)(
  'a grant and a record set that fail %s they take effect need no person',
  async (when) => {
    const cloud = await openCloud();
    declare(cloud, only(EVERYTHING, 'net', 'account', 'editor', 'zone', 'web'));
    for (const match of ['resource-manager folder add-access-binding', 'dns zone add-records'])
      cloud.fake.addFaults({ match, nth: 1, action: { kind: 'exit', when } });
    expect(outcomes(await cloud.converge())).toMatchObject({ editor: 'uncertain' });
    await cloud.converge();
    await settled(cloud);
    expectExit(await destroy(cloud), 0);
    expect(census(cloud)).toEqual({});
  },
);

test('a destroy whose steps are blocked at run time does not exit with 0', async () => {
  const cloud = await cloudWith(only(EVERYTHING, 'net', 'zone', 'web'));
  cloud.fake.addFaults({ match: 'dns zone delete-records', action: { kind: 'fail', failure: 'unknown_flag' } });
  const { code, stdout } = await destroy(cloud);
  expect(outcomes({ report: JSON.parse(stdout) })).toMatchObject({ zone: 'blocked', net: 'blocked' });
  expect(code).toBe(6);
});
