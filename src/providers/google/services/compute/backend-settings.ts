// Settings of a backend service or bucket that Google refuses beside others.

import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Completion, ForeseenRefusal } from '../../generic/model/kind-rules.ts';

function unusedTtls({ cacheMode }: JsonObject): readonly string[] {
  if (cacheMode === 'USE_ORIGIN_HEADERS') return ['clientTtl', 'defaultTtl', 'maxTtl'];
  return cacheMode === 'FORCE_CACHE_ALL' ? ['maxTtl'] : [];
}

/** A patch would keep the TTLs of the former cache mode. */
export const withoutUnusedTtls: Completion = (request) => {
  const body = objectOf(request.body);
  const policy = objectOf(body['cdnPolicy']);
  const cleared = unusedTtls(policy).map((ttl) => [ttl, null]);
  if (cleared.length === 0) return request;
  return { ...request, body: { ...body, cdnPolicy: { ...Object.fromEntries(cleared), ...policy } } };
};

export function whyTtlIsRefused({ cdnPolicy }: JsonObject): ForeseenRefusal | null {
  const policy = objectOf(cdnPolicy);
  const ttl = unusedTtls(policy).find((one) => Number(policy[one]) > 0);
  if (ttl === undefined) return null;
  const detail = `Google refuses cdnPolicy.${ttl} in the cache mode ${policy['cacheMode']}.`;
  return { detail, hint: `Remove cdnPolicy.${ttl}.` };
}

const isEndpointGroup = (backend: JsonObject) => textAt(backend, 'group').includes('/networkEndpointGroups/');

const CAPACITY = /^(capacityScaler|max(Connections|Rate|Utilization)\w*)$/;

export function whyLimitIsRefused({ backends, loadBalancingScheme }: JsonObject, name: string): ForeseenRefusal | null {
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
