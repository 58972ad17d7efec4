// Provokes a refusal, and does what its hint says. Two hints must lead to a plan that applies, and that deletes only
// what they named.
import { expect, it } from 'vitest';
import type { FaultAction } from '../../../src/emulator/google/options.ts';
import { type Cloud, ORG, stepAt } from '../../support/cloud/google.ts';
import { type Row, rowOf } from '../../support/cloud/numbered.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { follow, type Keys, Person, type Scene } from '../../support/scenes/following-hints.ts';
import {
  appliedThen,
  applying,
  asBlog,
  asShop,
  cleaningUp,
  destroying,
  edited,
  editing,
  forget,
  leaving,
  onBothClouds,
  onlyFind,
  passing,
  pruning,
  replacing,
  running,
  written,
} from '../../support/scenes/provoking-refusals.ts';
import { refuseOnce } from '../../support/scenes/running-service.ts';

const step = (kind: string, input: Keys, keys: Keys = {}) => ({ action: `google.${kind}.ensure`, input, ...keys });
const address = { it: step('compute.addresses', { name: 'front', networkTier: 'PREMIUM' }) };
const tier = { networkTier: 'STANDARD' };
const bucket = { it: step('storage.buckets', { name: 'acme-files', location: 'EU' }) };
const machine = {
  machineType: 'e2-small',
  disks: [{ boot: true, initializeParams: { sourceImage: 'projects/debian-cloud/global/images/debian-12' } }],
};
const bootingFrom = (image: string) => ({
  disks: [
    { boot: true, autoDelete: true, initializeParams: { sourceImage: `projects/debian-cloud/global/images/${image}` } },
  ],
});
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
  it: step('firestore.databases.userCreds', { parent: `${PROJECT}/databases/orders`, name: 'first' }, { revision: 1 }),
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
const logging =
  (...rows: Row[]) =>
  ({ cloud }: Person) =>
    cloud.writeText('.infra/eventlog.jsonl', rows.map((row) => rowOf({ ...row, stack: 'shop' })).join(''));
const dnsApi = { project_id: 'acme-logs', service: 'dns.googleapis.com' };
/** The log has an API of some project's number, and no project can be read. */
const besideUnreadAlias = (verb: string, protect: boolean) => async (person: Person<Cloud>) => {
  const urn = 'google:serviceusage:service:555/dns.googleapis.com';
  logging({ urn, desired: { ...dnsApi, project_id: '555' }, protect })(person);
  for (const name of ['555', 'acme-logs']) person.cloud.deny(`/v3/projects/${name}`);
  person.steps = { it: { action: `google.serviceusage.services.${verb}`, input: dnsApi } };
};
const sales = (...readers: string[]) =>
  step('bigquery.datasets', {
    name: 'sales',
    location: 'EU',
    access: [
      { role: 'OWNER', specialGroup: 'projectOwners' },
      ...readers.map((userByEmail) => ({ role: 'READER', userByEmail })),
    ],
  });
const reader = (member: string) =>
  step('iam.bindings', {
    resource: `//bigquery.googleapis.com/${PROJECT}/datasets/sales`,
    role: 'roles/bigquery.dataViewer',
    member,
  });
const ANN = 'ann@acme.example';
/** Only a plan of this step's stack can read the address. */
const contact = step('pubsub.topics', { name: 'contact', labels: { name: 'ann' } });
const lookUp = { action: 'google.pubsub.topics.describe', input: { name: `${PROJECT}/topics/contact` } };
const READ_ANN = '{{ steps.lookUp.resource.labels.name }}@acme.example';
const topics = Object.fromEntries(['one', 'two', 'three'].map((name) => [name, step('pubsub.topics', { name })]));
const unmanaged = (name: string) => (person: Person) =>
  person.paste(`infra forget ${name}`).then(() => person.remove(name));
const dataset = {
  it: step('bigquery.datasets', { name: 'sales', location: 'EU' }, FREE),
  table: step('bigquery.datasets.tables', { name: `${PROJECT}/datasets/sales/tables/orders` }),
};
const named = { it: step('compute.instances', { name: 'web', ...machine, hostname: 'a.example' }, FREE) };
const disk = { it: step('compute.disks', { name: 'data', sizeGb: 20 }, FREE) };
async function attach({ cloud }: Person<Cloud>): Promise<void> {
  const zone = `${PROJECT}/zones/europe-west1-b`;
  const live = await cloud.outOfBand('GET', `/compute/v1/${zone}/disks/data`, undefined, 'compute');
  const body = { ...Object(live), users: [`${zone}/instances/web`] };
  cloud.emulator.addFault({ method: 'GET', path: '/disks/data$', action: { kind: 'respond', status: 200, body } });
}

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
  'a subscription whose topic was deleted by hand': {
    provoke: appliedThen(
      { topic, it: step('pubsub.subscriptions', { name: 'worker', topic: 'news' }, { replace: true }) },
      byHand('pubsub', 'DELETE', `/v1/${PROJECT}/topics/news`),
      // Google writes this mark itself, and the emulator does not.
      byHand('pubsub', 'DELETE', `/v1/${PROJECT}/subscriptions/worker`),
      byHand('pubsub', 'PUT', `/v1/${PROJECT}/subscriptions/worker`, { topic: '_deleted-topic_' }),
    ),
    says: 'give it another name',
    hints: 1,
    deletes,
  },
  "a new image under the cloud's own protection": {
    provoke: edited(
      {
        it: step('compute.instances', {
          name: 'web',
          ...machine,
          ...bootingFrom('debian-12'),
          deletionProtection: true,
        }),
      },
      bootingFrom('debian-13'),
    ),
    says: 'Leave this edit out of that apply. Only then can replace: true',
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
  'a delete beside a protected resource that may be the same': {
    provoke: besideUnreadAlias('disable', true),
    says: 'a credential that can read it',
    hints: 1,
  },
  'an orphan that may be a declared resource': {
    provoke: (person) => besideUnreadAlias('enable', false)(person).then(() => cleaningUp(person)),
    says: 'a credential that can read it',
    hints: 1,
  },
  'the prune of a kind that this version does not know': {
    provoke: async (person) => {
      logging({ urn: 'google:future:thing:one', desired: {} })(person);
      person.cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]');
      Object.assign(person, { steps: { topic }, flags: ['--prune'] });
    },
    says: 'Delete it by hand',
    hints: 1,
  },
  "a folder's name that is taken during the apply": {
    provoke: async (person) => {
      await person.cloud.outOfBand('POST', '/v3/folders', { parent: ORG, displayName: 'shared' });
      const hasSentCreate = () => person.cloud.writes.length > 0;
      person.cloud.emulator.addFault({
        method: 'GET',
        path: '/v3/folders',
        get action(): FaultAction {
          return hasSentCreate() ? { kind: 'delay', delayMs: 0 } : { kind: 'respond', status: 200, body: {} };
        },
      });
      person.steps = { it: step('cloudresourcemanager.folders', { parent: ORG, display_name: 'shared' }) };
      await person.failToApply('FOLDER_NAME_TAKEN');
    },
    says: 'infra adopt',
    hints: 1,
  },
  "the rotation of a key whose user's step is gone": {
    provoke: appliedThen(
      {
        ...accountKey,
        user: step('pubsub.topics', {
          name: 'user',
          labels: { version: "{{ steps.stored.resource.name | split('/') | last }}" },
        }),
      },
      written(accountKey),
      rotating,
    ),
    says: 'prune it in its stack',
    hints: 1,
    deletes: ['user'],
  },
  'a protected resource in a destroy from the log': {
    provoke: async (person) => {
      person.cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { "pr-*": { ephemeral: true } }');
      person.defaults['stack'] = undefined;
      person.flags = ['--stack', 'pr-1'];
      person.steps = { account, it: { ...topic, protect: true } };
      await person.deploy(person.steps, ...person.flags);
      person.line = 'destroy';
    },
    says: 'destroy again',
    hints: 1,
    deletes: [`google:iam:serviceAccounts:${PROJECT}/serviceAccounts/partner@acme-logs.iam.gserviceaccount.com`],
  },
  'the prune of a resource that a deferred stack has used': {
    provoke: appliedThen(
      { it: net },
      asBlog,
      written({ subnet }),
      applying,
      (person) => {
        leaving({ late: step('pubsub.topics', { name: 't{{ needs.shop.outputs.id }}' }) })(person);
        const stacks = { shop: { playbooks: ['playbook.yaml'] }, blog: { playbooks: ['left.yaml'], needs: ['shop'] } };
        person.cloud.writeText('infra.yaml', JSON.stringify({ stacks }));
        person.topKeys = { outputs: { id: '{{ steps.account.resource.uniqueId }}' } };
      },
      written({ account }),
      running('apply --all'),
      passing('--prune'),
    ),
    says: 'and then the next one',
    hints: 1,
    deletes: ['subnet', 'it'],
  },
  'the prune of a grant that another stack may declare': {
    provoke: appliedThen(
      { contact, it: viewer(`user:${ANN}`) },
      asBlog,
      leaving({ lookUp, it: viewer(`user:${READ_ANN}`) }),
      pruning,
      (person) => person.deploy(person.steps, '--prune'),
    ),
    says: 'Only the plan of stack blog',
    hints: 1,
  },
  "a list's entry that another stack may declare": {
    provoke: appliedThen(
      { contact, it: sales(ANN) },
      asBlog,
      leaving({ lookUp, ann: reader(`user:${READ_ANN}`) }),
      written({ contact, it: sales() }),
    ),
    says: 'only its own plan can read',
    hints: 1,
  },
  "the prune of a grant that another stack's list may have": {
    provoke: appliedThen(
      { contact },
      asBlog,
      written({ sales: sales() }),
      applying,
      leaving({ lookUp, sales: sales(READ_ANN) }),
      written({ contact, it: reader(`user:${ANN}`) }),
      applying,
      pruning,
    ),
    says: 'only its own plan can read',
    hints: 1,
  },
  'the clean-up of a grant that a list has': {
    provoke: appliedThen(
      { sales: step('bigquery.datasets', { name: 'sales', location: 'EU' }), it: reader(`user:${ANN}`) },
      written({ sales: sales(ANN) }),
      cleaningUp,
    ),
    says: 'To leave it to that step',
    hints: 1,
  },
  'the clean-up of a resource in use': {
    provoke: appliedThen({ it: net, subnet }, written({ subnet }), cleaningUp),
    says: 'elsewhere',
    hints: 1,
  },
  'the shared resources of a renamed playbook': {
    provoke: appliedThen(
      { ann: viewer(`user:${ANN}`), ...topics },
      asBlog,
      written(topics),
      applying,
      asShop,
      written({ ann: viewer(`user:${ANN}`) }),
      (person) => {
        person.cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]');
        person.topKeys = { metadata: { name: 'store' } };
      },
    ),
    says: "give up this stack's ownership",
    hints: 1,
  },
  'a resource that another one manages': {
    provoke: appliedThen(
      { topic, it: step('compute.disks', { name: 'node', sizeGb: 10, labels: { 'goog-gke-node': '' } }) },
      forget,
      (person) => person.paste('infra adopt playbook.yaml'),
      written({ topic }),
      cleaningUp,
    ),
    says: 'This deletes nothing',
    hints: 1,
  },
  'an immutable field of a resource with unmanaged contents': {
    provoke: edited(dataset, { location: 'US' }, unmanaged('table')),
    says: 'orders. Give the new resource another name, and move the contents to it. Until then',
    move: byHand('bigquery', 'DELETE', `/bigquery/v2/${PROJECT}/datasets/sales/tables/orders`),
    hints: 1,
    deletes,
  },
  'an immutable field of a resource with an unmanaged user': {
    provoke: edited(disk, { sizeGb: 10 }, attach),
    says: 'move the users',
    move: ({ cloud }) => cloud.emulator.clearFaults(),
    hints: 1,
    deletes,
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
    hints: 1,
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

it.each([
  ['It has contents', edited(dataset, { location: 'US' }, unmanaged('table'))],
  ['instances/web', edited(disk, { sizeGb: 10 }, attach)],
  ['Add machineType', appliedThen(named, editing({ machineType: undefined, hostname: 'b.example' }))],
])('offers no replacement that only the cloud speaks against: %s', async (words, provoke) => {
  const person = await openPerson();
  await provoke(person);
  const hint = (await person.refusal())?.hint;
  expect(hint).toContain(words);
  expect(hint).not.toContain('--replace');
});

it.each([
  [false, 'Or plan with --replace it'],
  [true, 'apply protect: false first'],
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

/** An immutable field gets a value that is unknown until the apply. */
const LATE = '{{ steps.account.resource.uniqueId }}';
const addingAccount = (person: Person) => person.edit('account', account.input, account);
it.each([
  ['It has contents', appliedThen(dataset, unmanaged('table'), addingAccount, editing({ location: LATE }))],
  ['Add machineType', appliedThen(named, addingAccount, editing({ machineType: undefined, hostname: LATE }))],
])("checks a warning's offer of a replacement: %s", async (words, provoke) => {
  const person = await openPerson();
  await provoke(person);
  person.write(person.steps);
  const { change, diagnostics } = stepAt((await person.cloud.plan()).plan, 'it');
  const hints = diagnostics.map(({ hint }) => hint).join();
  expect(hints).toContain(words);
  expect(hints).not.toContain('--replace');
  expect(change).not.toBe('blocked');
});

it('offers no replacement after a refused update, if that would lose contents', async () => {
  const person = await openPerson();
  const parent = `${PROJECT}/locations/europe-west1/lakes/main`;
  const lake = {
    it: step('dataplex.lakes', { name: parent }, FREE),
    zone: step('dataplex.lakes.zones', {
      parent,
      name: 'raw',
      type: 'RAW',
      resourceSpec: { locationType: 'SINGLE_REGION' },
    }),
  };
  await edited(
    lake,
    { metastore: { service: `${PROJECT}/locations/europe-west1/services/main` } },
    unmanaged('zone'),
  )(person);
  refuseOnce(person.cloud, 'PATCH', '/lakes/main');
  person.write(person.steps);
  const hints = stepAt((await person.cloud.converge()).report, 'it')
    .diagnostics.map(({ hint }) => hint)
    .join();
  expect(hints).toContain('It has contents');
  expect(hints).not.toContain('--replace');
});
