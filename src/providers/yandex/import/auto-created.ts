// Clusters, groups and schedules make resources by themselves. While its maker exists, such a resource is no orphan.
import { once } from '../../../core/values/value.ts';
import { discovery, together } from '../../kit/reader-support.ts';
import { kindOf, LISTED_KINDS } from '../actions.ts';
import { type ChildKind, isChild } from '../children/child.ts';
import { parentsOf } from '../children/identity.ts';
import { type Live, RESOURCE_LABEL } from '../live-resource.ts';
import { withCheckedMarks } from '../read/made-by-cloud.ts';
import { listAll, listOrCause, type Reads } from '../yc/reads.ts';
import { findOtherKind, type OtherKind } from '../yc/undeclarable-kinds.ts';
import { isDeclarable, type Listed, listMade, type OtherResource } from '../yc/undeclarable-reads.ts';

interface Making {
  readonly maker: string;
  readonly kinds: readonly string[];
  /** The id of the maker that a resource's name or labels point to, or ANY. Left out: the maker lists its parts. */
  readonly markOf?: (resource: Listed) => string | undefined;
  /** The id under which the maker would list the resource. Left out: its own. */
  readonly partIdOf?: (resource: Listed) => string | undefined;
}

/** The mark does not say which of the folder's makers it is. */
const ANY = '*';
const VOLUME_NAME = /^k8s-csi-[0-9a-f]{40}$/;
const BALANCER_NAME = /^k8s-[0-9a-f]{40}$/;
/** Connection Manager keeps a database user's password in a secret that it names after the connection. */
const PASSWORD_NAME = /^connection-([a-z0-9]{20})$/;

const VOLUMES: Making = {
  maker: 'kubernetes_cluster',
  kinds: ['disk'],
  // The label alone proves nothing: a person's disk gets it too, once a pod mounts the disk.
  markOf: ({ name, labels }) => (VOLUME_NAME.test(name) ? (labels['managed-kubernetes-cluster-id'] ?? ANY) : undefined),
};

const MAKINGS: readonly Making[] = [
  VOLUMES,
  {
    maker: 'kubernetes_cluster',
    kinds: ['network_balancer', 'target_group'],
    markOf: ({ name, labels }) => labels['cluster-name'] ?? (BALANCER_NAME.test(name) ? ANY : undefined),
  },
  {
    maker: 'kubernetes_cluster',
    kinds: ['alb_load_balancer', 'alb_http_router', 'alb_backend_group', 'alb_target_group'],
    markOf: ({ labels }) => (labels['system'] === 'yc-alb-ingress' ? (labels['cluster_ref_label'] ?? ANY) : undefined),
  },
  {
    maker: 'dataproc_cluster',
    kinds: ['instance', 'instance_group'],
    markOf: ({ labels }) => ('subcluster_id' in labels ? labels['cluster_id'] : undefined),
  },
  ...LISTED_KINDS.flatMap(({ kind, watching }) =>
    watching.madeKinds ? { maker: kind, kinds: watching.madeKinds } : [],
  ),
  { maker: 'instance_group', kinds: ['instance', 'target_group', 'alb_target_group'] },
  ...['postgresql_user', 'mysql_cluster', 'clickhouse_cluster'].map(
    (maker): Making => ({ maker, kinds: ['lockbox_secret'], partIdOf: ({ name }) => PASSWORD_NAME.exec(name)?.[1] }),
  ),
];

/** A disk that a cluster has made for a volume, and that no node has attached. */
export function isIdleVolume(one: Listed): boolean {
  return (
    VOLUMES.kinds.includes(one.kind) && VOLUME_NAME.test(one.name) && isDeclarable(one) && !one.deletionObstacle?.isUse
  );
}

export interface MadeByCloud {
  readonly ids: ReadonlySet<string>;
  /** Those that their makers list. Anybody can give a resource the mark of the others. */
  readonly provenIds: ReadonlySet<string>;
  /** By id, the sort of maker that a resource may have, and that could not be read. */
  readonly doubts: ReadonlyMap<string, string>;
}

/** Lists a kind that no step can declare. */
export type OtherLists = (kind: OtherKind) => Promise<readonly OtherResource[]>;

/** Finds the resources whose makers exist, and their parts. It reads only the makers that one of them may have. */
export async function findMade(reads: Reads, others: OtherLists, resources: readonly Listed[]): Promise<MadeByCloud> {
  const marked = new Set(resources.filter(({ isBuiltIn }) => isBuiltIn).map(({ id }) => id));
  const proven = new Set<string>();
  const doubts = new Map<string, string>();
  const makersOf = once((kind: string) => discovery(() => readMakers(reads, others, kind)));
  // A resource that a stack has taken over is that stack's.
  const open = resources.filter(({ id, labels }) => !marked.has(id) && !(RESOURCE_LABEL in labels));
  const checks = MAKINGS.map(async (making) => {
    const { maker, kinds, markOf, partIdOf = ownId } = making;
    const suspects = open.filter((one) => kinds.includes(one.kind) && (markOf ?? partIdOf)(one) !== undefined);
    if (suspects.length === 0) return;
    const makers = await makersOf(maker);
    for (const suspect of suspects) {
      if (makers.kind === 'failed') doubts.set(suspect.id, (findOtherKind(maker) ?? kindOf(maker)).plural);
      else if (makers.found.some((one) => hasMade(one, suspect, making))) (markOf ? marked : proven).add(suspect.id);
    }
  });
  await together(checks);
  const withParts = (ids: ReadonlySet<string>) =>
    resources.filter(({ id }) => ids.has(id)).flatMap(({ id, partIds = [] }) => [id, ...partIds]);
  const provenIds = new Set(withParts(proven));
  return { ids: new Set([...withParts(marked), ...provenIds]), provenIds, doubts };
}

/** Only its machine tells that a disk is a group's, so a search for disks needs the machines too. */
export async function machinesOfDisks(reads: Reads, resources: readonly Listed[]): Promise<readonly Listed[]> {
  const has = (wanted: string) => resources.some(({ kind }) => kind === wanted);
  if (!has('disk') || has('instance')) return [];
  return await withCheckedMarks(reads, (await listOrCause(reads, kindOf('instance'))).found);
}

type Maker = Pick<Live, 'id' | 'partIds'>;

const ownId = ({ id }: Listed) => id;

function hasMade({ id, partIds = [] }: Maker, resource: Listed, { markOf, partIdOf = ownId }: Making): boolean {
  return markOf ? [ANY, id].includes(markOf(resource) ?? '') : partIds.includes(partIdOf(resource) ?? '');
}

async function readMakers(reads: Reads, others: OtherLists, name: string): Promise<readonly Maker[]> {
  const kind = findOtherKind(name) ?? kindOf(name);
  if ('fields' in kind && isChild(kind)) return await readConnections(reads, kind);
  const makers: readonly Maker[] = await ('fields' in kind ? listAll(reads, [kind]) : others(kind));
  const withParts = async ({ id, partIds = [] }: Maker) => ({
    id,
    partIds: [...partIds, ...(await listMade(reads.yc, kind, id))],
  });
  return await together(makers.map(withParts));
}

/** A database user's part is its connection. */
async function readConnections(reads: Reads, users: ChildKind): Promise<readonly Maker[]> {
  const lists = parentsOf(users).map(async (place) =>
    together((await listAll(reads, [place.kind])).map(({ id }) => reads.items(users, { ...place, id }))),
  );
  return (await together(lists))
    .flat(2)
    .flatMap(({ key, connectionId }) => (connectionId ? { id: key, partIds: [connectionId] } : []));
}
