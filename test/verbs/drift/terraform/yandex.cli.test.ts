import { describe, expect, test } from 'vitest';
import { IMAGE, KEY, ZONE } from '../../../providers/yandex/support/steps.ts';
import { openProject } from '../../../support/cloud/resources.ts';
import { FOLDER, OTHER_FOLDER, openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { beside } from '../../../support/scenes/terraform-states.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import { CLOUD_ID, EVERYTHING, only, openServices, theOne, writesOf } from '../../../support/yandex-services/steps.ts';
import { type Resources, stateText } from '../../../support/yandex-services/terraform.ts';

const REDIS = 'c9qredis000000000001';

async function created(cloud: YcCloud, line: string) {
  return (await cloud.yc(...line.split(' '))) as { id: string; boot_disk: { disk_id: string } };
}

/** Writes the states into the folder `tf`, and gives each entry's verdict and counted paths by its address. */
async function driftBeside(cloud: YcCloud, states: readonly Resources[], flags = '') {
  for (const [at, state] of states.entries()) cloud.writeText(`tf/${at}.tfstate`, stateText(state));
  cloud.resetRequests();
  const line = `drift --from-terraform tf --credential yc_profile --format json ${flags}`;
  const { code, stdout } = await cloud.run(line.trim().split(' '));
  expect(writesOf(cloud)).toEqual([]);
  const report = JSON.parse(stdout);
  const verdicts: Record<string, string> = {};
  for (const { terraform, drift, fields, unmanaged_fields, ignored } of report.resources) {
    const others = unmanaged_fields.map(({ path, verdict }: Record<string, string>) => `${path}:${verdict}`);
    verdicts[terraform.address] = [ignored ? 'ignored' : drift, ...fields, ...others].join(' ');
  }
  const gaps: Record<string, string> = {};
  for (const { reason, text } of report.not_checked) gaps[reason] = text;
  return { code, stdout, report, verdicts, gaps };
}

async function openNetwork() {
  const cloud = await openYcCloudInside();
  const { id } = await created(cloud, 'vpc network create --name main --labels managed-by=terraform');
  const network = { id, folder_id: FOLDER, name: 'main', description: '', labels: { 'managed-by': 'terraform' } };
  return { cloud, network };
}

test("a subnet's second range is drift, unless the state has it", async () => {
  const { cloud, network } = await openNetwork();
  const ranges = ['10.0.0.0/24', '10.0.1.0/24'];
  const place = `--network-id ${network.id} --zone ${ZONE}`;
  const { id } = await created(cloud, `vpc subnet create --name main ${place} --range ${ranges}`);
  const verdictWith = async (v4_cidr_blocks: readonly string[]) => {
    const subnet = { id, folder_id: FOLDER, name: 'main', network_id: network.id, zone: ZONE, v4_cidr_blocks };
    return (await driftBeside(cloud, [{ 'yandex_vpc_subnet.main': subnet }])).verdicts['yandex_vpc_subnet.main'];
  };
  expect(await verdictWith(ranges)).toBe('in_sync');
  expect(await verdictWith(ranges.slice(0, 1))).toMatch(/^modified further_ranges/);
});

test('a further label is harmless, and an unknown attribute costs only itself', async () => {
  const { cloud, network } = await openNetwork();
  await cloud.yc('vpc', 'network', 'add-labels', '--id', network.id, '--labels', 'team=shop');
  const { code, verdicts, gaps } = await driftBeside(cloud, [
    { 'yandex_vpc_network.main': { ...network, routing: [{ mode: 'new' }] } },
  ]);
  expect([code, verdicts]).toEqual([0, { 'yandex_vpc_network.main': 'in_sync labels.team:harmless' }]);
  expect(gaps['unconverted_fields']).toContain('(routing)');
});

test('a resource that was moved to another folder is modified', async () => {
  const { cloud, network } = await openNetwork();
  const { verdicts } = await driftBeside(cloud, [
    { 'yandex_vpc_network.main': { ...network, folder_id: OTHER_FOLDER } },
  ]);
  expect(verdicts).toEqual({ 'yandex_vpc_network.main': 'modified folder_id:drift' });
});

test('a kind that no step declares is checked for existence, also under a policy for all kinds', async () => {
  const cloud = await openYcCloudInside();
  plant(cloud, 'managed-redis cluster', { id: REDIS, name: 'cache' });
  cloud.writeText(
    'policy.yaml',
    "name: all\nresourceTypes: ['*']\ndescription: None.\nactionType: DENY\ncondition: 'false'\n",
  );
  const state = {
    'yandex_mdb_redis_cluster.cache': { id: REDIS, folder_id: FOLDER, name: 'cache' },
    'yandex_mdb_redis_cluster_v2.gone': { id: 'c9qredis000000000002', folder_id: FOLDER },
    'yandex_message_queue.jobs': { id: 'https://queue.example/jobs' },
    'yandex_vpc_network.odd': { id: '--help', folder_id: FOLDER },
  };
  const { code, verdicts, gaps } = await driftBeside(cloud, [state], '--policy policy.yaml');
  expect([code, verdicts]).toEqual([
    2,
    { 'yandex_mdb_redis_cluster.cache': 'in_sync', 'yandex_mdb_redis_cluster_v2.gone': 'missing' },
  ]);
  expect(gaps['unconverted_resources']).toMatch(/^4 resources whose fields were not compared/);
});

test("a machine's metadata and boot disk are compared, and no value of the metadata is shown", async () => {
  const { cloud, network } = await openNetwork();
  const subnet = await created(
    cloud,
    `vpc subnet create --name a --zone ${ZONE} --network-id ${network.id} --range 10.0.0.0/24`,
  );
  const disk = await created(
    cloud,
    `compute disk create --name boot --zone ${ZONE} --source-image-id ${IMAGE} --size 20`,
  );
  const { id } = await created(
    cloud,
    `compute instance create --name web --zone ${ZONE} --cores 2 --memory 2G --use-boot-disk disk-id=${disk.id},auto-delete=false --network-interface subnet-id=${subnet.id} --metadata user-data=canary-live`,
  );
  const machine = (metadata: object, size: number) => ({
    'yandex_compute_instance.web': {
      ...{ id, folder_id: FOLDER, name: 'web', zone: ZONE, metadata, resources: [{ cores: 2, memory: 2 }] },
      boot_disk: [{ disk_id: disk.id, auto_delete: false, initialize_params: [{ size }] }],
      network_interface: [{ subnet_id: subnet.id, nat: false }],
    },
  });
  expect(await driftBeside(cloud, [machine({ 'user-data': 'canary-live' }, 20)])).toMatchObject({ code: 0 });
  const { verdicts, stdout } = await driftBeside(cloud, [
    machine({ 'user-data': 'canary-old', 'ssh-keys': `a:${KEY}`, role: 'canary' }, 10),
  ]);
  expect(verdicts['yandex_compute_instance.web']?.split(' ').sort()).toEqual([
    'boot_disk.size_gib:drift',
    'metadata.role:drift',
    'metadata.ssh-keys:drift',
    'metadata.user-data:drift',
    'modified',
  ]);
  expect(stdout).not.toContain('canary');
  const text = await cloud.run('drift --from-terraform tf --credential yc_profile'.split(' '));
  expect(text.stdout).toMatch(/ssh-keys: 1 → 0\s+\(differs from the state\)/);
  await created(cloud, `compute disk update --id ${disk.id} --size 30`);
  const { report } = await driftBeside(cloud, [machine({ 'user-data': 'canary-live' }, 20)], '--who');
  expect(report.resources[0].changed_by[0].method).toBe('Update disk');
});

test.each([
  ['DB_PASSWORD', 'canary'],
  ['TG', `123456789:AAcanary${'x'.repeat(26)}`],
])("a container's secret variable %s is compared, and not shown", async (name, value) => {
  const cloud = await openYcCloudInside();
  const { id } = await created(cloud, 'serverless container create --name app');
  await created(
    cloud,
    `serverless container revision deploy --container-id ${id} --image app:1 --environment ${name}=${value}1`,
  );
  const container = (stored: string) => ({
    'yandex_serverless_container.app': {
      ...{ id, folder_id: FOLDER, name: 'app', memory: 128, execution_timeout: '3s' },
      image: [{ url: 'app:1', environment: { [name]: stored } }],
    },
  });
  const [same, other] = [
    await driftBeside(cloud, [container(`${value}1`)]),
    await driftBeside(cloud, [container(`${value}2`)]),
  ];
  expect([same.code, other.verdicts]).toEqual([0, { 'yandex_serverless_container.app': 'modified environment' }]);
  expect(same.stdout + other.stdout).not.toContain('canary');
});

test("a trigger's payload is compared, and neither shown nor imported", async () => {
  const cloud = await openYcCloudInside();
  const [id, cron_expression] = ['a1strigger0000000001', '0 3 ? * * *'];
  const timer = {
    cron_expression,
    invoke_function_with_retry: { function_id: 'd4ejob', service_account_id: 'ajejob' },
  };
  plant(cloud, 'serverless trigger', { id, name: 'nightly', status: 'ACTIVE', rule: { timer } });
  const stored = {
    timer: [{ cron_expression, payload: '{"token":"canary"}' }],
    function: [{ id: 'd4ejob', service_account_id: 'ajejob' }],
  };
  const { verdicts, stdout } = await driftBeside(cloud, [
    { 'yandex_function_trigger.nightly': { id, folder_id: FOLDER, name: 'nightly', ...stored } },
  ]);
  expect(verdicts).toEqual({ 'yandex_function_trigger.nightly': 'modified payload' });
  expect(stdout).not.toContain('canary');
  const imported = await cloud.run('import --no-short --from-terraform tf/0.tfstate --stack shop'.split(' '));
  expect(imported.stdout).toContain(cron_expression);
  expect(imported.stdout).toContain('Left as it is: its payload may hold a secret.');
  expect(imported.stdout + imported.stderr).not.toContain('canary');
});

test('a bucket is compared with its separate policy, and a versioning that is off may be suspended', async () => {
  const cloud = await openYcCloudInside();
  const statement = (Sid: string) => ({ Statement: [{ Sid, Effect: 'Deny' }] });
  plant(cloud, 'storage bucket', {
    id: 'files',
    name: 'files',
    versioning: 'VERSIONING_SUSPENDED',
    policy: statement('live'),
  });
  const bucket = { id: 'files', bucket: 'files', folder_id: FOLDER, policy: '', versioning: [{ enabled: false }] };
  const verdictWith = async (sid: string) => {
    const part = { 'yandex_storage_bucket_policy.files': { bucket: 'files', policy: JSON.stringify(statement(sid)) } };
    return Object.values((await driftBeside(cloud, [{ 'yandex_storage_bucket.files': bucket }, part])).verdicts);
  };
  expect([await verdictWith('live'), await verdictWith('other')]).toEqual([['in_sync'], ['modified policy']]);
});

test.each([
  ['iam_binding', { role: 'viewer', members: ['userAccount:ajeann'] }, 'modified acl:drift'],
  ['iam_binding', { role: 'storage.viewer', members: ['userAccount:ajeann'] }, 'modified acl'],
  ['grant', { acl: null, grant: [{ id: 'ajeann', uri: null }] }, 'modified acl:drift'],
  ['iam_binding', { role: 'viewer', members: ['system:allUsers'] }, 'in_sync'],
  ['grant', { acl: 'public-read' }, 'in_sync'],
  ['grant', { grant: [{ uri: 'http://acs.amazonaws.com/groups/global/AllUsers' }] }, 'in_sync'],
])('a public ACL beside the separate %s %j is %s', async (type, part, verdict) => {
  const cloud = await openYcCloudInside();
  const acl = { grants: [{ grant_type: 'GRANT_TYPE_ALL_USERS', permission: 'PERMISSION_READ' }] };
  plant(cloud, 'storage bucket', { id: 'files', name: 'files', acl });
  const { verdicts } = await driftBeside(cloud, [
    {
      'yandex_storage_bucket.files': { id: 'files', bucket: 'files', folder_id: FOLDER, acl: null, grant: [] },
      [`yandex_storage_bucket_${type}.files`]: { bucket: 'files', ...part },
    },
  ]);
  expect(verdicts).toEqual({ 'yandex_storage_bucket.files': verdict });
});

describe('states that name no folder', () => {
  test('have their record sets compared, also by a relative name', async () => {
    const cloud = await openYcCloudInside();
    const { id: zone_id } = await created(
      cloud,
      'dns zone create --name shop --zone shop.example. --public-visibility',
    );
    for (const name of ['shop.example.', 'www.shop.example.', 'api.shop.example.'])
      await cloud.yc('dns', 'zone', 'add-records', '--id', zone_id, '--record', `${name} 600 A 192.0.2.1`);
    const set = (name: string, ip: string) => ({
      id: `${zone_id}/${name}/A`,
      zone_id,
      name,
      type: 'A',
      ttl: 600,
      data: [ip],
    });
    const state = {
      'yandex_dns_recordset.apex': set('@', '192.0.2.1'),
      'yandex_dns_recordset.www': set('www', '192.0.2.2'),
      'yandex_dns_recordset.api': set('api.shop.example.', '192.0.2.1'),
      'yandex_dns_recordset.old': set('old.shop.example.', '192.0.2.1'),
      'yandex_dns_recordset.lost': { ...set('a.lost.example.', '192.0.2.1'), zone_id: 'dnsgone' },
    };
    const { code, verdicts, gaps } = await driftBeside(cloud, [state], '--who');
    expect([code, gaps['unconverted_resources']]).toEqual([2, undefined]);
    expect(verdicts).toEqual({
      'yandex_dns_recordset.apex': 'in_sync',
      'yandex_dns_recordset.www': 'modified data',
      'yandex_dns_recordset.api': 'in_sync',
      'yandex_dns_recordset.old': 'missing',
      'yandex_dns_recordset.lost': 'missing',
    });
  });

  test("leave a resource unchecked if only a list could tell, and never list the profile's folder", async () => {
    const cloud = await openYcCloudInside();
    const stderr = 'ERROR: rpc error: code = NotFound desc = Nothing here\n';
    cloud.fake.change(({ faults }) => {
      faults.push({ fault: { match: 'managed-redis cluster get', action: { kind: 'exit', stderr } }, seen: 0 });
    });
    const { verdicts, stdout } = await driftBeside(cloud, [{ 'yandex_mdb_redis_cluster.cache': { id: REDIS } }]);
    expect(verdicts).toEqual({ 'yandex_mdb_redis_cluster.cache': 'unchecked' });
    expect(stdout).toContain('no state names the folder');
  });

  test('have their buckets, folders and grants compared', async () => {
    const cloud = await openYcCloudInside();
    plant(cloud, 'storage bucket', { id: 'files', name: 'files' });
    const { id } = await created(cloud, 'iam service-account create --name robot');
    cloud.fake.change(({ grants }) => {
      grants[id] = [{ role: 'viewer', subject: 'userAccount:ajeann' }];
    });
    const grant = { role: 'viewer', members: ['userAccount:ajebob'] };
    const state = {
      'yandex_storage_bucket.files': { id: 'files', bucket: 'files' },
      'yandex_resourcemanager_folder.team': await created(cloud, `resource-manager folder get --id ${FOLDER}`),
      'yandex_iam_service_account_iam_binding.robot': { id: 'a', service_account_id: id, ...grant },
      'yandex_resourcemanager_cloud_iam_binding.all': { id: 'b', cloud_id: CLOUD_ID, ...grant },
    };
    const { verdicts, report } = await driftBeside(cloud, [state], '--grants');
    expect(Object.values(verdicts).sort()).toEqual(['in_sync', 'in_sync', 'missing', 'missing']);
    expect(report.grants).toMatchObject([{ member: 'userAccount:ajeann' }]);
  });
});

test('orphans searches a folder that a state has made, and has put nothing into', async () => {
  const { cloud, network } = await openNetwork();
  cloud.writeText('terraform.tfstate', stateText({ 'yandex_resourcemanager_folder.team': { id: FOLDER } }));
  const line = 'orphans --unmanaged --from-terraform terraform.tfstate --credential yc_profile';
  expect(await cloud.run(line.split(' '))).toMatchObject({ code: 2, stdout: expect.stringContaining(network.id) });
});

test('the report says that yc lacks the profile', async () => {
  const { cloud, network } = await openNetwork();
  cloud.fake.change((state) => {
    state.profiles = ['work'];
  });
  const { stdout, verdicts } = await driftBeside(cloud, [{ 'yandex_vpc_network.main': network }]);
  expect(verdicts).toEqual({ 'yandex_vpc_network.main': 'unchecked' });
  expect(stdout).toContain('yc has no such profile');
});

test("--grants advises yc's command for a grant beside a playbook", async () => {
  const cloud = await openServices(only(EVERYTHING, 'account', 'editor'));
  cloud.fake.change(({ grants }) => {
    grants[FOLDER] = [...(grants[FOLDER] ?? []), { role: 'admin', subject: 'userAccount:ajeann' }];
  });
  await cloud.yc(
    'iam',
    'service-account',
    'update',
    '--id',
    theOne(cloud, 'iam service-account').id,
    '--description',
    'x',
  );
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--grants']);
  expect(stdout).toContain('remove-access-binding');
  expect(stdout).not.toContain('authoritative');
});

describe('a group with separate rules', () => {
  const stored = (port: number, range: string) => ({ protocol: 'TCP', port, v4_cidr_blocks: [range] });
  const live = (direction: string, port: number, range: string) =>
    `--rule direction=${direction},protocol=tcp,from-port=${port},to-port=${port},v4-cidrs=[${range}]`;

  async function openGroup(...rules: readonly string[]) {
    const { cloud, network } = await openNetwork();
    const { id } = await created(
      cloud,
      `vpc security-group create --name db --network-id ${network.id} ${live('egress', 443, '0.0.0.0/0')} ${rules.join(' ')}`,
    );
    const attributes = {
      id,
      folder_id: FOLDER,
      name: 'db',
      network_id: network.id,
      egress: [stored(443, '0.0.0.0/0')],
    };
    // The copy has a rule that Terraform has destroyed since.
    const group = { 'yandex_vpc_security_group.db': { ...attributes, ingress: [stored(22, '10.0.0.0/8')] } };
    const part = { id: 'enprule', security_group_binding: id, direction: 'ingress', ...stored(6432, '10.0.0.0/8') };
    return { cloud, network, group, rule: { 'yandex_vpc_security_group_rule.pg': part } };
  }

  test('is compared with the rules of all states, and not with its copy', async () => {
    const { cloud, group, rule } = await openGroup(live('ingress', 6432, '10.0.0.0/8'));
    expect(await driftBeside(cloud, [group, rule])).toMatchObject({
      code: 0,
      verdicts: { 'yandex_vpc_security_group.db': 'in_sync' },
    });
  });

  test('reports an opened rule as lost, and as a dangerous stranger', async () => {
    const { cloud, group, rule } = await openGroup(live('ingress', 6432, '0.0.0.0/0'));
    const { verdicts, report } = await driftBeside(cloud, [group, rule]);
    expect(verdicts).toEqual({
      'yandex_vpc_security_group.db': 'modified rules rules[ingress tcp 6432 0.0.0.0/0]:drift',
    });
    expect(report.resources[0].unmanaged_fields[0].danger).toBe('public-access');
  });

  test('is read for its rule if no state has it, and ignore takes the address of that rule', async () => {
    const { cloud, network, rule } = await openGroup(live('ingress', 80, '10.0.0.0/8'));
    const states = [{ ...rule, 'yandex_vpc_network.main': network }];
    expect((await driftBeside(cloud, states)).verdicts).toMatchObject({
      'yandex_vpc_security_group_rule.pg': 'modified rules',
    });
    cloud.writeText('infra.yaml', 'ignore: [{ urn: yandex_vpc_security_group_rule.pg, reason: expected }]');
    expect(await driftBeside(cloud, states)).toMatchObject({ code: 0 });
  });
});

test('an extra member of a binding or a policy is drift, and any other grant takes --grants', async () => {
  const { cloud } = await openNetwork();
  const grants = ['viewer userAccount:ajeours', 'viewer userAccount:ajeextra', 'editor userAccount:ajeother'];
  cloud.fake.change((state) => {
    state.grants[FOLDER] = grants
      .map((grant) => grant.split(' '))
      .map(([role = '', subject = '']) => ({ role, subject }));
  });
  const binding = { id: 'b', folder_id: FOLDER, role: 'viewer', members: ['userAccount:ajeours'] };
  const policy_data = JSON.stringify({
    Bindings: [{ role_id: 'viewer', subject: { id: 'ajeours', type: 'userAccount' } }],
  });
  const found = async (state: Resources, flags?: string) => {
    const { code, report } = await driftBeside(cloud, [state], flags);
    return [code, ...report.grants.map(({ role, member }: Record<string, string>) => `${role} ${member}`)];
  };
  const [, extra, other] = grants;
  const ofBinding = { 'yandex_resourcemanager_folder_iam_binding.viewers': binding };
  expect(await found(ofBinding)).toEqual([2, extra]);
  expect(await found(ofBinding, '--grants')).toEqual([2, extra, other]);
  expect(
    await found({ 'yandex_resourcemanager_folder_iam_policy.all': { id: FOLDER, folder_id: FOLDER, policy_data } }),
  ).toEqual([2, other, extra]);
  const line = 'orphans --unmanaged --grants --from-terraform tf --credential yc_profile --format json';
  expect(JSON.parse((await cloud.run(line.split(' '))).stdout).grants).toHaveLength(2);
});

test('a PostgreSQL cluster as the provider stores it is imported with its settings', async () => {
  const cloud = await openYcCloudInside();
  const config = {
    version: '16',
    resources: [{ resource_preset_id: 's3-c2-m8', disk_size: 20, disk_type_id: 'network-ssd' }],
    disk_size_autoscaling: [{ disk_size_limit: 0, emergency_usage_threshold: 0, planned_usage_threshold: 0 }],
    pooler_config: [{ pooling_mode: 'POOLING_MODE_UNSPECIFIED' }],
    postgresql_config: { max_connections: '200', password_encryption: '0', shared_preload_libraries: '' },
  };
  const host = { zone: ZONE, subnet_id: 'e9bshared' };
  const cluster = { folder_id: FOLDER, environment: 'PRODUCTION', network_id: 'enpshared' };
  cloud.writeText(
    'terraform.tfstate',
    stateText({
      'yandex_mdb_postgresql_cluster.one': { ...cluster, id: 'c9q1', name: 'one', config: [config], host: [host] },
      'yandex_mdb_postgresql_cluster_v2.two': { ...cluster, id: 'c9q2', name: 'two', config, hosts: { a: host } },
    }),
  );
  const { stdout } = await cloud.run('import --no-short --from-terraform terraform.tfstate --stack shop'.split(' '));
  expect(stdout.match(/max_connections/g)).toHaveLength(2);
  expect(stdout).not.toMatch(/password_encryption|Left as it is/);
});

describe('a state with the resources of both clouds', () => {
  const topic = { id: 'projects/acme-logs/topics/gone', name: 'gone', project: 'acme-logs' };
  const others = { 'google_pubsub_topic.gone': topic, 'random_id.suffix': { id: 'x' } };

  test('a random_id is in no cloud, so it does not count against the verdict', async () => {
    const { cloud, network } = await openNetwork();
    const summaryWith = async (further: typeof others | Pick<typeof others, 'random_id.suffix'>) => {
      await driftBeside(cloud, [{ ...further, 'yandex_vpc_network.main': network }]);
      return (await cloud.run('drift --from-terraform tf --credential yc_profile'.split(' '))).stdout;
    };
    expect(await summaryWith({ 'random_id.suffix': { id: 'x' } })).toMatch(/No drift: 1 in sync.*other\s+providers/s);
    expect(await summaryWith(others)).toContain('1 of 2 in sync');
  });

  test("with Yandex's credential, Google's are counted with their command", async () => {
    const { cloud, network } = await openNetwork();
    const { code, verdicts, gaps } = await driftBeside(cloud, [{ ...others, 'yandex_vpc_network.main': network }]);
    expect([code, verdicts]).toEqual([0, { 'yandex_vpc_network.main': 'in_sync' }]);
    expect(gaps['other_providers']).toBe(
      '2 resources of other providers (google_pubsub_topic, random_id; for those of Google Cloud, run: infra drift --from-terraform tf --credential gcp_adc)',
    );
    const orphans = await cloud.run(
      'orphans --unmanaged --grants --from-terraform tf --credential yc_profile'.split(' '),
    );
    expect(orphans.code).toBe(0);
    expect(orphans.stdout).toContain('run: infra orphans --unmanaged --from-terraform tf --credential gcp_adc');
  });

  test("with Google's credential, Yandex's are counted with their command, and no yc is needed", async () => {
    const cloud = await openProject();
    const network = { 'yandex_vpc_network.main': { id: 'enpgone', folder_id: FOLDER, name: 'main' } };
    cloud.writeText('both.tfstate', stateText({ ...others, ...network }));
    cloud.writeText('yandex.tfstate', stateText(network));
    const run = (line: string) => beside(cloud, `${line} --yc /nonexistent/yc`);
    const both = await run('drift --from-terraform both.tfstate');
    expect(both).toMatchObject({ code: 2, stdout: expect.stringContaining('Drift: 1 missing.') });
    expect(both.stdout).toContain(
      'for those of Yandex Cloud, run: infra drift --from-terraform both.tfstate --credential yc_profile',
    );
    for (const command of ['drift', 'orphans --unmanaged --grants'])
      expect(await run(`${command} --from-terraform yandex.tfstate`)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('--from-terraform yandex.tfstate --credential yc_profile'),
      });
  });
});

test('without a credential, the error names that of the state', async () => {
  const { cloud, network } = await openNetwork();
  cloud.writeText('terraform.tfstate', stateText({ 'yandex_vpc_network.main': network }));
  const { code, stderr } = await cloud.run(['drift', '--from-terraform', 'terraform.tfstate']);
  expect([code, stderr]).toEqual([4, expect.stringContaining('--credential yc_profile')]);
});

test('other code is drift whatever the inputs, in a function and in a container', async () => {
  const cloud = await openYcCloudInside();
  const [functionId, containerId] = ['d4ebot00000000000001', 'bbaapp00000000000001'];
  const running = {
    id: 'd4eversion0000000002',
    status: 'ACTIVE',
    execution_timeout: '3s',
    resources: { memory: String(2 ** 27) },
  };
  const code = { runtime: 'python312', entrypoint: 'index.handler' };
  const digestOf = (digit: string) => `sha256:${digit.repeat(64)}`;
  plant(
    cloud,
    'serverless function',
    { id: functionId, name: 'bot', status: 'ACTIVE' },
    { deployments: [{ ...running, ...code, tags: ['$latest'] }] },
  );
  plant(
    cloud,
    'serverless container',
    { id: containerId, name: 'app', status: 'ACTIVE' },
    { deployments: [{ ...running, image: { image_url: 'app:1', image_digest: digestOf('2') } }] },
  );
  const verdictsOf = async (digit: string, memory = 128) => {
    const both = { folder_id: FOLDER, memory };
    const state = {
      'yandex_function.bot': {
        ...both,
        ...code,
        id: functionId,
        name: 'bot',
        execution_timeout: '3',
        version: `d4eversion000000000${digit}`,
      },
      'yandex_serverless_container.app': {
        ...both,
        id: containerId,
        name: 'app',
        execution_timeout: '3s',
        image: [{ url: 'app:1', digest: digestOf(digit) }],
      },
    };
    return Object.values((await driftBeside(cloud, [state])).verdicts).sort();
  };
  expect(await verdictsOf('2')).toEqual(['in_sync', 'in_sync']);
  expect(await verdictsOf('1')).toEqual(['modified image_digest', 'modified version']);
  expect(await verdictsOf('1', 256)).toEqual(['modified memory_mib image_digest', 'modified memory_mib version']);
});
