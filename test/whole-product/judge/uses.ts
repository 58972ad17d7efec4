import { mentions, type Resource, type Snapshot, shortName } from './resource.ts';

/** The fields in which a short name refers to a resource of the kind. */
const SHORT_REFERENCES: Readonly<Record<string, readonly string[]>> = {
  'compute.networks': ['network'],
  'compute.subnetworks': ['subnetwork'],
  'compute.addresses': ['reservedPeeringRanges'],
  'secretmanager.secrets': ['secret'],
  'storage.b': ['bucket', 'bucketName', 'logBucket'],
};
const ACCOUNT_FIELD = /^(node_)?service_?account(_?id|email)?$/i;
const WORKLOADS = ['compute.instances', 'container.clusters', 'run.services', 'run.jobs'];
const DATABASES = ['sqladmin.instances', 'redis.instances'];
/** By the kind of a way to or out of a network: the kinds that take it. */
const WAYS: Readonly<Record<string, readonly string[]>> = {
  'compute.nats': WORKLOADS,
  'compute.routes': WORKLOADS,
  'servicenetworking.connections': DATABASES,
};
const BILLED = [...WORKLOADS, ...DATABASES, 'storage.b', 'compute.disks', 'cloudfunctions.functions'];

type Rule = (user: Resource, used: Resource, all: Snapshot) => boolean;

const USES = {
  'lies inside': (user, used) => user.containers.includes(used.key),
  names,
  'runs with': (user, { account }) => account !== undefined && runsAs(user, account),
  'runs on': (user, used) => isApiOf(user, used) && sharesProject(user, used),
  'is paid through': (user, used) => used.kind === 'billing' && BILLED.includes(user.kind) && sharesProject(user, used),
  'is connected by': takesWay,
} satisfies Record<string, Rule>;

export type Use = keyof typeof USES;

export function useOf(user: Resource, used: Resource, all: Snapshot): Use | undefined {
  return (Object.keys(USES) as Use[]).find((use) => USES[use](user, used, all));
}

function names(user: Resource, used: Resource): boolean {
  const listsItsContents = used.containers.includes(user.key);
  if (listsItsContents) return false;
  const shortFields = sharesProject(user, used) ? (SHORT_REFERENCES[used.kind] ?? []) : [];
  return user.values.some(
    ({ field, text }) =>
      used.names.some((name) => mentions(text, name)) || (shortFields.includes(field) && text === used.words[0]),
  );
}

function runsAs({ kind, values }: Resource, account: string): boolean {
  const isAccountField = (field: string) =>
    ACCOUNT_FIELD.test(field) || (kind === 'compute.instances' && field === 'email');
  return (
    kind !== 'storage.hmacKeys' && values.some(({ field, text }) => isAccountField(field) && mentions(text, account))
  );
}

function isApiOf(user: Resource, { kind, words }: Resource): boolean {
  return kind === 'api' && words[0] === `${user.kind.split('.')[0]}.googleapis.com`;
}

function sharesProject(one: Resource, other: Resource): boolean {
  return one.containers.at(-1) === other.containers.at(-1);
}

function takesWay(user: Resource, way: Resource, all: Snapshot): boolean {
  if (!WAYS[way.kind]?.includes(user.kind)) return false;
  const subnets = [...all.values()].filter((one) => one.kind === 'compute.subnetworks' && names(user, one));
  return [user, ...subnets].flatMap(networksOf).some((network) => networksOf(way).includes(network));
}

function networksOf({ values }: Resource): string[] {
  const references = values.filter(({ field }) => /^(network|privateNetwork|authorizedNetwork)$/.test(field));
  return references.map(({ text }) => shortName(text));
}
