import { type JsonObject, objectAt } from '../../../json.ts';

/** Scheduler stores the job's address as the audience of a token that has none. */
export function withAudience(target: JsonObject | undefined): JsonObject | undefined {
  const token = target && objectAt(target, 'oidcToken');
  if (target === undefined || token === undefined) return target;
  return { ...target, oidcToken: { ...token, audience: token['audience'] || target['uri'] } };
}
