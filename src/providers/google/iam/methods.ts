import { hostOf } from '../tables/conventions.ts';
import { encodeName, idsIn } from '../tables/names.ts';
import { tableOf, versionsOf } from '../tables/tables.ts';
import type { ApiCall } from '../transport/client.ts';

type Call = Pick<ApiCall, 'service' | 'method' | 'path'>;

export interface PolicyMethods {
  readonly get: Call;
  /** A PUT (Cloud Storage) takes the policy itself; a POST takes `{ policy }`. */
  readonly set: Call;
  /** The query parameter that asks for a policy version. Null: a POST takes it in the body, a GET not at all. */
  readonly versionParameter: string | null;
}

/** The IAM policy methods of a resource (`pubsub`, `projects/p/topics/t`). Null: it has none. */
export function policyMethods(service: string, name: string): PolicyMethods | null {
  for (const version of versionsOf(service)) {
    const { host, prefix, policies } = tableOf(service, version);
    const found = Object.entries(policies).find(([pattern]) => idsIn(name, pattern, pattern === '*') !== null);
    if (found === undefined) continue;
    const [verb, suffix = '', versionParameter = null] = found[1].split(' ');
    const at = (end: string) => ({ service: hostOf(service, host, name), path: prefix + encodeName(name) + end });
    return {
      get: { ...at(suffix), method: verb === 'GET' ? 'GET' : 'POST' },
      set: { ...at(suffix.replace('get', 'set')), method: suffix === '/iam' ? 'PUT' : 'POST' },
      versionParameter,
    };
  }
  return null;
}
