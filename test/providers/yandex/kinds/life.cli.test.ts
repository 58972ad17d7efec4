import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { FakeClock } from '../../../support/fake-clock.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { isWrite, type Mishap, TroubledRun } from '../../../support/yandex-services/mishaps.ts';
import {
  census,
  changes,
  destroy,
  intercepted,
  openYcWithKnobs,
  SERVICE,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const CLUSTER = 'managed-postgresql cluster';
const DB_NAME = '      name: shop-db\n';
const RELEASED = SERVICE.replace(DB_NAME, `${DB_NAME}      deletion_protection: false\n`).replace(
  'reconcile: enforce',
  'reconcile: enforce\n  protect: false',
);

/** The container must get the very password that the database has. */
function expectOnePassword(cloud: YcCloud): void {
  const [reference] = objectsAt(theOne(cloud, 'serverless container').parts['deployments']?.at(-1) ?? {}, 'secrets');
  const version = theOne(cloud, 'lockbox secret').parts['versions']?.find(({ id }) => id === reference?.['version_id']);
  const password = String(objectsAt(version ?? {}, 'entries')[0]?.['text_value']);
  expect(password).toMatch(/^\w{32}$/);
  expect(theOne(cloud, CLUSTER).parts['user']?.find(({ name }) => name === 'app')?.['password_sha256']).toBe(
    createHash('sha256').update(password).digest('hex'),
  );
}

const CREATES = [
  ...['vpc network', 'vpc gateway', 'vpc route-table', 'vpc security-group', ...Array(4).fill('vpc subnet')],
  ...[CLUSTER, 'lockbox secret', 'iam service-account', 'serverless container', 'storage bucket', 'dns zone'],
];
const FIRST_WRITES = [
  ...CREATES.map((words) => `${words} create`),
  'certificate-manager certificate request',
  'dns zone add-records',
  'lockbox secret add-access-binding',
  'lockbox secret add-version',
  'managed-postgresql database create app',
  'managed-postgresql user create app',
  'resource-manager folder add-access-binding',
  'serverless container add-access-binding',
  'serverless container revision deploy',
  'storage bucket update',
];
const LAST_WRITES = [
  ...CREATES.map((words) => `${words} delete`),
  'certificate-manager certificate delete',
  'dns zone delete-records',
  'lockbox secret remove-access-binding',
  'lockbox secret schedule-version-destruction',
  'lockbox secret schedule-version-destruction',
  'managed-postgresql database delete app',
  'managed-postgresql user delete app',
  'resource-manager folder remove-access-binding',
];

/** `yc` lists no operation that would show whether one of these creates has arrived. A rotation is one too. */
const UNPROVABLE = [
  'network',
  'gateway',
  'routes',
  'subnet-a',
  'subnet-b',
  'subnet-d',
  'subnet-e',
  'db-access',
  'db-cluster',
  'db-secret',
  'db-password',
  'db-password',
  'db-user',
  'app-account',
  'app-container',
  'files',
  'zone',
  'tls',
];

// A life takes about a hundred commands, and over a minute on a busy machine.
vi.setConfig({ testTimeout: 300_000 });

const TROUBLES: [string, readonly Mishap[], readonly string[]][] = [
  ['killed once it is sent', ['killed once it is sent'], []],
  ['killed as yc starts, and while it runs', ['killed as yc starts', 'killed while its operation runs'], UNPROVABLE],
  ['left without its answer', ['left without its answer'], []],
];

test.each(TROUBLES)('a service lives with each write %s, and sent once', async (_, mishaps, needPerson) => {
  const cloud = await openYcWithKnobs({ operationPolls: 3 });
  const clock = new FakeClock();
  closeAfterwards(clock);
  let playbook = RELEASED;
  const abandoned: string[] = [];
  const writesOf = async (verb: 'apply' | 'destroy', ...flags: readonly string[]) => {
    cloud.writeText('playbook.yaml', playbook);
    const run = new TroubledRun(cloud, clock, mishaps);
    await run.finish(verb, ...flags);
    expect(run.unmet).toEqual([]);
    abandoned.push(...run.abandoned);
    return run.sent;
  };
  const edit = (from: string, to: string, ...flags: readonly string[]) => {
    playbook = playbook.replace(from, to);
    return writesOf('apply', ...flags);
  };
  const driftOfLog = () => cloud.run(['drift', '--credential', 'sandbox']);

  expect((await writesOf('apply')).toSorted()).toEqual(FIRST_WRITES.toSorted());
  expectOnePassword(cloud);
  expect(await edit('shop:1', 'shop:2')).toEqual(['serverless container revision deploy']);
  expect(await edit(DB_NAME, `${DB_NAME}      rotation: 2\n`)).toEqual([
    'lockbox secret add-version',
    'managed-postgresql user update app',
    'serverless container revision deploy',
  ]);
  expectOnePassword(cloud);
  expect(await edit(DB_NAME, `${DB_NAME}      disk_gib: 40\n`)).toEqual([`${CLUSTER} update`]);

  await cloud.yc('storage', 'bucket', 'update', '--name', 'acme-shop-files', '--public-read');
  expect(await driftOfLog()).toMatchObject({ code: 2, stdout: expect.stringContaining('public_read') });
  expect(await writesOf('apply')).toEqual(['storage bucket update']);

  expect(await edit('public: true', 'public: false', '--prune')).toEqual([
    'serverless container remove-access-binding',
  ]);
  expect(await changes(cloud)).toEqual({});
  expectExit(await driftOfLog(), 0);

  expect((await writesOf('destroy')).toSorted()).toEqual(LAST_WRITES.toSorted());
  expect(census(cloud)).toEqual({});
  expect(abandoned.toSorted()).toEqual(needPerson.toSorted());
  expect((await cloud.recover('--credential', 'sandbox')).document).toMatchObject({ resolved: [], unresolved: [] });
});

test('a kill before yc starts would find no intent, and a destroy keeps the data with all that it needs', async () => {
  const cloud = await openYcWithKnobs();
  cloud.writeText('playbook.yaml', SERVICE);
  const log = '.infra/eventlog.jsonl';
  const afterIntents: (readonly string[])[] = [];
  const watched = intercepted(cloud, (run) => (command, ...rest) => {
    const intents = existsSync(join(cloud.folder, log)) ? cloud.readText(log).split('"provider.intent"').length - 1 : 0;
    if (intents > afterIntents.length) afterIntents.push(command);
    return run(command, ...rest);
  });
  await watched.applied('--parallelism', '1');
  expect(afterIntents.map(isWrite)).toEqual(Array(22).fill(true));

  await destroy(cloud);
  expect(census(cloud)).toMatchObject({
    [`${CLUSTER}: database`]: 2,
    [`${CLUSTER}: user`]: 2,
    'lockbox secret: versions': 1,
    'storage bucket': 1,
    subnet: 1,
  });
  expect(census(cloud)).not.toHaveProperty(['serverless container']);
});
