// For `drift`: a cluster's `node_pool` blocks also copy the pools that are resources of their own.
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { Attributes } from '../../definition/terraform-attributes.ts';
import type { ParentListRule } from '../../definition/terraform-rules.ts';
import { isManagedPool } from './managed-pools.ts';

const POOL = 'projects/{project}/locations/{location}/clusters/{cluster}/nodePools/{name}';

const nameOf = (pool: Json | undefined) => textAt(objectOf(pool), 'name');

export const POOL_LIST: ParentListRule = {
  parents: ['container_cluster'],
  path: 'nodePools',
  keyOf: nameOf,
  isDefault: (pool) => isManagedPool(objectOf(pool), {}),
  ofParent(cluster) {
    if (cluster['remove_default_node_pool'] === true) return { isInline: false };
    const first = firstPoolOf(cluster);
    return { isOwn: (pool) => nameOf(pool) === first };
  },
  writers: {
    container_node_pool: {
      keysOf(pool) {
        const id = textAt(pool, 'id');
        const name = id.includes('/nodePools/') ? id : new Attributes(pool).fill(POOL);
        const [parent = '', ...keys] = name.split('/nodePools/');
        return { parent, keys };
      },
    },
  },
};

/** GKE makes no cluster without a pool. Without a number of nodes, that pool was the configuration's first block. */
function firstPoolOf({ initial_node_count: count, node_pool: pools }: JsonObject): string {
  return (count === 0 && nameOf(listOf(pools)[0])) || 'default-pool';
}
