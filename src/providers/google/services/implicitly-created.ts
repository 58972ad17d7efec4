// The resources that Google makes by itself during a step's write. Other steps of that plan may name them already.

import { lastId } from '../../../core/text/last-part.ts';
import { valueAt } from '../../../core/value-paths.ts';
import { displayObject, listOf, mapAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import { projectOf } from '../tables/names.ts';

type NamesOf = (desired: ValueObject) => readonly RegExp[];

/** Matches the names with these ids in the step's project, in any place. `*` and an unknown project match anything. */
function withIds(idsOf: (ownId: string, desired: ValueObject) => readonly unknown[]): NamesOf {
  const source = (text: string) => text.split('*').map(RegExp.escape).join('[^/]*');
  return (desired) => {
    const name = textAt(desired, 'name');
    const project = projectOf(name) || textAt(desired, 'project_id') || '*';
    const ids = idsOf(lastId(name) || '*', desired).filter((id) => typeof id === 'string');
    return ids.map((id) => new RegExp(`^projects/(?:${source(project)}|\\d+)/.+/${source(id)}$`));
  };
}

const OWN_ID = withIds((id) => [id]);
/** Many APIs enable Compute's too. */
const DEFAULT_NETWORK = { project: withIds(() => ['default']), service: withIds(() => ['default']) };
const OF_NODES = {
  'container.clusters': withIds(() => ['gke-*']),
  'container.clusters.nodePools': withIds(() => ['gke-*']),
};
const OF_GROUP = withIds((id, group) => [`${textAt(group, 'baseInstanceName') || id}-*`]);

/** By the kind of the by-product, and then by the kind of the step. */
export const BY_PRODUCTS: Readonly<Record<string, Readonly<Record<string, NamesOf>>>> = {
  'artifactregistry.repositories': { 'cloudfunctions.functions': withIds(() => ['gcf-artifacts']) },
  'bigquery.datasets': { 'logging.buckets.links': OWN_ID },
  'bigtableadmin.instances.clusters': {
    'bigtableadmin.instances': withIds((_, instance) => Object.keys(mapAt(instance, 'clusters'))),
  },
  'compute.disks': {
    'compute.instanceGroupManagers': OF_GROUP,
    'compute.instances': withIds((id, machine) => {
      const names = listOf(displayObject(machine)['disks']).map((disk) => valueAt(disk, 'initializeParams.diskName'));
      return [id, ...names.map((name, position) => name ?? (position === 0 ? id : `${id}-${position}`))];
    }),
  },
  'compute.instanceGroups': { 'compute.instanceGroupManagers': OWN_ID, ...OF_NODES },
  'compute.instances': { 'compute.instanceGroupManagers': OF_GROUP, ...OF_NODES },
  'compute.networks': DEFAULT_NETWORK,
  'compute.subnetworks': {
    ...DEFAULT_NETWORK,
    'compute.networks': withIds((id, { autoCreateSubnetworks }) => (autoCreateSubnetworks ? [id] : [])),
    'container.clusters': withIds((_, cluster) => [mapAt(cluster, 'ipAllocationPolicy')['subnetworkName']]),
  },
  'firestore.databases': { 'appengine.apps': withIds(() => ['(default)']) },
  'logging.buckets': { project: withIds(() => ['_Default', '_Required']) },
  'run.services': { 'cloudfunctions.functions': withIds((id) => [id.toLowerCase().replaceAll('_', '-')]) },
  'storage.buckets': { 'appengine.apps': () => [/\.appspot\.com$/] },
};
