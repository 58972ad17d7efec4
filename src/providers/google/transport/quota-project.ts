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
