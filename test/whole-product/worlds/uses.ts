// The sorts of use. In each, the resource `blue` is to be removed, and its user `shop` can move to `green`.
import type { Project } from '../../../src/emulator/google/world/state.ts';
import { BILLING_ACCOUNT, LOCATION, PROJECT, PROJECT_ID, REGION } from '../simulation/kinds/google-kind.ts';
import { FOLDER_ID } from '../simulation/kinds/yandex.ts';

export type Colour = 'blue' | 'green';
export const USER = 'shop';

export interface Step {
  readonly step: string;
  readonly action: string;
  readonly input?: Readonly<Record<string, unknown>>;
  readonly [key: string]: unknown;
}

export type Trait =
  /** The user does not need the resource, so nothing may be held for its sake. */
  | 'no use'
  /** The user can't move. It ends the use by leaving its playbook. */
  | 'bound'
  /** The delete would take the user along, or the cloud refuses it. */
  | 'obstacle'
  /** Only a grant is removed. */
  | 'revocation'
  /** The billing link and the way to a network, which have a waiver of their own. */
  | 'supply'
  /** The value does not name the resource. Only the template shows where it came from. */
  | 'opaque'
  /** Somebody has set the value in the console. */
  | 'by hand'
  /** The user exists only once it takes the old resource's place. */
  | 'successor'
  /** The resource stops working at once, but Google deletes it only after a month. */
  | 'lingers'
  | 'irreplaceable';

export interface Use {
  /** The judge's kinds of the removed resources. `result` is a field of the first. */
  readonly removes: readonly string[];
  /** Their steps. The one that has the result is named by the colour. */
  used(colour: Colour): Step[];
  /** The result that the user gets. Without one it gets the colour. */
  readonly result?: string;
  user(value: string): Step;
  /** Steps beside `used` that stay declared. */
  beside?(colour: Colour): Step[];
  /** Steps of a stack that is never touched. */
  readonly ground?: readonly Step[];
  /** Takes from the project what `used` is to give it. */
  strip?(project: Project): void;
  readonly traits: readonly Trait[];
}

const REGIONAL = `${PROJECT}/regions/${REGION}`;
const RING = `${PROJECT}/locations/europe/keyRings/main`;
export const RUN_API = 'run.googleapis.com';
export const ROLE = 'roles/cloudsql.client';
export const GRANT = 'google.cloudresourcemanager.projects.iam.ensure_binding';

export function google(step: string, kind: string, parent: string, fields: object = {}): Step {
  const name = `${parent}/${kind.split('.').at(-1)}/${step}`;
  return { step, action: `google.${kind}.ensure`, input: { name, ...fields } };
}

export function yandex(step: string, kind: string, fields: object = {}): Step {
  return { step, action: `yandex.${kind}.ensure`, input: { name: step, ...fields } };
}

const released = (step: Step): Step => ({ ...step, protect: false });
const emailOf = (colour: string) => `${colour}-robot@${PROJECT_ID}.iam.gserviceaccount.com`;
const networkOf = (colour: string) => `${PROJECT}/global/networks/net-${colour}`;

export function topic(name: string, project = PROJECT): Step {
  return google(name, 'pubsub.topics', project, { labels: { channel: `${name}-channel` } });
}

function account(colour: Colour): Step {
  const input = { project: PROJECT_ID, account_id: `${colour}-robot` };
  return { step: colour, action: 'google.iam.serviceAccounts.ensure', input };
}

function grant(step: string, member: string): Step {
  return { step, action: GRANT, input: { project_id: PROJECT_ID, role: ROLE, member } };
}

function service(name: string, template: object = {}, fields: object = {}): Step {
  const containers = [{ image: 'gcr.io/acme/site:1' }];
  return google(name, 'run.services', LOCATION, { template: { containers, ...template }, ...fields });
}

const roleOf = (colour: Colour) => grant(`${colour}_role`, `serviceAccount:${emailOf(colour)}`);
const runningAs = (serviceAccount: string) => service(USER, serviceAccount === '' ? {} : { serviceAccount });
const withVariable = (value: string) =>
  service(USER, { containers: [{ image: 'gcr.io/acme/site:1', env: [{ name: 'PEER', value }] }] });
const container = (fields: object) => yandex(USER, 'serverless.container', { image: 'cr.yandex/x/app:1', ...fields });

function networkWithRouter(colour: Colour): Step[] {
  const network = networkOf(colour);
  return [
    google(`net-${colour}`, 'compute.networks', `${PROJECT}/global`, { autoCreateSubnetworks: false }),
    google(`sub-${colour}`, 'compute.subnetworks', REGIONAL, { network, ipCidrRange: '10.0.0.0/24' }),
    google(`edge-${colour}`, 'compute.routers', REGIONAL, { network }),
  ];
}

const TOPIC = { removes: ['pubsub.topics'], used: (colour: Colour) => [topic(colour)] };
const ACCOUNT = { removes: ['iam.serviceAccounts'], used: (colour: Colour) => [account(colour)] };
const SERVICE = { removes: ['run.services'], used: (colour: Colour) => [service(colour)] };
const ADDRESS = {
  removes: ['compute.addresses'],
  used: (colour: Colour) => [google(colour, 'compute.addresses', REGIONAL)],
};

export const USES = {
  'full-name': {
    removes: ['cloudkms.cryptoKeys'],
    ground: [google('main', 'cloudkms.keyRings', `${PROJECT}/locations/europe`)],
    used: (colour) => [released(google(colour, 'cloudkms.keyRings.cryptoKeys', RING, { purpose: 'ENCRYPT_DECRYPT' }))],
    result: 'name',
    user: (defaultKmsKeyName) =>
      released({
        step: USER,
        action: 'google.storage.buckets.ensure',
        input: { project: PROJECT_ID, name: USER, location: 'EU', encryption: { defaultKmsKeyName } },
      }),
    traits: ['lingers', 'irreplaceable'],
  },
  link: { ...ADDRESS, result: 'selfLink', user: withVariable, traits: [] },
  'unique-id': { ...ACCOUNT, result: 'uniqueId', user: withVariable, traits: [] },
  email: {
    removes: ['iam.serviceAccounts', 'grant'],
    used: (colour) => [account(colour), roleOf(colour)],
    result: 'email',
    user: runningAs,
    // Its own grant names the account.
    traits: ['irreplaceable'],
  },
  url: { ...SERVICE, result: 'uri', user: (url) => withVariable(`${url}/orders`), traits: [] },
  address: { ...ADDRESS, result: 'address', user: (address) => withVariable(`tcp://${address}:5432`), traits: [] },
  'short-name': {
    removes: ['storage.b'],
    used: (name) => [
      released({
        step: name,
        action: 'google.storage.buckets.ensure',
        input: { project: PROJECT_ID, name, location: 'US' },
      }),
    ],
    result: 'name',
    user: (bucketName) => google(USER, 'compute.backendBuckets', `${PROJECT}/global`, { bucketName }),
    traits: [],
  },
  'live-value': { ...ACCOUNT, result: 'email', user: runningAs, traits: ['by hand'] },
  result: { ...TOPIC, result: 'labels.channel', user: withVariable, traits: ['opaque'] },
  inside: {
    removes: ['servicedirectory.namespaces'],
    used: (colour) => [google(colour, 'servicedirectory.namespaces', LOCATION)],
    user: (colour) => google(USER, 'servicedirectory.namespaces.services', `${LOCATION}/namespaces/${colour}`),
    traits: ['bound', 'obstacle'],
  },
  nat: {
    removes: ['compute.nats'],
    ground: [...networkWithRouter('blue'), ...networkWithRouter('green')],
    used: (colour) => [
      google(colour, 'compute.routers.nats', `${REGIONAL}/routers/edge-${colour}`, {
        natIpAllocateOption: 'AUTO_ONLY',
        sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES',
      }),
    ],
    user: (colour) => {
      const networkInterfaces = [{ network: networkOf(colour), subnetwork: `${REGIONAL}/subnetworks/sub-${colour}` }];
      return service(USER, { vpcAccess: { egress: 'ALL_TRAFFIC', networkInterfaces } });
    },
    traits: ['supply', 'irreplaceable'],
  },
  api: {
    removes: ['api'],
    strip: ({ services }) => delete services[RUN_API],
    used: (step) => {
      const input = { project_id: PROJECT_ID, service: RUN_API };
      return [{ step, action: 'google.serviceusage.services.enable', input }];
    },
    user: () => service(USER),
    traits: ['bound', 'irreplaceable'],
  },
  billing: {
    removes: ['billing'],
    strip: (project) => Object.assign(project, { billingAccountName: '' }),
    used: (step) => {
      const input = { project_id: PROJECT_ID, billing_account: BILLING_ACCOUNT };
      return [{ step, action: 'google.cloudbilling.projects.link', input }];
    },
    user: () => service(USER),
    traits: ['bound', 'supply', 'irreplaceable'],
  },
  role: {
    removes: ['grant'],
    beside: (colour) => [account(colour)],
    used: (colour) => [roleOf(colour)],
    user: (colour) => runningAs(emailOf(colour)),
    traits: ['revocation', 'irreplaceable'],
  },
  'yandex-account': {
    removes: ['iam service-account', 'grant'],
    used: (colour) => [
      yandex(colour, 'iam.service_account'),
      {
        step: `${colour}-role`,
        action: 'yandex.iam.grant.ensure',
        input: { role: 'viewer', service_account_dependency: colour, folder_id: FOLDER_ID },
      },
    ],
    result: 'id',
    user: (service_account_id) => container({ service_account_id }),
    traits: ['irreplaceable', 'obstacle'],
  },
  'yandex-address': {
    removes: ['address'],
    used: (colour) => [yandex(colour, 'vpc.address', { zone_id: 'ru-central1-a' })],
    result: 'public_addresses[0]',
    user: (address) => container({ environment: { PEER: `tcp://${address}:5432` } }),
    traits: [],
  },
  successor: { ...SERVICE, user: () => service(USER), traits: ['no use', 'successor'] },
  prose: {
    ...TOPIC,
    user: (colour) => {
      const step = withVariable(colour);
      const prose = { description: `Once read ${PROJECT}/topics/${colour}`, labels: { topic: colour } };
      return { ...step, input: { ...step.input, ...prose } };
    },
    traits: ['no use'],
  },
  revoked: {
    removes: ['grant'],
    used: (colour) => [grant(colour, `user:${colour}@acme.example`)],
    user: withVariable,
    traits: ['no use', 'revocation', 'irreplaceable'],
  },
} satisfies Record<string, Use>;

const DELETE_VERBS: Readonly<Record<string, string>> = {
  ensure: 'delete',
  ensure_binding: 'remove_binding',
  enable: 'disable',
  link: 'unlink',
};

export function deleteStepOf({ step, action, input = {} }: Step): Step {
  const head = { step, action: action.replace(/\w+$/, (verb) => DELETE_VERBS[verb] ?? verb) };
  if (action.startsWith('yandex.')) return { ...head, logical_id: step };
  return { ...head, input: 'name' in input ? { name: input['name'] } : input };
}
