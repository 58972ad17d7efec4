import type { Code } from '../../../core/diagnostics.ts';
import { isShortName } from '../../../core/steps/service-short-names.ts';
import type { ApiFailure, Concern } from './client.ts';
import {
  consumerOf,
  type Details,
  type FailureSource,
  isNumber,
  isRead,
  namesOwnProject,
  projectOf,
} from './failure-details.ts';
import { hidesResources } from './service-failures.ts';

const OF_CALLER: readonly Code[] = ['AUTHENTICATION', 'THROTTLED', 'RATE_NEVER_GRANTED'];
const OF_BILLING: readonly Code[] = ['BILLING_REQUIRED', 'BILLING_CLOSED'];
/** The reasons of a plain denial, which Google also gives for a resource that does not exist. */
const DENIAL = /(PERMISSION|ACCESS)_?DENIED|FORBIDDEN|NOT_?FOUND|^notAuthorized$|^CONSUMER_/i;

/** Whom a refusal concerns. `code` is its meaning by the failure table. A 403 of an unknown sort is the caller's. */
export function concernOf(details: Details, code: Code): Concern {
  if (details.call === null) return 'resource';
  if (code === 'QUOTA_PROJECT') return 'quota project';
  if (code === 'API_DISABLED') return isOffForResource(details) ? 'resource' : 'quota project';
  if (OF_BILLING.includes(code)) return isOtherBilled(details) ? 'quota project' : 'resource';
  if (OF_CALLER.includes(code)) return 'caller';
  if (details.status !== 403) return 'resource';
  const isOfPerimeterOrQuota = code === 'ORG_POLICY' || code === 'REQUEST_REFUSED';
  const reason = details.reason || details.legacyReason || 'FORBIDDEN';
  return !isOfPerimeterOrQuota && DENIAL.test(reason) ? 'resource' : 'caller';
}

/** The id of the call's project, if its number is needed to tell whom the refusal concerns. */
export function projectInDoubt(failure: ApiFailure, { service, call, quotaProject }: FailureSource): string | null {
  const [own, named] = [projectOf(call), consumerOf({ ...failure, quotaProject })];
  if (own === undefined || isNumber(own) || !isNumber(named ?? '') || isShortName(service)) return null;
  return failure.diagnostic.code === 'API_DISABLED' || /^(CONSUMER|BILLING)_/.test(failure.reason ?? '') ? own : null;
}

/** Whether the API is off in the resource's own project, and such a project has none of the API's resources. */
function isOffForResource(details: Details): boolean {
  return !isShortName(details.service) && !hidesResources(details) && namesOwnProject(details);
}

/** Projects, their links and their services can all be read without billing of their own. */
function isOtherBilled(details: Details): boolean {
  if (isShortName(details.service) && isRead(details.call)) return true;
  return details.metadata['consumer'] !== undefined && !namesOwnProject(details);
}
