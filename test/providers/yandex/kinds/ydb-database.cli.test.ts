import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';

const WORDS = 'ydb database';
const GIB = 2 ** 30;
const RESULTS = ['endpoint', 'api_endpoint', 'database_path', 'document_api_endpoint'];
const environment = Object.fromEntries(RESULTS.map((key) => [key.toUpperCase(), `{{ steps.db.resource.${key} }}`]));
const STEPS: Steps = {
  db: ['ydb.database', { name: 'shop' }],
  account: ['iam.service_account', { name: 'app' }],
  editor: ['iam.grant', { role: 'ydb.editor', service_account_dependency: 'account', ydb_database_dependency: 'db' }],
  app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', environment }],
};
const alone = (db: object) => only(edited(STEPS, { db }), 'db');
const limitsOf = (cloud: YcCloud) => theOne(cloud, WORDS).row['serverless_database'];
const run = (cloud: YcCloud, line: string) => cloud.run(line.split(' '));
const DEDICATED = { id: 'etndedicated00000001', name: 'shop', resource_preset_id: 'medium', dedicated_database: {} };

test('a new database is awaited, granted and named by its results, which an edit leaves known', async () => {
  const cloud = await openYcWithKnobs({ statusLagReads: 3 });
  declareServices(cloud, STEPS);
  await cloud.applied();
  const beforeGrant = cloud.commands.slice(
    cloud.commands.indexOf(`${WORDS} create`),
    cloud.commands.indexOf(`${WORDS} add-access-binding`),
  );
  expect(beforeGrant.filter((words) => /^ydb database (get|list)$/.test(words)).length).toBeGreaterThan(3);
  const { id } = theOne(cloud, WORDS);
  const [path, api] = [`/ru-central1/b1gfakecloud00000001/${id}`, 'grpcs://ydb.serverless.yandexcloud.net:2135'];
  expect(cloud.fake.state().grants[id]).toMatchObject([{ role: 'ydb.editor' }]);
  expect(theOne(cloud, 'serverless container').parts['deployments']?.[0]).toHaveProperty('image.environment', {
    ENDPOINT: `${api}/?database=${path}`,
    API_ENDPOINT: api,
    DATABASE_PATH: path,
    DOCUMENT_API_ENDPOINT: `https://docapi.serverless.yandexcloud.net${path}`,
  });
  declareServices(cloud, edited(STEPS, { db: { name: 'orders', throttling_rcu: 5 } }));
  expect(await changes(cloud)).toEqual({ db: 'update' });
});

test('a database is protected by default', async () => {
  const cloud = await openServices(alone({}));
  await destroy(cloud);
  expect(census(cloud)).toEqual({ [WORDS]: 1 });
  declareServices(cloud, { db: ['ydb.database', { name: 'shop' }, { protect: false }] });
  await cloud.applied();
  expect((await run(cloud, 'destroy playbook.yaml')).stdout).toContain('Data lost');
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

test.each([false, true])('an edit of one limit keeps the others (other responses: %s)', async (other) => {
  const cloud = await openYcWithKnobs({ services: { throttlesByDefault: other, limitResetsOthers: other } });
  declareServices(cloud, alone({}));
  await settled(cloud);
  const flags = '--sls-storage-size 1536MB --sls-enable-throttling-rcu=false --sls-throttling-rcu 30';
  await cloud.yc(...`${WORDS} update --name shop ${flags}`.split(' '));
  declareServices(cloud, alone({ provisioned_rcu: 2 }));
  await cloud.applied();
  const kept = { storage_size_limit: String(1.5 * GIB), throttling_rcu_limit: '30', provisioned_rcu_limit: '2' };
  expect(limitsOf(cloud)).toEqual(kept);
  for (const input of [{ throttling_rcu: 30 }, { storage_size_gib: 2 }]) {
    declareServices(cloud, alone(input));
    await cloud.applied('--no-prune');
  }
  expect(limitsOf(cloud)).toEqual({ ...kept, enable_throttling_rcu_limit: true, storage_size_limit: String(2 * GIB) });
});

test('the limits that may stop a database are dangers', async () => {
  const cloud = await openServices(alone({ storage_size_gib: 10, deletion_protection: true }));
  const dangersOf = async (input: object) => {
    declareServices(cloud, alone(input));
    return (await cloud.json('plan playbook.yaml')).steps[0].dangers;
  };
  expect(await dangersOf({ throttling_rcu: 0 })).toEqual(['stopped-workload']);
  expect(await dangersOf({ storage_size_gib: 9 })).toEqual(['stopped-workload']);
  expect(await dangersOf({ deletion_protection: false })).toEqual(['protection-off']);
  expect(await dangersOf({ storage_size_gib: 11, throttling_rcu: 1, provisioned_rcu: 1 })).toEqual([]);
});

test.each([{}, { resource_id: DEDICATED.id }])('a step with %j never takes a dedicated database over', async (keys) => {
  const cloud = await openYcWithKnobs();
  plant(cloud, WORDS, DEDICATED);
  declareServices(cloud, { db: ['ydb.database', { name: 'shop' }, { ...keys, dry_run: false }] });
  for (const verb of ['plan', 'exec']) {
    const { stdout, stderr } = await run(cloud, `${verb} playbook.yaml --format json`);
    expect(stdout + stderr).toContain('is a dedicated YDB database');
  }
  expect(writesOf(cloud)).toEqual([]);
});

test('a dedicated database is not imported, and beside a state only its existence counts', async () => {
  const cloud = await openYcWithKnobs();
  plant(cloud, WORDS, DEDICATED);
  const imported = await run(
    cloud,
    `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all`,
  );
  expect(imported.stdout).not.toContain('ydb.database.ensure');
  const driftBesideState = (id: string) => {
    cloud.writeText(
      'tf.json',
      stateText({ 'yandex_ydb_database_dedicated.db': { ...DEDICATED, id, name: 'old', folder_id: FOLDER } }),
    );
    return run(cloud, 'drift --from-terraform tf.json --credential yc_profile');
  };
  expectExit(await driftBesideState(DEDICATED.id), 0);
  expect(await driftBesideState('etndedicated00000002')).toMatchObject({
    code: 2,
    stdout: expect.stringContaining('not priced'),
  });
});

test("a hand-made container's endpoint is a use of a hand-made database", async () => {
  const cloud = await openServices(only(STEPS, 'db', 'app'));
  cloud.writeText('none.jsonl', '');
  declareServices(cloud, only(STEPS, 'account'));
  const { stdout } = await run(cloud, `orphans playbook.yaml --unmanaged --eventlog none.jsonl --from ${FOLDER}`);
  expect(stdout).toMatch(/used by.*app/i);
  expect(stdout).toContain('billed by use');
});
