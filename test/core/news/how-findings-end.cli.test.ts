import { expect, test } from 'vitest';
import { FORGES } from '../../support/ci/forge.ts';
import { openNights, openNightsOf } from '../../support/ci/nights.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import {
  editFirewall,
  firewall,
  grant,
  KEY,
  MARKS,
  openStoredShop,
  SERVICE,
  service,
  setPolicy,
  topic,
} from '../../support/scenes/terraform-shop.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { adopt, byHand, MACHINE, machine, openShop, SHOP, setMetadata } from '../../support/scenes/watching.ts';
import { ensure, NET, openConverged, SUBNET } from '../../support/scenes/yandex.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { EVERYTHING, openServices, theOne } from '../../support/yandex-services/steps.ts';
import { stateText } from '../../support/yandex-services/terraform.ts';

const shop = rewinding(openStoredShop);
const QUIET = { code: 0, told: [] };
const UNKNOWN = { code: 0, told: [expect.stringContaining("infra can't tell whether it was undone")] };
const notUndone = (name: string) => ({
  code: 0,
  told: [expect.stringMatching(new RegExp(`not undone \\(1\\).*${name}.*taken into the state`, 's'))],
});

async function besideState(kind: (typeof FORGES)[number], ...resources: object[]) {
  const cloud = await shop();
  const store = (...now: object[]) => cloud.writeText('tf/a.tfstate', stateOf(now));
  store(...resources);
  return { cloud, store, ...(await openNights(kind, cloud)) };
}

test.each(FORGES)('on %s, a paused job that a refresh has stored is told once, and is not gone', async (kind) => {
  const name = `${SHOP}/locations/europe-west1/jobs/backup`;
  const job = (paused: boolean) =>
    stored('cloud_scheduler_job.backup', {
      id: name,
      schedule: '0 2 * * *',
      paused,
      state: paused ? 'PAUSED' : 'ENABLED',
    });
  const { cloud, store, forge, night, log } = await besideState(kind, job(false));
  const body = { name, schedule: '0 2 * * *', httpTarget: { uri: 'https://acme.example/' } };
  await byHand(cloud, 'terraform', `POST cloudscheduler v1/${SHOP}/locations/europe-west1/jobs`, body);
  const toggle = (verb: string) => byHand(cloud, 'ann', `POST cloudscheduler v1/${name}:${verb}`);
  await toggle('pause');
  expect((await night()).told).toEqual([expect.stringContaining('If the plan is empty')]);
  await toggle('resume');
  expect([await night(), log()]).toEqual([QUIET, expect.stringContaining('The drift is gone')]);
  await toggle('pause');
  await night();
  store(job(true));
  expect(await night()).toEqual(notUndone('jobs/backup.*by ann@'));
  expect(log()).toContain('No finding is left');
  expect([await night(), forge.issues]).toMatchObject([QUIET, [{ isOpen: false }, { isOpen: false }]]);
});

test('a deleted resource that leaves its state is not undone, and a changed one is no longer checked', async () => {
  const { cloud, store, night } = await besideState('github', topic('gone'), firewall(), topic('stays'));
  await byHand(cloud, 'terraform', `PUT pubsub v1/${SHOP}/topics/stays`);
  await editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'] });
  await night();
  store(firewall(), topic('stays'));
  expect(await night()).toEqual(notUndone('topics/gone'));
  store(topic('stays'));
  expect((await night()).told).toEqual([expect.stringMatching(/No longer checked.*sourceRanges/s)]);
});

test('an ignored field is not undone, and a third value is told once', async () => {
  const { cloud, store, night, log } = await besideState('github', firewall());
  await editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'] });
  await night();
  cloud.writeText('infra.yaml', 'ignore: [{ urn: google_compute_firewall.ssh, field: sourceRanges, reason: fine }]');
  expect(await night()).toEqual(notUndone('sourceRanges'));
  cloud.writeText('infra.yaml', 'ignore: []');
  await night();
  await editFirewall(cloud, { sourceRanges: ['10.2.0.0/16'] });
  store(firewall({ source_ranges: ['10.2.0.0/16'] }));
  expect([await night(), log()]).toEqual([UNKNOWN, expect.stringContaining('No finding is left')]);
  expect(await night()).toEqual(QUIET);
});

test('a change that a refresh has stored is not gone when a further change is undone', async () => {
  const { cloud, store, night, log } = await besideState('github', firewall());
  const open = (...more: string[]) => editFirewall(cloud, { sourceRanges: ['0.0.0.0/0', ...more] });
  await open();
  await night();
  store(firewall({ source_ranges: ['0.0.0.0/0'] }));
  await open('10.1.0.0/16');
  const further = await night();
  expect(further).toEqual(notUndone('sourceRanges'));
  expect(further.told.join()).not.toContain('No longer a finding');
  await open();
  expect([await night(), log()]).toEqual([QUIET, expect.stringContaining('No finding is left')]);
});

test('a variable that an apply stores with a new image is not undone, and one that it puts back is gone', async () => {
  const template = (version: number, value: string) => ({
    containers: [{ image: `gcr.io/acme/web:${version}`, env: [{ name: 'MODE', value }] }],
  });
  const { cloud, store, night, log } = await besideState('github', service({ template: [template(1, 'live')] }));
  const deploy = (person: string, version: number, value: string) =>
    byHand(cloud, person, `PATCH run v2/${SERVICE}`, { labels: MARKS, template: template(version, value) });
  const apply = async (version: number, value: string) => {
    await deploy('terraform', version, value);
    store(service({ template: [template(version, value)] }));
    return night();
  };
  await deploy('ann', 1, 'debug');
  await night();
  expect([await apply(2, 'live'), log()]).toEqual([QUIET, expect.stringContaining('The drift is gone')]);
  await deploy('ann', 2, 'debug');
  await night();
  expect(await apply(3, 'debug')).toEqual(notUndone('MODE'));
});

test('a grant is gone if it is revoked, and not if a state takes it', async () => {
  const viewer = { role: 'roles/viewer', members: ['user:eve@acme.example'] };
  const secret = stored('secret_manager_secret.key', { id: `${SHOP}/secrets/key` });
  const { cloud, store, night, log } = await besideState('github', secret);
  await setPolicy(cloud, viewer);
  await night();
  await setPolicy(cloud);
  expect([await night(), log()]).toEqual([QUIET, expect.stringContaining('The drift is gone')]);
  await setPolicy(cloud, viewer);
  await night();
  store(secret, grant('member', { role: viewer.role, member: viewer.members[0] }));
  expect(await night()).toEqual(notUndone('eve@'));
});

test('an unmanaged resource that a state takes is told, and a deleted one is not', async () => {
  const { cloud, store, night } = await besideState('gitlab', firewall());
  for (const id of ['first', 'second']) await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/${id}`);
  await night('orphans');
  await byHand(cloud, 'ann', `DELETE pubsub v1/${SHOP}/topics/first`);
  store(firewall(), topic('second'));
  expect(await night('orphans')).toEqual(notUndone('topics/second'));
});

test('an added SSH key is gone if it is removed, and not if an adoption accepts it', async () => {
  const cloud = await shop();
  const { night, log } = await openNightsOf('github', cloud);
  const addKey = () => setMetadata(cloud, { 'ssh-keys': `${KEY}\neve:ssh-ed25519 BBBB eve` });
  await addKey();
  await night();
  await setMetadata(cloud, { 'ssh-keys': KEY });
  expect([await night(), log()]).toEqual([QUIET, expect.stringContaining('The drift is gone')]);
  await addKey();
  await night();
  await adopt(cloud);
  expect(await night()).toEqual(notUndone('ssh-keys'));
});

test('on Yandex Cloud, a repeated change is new, an undone one is gone, and an adopted one is not', async () => {
  const cloud = await openConverged([NET, ensure('sub', 'vpc.subnet', { ...SUBNET, description: 'ours' })]);
  const { night, log } = await openNightsOf('github', cloud);
  const change = () => cloud.yc(...'vpc subnet update --name sub --description theirs'.split(' '));
  await change();
  await night();
  await cloud.applied();
  await change();
  expect([(await night()).told, await night()]).toEqual([[expect.stringMatching(/theirs.*infra plan/s)], QUIET]);
  await cloud.applied();
  expect([await night(), log()]).toEqual([QUIET, expect.stringContaining('The drift is gone')]);
  await change();
  await night();
  await cloud.json(`adopt playbook.yaml --confirm ${(await cloud.json('adopt playbook.yaml')).digest}`);
  expect(await night()).toEqual(notUndone('description'));
});

test('a violation ends in silence only if the same policy passes, or its grant is revoked', async () => {
  const secret = stored('secret_manager_secret.key', { id: `${SHOP}/secrets/key` });
  const { cloud, night, log } = await besideState('github', firewall(), secret);
  const forbid = (name: string, kind: string, condition: string) =>
    cloud.writeText(
      `rules/${name}.yaml`,
      JSON.stringify({ name, condition, resourceTypes: [kind], description: 'No.', actionType: 'DENY' }),
    );
  cloud.writeText('infra.yaml', 'policies: [rules]\nignore: [{ urn: google_compute_firewall.ssh, reason: fine }]');
  forbid('closed', 'google.compute.firewalls', "'0.0.0.0/0' in resource.sourceRanges");
  forbid('ungranted', 'iam.googleapis.com/AllowPolicy', 'true');
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
  await setPolicy(cloud, { role: 'roles/viewer', members: ['allUsers'] });
  const told = (await night()).told.join();
  for (const policy of ['closed', 'ungranted']) expect(told, log()).toContain(policy);
  expect(told, 'no entry is offered that would hide a public grant').not.toContain('reason: expected');
  await editFirewall(cloud, { sourceRanges: ['10.0.0.0/8'] });
  await setPolicy(cloud);
  expect(await night()).toEqual(QUIET);
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
  await night();
  await editFirewall(cloud, { priority: 7 });
  forbid('closed', 'google.compute.firewalls', 'false');
  expect(await night()).toEqual(UNKNOWN);
});

test('a hidden value is gone if an apply writes its record again, and not if it writes another', async () => {
  const withScript = (value: string) => [machine({ metadata: { items: [{ key: 'startup-script', value }] } })];
  const cloud = await openShop(withScript('run one'));
  const { night } = await openNightsOf('github', cloud);
  const afterApplyOf = async (script: string) => {
    await setMetadata(cloud, { 'startup-script': 'run two' });
    await night();
    cloud.declare(withScript(script));
    await cloud.applied();
    return night();
  };
  expect([await afterApplyOf('run one'), await afterApplyOf('run two three')]).toEqual([QUIET, UNKNOWN]);
});

test('beside a state, an added SSH key is gone if it is removed, and not if it is exchanged and stored', async () => {
  const withKeys = (keys: string) =>
    stored('compute_instance.vm', {
      id: MACHINE,
      boot_disk: [{ source: MACHINE.replace('instances', 'disks') }],
      metadata: { 'ssh-keys': keys },
    });
  const { cloud, store, night } = await besideState('github', withKeys(KEY));
  const afterStoring = async (keys: string) => {
    await setMetadata(cloud, { 'ssh-keys': `${KEY}\neve:ssh-ed25519 BBBB eve` });
    expect((await night()).told.join()).toContain('ssh-keys');
    await setMetadata(cloud, { 'ssh-keys': keys });
    store(withKeys(keys));
    return night();
  };
  expect([await afterStoring(KEY), await afterStoring('eve:ssh-ed25519 CCCC eve')]).toEqual([QUIET, UNKNOWN]);
});

test("a dataset's entry is gone if it is removed, and not if a resource of its own takes it", async () => {
  const owner = { role: 'OWNER', specialGroup: 'projectOwners' };
  const place = { project: 'acme-shop', dataset_id: 'sales' };
  const access = [{ role: 'OWNER', special_group: 'projectOwners' }];
  const dataset = stored('bigquery_dataset.sales', { ...place, id: `${SHOP}/datasets/sales`, access });
  const part = (name: string) =>
    stored(`bigquery_dataset_access.${name}`, { ...place, role: 'READER', user_by_email: `${name}@acme.example` });
  const { cloud, store, night } = await besideState('github', dataset, part('ann'));
  const datasets = `bigquery bigquery/v2/${SHOP}/datasets`;
  await byHand(cloud, 'terraform', `POST ${datasets}`, { datasetReference: { datasetId: 'sales' } });
  const afterAllowing = async (...names: string[]) => {
    const readers = names.map((name) => ({ role: 'READER', userByEmail: `${name}@acme.example` }));
    await byHand(cloud, 'ann', `PATCH ${datasets}/sales`, { access: [owner, ...readers] });
    return (await night()).told.join();
  };
  await afterAllowing('ann', 'eve', 'ivy');
  expect(await afterAllowing('ann', 'eve')).not.toMatch(/can't tell|not undone/);
  expect(await afterAllowing('ann')).toBe('');
  await afterAllowing('ann', 'eve');
  store(dataset, part('ann'), part('eve'), part('bob'));
  expect(await afterAllowing('ann', 'eve', 'bob')).toMatch(/access.*eve@/);
});

test("beside a state, a Yandex user's further database is not gone once it is stored", async () => {
  const cloud = await openServices(EVERYTHING);
  const cluster_id = theOne(cloud, 'managed-postgresql cluster').id;
  const yc = (words: string) => cloud.yc('managed-postgresql', ...words.split(' '), '--cluster-id', cluster_id);
  await yc('database create wages --owner app');
  const { night } = await openNightsOf('github', cloud, '--from-terraform tf.json --credential yc_profile');
  const after = async (live: string, inState: string) => {
    await yc(`user update analyst --permissions ${live}`);
    const permission = inState.split(',').map((database_name) => ({ database_name }));
    const user = { id: 'a', cluster_id, name: 'analyst', permission };
    const network = { id: Object.keys(cloud.fake.state().resources.network)[0], folder_id: FOLDER, name: 'net' };
    cloud.writeText(
      'tf.json',
      stateText({ 'yandex_mdb_postgresql_user.analyst': user, 'yandex_vpc_network.net': network }),
    );
    return night();
  };
  expect((await after('shop,wages', 'shop')).told.join()).toContain('wages');
  expect(await after('shop', 'shop')).toEqual(QUIET);
  await after('shop,wages', 'shop');
  expect(await after('shop,wages', 'shop,wages')).toEqual(notUndone('permissions'));
});

test('beside a state, a Yandex field that was set to its default is gone when its value is back', async () => {
  const spec = { openapi: '3.0.0', info: { title: 'Shop', version: '1.0.0' }, paths: {} };
  const cloud = await openServices({ api: ['serverless.api_gateway', { name: 'api', spec }] });
  const { id } = theOne(cloud, 'serverless api-gateway');
  const gateway = { id, folder_id: FOLDER, name: 'api', spec: JSON.stringify(spec), execution_timeout: '30' };
  cloud.writeText('tf.json', stateText({ 'yandex_api_gateway.api': gateway }));
  const { night } = await openNightsOf('github', cloud, '--from-terraform tf.json --credential yc_profile');
  expect((await night()).told.join()).toContain('execution_timeout');
  await cloud.yc('serverless', 'api-gateway', 'update', '--id', id, '--execution-timeout', '30s');
  expect(await night()).toEqual(QUIET);
});

test('an issue whose memory is damaged says so before it closes', async () => {
  const { cloud, store, forge, night } = await besideState('github', firewall());
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
  await night();
  for (const issue of forge.issues) issue.body = issue.body.replace('infra findings: ', '$&x');
  store(firewall({ source_ranges: ['0.0.0.0/0'] }));
  expect([await night(), await night()]).toEqual([UNKNOWN, QUIET]);
});

test('an issue whose memory is damaged says so although it has findings left', async () => {
  const { cloud, store, forge, night, log } = await besideState('github', firewall());
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'], allowed: [{ IPProtocol: 'udp' }] });
  await night();
  for (const issue of forge.issues) issue.body = issue.body.replace('infra findings: ', '$&x');
  store(firewall({ allow: [{ protocol: 'udp' }] }));
  expect([await night(), await night()]).toEqual([UNKNOWN, QUIET]);
  await editFirewall(cloud, { sourceRanges: ['10.0.0.0/8'] });
  expect(await night()).toEqual(QUIET);
  expect(log()).toContain('No finding is left');
});

test("a container's other code outlasts an ignored input, and ends untold only if its digest is back", async () => {
  const cloud = await openYcCloudInside();
  const app = { id: 'bbaapp00000000000001', folder_id: FOLDER, name: 'app' };
  const stored = { ...app, memory: 128, execution_timeout: '3s', image: [{ url: 'app:1', digest: 'sha256:1' }] };
  cloud.writeText('tf.json', stateText({ 'yandex_serverless_container.app': stored }));
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "*bbaapp*", field: memory_mib, reason: tuned }]');
  const { night, forge } = await openNightsOf('github', cloud, '--from-terraform tf.json --credential yc_profile');
  const nightWith = (image_digest: string, mib: number) => {
    const [image, resources] = [{ image_url: 'app:1', image_digest }, { memory: String(mib * 2 ** 20) }];
    const deployments = [{ id: 'bbarevision000000001', status: 'ACTIVE', execution_timeout: '3s', image, resources }];
    plant(cloud, 'serverless container', { ...app, status: 'ACTIVE' }, { deployments });
    return night();
  };
  expect((await nightWith('sha256:2', 128)).told.join()).toContain('image_digest');
  expect([await nightWith('sha256:2', 256), forge.issues[0]?.isOpen]).toEqual([QUIET, true]);
  expect([await nightWith('sha256:1', 256), forge.issues[0]?.isOpen]).toEqual([QUIET, false]);
  await nightWith('sha256:2', 128);
  expect(await nightWith('', 128)).toEqual(UNKNOWN);
});

test("beside a state, a cluster's added zone is gone once the default is back, and not with a third zone", async () => {
  const name = `${SHOP}/locations/us-east1-b/clusters/main`;
  const cloud = await openShop([google('main', 'container.clusters.ensure', { name, initialNodeCount: 1 })]);
  const cluster = { id: name, project: 'acme-shop', location: 'us-east1-b', name: 'main' };
  const store = (...node_locations: string[]) =>
    cloud.writeText('tf/a.tfstate', stateOf([stored('container_cluster.main', { ...cluster, node_locations })]));
  const spread = (...more: string[]) =>
    byHand(cloud, 'ann', `POST container v1/${name}:setLocations`, { locations: ['us-east1-b', ...more] });
  store();
  const { night } = await openNights('github', cloud);
  await spread('us-east1-c');
  expect((await night()).told.join()).toContain('us-east1-c');
  await spread();
  expect(await night()).toEqual(QUIET);
  await spread('us-east1-c');
  await night();
  await spread('us-east1-d');
  store('us-east1-d');
  expect(await night()).toEqual(UNKNOWN);
});

test('beside a state, an opened serial port is gone if its item is removed, and not if it is stored', async () => {
  const closed = { 'ssh-keys': KEY };
  const open = { ...closed, 'serial-port-enable': 'true' };
  const boot_disk = [{ source: MACHINE.replace('instances', 'disks') }];
  const vm = (metadata: object) => stored('compute_instance.vm', { id: MACHINE, boot_disk, metadata });
  const { cloud, store, night } = await besideState('github', vm(closed));
  const afterStoring = async (metadata: Record<string, string>) => {
    await setMetadata(cloud, open);
    expect((await night()).told.join()).toContain('serial-port-enable');
    await setMetadata(cloud, metadata);
    store(vm(metadata));
    return night();
  };
  expect([await afterStoring(closed), await afterStoring(open)]).toEqual([QUIET, notUndone('serial-port-enable')]);
});

test("a state's empty variable is a finding while it has a value", async () => {
  const template = (...env: object[]) => ({ containers: [{ image: 'gcr.io/acme/web:1', env }] });
  const key = { secret: 'key', version: '1' };
  const inState = template(
    { name: 'PROXY', value: '', value_source: [] },
    { name: 'MAILER', value: '', value_source: [{ secret_key_ref: [key] }] },
  );
  const { cloud, night } = await besideState('github', service({ template: [inState] }));
  const nightWith = async (value: string | undefined) => {
    const live = template({ name: 'PROXY', value }, { name: 'MAILER', valueSource: { secretKeyRef: key } });
    await byHand(cloud, 'ann', `PATCH run v2/${SERVICE}`, { labels: MARKS, template: live });
    return night();
  };
  for (const empty of ['', undefined]) {
    expect((await nightWith('proxy.acme.example:3128')).told.join()).toContain('env[PROXY].value');
    expect(await nightWith(empty)).toEqual(QUIET);
  }
});
