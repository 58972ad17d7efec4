import type { BilledResource, Formula } from '../../../../core/prices/catalogue.ts';
import {
  type Assume,
  autoscaledSize,
  type Fields,
  members,
  type Part,
  part,
  parts,
  partsOfMember,
  unlisted,
} from '../../../../core/prices/formula.ts';
import { isZone, locationIn, parentNameOf } from '../../tables/names.ts';
import { defaultDiskType, diskParts, hardwareParts, LOCAL_SSD_GIB, licenceUnits } from '../compute/machine-prices.ts';

const CLUSTERS = 'container.clusters';
const POOLS = 'container.clusters.nodePools';
const SSD_COUNTS = ['', 'ephemeralStorageLocalSsdConfig', 'localNvmeSsdBlockConfig'];

export const formulas: Readonly<Record<string, Formula>> = {
  [CLUSTERS]: (cluster) => [
    ...part('cluster fee', () => ({ 'gke cluster': 1 })),
    ...part('extended support', () => cluster.fields.text('releaseChannel.channel') === 'EXTENDED' && unlisted()),
    ...parts('pools', () => inlinePoolParts(cluster)),
    ...part('nodes in its zones', () => resizesPools(cluster) && unlisted(cluster.fields.list('locations').length)),
  ],
  [POOLS]: (pool) => poolParts(pool.fields, pool, pool.linked(CLUSTERS, parentNameOf(pool.name))?.fields),
};

/** GKE moves each pool to its cluster's new zones, although no step of a pool changes. */
function resizesPools({ fields, changes }: BilledResource): boolean {
  return changes('locations') && !changes('nodePools') && !fields.isOn('autopilot.enabled');
}

/** Autopilot bills pods, which are usage. */
function inlinePoolParts(cluster: BilledResource): readonly Part[] {
  const { fields, declared, name } = cluster;
  if (fields.isOn('autopilot.enabled')) return [];
  const isOwn = (id: string) => !cluster.isPricedApart(POOLS, `${name}/nodePools/${id}`);
  const pools = fields.list('nodePools');
  if (pools.length > 0)
    return pools.flatMap((pool, position) =>
      isOwn(pool.link('name')) ? partsOfMember(`pool ${position + 1}`, poolParts(pool, cluster, fields)) : [],
    );
  // A create without pools makes a default one from the cluster's own fields.
  const hasDefault = fields.has('initialNodeCount') && !declared.isOn('@options.removeDefaultNodePool');
  if (!hasDefault || !isOwn('default-pool')) return [];
  // A live cluster keeps `initialNodeCount` after its last pool has gone.
  if (!declared.has('initialNodeCount')) return part('pools', (assume) => assume({}, 'that it has no default pool'));
  return partsOfMember('pool 1', poolParts(fields, cluster, fields));
}

/** `resource` is the pool, or the cluster that has it in its list. */
function poolParts(pool: Fields, resource: BilledResource, cluster: Fields | undefined): readonly Part[] {
  const config = pool.at(pool.has('nodeConfig') ? 'nodeConfig' : 'config');
  return parts('nodes', (assume) =>
    members('nodes', nodeCount(pool, resource, cluster, assume), nodeParts(config, resource)),
  );
}

/** A pool's counts are for each of its zones. */
function nodeCount(
  pool: Fields,
  { name, change }: BilledResource,
  cluster: Fields | undefined,
  assume: Assume,
): number | null {
  const zones = () =>
    pool.list('locations').length ||
    cluster?.list('locations').length ||
    (isZone(locationIn(name)) ? 1 : assume(3, '3 zones'));
  const isLive = pool.has('status');
  // Only a cluster tells a live size, that of all its pools together. An update may change it.
  const isTold =
    isLive && change !== 'update' && cluster?.has('currentNodeCount') && cluster.list('nodePools').length === 1;
  const live = isTold ? cluster?.number('currentNodeCount') : undefined;
  if (pool.isOn('autoscaling.enabled')) {
    const total = pool.number('autoscaling.totalMinNodeCount', 0);
    const least = total || pool.number('autoscaling.minNodeCount', 0) * zones();
    return autoscaledSize({ change, noun: 'node', least, live: live ?? 0 }, assume);
  }
  if (live !== undefined) return live;
  const count = pool.number('initialNodeCount', 0) * zones();
  if (!isLive) return count;
  // A pool that began empty may have been resized since.
  return count === 0 ? null : assume(count, `${count} ${count === 1 ? 'node' : 'nodes'}, by initialNodeCount`);
}

function nodeParts(config: Fields, { changes }: BilledResource): readonly Part[] {
  // A live pool has each setting of its disk in two forms.
  const current = (older: string, newer: string) =>
    config.has(newer) && (!config.has(older) || (changes('bootDisk') && !changes(`config.${older}`))) ? newer : older;
  const type = () => config.id('machineType') || 'e2-medium';
  return [
    ...hardwareParts({
      type,
      isSpot: () => config.isOn('spot') || config.isOn('preemptible'),
      gpus: () => config.list('accelerators'),
      localSsdGib: () =>
        SSD_COUNTS.reduce((sum, path) => sum + config.at(path).number('localSsdCount', 0), 0) * LOCAL_SSD_GIB,
    }),
    ...part('licence', () => /^windows/i.test(config.text('imageType')) && licenceUnits('windows-cloud/', type)),
    ...parts('boot disk', () =>
      diskParts('boot disk', {
        type: config.text(current('diskType', 'bootDisk.diskType')) || defaultDiskType(type(), 'pd-balanced'),
        gib: config.number(current('diskSizeGb', 'bootDisk.sizeGb'), 0) || 100,
        settings: config.at('bootDisk'),
      }),
    ),
  ];
}
