import type { Readiness } from '../../../../core/steps/readiness.ts';
import { isKnown } from '../../../../core/values/value.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { getRequest, type Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

/** The execution that a step's token names. */
interface Execution {
  /** The token's field. */
  readonly field: string;
  readonly token: string;
  readonly exists: boolean;
  readonly readiness: Readiness | undefined;
}

/** Null if the step declares no token, or its value is still unknown. */
export async function readExecution(resource: Resource, live: Live, reads: Reads): Promise<Execution | null> {
  const rule = resource.rules.health.execution;
  if (rule === undefined || resource.createOnly.includes(rule.token)) return null;
  const token = resource.fields[rule.token];
  if (typeof token !== 'string' || token === '' || !isKnown(resource.desired[rule.token] ?? null)) return null;
  const name = rule.name(live.name, token);
  const answer = await reads.get(getRequest(resource, name));
  return { field: rule.token, token, exists: answer.kind === 'ok', readiness: rule.readiness(name, answer, live.body) };
}
