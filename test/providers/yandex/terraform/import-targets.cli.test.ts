// Orphans of every kind, beside a state.
import { expect, test } from 'vitest';
import { OTHER_KINDS } from '../../../../src/providers/yandex/yc/undeclarable-kinds.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import { EVERYTHING, openServices, theOne } from '../../../support/yandex-services/steps.ts';

const SEARCH = 'orphans --unmanaged --from-terraform terraform.tfstate --credential sandbox';
const OWNED = 'c9qowned000000000001';
const REDIS = { type: 'yandex_mdb_redis_cluster', attributes: { id: OWNED, folder_id: FOLDER } };

function writeState(cloud: YcCloud, ...blocks: readonly { type: string; attributes: object }[]): void {
  const resources = blocks.map(({ type, attributes }) => ({
    mode: 'managed',
    type,
    name: 'main',
    instances: [{ attributes }],
  }));
  cloud.writeText('terraform.tfstate', JSON.stringify({ version: 4, serial: 1, lineage: 'one', resources }));
}

/** Each block as `type id`, and the comments. */
async function importFile(cloud: YcCloud) {
  const ended = await cloud.run([...SEARCH.split(' '), '--format', 'terraform']);
  expectExit(ended, 2);
  const blocks = [...ended.stdout.matchAll(/to = (\w+)\.\w+\n {2}id = "(.*)"/g)].map(([, type, id]) => `${type} ${id}`);
  return { blocks, text: ended.stdout };
}

test('a stray of each kind that no step declares is listed, with its author and its import block', async () => {
  const cloud = await openYcCloudInside();
  writeState(cloud, REDIS);
  plant(cloud, 'managed-redis cluster', { id: OWNED, name: 'owned' });
  const strays = OTHER_KINDS.map((kind, index) => ({ ...kind, id: `stray${String(index).padStart(15, '0')}` }));
  for (const { command, id } of strays) plant(cloud, command.join(' '), { id, name: `Stray ${id}` });
  plant(cloud, 'ydb database', { id: 'etnserverless0000001', serverless_database: {} });
  cloud.fake.change(({ operations }) => {
    const common = { description: 'Create', createdAt: new Date().toISOString(), metadata: {}, response: {} };
    for (const { id } of strays)
      operations[id] = { ...common, id, resourceId: id, createdBy: 'ajeann', pollsLeft: 0, missingReads: 0 };
  });

  const { unmanaged, managed, diagnostics } = await cloud.json(`${SEARCH} --who`);
  expect([unmanaged.length, managed]).toEqual([strays.length + 1, 1]);
  for (const { kind, service, id, lacksOperations } of strays)
    expect(unmanaged.find(({ name }: { name: string }) => name === `Stray ${id}`)).toMatchObject({
      urn: `yandex:${service}:${kind}:${FOLDER}/${id}`,
      changed_by: lacksOperations ? null : [{ who: 'ajeann' }],
    });
  expect(diagnostics).toMatchObject([{ code: 'AUTHORS_UNREAD', detail: expect.stringContaining('no operations of') }]);

  const { blocks } = await importFile(cloud);
  expect(blocks.sort()).toEqual(
    [
      ...strays.map(({ types, id }) => `${types[0]} ${id}`),
      'yandex_ydb_database_serverless etnserverless0000001',
    ].sort(),
  );
  expect(cloud.writes.filter((words) => !/ (list-\w+|get)\b/.test(words))).toEqual([]);
});

test('a further list that fails is not checked, and changes no exit code', async () => {
  const cloud = await openYcCloudInside();
  writeState(cloud, REDIS);
  cloud.fake.addFaults({ match: 'managed-kafka cluster list', action: { kind: 'exit' } });
  const ended = await cloud.run(SEARCH.split(' '));
  expectExit(ended, 0);
  expect(ended.stdout).toMatch(/^warning: The search could not list everything\. \w.*Incomplete/ms);
  expect(ended.stdout).toMatch(/Not checked:.*Kafka\s+clusters\s+\(COMMAND_FAILED\)/s);
});

test("a declarable kind has Terraform's type, and a child the id that its importer takes", async () => {
  const cloud = await openServices(EVERYTHING, { operationPolls: 0 });
  cloud.writeText('.infra/eventlog.jsonl', '');
  writeState(cloud, REDIS);
  const [zone, cluster] = [theOne(cloud, 'dns zone').id, theOne(cloud, 'managed-postgresql cluster').id];
  const { blocks, text } = await importFile(cloud);
  const told = blocks.map((block) =>
    block
      .replace(zone, 'ZONE')
      .replace(cluster, 'CLUSTER')
      .replace(/ \w{20}$/, ''),
  );
  expect([...new Set(told)].sort()).toMatchInlineSnapshot(`
    [
      "yandex_cloudregistry_registry",
      "yandex_cm_certificate",
      "yandex_compute_snapshot_schedule",
      "yandex_dns_recordset ZONE/shop.internal./TXT",
      "yandex_dns_recordset ZONE/web.shop.internal./A",
      "yandex_dns_zone ZONE",
      "yandex_function",
      "yandex_function_trigger",
      "yandex_iam_service_account",
      "yandex_iam_workload_identity_federated_credential",
      "yandex_iam_workload_identity_oidc_federation",
      "yandex_kms_symmetric_key",
      "yandex_kubernetes_cluster",
      "yandex_kubernetes_node_group",
      "yandex_lb_network_load_balancer",
      "yandex_lb_target_group",
      "yandex_lockbox_secret",
      "yandex_logging_group",
      "yandex_mdb_postgresql_cluster CLUSTER",
      "yandex_mdb_postgresql_database CLUSTER:shop",
      "yandex_mdb_postgresql_user CLUSTER:analyst",
      "yandex_mdb_postgresql_user CLUSTER:app",
      "yandex_serverless_container",
      "yandex_storage_bucket acme.files",
      "yandex_vpc_gateway",
      "yandex_vpc_network",
      "yandex_vpc_route_table",
      "yandex_vpc_subnet",
      "yandex_ydb_database_serverless",
    ]
  `);
  expect([...text.matchAll(/No sure type and id: .*\((\w+)\)/g)].map(([, kind]) => kind).sort()).toMatchInlineSnapshot(`
    [
      "access_key",
      "authorized_key",
      "serverless_api_gateway",
    ]
  `);

  const [, name, type] = blocks.find((block) => block.includes(`${zone}/`))?.split('/') ?? [];
  const relative = name?.replace('.shop.internal.', '');
  const namesOf = (part: string) =>
    blocks.filter((block) => block.includes(`_${part} `)).map((block) => ({ name: block.replace(/.*:/, '') }));
  writeState(
    cloud,
    {
      type: 'yandex_dns_recordset',
      attributes: { id: `${zone}/${relative}/${type}`, zone_id: zone, name: relative, type },
    },
    {
      type: 'yandex_mdb_postgresql_cluster',
      attributes: { id: cluster, folder_id: FOLDER, user: namesOf('user'), database: namesOf('database') },
    },
  );
  const rest = (await importFile(cloud)).blocks;
  expect(rest.filter((block) => block.includes(cluster) || block.includes(`/${name}/`))).toEqual([]);
});

test("an import of what is in no state names the state's resources by their ids", async () => {
  const cloud = await openYcCloudInside();
  await cloud.yc('vpc', 'network', 'create', '--name', 'shared');
  const [id] = Object.keys(cloud.fake.state().resources.network);
  await cloud.yc(
    ...'vpc subnet create --name stray --network-name shared --zone ru-central1-a --range 10.9.0.0/24'.split(' '),
  );
  writeState(cloud, { type: 'yandex_vpc_network', attributes: { id, folder_id: FOLDER } });
  const { playbook, steps } = await cloud.json(
    `${SEARCH.replace('orphans', 'import --no-short')} --from ${FOLDER} --stack shop`,
  );
  expect([steps, playbook]).toEqual([1, expect.stringContaining(`network_id: ${id}`)]);
  cloud.writeText('playbook.yaml', playbook);
  expect((await cloud.json('plan playbook.yaml')).summary).toMatchObject({ create: 0, blocked: 0 });
});
