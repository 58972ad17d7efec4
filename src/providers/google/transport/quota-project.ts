import { type ApiCall, type ApiFailure, apiAt, type GoogleService } from './client.ts';
import { isZeroQuota, lacksQuotaProject } from './failure-details.ts';
import { type Attempt, isLogRead, isRateLimit } from './retry.ts';

export interface Quota {
  /** Sent as x-goog-user-project. */
  readonly quotaProject: string | null;
  /**
   * Only for the quota project of a personal login, which is merely gcloud's current project: the APIs that have asked
   * for one in this run, by the names that `apiAt` gives. No other API gets it.
   */
  readonly quotaAskedBy?: Set<string> | undefined;
}

/** The quota project that calls to the service carry, or null. */
export function quotaProjectFor({ quotaProject, quotaAskedBy }: Quota, service: GoogleService): string | null {
  return quotaAskedBy?.has(apiAt(service)) === false ? null : quotaProject;
}

export function quotaProjectOf(quota: Quota, call: ApiCall): string | null {
  return call.omitQuotaProject === true ? null : quotaProjectFor(quota, call.service);
}

/**
 * Returns a function that makes one attempt of a call, and a second if the API asks for the login's quota project.
 * All logins together get only 120 reads of the audit log a minute. When those are used up, that API is offered the
 * project too, and goes back to waiting if it refuses the project.
 */
export function withQuotaOnDemand<Sent extends { readonly attempt: Attempt }>(
  quota: Quota,
  send: (call: ApiCall, url: URL) => Promise<Sent>,
): typeof send {
  const { quotaProject, quotaAskedBy } = quota;
  if (quotaProject === null || quotaAskedBy === undefined) return send;
  const offers = new Map<string, 'made' | 'refused'>();
  return async function sendAttempt(call, url): Promise<Sent> {
    const api = apiAt(call.service);
    const wasWithheld = quotaProjectFor(quota, call.service) === null;
    const sent = await send(call, url);
    if (sent.attempt.kind !== 'refused') return sent;
    const { failure } = sent.attempt;
    if (wasWithheld && asksForQuotaProject(failure)) {
      quotaAskedBy.add(api);
      return send(call, url);
    }
    const isCrowdedOut = isLogRead(call) && isRateLimit(failure) && isOfSharedProject(failure);
    if (wasWithheld && isCrowdedOut && offers.get(api) !== 'refused') {
      offers.set(api, 'made');
      quotaAskedBy.add(api);
      return sendAttempt(call, url);
    }
    if (wasWithheld || !offers.has(api) || !refusesQuotaProject(failure)) return sent;
    offers.set(api, 'refused');
    quotaAskedBy.delete(api);
    return send(call, url);
  };
}

const isOfSharedProject = (failure: ApiFailure) => lacksQuotaProject({ ...failure, quotaProject: null });
const refusesQuotaProject = ({ diagnostic }: ApiFailure) => ['QUOTA_PROJECT', 'API_DISABLED'].includes(diagnostic.code);

/** All logins share the quotas of gcloud's own project, and some of those are zero. */
function asksForQuotaProject(failure: ApiFailure): boolean {
  if (failure.diagnostic.code === 'QUOTA_PROJECT') return true;
  return isZeroQuota(failure) && isOfSharedProject(failure);
}

/** Without a quota project, Google counts a service account's client-based calls against the account's own project. */
export function projectOfAccount(account = ''): string | null {
  return /@([a-z][a-z\d-]+)\.iam\.gserviceaccount\.com$/.exec(account)?.[1] ?? null;
}
