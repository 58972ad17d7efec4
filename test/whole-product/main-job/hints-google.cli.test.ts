// Provokes a finding in prod, beside dev, and does what its advice says. `follow` has the conditions.
import { expect, it } from 'vitest';
import type { FaultAction } from '../../../src/emulator/google/options.ts';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { type Row, rowOf } from '../../support/cloud/numbered.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { follow, type Scene } from '../../support/scenes/following-hints.ts';
import { type Keys, Person } from '../../support/scenes/person-in-prod.ts';
import {
  appliedByBlog,
  appliedThen,
  applying,
  asBlog,
  asProd,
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
  removing,
  replacing,
  running,
  sharing,
  withoutPrune,
  written,
} from '../../support/scenes/provoking-refusals.ts';
import { adviceOn } from '../../support/scenes/reading-advice.ts';
import { refuseOnce } from '../../support/scenes/running-service.ts';

const step = (kind: string, input: Keys, keys: Keys = {}) => ({ action: `google.${kind}.ensure`, input, ...keys });
const address = { it: step('compute.addresses', { name: 'front', networkTier: 'PREMIUM' }) };
const tier = { networkTier: 'STANDARD' };
const bucket = { it: step('storage.buckets', { name: 'acme-logs-files', location: 'EU' }) };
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
/** An organisation has one policy, so only prod has these steps. */
const IN_PROD = { enabled: "{{ infra.stack == 'prod' }}" };
const perimeter = {
  topic,
  policy: step('accesscontextmanager.accessPolicies', { parent: ORG, title: 'default' }, IN_PROD),
  wall: step(
    PERIMETERS,
    {
      policy: '{{ steps.policy.resource.name }}',
      name: 'prod',
      title: 'Prod',
      status: { resources: ['projects/555'] },
    },
    IN_PROD,
  ),
  it: step(
    `${PERIMETERS}.resources`,
    { perimeter: '{{ steps.wall.resource.name }}', resource: 'projects/555' },
    IN_PROD,
  ),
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
    cloud.writeText('.infra/eventlog.jsonl', rows.map((row) => rowOf({ ...row, stack: 'prod' })).join(''));
const dnsApi = { project_id: 'acme-logs', service: 'dns.googleapis.com' };
/** The log has an API of some project's number, and no project can be read. */
const besideUnreadAlias = (verb: string, protect: boolean) => async (person: Person<Cloud>) => {
  const urn = 'google:serviceusage:service:555/dns.googleapis.com';
  logging({ urn, desired: { ...dnsApi, project_id: '555' }, protect })(person);
  await person.start({ topic }, 'dev');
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
  person.paste(`infra forget ${name} --stack prod`).then(() => person.remove(name));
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
  cloud.emulator.addFault({
    method: 'GET',
    path: `${zone}/disks/data$`,
    action: { kind: 'respond', status: 200, body },
  });
}

/** Does the move while both resources exist. That leaves the old one as a leftover, which only `--prune` deletes. */
const besideSuccessor = (move: (person: Person<Cloud>) => unknown) => async (person: Person<Cloud>) => {
  await person.deploy(person.steps, '--no-prune');
  await move(person);
  person.flags.push('--prune');
};

const withLogin = (input: string) => ({
  login: secret,
  app: { use: 'infra/run-service', with: { image: 'acme/app', [input]: { DB_PASSWORD: 'login' } } },
});
const describedBy = (result: string) => ({
  web: step('run.services', { name: 'web', template: { containers: [{ image: 'acme/app' }] } }),
  it: step('compute.addresses', { name: 'front', description: `{{ steps.web.${result} }}` }),
});
const postgres = { network: { use: 'infra/network' }, it: { use: 'infra/postgres', with: { version: 16 } } };
const settingPolicy = (...bindings: Keys[]) =>
  byHand('cloudresourcemanager', 'POST', `/v3/${PROJECT}:setIamPolicy`, { policy: { bindings } });

const deletes = ['it'];
const scenes: Record<string, Scene<Cloud>> = {
  'an immutable field of an account key': {
    provoke: edited(accountKey, { keyAlgorithm: 'KEY_ALG_RSA_1024' }),
    says: 'revision',
  },
  'the replacement of an account key': { provoke: appliedThen(accountKey, replacing), says: 'revision' },
  "the rotation of another stack's key": { provoke: appliedByBlog(namedKey, asProd, sharing, rotating) },
  'the rotation of a named key': {
    provoke: appliedThen(namedKey, rotating),
    says: '--replace it',
    deletes,
  },
  'the rotation of a named key in use': {
    provoke: appliedThen({ ...namedKey, ...keyUser }, rotating),
    says: "can't be replaced",
    deletes,
  },
  'the replacement of a named key in use': {
    provoke: appliedThen({ ...namedKey, ...keyUser }, replacing),
    says: 'another name',
    deletes,
  },
  "the rotation of another stack's account key": {
    provoke: appliedByBlog(accountKey, asProd, sharing, rotating),
    says: '--take-over blog',
  },
  'the rotation of a found account key': {
    provoke: appliedThen(
      accountKey,
      forget,
      withoutPrune,
      (person) => person.remove('stored'),
      (person) => person.edit('it', { keyAlgorithm: 'KEY_ALG_RSA_2048' }),
      applying,
      written(accountKey),
      rotating,
    ),
    says: 'Stop managing the old key',
  },
  'an immutable field of a KMS key': {
    provoke: edited(kms(), { destroyScheduledDuration: '86400s' }),
    says: 'another name',
    announces: 'unless it is protected',
    deletes: ['old_it'],
  },
  'the replacement of a protected KMS key': {
    provoke: appliedThen(kms(), replacing),
    says: 'stays reserved',
    announces: 'unless it is protected',
    deletes: ['old_it'],
  },
  'the replacement of an unowned KMS key': {
    provoke: appliedThen(kms(), forget, replacing),
    says: 'stays reserved',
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
  },
  "the prune of a member that its perimeter's step lists": {
    provoke: appliedThen(perimeter, pruning, passing('--include-found')),
    says: 'stop managing it here',
  },
  'the replacement of a grant': {
    provoke: appliedThen({ topic, it: viewer('user:ann@acme.example') }, replacing),
    says: 'take the step out',
    deletes,
  },
  'an immutable field of an undeletable kind': {
    provoke: edited({ it: quota }, { dimensions: { region: 'us-west1' } }),
    announces: 'stop managing the old one',
    says: "can't delete",
  },
  'the replacement of an undeletable kind': {
    provoke: appliedThen({ it: quota }, replacing),
    announces: 'stop managing the old one',
    says: "can't delete",
  },
  'the prune of an undeletable kind': {
    provoke: appliedThen({ topic, it: quota }, pruning),
    says: 'infra forget',
  },
  'the prune of a found resource of an undeletable kind': {
    provoke: appliedThen({ topic, it: quota }, onlyFind, pruning),
    says: 'no way to delete',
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
    announces: 'the old one stays until you list it under unprotect',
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
    says: 'undo this edit, turn deletionProtection off',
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
      withoutPrune,
    ),
    says: 'save the data',
    deletes,
  },
  'a successor that Google refuses': {
    provoke: appliedThen({ it: topic }, editing({ name: 'second' }), passing('--prune'), (person: Person<Cloud>) => {
      refuseOnce(person.cloud, 'PUT', '/topics/second');
      return person.failToApply('PREDECESSOR_STAYS');
    }),
    says: '--target google:pubsub',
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
  },
  "a secret's disabled version": {
    provoke: appliedThen(
      { secret, it: version({ generate: {} }) },
      byHand('secretmanager', 'POST', `/v1/${PROJECT}/secrets/login:addVersion`, { payload: { data: 'bmV3' } }),
      byHand('secretmanager', 'POST', `/v1/${PROJECT}/secrets/login/versions/1:disable`, {}),
    ),
    says: 'To take over the newest',
  },
  "the delete of another stack's resource": {
    provoke: appliedByBlog(address, asProd, sharing, byDeleteStep),
    says: '--take-over blog',
    deletes,
  },
  'the delete of a namesake': {
    provoke: appliedThen(address, ...remaking, byDeleteStep),
    says: 'stop managing the old one',
    deletes,
  },
  'an immutable field of a namesake': {
    provoke: appliedThen(address, ...remaking, editing(tier)),
    says: 'infra adopt',
    announces: 'the next plan offers to replace it',
    deletes,
  },
  'an immutable field of a network with a subnet': {
    provoke: edited(
      {
        // Without other steps, two new names would be a mix-up.
        ...topics,
        it: net,
        subnet: { ...subnet, input: { ...subnet.input, network: '{{ steps.it.resource.selfLink }}' } },
      },
      { description: 'Shop' },
    ),
    says: 'needed by subnet',
    announces: 'how subnet can follow',
    deletes: ['subnet', 'it'],
  },
  'a successor with the same range': {
    provoke: edited({ net, it: subnet }, { name: 'second' }, withoutPrune),
    says: 'With --prune',
    deletes,
  },
  'the prune of a resource in use': {
    provoke: appliedThen({ it: net, subnet }, pruning),
    says: 'elsewhere',
  },
  "the destroy of a key in another stack's use": {
    provoke: appliedThen(
      kms(FREE),
      (person) => person.paste('infra forget ring --stack prod'),
      asBlog,
      written(bucket),
      (person) => person.edit('it', { encryption: { defaultKmsKeyName: `${RING}/cryptoKeys/audit` } }),
      applying,
      asProd,
      written({ topic, it: kms(FREE).it }),
      destroying,
    ),
    says: 'elsewhere',
  },
  'a prune without the update that frees it': {
    provoke: appliedThen(
      { ...serving, account, it: viewer('serviceAccount:partner@acme-logs.iam.gserviceaccount.com') },
      written({ account, app: app('app-2', asOther) }),
      passing('--prune', '--exclude', 'app'),
    ),
    says: 'that update',
    deletes,
  },
  'a prune under a pinned revision': {
    provoke: appliedThen(
      serving,
      written({ app: app('app-2', asOther) }),
      (person) => person.vary('app', pinned),
      pruning,
    ),
    says: 'all traffic',
    deletes,
  },
  'an immutable field of a moved step': {
    provoke: appliedByBlog(address, leaving({ topic }), editing(tier)),
    says: 'Move the step first',
    announces: 'then edit or replace it here',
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
    deletes: ['subnet', 'it'],
  },
  'a delete beside a protected resource that may be the same': {
    provoke: besideUnreadAlias('disable', true),
    says: 'a credential that can read it',
  },
  'an orphan that may be a declared resource': {
    provoke: (person) => besideUnreadAlias('enable', false)(person).then(() => cleaningUp(person)),
    says: 'a credential that can read it',
  },
  'the prune of a kind that this version does not know': {
    provoke: async (person) => {
      logging({ urn: 'google:future:thing:one', desired: {} })(person);
      await person.start({ topic }, 'dev');
    },
    says: 'Delete it by hand',
  },
  "a folder's name that is taken during the apply": {
    provoke: async (person) => {
      await person.start({ topic });
      await person.cloud.outOfBand('POST', '/v3/folders', { parent: ORG, displayName: 'shared-prod' });
      const hasSentCreate = () => person.cloud.writes.length > 0;
      person.cloud.emulator.addFault({
        method: 'GET',
        path: '/v3/folders',
        get action(): FaultAction {
          return hasSentCreate() ? { kind: 'delay', delayMs: 0 } : { kind: 'respond', status: 200, body: {} };
        },
      });
      person.steps = {
        topic,
        it: step('cloudresourcemanager.folders', { parent: ORG, display_name: 'shared-{{ infra.stack }}' }),
      };
      await person.failToApply('FOLDER_NAME_TAKEN');
    },
    says: 'infra adopt',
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
      withoutPrune,
    ),
    says: 'prune it in its stack',
    deletes: ['user'],
  },
  'a protected resource in a destroy from the log': {
    provoke: async (person) => {
      person.settings.stacks['pr-*'] = { ephemeral: true, workload: ['envs/prod.yaml'] };
      await person.start({ account, it: { ...topic, protect: true } }, 'dev');
      await person.paste('infra plan --stack pr-1');
      person.line = 'destroy --stack pr-1';
    },
    says: 'apply that in stack pr-1 first',
    deletes: [`google:iam:serviceAccounts:${PROJECT}/serviceAccounts/partner@acme-logs.iam.gserviceaccount.com`],
  },
  'the prune of a resource that a deferred stack has used': {
    provoke: appliedThen(
      { it: net },
      asBlog,
      written({ subnet }),
      applying,
      (person) => {
        leaving({ late: step('pubsub.topics', { name: 't{{ needs.prod.outputs.id }}' }) })(person);
        person.settings.stacks['blog'] = { playbooks: ['blog.yaml'], workload: ['envs/prod.yaml'], needs: ['prod'] };
        person.topKeys['outputs'] = { id: '{{ steps.account.resource.uniqueId }}' };
      },
      written({ account }),
      running('apply --stacks prod,blog'),
      passing('--prune'),
    ),
    says: 'and then the next one',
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
  },
  "a list's entry that another stack may declare": {
    provoke: appliedThen(
      { contact, it: sales(ANN) },
      asBlog,
      leaving({ lookUp, ann: reader(`user:${READ_ANN}`) }),
      written({ contact, it: sales() }),
    ),
    says: 'only its own plan can read',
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
  },
  'the clean-up of a grant that a list has': {
    provoke: appliedThen(
      { sales: step('bigquery.datasets', { name: 'sales', location: 'EU' }), it: reader(`user:${ANN}`) },
      written({ sales: sales(ANN) }),
      cleaningUp,
    ),
    says: 'To leave it to that step',
  },
  'the clean-up of a resource in use': {
    provoke: appliedThen({ it: net, subnet }, written({ subnet }), cleaningUp),
    says: 'elsewhere',
  },
  'the shared resources of a renamed playbook': {
    provoke: appliedThen(
      { ann: viewer(`user:${ANN}`), ...topics },
      sharing,
      asBlog,
      written(topics),
      applying,
      asProd,
      written({ ann: viewer(`user:${ANN}`) }),
      (person) => Object.assign(person.topKeys, { metadata: { name: 'store' } }),
    ),
    says: 'stop managing it in this stack',
  },
  'a resource that another one manages': {
    provoke: appliedThen(
      { topic, it: step('compute.disks', { name: 'node', sizeGb: 10, labels: { 'goog-gke-node': '' } }) },
      forget,
      (person) => person.paste('infra adopt --stack prod'),
      written({ topic }),
      cleaningUp,
    ),
    says: 'This deletes nothing',
  },
  'an immutable field of a resource with unmanaged contents': {
    provoke: edited(dataset, { location: 'US' }, unmanaged('table')),
    says: 'orders. Give the new resource another name, and move the contents to it. Until then',
    byHand: besideSuccessor(byHand('bigquery', 'DELETE', `/bigquery/v2/${PROJECT}/datasets/sales/tables/orders`)),
    deletes,
  },
  'an immutable field of a resource with an unmanaged user': {
    provoke: edited(disk, { physicalBlockSizeBytes: 16384 }, attach),
    says: 'move the users',
    byHand: besideSuccessor(({ cloud }) => cloud.emulator.clearFaults()),
    deletes,
  },
  ...onBothClouds([address, tier], [bucket, { location: 'US' }], {}),
  'an immutable field of a resource in use': { provoke: edited(used(), larger), deletes: ['it'] },
  'the replacement of a protected resource in use': {
    provoke: edited(used({ protect: true }), larger, replacing),
    announces: 'The old one stays until you delete it',
    deletes: ['old_it'],
  },
  'an immutable field of a shared resource': {
    provoke: appliedByBlog(address, asProd, sharing, applying, editing(tier)),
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
    deletes: ['it'],
  },
  "another stack's resource": {
    provoke: appliedByBlog(bucket, asProd, editing({ labels: { team: 'shop' } })),
  },
  'a Spot machine that becomes standard': {
    provoke: edited(
      { it: step('compute.instances', { name: 'web', ...machine, scheduling: { provisioningModel: 'SPOT' } }) },
      { scheduling: { provisioningModel: 'STANDARD' } },
    ),
  },
  'a variable that is named like a password': {
    provoke: appliedThen(withLogin('secret_env_from')),
    mistake: written(withLogin('env_from')),
  },
  "a field outside a result's resource": {
    provoke: appliedThen(describedBy('resource.uri')),
    mistake: written(describedBy('uri')),
  },
  "a typo in a bucket's name": {
    provoke: appliedThen(bucket),
    mistake: editing({ name: 'acme-flies' }),
    says: 'To leave stack dev unchanged, write this in envs/prod.yaml',
  },
  "a typo in a secret's name": { provoke: appliedThen({ it: secret }), mistake: editing({ name: 'logni' }) },
  "a disk's reverted growth": {
    provoke: appliedThen(disk, editing({ sizeGb: 50 }), applying),
    mistake: editing({ sizeGb: 20 }),
  },
  "a shipped module's reverted version": {
    provoke: appliedThen(postgres, editing({ version: 17 }), applying),
    mistake: editing({ version: 16 }),
  },
  'the lost step of a shipped module': { provoke: appliedThen(postgres), mistake: removing },
  'the destroy of a shipped module': {
    provoke: appliedThen(postgres, destroying),
    says: 'deletion_protection: false',
    deletes: [
      ...['databases[app]', 'instance', 'password', 'secret', 'user'].map((name) => `it/${name}`),
      ...['network', 'services_connection[main]', 'services_range[main]', 'subnet'].map((name) => `network/${name}`),
    ],
  },
  'a hand-made topic in the report of all stacks': {
    provoke: appliedThen(
      { topic },
      byHand('pubsub', 'PUT', `/v1/${PROJECT}/topics/partner`, {}),
      running('orphans --all --unmanaged'),
    ),
    reports: /topics\/partner/,
    says: 'infra import',
  },
  'a hand-made grant': {
    provoke: appliedThen(
      { topic },
      settingPolicy({ role: 'roles/editor', members: [`user:${ANN}`] }),
      running('drift --stack prod --grants'),
    ),
    reports: /ann@acme/,
    says: 'remove-iam-policy-binding',
    byHand: settingPolicy(),
  },
};

const PLACES = { variable: 'project', dev: 'acme-dev', prod: 'acme-logs' };
const openRepository = rewinding(async () => {
  const projects = [PLACES.dev, PLACES.prod].map((projectId) => ({ projectId, parent: ORG }));
  const cloud = await openCloudInside({ seed: { projects } });
  expectExit(await cloud.run(['init', '--project', PLACES.dev, '--yes']), 0);
  return cloud;
});

async function openPerson() {
  const cloud = await openRepository();
  const place = { region: 'europe-west1', zone: 'europe-west1-b' };
  return new Person(cloud, PLACES, { ...cloud.defaults, ...place, poll: { interval_ms: 1 } });
}

it.each(Object.entries(scenes))('%s', async (_, scene) => follow(await openPerson(), scene));

it.each([
  ['It has contents', edited(dataset, { location: 'US' }, unmanaged('table'))],
  ['instances/web', edited(disk, { physicalBlockSizeBytes: 16384 }, attach)],
  ['Add machineType', appliedThen(named, editing({ machineType: undefined, hostname: 'b.example' }))],
])('offers no replacement that only the cloud speaks against: %s', async (words, provoke) => {
  const person = await openPerson();
  await provoke(person);
  const hint = adviceOn(await person.plan())?.hint;
  expect(hint).toContain(words);
  expect(hint).not.toContain('--replace');
});

it.each([
  [false, 'Or plan with --replace it to delete'],
  [true, 'write protect: false in the step it, and apply that first'],
])('advises on an update that Google refuses, under protect: %s', async (protect, words) => {
  const person = await openPerson();
  await edited(
    { it: step('networkservices.meshes', { location: 'global', name: 'main', interceptionPort: 1 }, { protect }) },
    { interceptionPort: 2 },
  )(person);
  person.write(person.steps);
  refuseOnce(person.cloud, 'PATCH', '/meshes/main');
  expect((await person.cloud.converge('--stack', 'prod')).stdout).toContain(words);
});

/** An immutable field gets a value that is unknown until the apply. */
const LATE = '{{ steps.account.resource.uniqueId }}';
const addingAccount = (person: Person) => person.edit('account', account.input, account);
it.each([
  [
    'It has contents',
    appliedThen(dataset, unmanaged('table'), addingAccount, (person) => person.edit('it', { location: LATE })),
  ],
  [
    'Add machineType',
    appliedThen(named, addingAccount, (person) => person.edit('it', { machineType: undefined, hostname: LATE })),
  ],
])("checks a warning's offer of a replacement: %s", async (words, provoke) => {
  const person = await openPerson();
  await provoke(person);
  person.write(person.steps);
  const { change, diagnostics } = stepAt((await person.cloud.plan('--stack', 'prod')).plan, 'it');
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
  const hints = stepAt((await person.cloud.converge('--stack', 'prod')).report, 'it')
    .diagnostics.map(({ hint }) => hint)
    .join();
  expect(hints).toContain('It has contents');
  expect(hints).not.toContain('--replace');
});

it.each(['acme-logs-files-2', 'acme-logs-american'])(
  "never leads back to a bucket's blocked location from the new name %s",
  async (name) => {
    const person = await openPerson();
    await edited(bucket, { location: 'US', name })(person);
    const hint = adviceOn(await person.plan())?.hint;
    expect(hint).toMatch(/now means another resource\. To delete it/);
    expect(hint).not.toMatch(/former|it_name/);
  },
);

it.each([
  ['in the playbook', 'edit', /place again\. An edit of that step reaches stack dev too\. To move/],
  ["in prod's file", 'vary', /place again\. To move/],
] as const)('advises once for a database that is renamed %s, and says whether dev reads it', async (_, how, words) => {
  const person = await openPerson();
  await person.start({ ...postgres, it: { ...postgres.it, with: { name: 'main' } } }, 'prod');
  person[how]('it', { name: 'other' });
  const { stdout } = await person.plan();
  expect(stdout.match(/Step it\S* now means .*/g)).toEqual([expect.stringMatching(words)]);
  expect(stdout.match(/^.*hint: /gm)).toEqual([expect.stringMatching(/secret \(old\), .*instance \(old\)/)]);
});

it.each([
  ['in a command', appliedThen({ it: net, subnet }, removing)],
  ['in words', appliedThen(namedKey, rotating)],
])('advises --prune %s only to a playbook that does not prune', async (_, provoke) => {
  const person = await openPerson();
  await provoke(person);
  expect(adviceOn(await person.plan())?.hint).not.toContain('--prune');
  await withoutPrune(person);
  person.flags = ['--prune'];
  expect(adviceOn(await person.plan())?.hint).toContain('--prune');
});

it('gives all the lines that replace a protected machine', async () => {
  const person = await openPerson();
  const web = step('compute.instances', { name: 'web', ...machine, ...bootingFrom('debian-12') });
  await edited({ it: web }, bootingFrom('debian-13'))(person);
  expect(adviceOn(await person.plan())?.hint).toMatch(
    /replace: true reaches stack dev too\. To keep it protected there, write this .*:\n +protect: "\{\{ false .*\n +replace: true\n/,
  );
});
