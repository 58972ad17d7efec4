// The table of the contract of uses: a user, the resource that it uses, and the ways in which it can be linked to that.
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { Cloud } from '../../support/cloud/google.ts';
import type { Step } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { YcCloud } from '../../support/cloud/yandex.ts';
import { ZONE } from '../yandex/support/steps.ts';

/** The user's step reads a result of the other, or has that value written out, or only the live resource has it. */
export type Link = 'declared' | 'literal' | 'live';

export type Place = 'one stack' | 'two stacks';

export interface Pair {
  readonly cloud: 'google' | 'yandex';
  /** Steps of a third stack. The others get the ids of their resources. */
  readonly ground?: readonly Step[];
  /** The step `used`. */
  readonly used: (ids: Ids) => Step;
  /** The result of `used` that the user has. Default: `id`. */
  readonly result?: string;
  /** The step `user`. Without a value it does not mention `used`. */
  readonly user: (value: string | undefined, ids: Ids) => Step;
  readonly links: readonly Link[];
  readonly places?: readonly Place[];
  /** Makes the user out of band, with the link. Its step then finds it. */
  readonly byHand?: (cloud: AnyCloud, value: string, ids: Ids) => Promise<unknown>;
}

/** By step name. */
export type Ids = Readonly<Record<string, string>>;

const ALL: readonly Link[] = ['declared', 'literal', 'live'];
const WRITTEN: readonly Link[] = ['declared', 'literal'];

function yandex(step: string, kind: string, input: object = {}): Step {
  return { step, action: `yandex.${kind}.ensure`, input: { name: step, ...input } };
}

function google(step: string, kind: string, name: string, input: object = {}): Step {
  return { step, action: `google.${kind}.ensure`, input: { name: `${PROJECT}/${name}`, ...input } };
}

function yc(cloud: AnyCloud, line: string): Promise<unknown> {
  if (!(cloud instanceof YcCloud)) throw new TypeError('the pair is of the other cloud');
  return cloud.yc(...line.split(' '));
}

function post(cloud: AnyCloud, service: string, path: string, body: object): Promise<unknown> {
  if (!(cloud instanceof Cloud)) throw new TypeError('the pair is of the other cloud');
  return cloud.outOfBand('POST', path, body, service);
}

const BLANK = { zone_id: ZONE, size_gib: 10, blank: true };
const NETWORK = [
  yandex('net', 'vpc.network'),
  yandex('sub', 'vpc.subnet', { zone_id: ZONE, ipv4_cidr: '10.0.0.0/24', network_dependency: 'net' }),
];
const CONTAINER_IMAGE = 'cr.yandex/x/app:1';
const container = (input: object) => yandex('user', 'serverless.container', { image: CONTAINER_IMAGE, ...input });
const account = () => yandex('used', 'iam.service_account');
const key = () => yandex('used', 'kms.key');

async function deployed(cloud: AnyCloud, flags: string): Promise<void> {
  await yc(cloud, 'serverless container create --name user');
  await yc(cloud, `serverless container revision deploy --container-name user --image ${CONTAINER_IMAGE} ${flags}`);
}

const SECRET_READER = {
  cloud: 'yandex',
  ground: [
    yandex('secret', 'lockbox.secret'),
    yandex('runner', 'iam.service_account'),
    {
      step: 'reader',
      action: 'yandex.iam.grant.ensure',
      input: { role: 'lockbox.payloadViewer', service_account_dependency: 'runner', lockbox_dependency: 'secret' },
    },
  ],
  used: ({ secret }) => ({
    step: 'used',
    action: 'yandex.lockbox.version.ensure',
    input: { lockbox_id: secret, key: 'pw', generate: {} },
  }),
  result: 'version_id',
} satisfies Partial<Pair>;

function reading(version_id: string | undefined, { secret, runner }: Ids): Step {
  const variable = { environment_variable: 'PW', id: secret, key: 'pw', version_id };
  return container({ service_account_id: runner, lockbox_variables: [variable] });
}

const ARCHIVE = { package_bucket_name: 'code', package_object_name: 'a.zip', package_sha256: 'a'.repeat(64) };
const RUN = 'locations/europe-west1/services';
const template = (fields: object) => ({ template: { containers: [{ image: 'gcr.io/acme/site:1' }], ...fields } });
const RING = 'locations/europe/keyRings/ring';

export const PAIRS: Readonly<Record<string, Pair>> = {
  'a Cloud Run service and its account': {
    cloud: 'google',
    used: () => ({
      step: 'used',
      action: 'google.iam.serviceAccounts.ensure',
      input: { project: 'acme-logs', account_id: 'used-robot' },
    }),
    result: 'email',
    user: (serviceAccount) => google('user', 'run.services', `${RUN}/user`, template({ serviceAccount })),
    byHand: (cloud, serviceAccount) =>
      post(cloud, 'run', `/v2/${PROJECT}/${RUN}?serviceId=user`, template({ serviceAccount })),
    links: ALL,
  },
  'a Google disk and its key': {
    cloud: 'google',
    ground: [google('ring', 'cloudkms.keyRings', RING)],
    used: () =>
      google('used', 'cloudkms.keyRings.cryptoKeys', `${RING}/cryptoKeys/used`, { purpose: 'ENCRYPT_DECRYPT' }),
    result: 'name',
    user: (kmsKeyName) =>
      google('user', 'compute.disks', 'zones/z/disks/user', kmsKeyName ? { diskEncryptionKey: { kmsKeyName } } : {}),
    byHand: (cloud, kmsKeyName) =>
      post(cloud, 'compute', `/compute/v1/${PROJECT}/zones/z/disks`, {
        name: 'user',
        diskEncryptionKey: { kmsKeyName },
      }),
    links: ALL,
  },
  'a subscription and its topic': {
    cloud: 'google',
    used: () => google('used', 'pubsub.topics', 'topics/used'),
    result: 'name',
    user: (topic) => google('user', 'pubsub.subscriptions', 'subscriptions/user', { topic }),
    links: WRITTEN,
  },
  'a container and its account': {
    cloud: 'yandex',
    used: account,
    user: (service_account_id) => container({ service_account_id }),
    links: WRITTEN,
  },
  'a container and the account of its asynchronous calls': {
    cloud: 'yandex',
    used: account,
    user: () => container({}),
    byHand: (cloud, id) => deployed(cloud, `--async-service-account-id ${id}`),
    links: ['live'],
  },
  'a container and the version that it names': { ...SECRET_READER, user: reading, links: WRITTEN },
  'a container and the latest version': {
    ...SECRET_READER,
    user: (_, ids) => reading('latest', ids),
    links: ['live'],
    // Beside the version's step, a variable must name its result.
    places: ['two stacks'],
  },
  'a function and the account of its tagged version': {
    cloud: 'yandex',
    used: account,
    user: () => yandex('user', 'serverless.function', { runtime: 'nodejs22', entrypoint: 'a.b', ...ARCHIVE }),
    byHand: async (cloud, id) => {
      await yc(cloud, 'serverless function create --name user');
      const code = '--runtime nodejs22 --entrypoint a.b --package-bucket-name code --package-object-name a.zip';
      await yc(
        cloud,
        `serverless function version create --function-name user ${code} --service-account-id ${id} --tags stable`,
      );
    },
    links: ['live'],
  },
  'a Yandex disk and its key': {
    cloud: 'yandex',
    used: key,
    user: () => yandex('user', 'compute.disk', BLANK),
    byHand: (cloud, id) => yc(cloud, `compute disk create --name user --zone ${ZONE} --size 10 --kms-key-id ${id}`),
    links: ['live'],
  },
  'a PostgreSQL cluster and its key': {
    cloud: 'yandex',
    ground: NETWORK,
    used: key,
    user: (_, { net, sub }) =>
      yandex('user', 'postgresql.cluster', {
        network_id: net,
        hosts: [{ zone_id: ZONE, subnet_id: sub }],
        ...{ version: 16, resource_preset_id: 's2.micro', disk_size_gib: 10 },
      }),
    byHand: (cloud, id, { net, sub }) =>
      yc(
        cloud,
        `managed-postgresql cluster create --name user --environment production --network-id ${net} --host zone-id=${ZONE},subnet-id=${sub} --postgresql-version 16 --resource-preset s2.micro --disk-size 10 --disk-encryption-key-id ${id}`,
      ),
    links: ['live'],
  },
  'a bucket and its key': {
    cloud: 'yandex',
    used: key,
    user: (kms_key_id) => yandex('user', 'storage.bucket', { kms_key_id }),
    byHand: async (cloud, id) => {
      await yc(cloud, 'storage bucket create --name user');
      await yc(cloud, `storage bucket update --name user --encryption key-id=${id}`);
    },
    links: ALL,
  },
};
