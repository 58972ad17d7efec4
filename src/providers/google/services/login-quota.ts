/**
 * The APIs to which gcloud sends no quota project unless one is configured: its command groups that call
 * `DisableUserProjectQuota` in release 528, and IAM. Firebase and Cloud Quotas are left out, because they refuse an
 * application default login without one.
 */
export const WITHOUT_LOGIN_QUOTA: ReadonlySet<string> = new Set([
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
