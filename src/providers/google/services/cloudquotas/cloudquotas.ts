import { type JsonObject, objectOf } from '../../../../core/values/value.ts';
import { refine, type WaitingRule } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import type { ApiRequest } from '../../transport/client.ts';

export const service = describeService('cloudquotas', { product: 'Cloud Quotas', shortForm: { location: 'global' } });

const OF_THE_REQUEST = ['service', 'quotaId', 'dimensions', 'contactEmail', 'justification'];

/** An update is a new request for quota. It names the quota, and an increase needs the contact and the reason. */
function asWholeRequest(request: ApiRequest, desired: JsonObject): ApiRequest {
  if (request.method !== 'PATCH') return request;
  const repeated = Object.entries(desired).filter(([key, value]) => OF_THE_REQUEST.includes(key) && value !== null);
  return { ...request, body: { ...Object.fromEntries(repeated), ...objectOf(request.body) } };
}

/** -1 stands for no limit. */
const amountOf = (quota: unknown) => (Number(quota) === -1 ? Infinity : Number(quota));

/** Google stores the wish even if it denies it. */
const ungrantedQuota: WaitingRule = ({ quotaConfig }, { changing }) => {
  const { preferredValue, grantedValue } = objectOf(quotaConfig);
  const fallsShort = amountOf(grantedValue) < amountOf(preferredValue);
  if (!fallsShort || changing.includes('quotaConfig')) return undefined;
  return {
    kind: 'waiting',
    reason: `Google has granted a quota of ${grantedValue}, not ${preferredValue}.`,
    hint: "Ask Google's support for the rest, or declare the granted value.",
  };
};

export const refinement = refine('cloudquotas.quotaPreferences', {
  naming: { foundBy: ['service', 'quotaId', 'dimensions'] },
  compare: { notReturned: ['quotaConfig.annotations'] },
  health: { waiting: ungrantedQuota },
  requests: {
    additions: { ...Object.fromEntries(OF_THE_REQUEST.map((key) => [key, null])) },
    rewrite: asWholeRequest,
  },
});
