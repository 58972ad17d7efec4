// Provokes a refusal, and does what its hint says. Two hints must lead to a plan that applies, and that deletes only
// what they named.
import { describe, expect, it } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { type Cloud, ORG } from '../../support/cloud/google.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { FOLDER, OTHER_FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';
import { follow, type Keys, Person, type Scene, type Steps } from '../../support/scenes/following-hints.ts';
import { refuseOnce } from '../../support/scenes/running-service.ts';
import { EVERYTHING, stored } from '../../support/yandex-services/steps.ts';

/** Applies the steps, and then edits the one named `it`. */
function edited<On extends AnyCloud>(
  steps: Steps,
  input: Keys,
  between?: (person: Person<On>) => unknown,
): Scene<On>['provoke'] {
  return async (person) => {
    await person.start(steps);
    await between?.(person);
    person.edit('it', input);
  };
}

/** Applies the steps, and then does each of the deeds. */
function appliedThen<On extends AnyCloud>(
  steps: Steps,
  ...deeds: ((person: Person<On>) => unknown)[]
): Scene<On>['provoke'] {
  return async (person) => {
    await person.start(steps);
    for (const deed of deeds) await deed(person);
  };
}

const editing =
  (input: Keys, keys: Keys = {}) =>
  (person: Person) =>
    person.edit('it', input, keys);
const passing =
  (...flags: string[]) =>
  (person: Person) =>
    person.flags.push(...flags);
const written = (steps: Steps) => async (person: Person) => Object.assign(person, { steps });
const applying = (person: Person) => person.deploy();
const asBlog = (person: Person) => Object.assign(person.defaults, { stack: 'blog' });
const asShop = (person: Person) => Object.assign(person.defaults, { stack: 'shop' });
const destroying = (person: Person) => Object.assign(person, { verb: 'destroy' });

function pruning(person: Person): void {
  person.remove('it');
  person.flags.push('--prune');
}

/** Lists both stacks in infra.yaml. The person's present stack keeps `steps`, and the person goes on in the other. */
const leaving =
  (steps: Steps, exclusive = false) =>
  (person: Person) => {
    const [left, own] = person.defaults['stack'] === 'shop' ? ['shop', 'blog'] : ['blog', 'shop'];
    person.write(steps, 'left.yaml');
    const stacks = { [left]: { playbooks: ['left.yaml'] }, [own]: { playbooks: ['playbook.yaml'] } };
    person.cloud.writeText('infra.yaml', JSON.stringify({ exclusive, stacks }));
    person.defaults['stack'] = own;
  };

const forget = (person: Person) => person.paste('infra forget it');
const onlyFind = (person: Person) => forget(person).then(() => person.deploy());
const replacing = (person: Person) => person.flags.push('--replace', 'it');

/** `plain` and `store` are steps without and with data, each with an edit of an immutable field. */
function onBothClouds(plain: [Steps, Keys], store: [Steps, Keys], renaming: Keys): Record<string, Scene> {
  const deletes = ['it'];
  const other = { other: { ...store[0]['it'], protect: false } };
  return {
    'an immutable field': { provoke: edited(...plain), hints: 1, deletes },
    'an immutable field of a store': { provoke: edited(...store), hints: 2, deletes },
    'an immutable field of an unowned store': { provoke: edited(...store, forget), hints: 2, deletes },
    'an immutable field of a found resource': { provoke: edited(...plain, onlyFind), hints: 1, deletes },
    'an immutable field of a found store': { provoke: edited(...store, onlyFind), hints: 2, deletes },
    'the replacement of an unowned resource': {
      provoke: edited(...plain, (person) => forget(person).then(() => replacing(person))),
      hints: 1,
      deletes,
    },
    'the prune of a found resource': {
      provoke: async (person) => {
        await person.start(plain[0]);
        await onlyFind(person);
        Object.assign(person, { steps: { other: store[0]['it'] }, flags: ['--prune'] });
      },
      hints: 1,
    },
    'a step that has moved here': {
      provoke: appliedThen(plain[0], leaving(other, true)),
      says: 'offers it to this stack',
      hints: 1,
    },
    'the destroy of a resource that another stack declares': {
      provoke: appliedThen(plain[0], asBlog, leaving(plain[0]), written(other), destroying, passing('--prune')),
      says: '--take-over shop',
      hints: 1,
    },
    'the destroy of a skipped step': {
      provoke: appliedThen({ ...plain[0], ...other }, editing({}, { when: false }), destroying),
      says: 'infra forget',
      hints: 1,
      deletes: ['other'],
    },
    'the former store of a step': {
      provoke: edited(store[0], { name: 'acme-second' }, (person) => {
        person.edit('it', {}, renaming);
        person.flags.push('--prune');
      }),
      hints: 1,
      deletes: ['old'],
    },
  };
}

describe('on Google', () => {
  const step = (kind: string, input: Keys, keys: Keys = {}) => ({ action: `google.${kind}.ensure`, input, ...keys });
  const address = { it: step('compute.addresses', { name: 'front', networkTier: 'PREMIUM' }) };
  const tier = { networkTier: 'STANDARD' };
  const bucket = { it: step('storage.buckets', { name: 'acme-files', location: 'EU' }) };
  const machine = {
    machineType: 'e2-small',
    disks: [{ boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/debian-12' } }],
  };
  const used = (keys: Keys = {}) => ({
    it: step('compute.instanceTemplates', { name: 'first', properties: machine }, keys),
    group: step('compute.instanceGroupManagers', {
      name: 'web',
      baseInstanceName: 'web',
      targetSize: 0,
      instanceTemplate: '{{ steps.it.resource.selfLink }}',
    }),
  });
  const larger = { properties: { ...machine, machineType: 'e2-medium' } };
  const FREE = { protect: false };
  const topic = step('pubsub.topics', { name: 'news' });
  const secret = step('secretmanager.secrets', { name: 'login', replication: { automatic: {} } });
  const version = (input: Keys) => step('secretmanager.secrets.versions', { secret: 'login', ...input });
  const account = step('iam.serviceAccounts', { account_id: 'partner' });
  const accountKey = {
    account,
    secret,
    it: step(
      'iam.serviceAccounts.keys',
      { parent: `${PROJECT}/serviceAccounts/partner@acme-logs.iam.gserviceaccount.com` },
      { revision: 1 },
    ),
    stored: version({ data: '{{ steps.it.resource.privateKeyData }}' }),
  };
  const namedKey = {
    secret,
    db: step('firestore.databases', { name: 'orders', locationId: 'eur3', type: 'FIRESTORE_NATIVE' }),
    it: step(
      'firestore.databases.userCreds',
      { parent: `${PROJECT}/databases/orders`, name: 'first' },
      { revision: 1 },
    ),
    stored: version({ data: '{{ steps.it.resource.securePassword }}' }),
  };
  const keyUser = { user: { ...topic, depends_on: ['stored'] } };
  const rotating = editing({}, { revision: 2 });
  const RING = `${PROJECT}/locations/europe/keyRings/main`;
  const kms = (keys: Keys = {}) => ({
    ring: step('cloudkms.keyRings', { name: RING }),
    it: step('cloudkms.keyRings.cryptoKeys', { parent: RING, name: 'audit', purpose: 'ENCRYPT_DECRYPT' }, keys),
  });
  const PERIMETERS = 'accesscontextmanager.accessPolicies.servicePerimeters';
  const perimeter = {
    policy: step('accesscontextmanager.accessPolicies', { parent: ORG, title: 'default' }),
    wall: step(PERIMETERS, {
      policy: '{{ steps.policy.resource.name }}',
      name: 'prod',
      title: 'Prod',
      status: { resources: ['projects/555'] },
    }),
    it: step(`${PERIMETERS}.resources`, { perimeter: '{{ steps.wall.resource.name }}', resource: 'projects/555' }),
  };
  const net = step('compute.networks', { name: 'net', autoCreateSubnetworks: false });
  const subnet = step('compute.subnetworks', { name: 'first', network: 'net', ipCidrRange: '10.0.0.0/24' });
  const app = (revision: string, template: Keys, input: Keys = {}) =>
    step('run.services', {
      name: 'app',
      template: { revision, containers: [{ image: 'acme/app' }], ...template },
      ...input,
    });
  const serving = { it: account, app: app('app-1', { serviceAccount: 'partner@acme-logs.iam.gserviceaccount.com' }) };
  const viewer = (member: string) => ({
    action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
    input: { role: 'roles/viewer', member },
  });
  const asOther = { serviceAccount: 'another@acme-logs.iam.gserviceaccount.com' };
  const pinned = { traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'app-1', percent: 100 }] };
  const byHand =
    (service: string, method: string, path: string, body?: Keys) =>
    ({ cloud }: Person<Cloud>) =>
      cloud.outOfBand(method, path, body, service);
  const ADDRESSES = `/compute/v1/${PROJECT}/global/addresses`;
  const byDeleteStep = written({
    it: { action: 'google.compute.addresses.delete', input: { name: `${PROJECT}/global/addresses/front` } },
  });
  const remaking = [
    byHand('compute', 'DELETE', `${ADDRESSES}/front`),
    byHand('compute', 'POST', ADDRESSES, address.it.input),
  ];
  const quota = step('cloudquotas.quotaPreferences', {
    location: 'global',
    name: 'cpus',
    service: 'compute.googleapis.com',
    quotaId: 'CPUS',
    quotaConfig: { preferredValue: 8 },
    dimensions: { region: 'us-east1' },
  });
  const deletes = ['it'];
  const scenes: Record<string, Scene<Cloud>> = {
    'an immutable field of an account key': {
      provoke: edited(accountKey, { keyAlgorithm: 'KEY_ALG_RSA_1024' }),
      says: 'revision',
      hints: 1,
    },
    'the replacement of an account key': { provoke: appliedThen(accountKey, replacing), says: 'revision', hints: 1 },
    "the rotation of another stack's key": { provoke: appliedThen(namedKey, asBlog, rotating), hints: 1 },
    'the rotation of a named key': {
      provoke: appliedThen(namedKey, rotating),
      says: '--replace it',
      hints: 1,
      deletes,
    },
    'the rotation of a named key in use': {
      provoke: appliedThen({ ...namedKey, ...keyUser }, rotating),
      says: "can't be replaced",
      hints: 1,
      deletes,
    },
    'the replacement of a named key in use': {
      provoke: appliedThen({ ...namedKey, ...keyUser }, replacing),
      says: 'another name',
      hints: 1,
      deletes,
    },
    "the rotation of another stack's account key": {
      provoke: appliedThen(accountKey, asBlog, rotating),
      says: '--take-over shop',
      hints: 1,
    },
    'the rotation of a found account key': {
      provoke: appliedThen(
        accountKey,
        forget,
        (person) => person.remove('stored'),
        editing({ keyAlgorithm: 'KEY_ALG_RSA_2048' }),
        applying,
        written(accountKey),
        rotating,
      ),
      says: 'Give the old key up',
      hints: 1,
    },
    'an immutable field of a KMS key': {
      provoke: edited(kms(), { destroyScheduledDuration: '86400s' }),
      says: 'another name',
      hints: 1,
    },
    'the replacement of a protected KMS key': {
      provoke: appliedThen(kms(), replacing),
      says: 'stays reserved',
      hints: 1,
    },
    'the replacement of an unowned KMS key': {
      provoke: appliedThen(kms(), forget, replacing),
      says: 'stays reserved',
      hints: 1,
    },
    'the prune of an imported KMS key': {
      provoke: appliedThen(
        kms(FREE),
        byHand('cloudkms', 'POST', `/v1/${RING}/cryptoKeys/audit/cryptoKeyVersions:import`, {
          importJob: `${RING}/importJobs/once`,
        }),
        pruning,
      ),
      says: 'To destroy its material',
      hints: 1,
    },
    "the prune of a member that its perimeter's step lists": {
      provoke: appliedThen(perimeter, pruning, passing('--include-found')),
      says: 'give it up here',
      hints: 1,
    },
    'the replacement of a grant': {
      provoke: appliedThen({ topic, it: viewer('user:ann@acme.example') }, replacing),
      says: 'take the step out',
      hints: 1,
      deletes,
    },
    'an immutable field of an undeletable kind': {
      provoke: edited({ it: quota }, { dimensions: { region: 'us-west1' } }),
      says: "can't delete",
      hints: 1,
    },
    'the replacement of an undeletable kind': {
      provoke: appliedThen({ it: quota }, replacing),
      says: "can't delete",
      hints: 1,
    },
    'the prune of an undeletable kind': {
      provoke: appliedThen({ topic, it: quota }, pruning),
      says: 'infra forget',
      hints: 1,
    },
    'the prune of a found resource of an undeletable kind': {
      provoke: appliedThen({ topic, it: quota }, onlyFind, pruning),
      says: 'no way to delete',
      hints: 1,
    },
    "the delete of a resource with another stack's contents": {
      provoke: appliedThen(
        { it: { ...secret, ...FREE } },
        asBlog,
        written({ stored: version({ generate: {} }) }),
        applying,
        leaving({ topic }, true),
        written({ it: { action: 'google.secretmanager.secrets.delete', input: { name: `${PROJECT}/secrets/login` } } }),
      ),
      says: '--take-over blog',
      hints: 1,
      deletes,
    },
    "a machine's boot disk": {
      provoke: edited(
        {
          one: step('compute.disks', { name: 'one', sizeGb: 10 }),
          two: step('compute.disks', { name: 'two', sizeGb: 10 }),
          it: step('compute.instances', { name: 'web', ...machine, disks: [{ boot: true, source: 'one' }] }),
        },
        { disks: [{ boot: true, source: 'two' }] },
      ),
      says: 'For another boot disk',
      hints: 1,
      deletes,
    },
    'a successor with the range of a store': {
      provoke: edited(
        {
          it: step(
            'redis.instances',
            { name: 'carts', tier: 'BASIC', memorySizeGb: 1, reservedIpRange: '10.9.0.0/29' },
            FREE,
          ),
        },
        { name: 'second' },
      ),
      says: 'save the data',
      hints: 1,
      deletes,
    },
    'a successor that Google refuses': {
      provoke: appliedThen({ it: topic }, editing({ name: 'second' }), passing('--prune'), (person: Person<Cloud>) => {
        refuseOnce(person.cloud, 'PUT', '/topics/second');
        return person.failToApply('PREDECESSOR_STAYS');
      }),
      says: '--prune --target',
      hints: 1,
      deletes,
    },
    'the prune of a BI reservation': {
      provoke: appliedThen(
        {
          topic,
          it: step('bigqueryreservation.biReservation', { name: `${PROJECT}/locations/eu/biReservation`, size: 1024 }),
        },
        pruning,
        passing('--include-found'),
      ),
      says: 'size: 0',
      hints: 1,
    },
    "the prune of a zone's own record": {
      provoke: appliedThen(
        {
          zone: step('dns.managedZones', { name: 'main', dnsName: 'acme.example.', description: 'Main' }),
          it: step('dns.managedZones.rrsets', {
            name: `${PROJECT}/managedZones/main/rrsets/acme.example./NS`,
            ttl: 60,
            rrdatas: ['ns.acme.example.'],
          }),
        },
        pruning,
        passing('--include-found'),
      ),
      says: 'infra forget',
      hints: 1,
    },
    "a secret's disabled version": {
      provoke: appliedThen(
        { secret, it: version({ generate: {} }) },
        byHand('secretmanager', 'POST', `/v1/${PROJECT}/secrets/login:addVersion`, { payload: { data: 'bmV3' } }),
        byHand('secretmanager', 'POST', `/v1/${PROJECT}/secrets/login/versions/1:disable`, {}),
      ),
      says: 'To take over the newest',
      hints: 1,
    },
    "the delete of another stack's resource": {
      provoke: appliedThen(address, asBlog, byDeleteStep),
      says: '--take-over shop',
      hints: 1,
      deletes,
    },
    'the delete of a namesake': {
      provoke: appliedThen(address, ...remaking, byDeleteStep),
      says: 'give up the old one',
      hints: 1,
      deletes,
    },
    'an immutable field of a namesake': {
      provoke: appliedThen(address, ...remaking, editing(tier)),
      says: 'infra adopt',
      hints: 2,
      deletes,
    },
    'an immutable field of a network with a subnet': {
      provoke: edited(
        { it: net, subnet: { ...subnet, input: { ...subnet.input, network: '{{ steps.it.resource.selfLink }}' } } },
        { description: 'Shop' },
      ),
      says: 'needed by subnet',
      hints: 2,
      deletes: ['subnet', 'it'],
    },
    'a successor with the same range': {
      provoke: edited({ net, it: subnet }, { name: 'second' }),
      says: 'With --prune',
      hints: 1,
      deletes,
    },
    'the prune of a resource in use': {
      provoke: appliedThen({ it: net, subnet }, pruning),
      says: 'elsewhere',
      hints: 1,
    },
    "the destroy of a key in another stack's use": {
      provoke: appliedThen(
        kms(FREE),
        (person) => person.paste('infra forget ring'),
        asBlog,
        written(bucket),
        editing({ encryption: { defaultKmsKeyName: `${RING}/cryptoKeys/audit` } }),
        applying,
        asShop,
        written({ topic, it: kms(FREE).it }),
        destroying,
      ),
      says: 'elsewhere',
      hints: 1,
    },
    'a prune without the update that frees it': {
      provoke: appliedThen(
        { ...serving, account, it: viewer('serviceAccount:partner@acme-logs.iam.gserviceaccount.com') },
        written({ account, app: app('app-2', asOther) }),
        passing('--prune', '--exclude', 'app'),
      ),
      says: 'that update',
      hints: 1,
      deletes,
    },
    'a prune under a pinned revision': {
      provoke: appliedThen(serving, written({ app: app('app-2', asOther, pinned) }), pruning),
      says: 'all traffic',
      hints: 1,
      deletes,
    },
    'an immutable field of a moved step': {
      provoke: appliedThen(address, leaving({ topic }), editing(tier)),
      says: 'Move the step first',
      hints: 2,
      deletes,
    },
    'a prune of a resource that another stack has dropped a user of': {
      provoke: appliedThen(
        { it: net },
        asBlog,
        written({ subnet }),
        applying,
        leaving({ account }),
        written({ topic }),
        pruning,
      ),
      says: 'Prune both',
      hints: 1,
      deletes: ['subnet', 'it'],
    },
    ...onBothClouds([address, tier], [bucket, { location: 'US' }], {}),
    'an immutable field of a resource in use': { provoke: edited(used(), larger), hints: 1, deletes: ['it'] },
    'the replacement of a protected resource in use': {
      provoke: edited(used({ protect: true }), larger, replacing),
      hints: 2,
      deletes: ['old'],
    },
    'an immutable field of a shared resource': {
      provoke: edited(address, tier, (person) => asBlog(person) && person.deploy()),
      hints: 2,
      deletes: ['it'],
    },
    "an immutable field under the cloud's own protection": {
      provoke: edited(
        {
          it: step(
            'compute.instances',
            { name: 'web', ...machine, hostname: 'a.example', deletionProtection: true },
            { protect: true },
          ),
        },
        { hostname: 'b.example' },
      ),
      hints: 2,
      deletes: ['it'],
    },
    "another stack's resource": {
      provoke: edited(
        bucket,
        { labels: { team: 'blog' } },
        (person) => asBlog(person) && person.cloud.writeText('infra.yaml', 'exclusive: true'),
      ),
      hints: 1,
    },
    'a Spot machine that becomes standard': {
      provoke: edited(
        { it: step('compute.instances', { name: 'web', ...machine, scheduling: { provisioningModel: 'SPOT' } }) },
        { scheduling: { provisioningModel: 'STANDARD' } },
      ),
      hints: 1,
    },
    'a variable that is named like a password': {
      provoke: written({
        login: step('secretmanager.secrets', { name: 'login', replication: { automatic: {} } }),
        app: { use: 'infra/run-service', with: { image: 'acme/app', env_from: { DB_PASSWORD: 'login' } } },
      }),
      hints: 1,
    },
    "a field outside a result's resource": {
      provoke: written({
        web: step('run.services', { name: 'web', template: { containers: [{ image: 'acme/app' }] } }),
        it: step('compute.addresses', { name: 'front', description: '{{ steps.web.uri }}' }),
      }),
      hints: 1,
    },
  };

  async function openPerson() {
    const cloud = await openProject();
    const place = { project: 'acme-logs', region: 'europe-west1', zone: 'europe-west1-b' };
    return new Person(cloud, { ...cloud.defaults, ...place, poll: { interval_ms: 1 } });
  }

  it.each(Object.entries(scenes))('%s', async (_, scene) => follow(await openPerson(), scene));

  const unmanaged = (name: string) => (person: Person) =>
    person.paste(`infra forget ${name}`).then(() => person.remove(name));
  const dataset = {
    it: step('bigquery.datasets', { name: 'sales', location: 'EU' }, FREE),
    table: step('bigquery.datasets.tables', { name: `${PROJECT}/datasets/sales/tables/orders` }),
  };
  const disk = { it: step('compute.disks', { name: 'data', sizeGb: 20 }, FREE) };
  async function attach({ cloud }: Person<Cloud>): Promise<void> {
    const zone = `${PROJECT}/zones/europe-west1-b`;
    const live = await cloud.outOfBand('GET', `/compute/v1/${zone}/disks/data`, undefined, 'compute');
    const body = { ...Object(live), users: [`${zone}/instances/web`] };
    cloud.emulator.addFault({ method: 'GET', path: '/disks/data$', action: { kind: 'respond', status: 200, body } });
  }

  it.each([
    ['It has contents', edited(dataset, { location: 'US' }, unmanaged('table'))],
    ['instances/web', edited(disk, { sizeGb: 10 }, attach)],
    [
      'Add machineType',
      appliedThen(
        { it: step('compute.instances', { name: 'web', ...machine, hostname: 'a.example' }, FREE) },
        editing({ machineType: undefined, hostname: 'b.example' }),
      ),
    ],
  ])('offers no replacement that only the cloud speaks against: %s', async (words, provoke) => {
    const person = await openPerson();
    await provoke(person);
    const hint = (await person.refusal())?.hint;
    expect(hint).toContain(words);
    expect(hint).not.toContain('--replace');
  });

  it.each([
    [false, 'Or plan with --replace it'],
    [true, 'Apply protect: false to it first'],
  ])('advises on an update that Google refuses, under protect: %s', async (protect, words) => {
    const person = await openPerson();
    await edited(
      { it: step('networkservices.meshes', { location: 'global', name: 'main', interceptionPort: 1 }, { protect }) },
      { interceptionPort: 2 },
    )(person);
    person.write(person.steps);
    refuseOnce(person.cloud, 'PATCH', '/meshes/main');
    expect((await person.cloud.converge()).stdout).toContain(words);
  });
});

describe('on Yandex', () => {
  const step = (kind: string, input: Keys) => ({ action: `yandex.${kind}.ensure`, input });
  const stock = (name: string, input: Keys = {}) =>
    step(EVERYTHING[name]?.[0] ?? '', { ...EVERYTHING[name]?.[1], ...input });
  const stocks = (...names: string[]) => Object.fromEntries(names.map((name) => [name, stock(name)]));
  const network = { net: stock('net'), sub: stock('sub', { route_table_dependency: undefined }) };
  const group = (name: string) =>
    step('vpc.security_group', {
      name,
      network_dependency: 'net',
      rules: [{ direction: 'ingress', protocol: 'any', cidr: '10.0.0.0/8' }],
    });
  const nodes = {
    ...network,
    ...stocks('account', 'editor', 'k8s'),
    a: group('first'),
    b: group('second'),
    it: stock('nodes', { security_group_dependency: 'a' }),
  };

  /** A restore makes a second cluster, with the users and databases of the first. */
  async function restore(person: Person<YcCloud>): Promise<void> {
    const { cloud } = person;
    await person.start({ ...network, ...stocks('pg', 'db'), owner: stock('owner', { password: undefined }) });
    const creates = cloud.fake
      .commands()
      .filter(({ argv }) => argv[0] === 'managed-postgresql' && argv[2] === 'create');
    const idOf = (name: string) =>
      stored(cloud, 'managed-postgresql cluster').find(({ row }) => row['name'] === name)?.id ?? '';
    for (const { argv } of creates) {
      const line = argv
        .join(' ')
        .replace(/ --labels \S+| --async.*/g, '')
        .replace('--name pg', '--name restored');
      await cloud.yc(...line.replace(idOf('pg'), idOf('restored')).split(' '));
    }
    person.edit('pg', { name: 'restored' }, { resource_id: idOf('restored') });
  }

  const changing =
    (words: string, fields: Keys) =>
    ({ cloud }: Person<YcCloud>) =>
      cloud.fake.change(({ services }) => {
        for (const { row } of Object.values(services[words] ?? {})) Object.assign(row, fields);
      });
  const CERTIFICATES = 'certificate-manager certificate';
  const trigger = (name: string) =>
    step('serverless.trigger', {
      name,
      type: 'message_queue',
      queue_id: 'yrn:yc:ymq:ru-central1:b1g:jobs',
      queue_service_account_dependency: 'account',
      service_account_dependency: 'account',
      container_dependency: 'app',
    });
  const app = {
    ...stocks('account'),
    app: stock('container', { environment: undefined, lockbox_variables: undefined }),
  };
  const deletes = ['it'];
  const scenes: Record<string, Scene<YcCloud>> = {
    'a failed resource': {
      provoke: appliedThen({ it: stock('tls') }, changing(CERTIFICATES, { status: 'INVALID' })),
      says: '--replace it',
      hints: 1,
      deletes,
    },
    'an update of a failed resource': {
      provoke: edited({ it: stock('tls') }, { description: 'Shop' }, changing(CERTIFICATES, { status: 'INVALID' })),
      says: 'Then plan',
      hints: 1,
      deletes,
    },
    "a failed resource under the cloud's own protection": {
      provoke: appliedThen(
        { it: stock('tls', { deletion_protection: true }) },
        changing(CERTIFICATES, { status: 'INVALID' }),
      ),
      says: 'infra forget',
      hints: 1,
    },
    'an immutable field of a resource in use': {
      provoke: edited(
        { net: stock('net'), it: stock('zone'), web: stock('web', { dns_zone_dependency: 'it' }) },
        { zone: 'internal' },
      ),
      says: 'needed by web',
      hints: 2,
      deletes: ['web', 'it'],
    },
    'a name that the old folder still has': {
      provoke: appliedThen({ it: stock('account') }, editing({}, { settings: { folder_id: OTHER_FOLDER } })),
      says: '--prune --target',
      hints: 1,
      deletes,
    },
    'the replacement of a network with a subnet': {
      provoke: appliedThen(
        { it: stock('net'), sub: stock('sub', { route_table_dependency: undefined, network_dependency: 'it' }) },
        replacing,
      ),
      says: 'needed by sub',
      hints: 2,
      deletes: ['sub', 'it'],
    },
    "another stack's record": {
      provoke: appliedThen(stocks('net', 'zone', 'web'), asBlog, (person: Person<YcCloud>) => {
        const zone = { dns_zone_dependency: undefined, dns_zone_id: stored(person.cloud, 'dns zone')[0]?.id };
        person.steps = { it: stock('web', { ...zone, data: ['10.0.0.9'] }) };
        person.cloud.writeText('infra.yaml', 'exclusive: true');
      }),
      says: '--take-over shop',
      hints: 1,
    },
    'a queue that a removed step still has': {
      provoke: appliedThen({ ...app, it: trigger('first') }, written({ ...app, next: trigger('second') })),
      says: 'deletes it first',
      hints: 1,
      deletes,
    },
    'the prune of a resource that another owner has labelled': {
      provoke: appliedThen(
        { ...stocks('net'), it: stock('tls') },
        changing(CERTIFICATES, { labels: { 'infra-resource': 'theirs' } }),
        pruning,
      ),
      says: "no longer this stack's",
      hints: 1,
    },
    ...onBothClouds(
      [{ it: stock('tls') }, { domains: ['blog.example.com'] }],
      [{ it: stock('registry') }, { registry_kind: 'npm' }],
      { logical_id: 'second' },
    ),
    "a grant's role": {
      provoke: edited({ account: stock('account'), it: stock('editor') }, { role: 'viewer' }),
      hints: 1,
      deletes: ['it'],
    },
    "a node group's security group": { provoke: edited(nodes, { security_group_dependency: 'b' }), hints: 0 },
    "a node group's type of scaling": {
      provoke: edited(nodes, { fixed_size: undefined, auto_scale: { min: 1, max: 2, initial: 1 } }),
      hints: 1,
      deletes: ['it'],
    },
    'a restored cluster': { provoke: restore, hints: 1 },
    'a restored cluster under --prune': {
      provoke: (person) => restore(person).then(() => person.flags.push('--prune')),
      hints: 1,
    },
    "a node group's first security group": {
      provoke: edited({ ...nodes, it: stock('nodes') }, { security_group_dependency: 'b' }),
      hints: 0,
    },
    'a restored cluster, once the old one is forgotten': {
      provoke: (person) => restore(person).then(() => person.paste('infra forget pg')),
      hints: 1,
    },
  };

  it.each(Object.entries(scenes))('%s', async (_, scene) => {
    const access = {
      auth: { type: 'yc_profile' },
      settings: { folder_id: FOLDER },
      identity: { project: 'acme', owner: 'platform' },
    };
    await follow(new Person(await openYcCloudInside(), { provider: 'yandex', ...access }), scene);
  });
});
