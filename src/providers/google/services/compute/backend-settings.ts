// Settings of a backend service or bucket that Google refuses beside others.

import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Refusal } from '../../generic/model/refine.ts';

const followsOrigin = ({ cacheMode }: JsonObject) => cacheMode === 'USE_ORIGIN_HEADERS';

export const UNUSED_TTLS = {
  'cdnPolicy.clientTtl': followsOrigin,
  'cdnPolicy.defaultTtl': followsOrigin,
  'cdnPolicy.maxTtl': (policy: JsonObject) => followsOrigin(policy) || policy['cacheMode'] === 'FORCE_CACHE_ALL',
};

export function whyTtlIsRefused({ cdnPolicy }: JsonObject): Refusal | null {
  const policy = objectOf(cdnPolicy);
  const isDeclared = (path: string) => Number(policy[path.replace('cdnPolicy.', '')]) > 0;
  const [path] = Object.entries(UNUSED_TTLS).find(([one, isUnused]) => isDeclared(one) && isUnused(policy)) ?? [];
  if (path === undefined) return null;
  return { detail: `Google refuses ${path} in the cache mode ${policy['cacheMode']}.`, hint: `Remove ${path}.` };
}

export const isEndpointGroup = (backend: JsonObject) => textAt(backend, 'group').includes('/networkEndpointGroups/');

const CAPACITY = /^(capacityScaler|max(Connections|Rate|Utilization)\w*)$/;

export function whyLimitIsRefused({ backends, loadBalancingScheme }: JsonObject, name: string): Refusal | null {
  const isPassthrough = name.includes('/regions/') && ['INTERNAL', 'EXTERNAL'].includes(String(loadBalancingScheme));
  for (const backend of listOf(backends).map(objectOf)) {
    const limit = Object.keys(backend).find((key) => CAPACITY.test(key) && Number(backend[key]) > 0);
    if (isPassthrough && limit !== undefined)
      return { detail: `Google refuses ${limit} for a passthrough load balancer.`, hint: `Remove backends.${limit}.` };
    if (isEndpointGroup(backend) && Number(backend['maxUtilization']) > 0)
      return {
        detail: 'Google refuses maxUtilization for an endpoint group.',
        hint: 'Remove backends.maxUtilization.',
      };
  }
  return null;
}
