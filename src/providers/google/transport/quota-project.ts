import { apiAt, type GoogleService } from './client.ts';

export interface Quota {
  /** Sent as x-goog-user-project. */
  readonly quotaProject: string | null;
  /** The APIs whose calls don't carry it, by the names that `apiAt` gives. */
  readonly quotaExempt?: ReadonlySet<string> | undefined;
}

/** The quota project that calls to the service carry, or null. */
export function quotaProjectFor({ quotaProject, quotaExempt }: Quota, service: GoogleService): string | null {
  return quotaExempt?.has(apiAt(service)) ? null : quotaProject;
}

/** Without a quota project, Google counts a service account's client-based calls against the account's own project. */
export function projectOfAccount(account = ''): string | null {
  return /@([a-z][a-z\d-]+)\.iam\.gserviceaccount\.com$/.exec(account)?.[1] ?? null;
}
