import { apiAt, type GoogleService } from './client.ts';

export interface Quota {
  /** Sent as x-goog-user-project. */
  readonly quotaProject: string | null;
  /** Nobody chose it: `gcloud auth application-default login` writes gcloud's current project into the login file. */
  readonly isQuotaOfLogin?: boolean | undefined;
}

/**
 * The APIs to which gcloud sends no quota project unless one is configured: its command groups that call
 * `DisableUserProjectQuota` in release 528, and IAM. Firebase and Cloud Quotas are left out, because they refuse an
 * application default login without one.
 */
const NEEDS_NONE: ReadonlySet<string> = new Set([
  'aiplatform',
  'alloydb',
  'apigateway',
  'appengine',
  'beyondcorp',
  'bigtableadmin',
  'cloudbilling',
  'cloudfunctions',
  'cloudkms',
  'cloudresourcemanager',
  'cloudtasks',
  'composer',
  'compute',
  'container',
  'dataflow',
  'datafusion',
  'dataproc',
  'dns',
  'iam',
  'privateca',
  'pubsub',
  'servicenetworking',
  'serviceusage',
  'sourcerepo',
  'storage',
]);

/** The quota project that calls to the service carry, or null. */
export function quotaProjectFor({ quotaProject, isQuotaOfLogin }: Quota, service: GoogleService): string | null {
  return isQuotaOfLogin === true && NEEDS_NONE.has(apiAt(service)) ? null : quotaProject;
}
