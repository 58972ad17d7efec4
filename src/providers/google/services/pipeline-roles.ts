// The roles and permissions that a pipeline's access depends on, beyond those that the kinds and the preflight state.

import { displayObject, type ValueObject } from '../../../core/values/value.ts';
import { bindingUrn } from './cloudresourcemanager/binding.ts';
import { ACT_AS, namesAccount } from './iam/acting-as.ts';
import { isPublicImage } from './used-resources.ts';
import { WATCHER_READS, WATCHER_READS_ABOVE_PROJECTS } from './watcher-reads.ts';

/** It reads the hierarchy. A project's custom role can't have most of these permissions. */
export const BROWSER = {
  role: 'roles/browser',
  permissions: /^resourcemanager\.((folders|organizations|projects)\.(get|list)|projects\.getIamPolicy)$/,
};

/** They search for resources, and read Compute Engine and the audit log. */
export const WATCHER_ROLES = ['roles/cloudasset.viewer', 'roles/compute.viewer', 'roles/logging.viewer'];

/** The permissions of the watcher's custom role, which this project or organisation holds. */
export function watcherReadsIn(home: string): readonly string[] {
  return home.startsWith('projects/') ? WATCHER_READS : [...WATCHER_READS, ...WATCHER_READS_ABOVE_PROJECTS];
}

/** Google counts the watcher's searches against the pipeline's own project. */
export const API_CONSUMER = 'roles/serviceusage.serviceUsageConsumer';
export const BILLING_READER = 'roles/billing.viewer';
export const LINKS_BILLING = 'billing.resourceAssociations.create';

/** Any plan may check which APIs are enabled. */
export const READS_OF_EVERY_PLAN = ['serviceusage.services.get', 'serviceusage.services.list'];

/** The only role that writes in the pipeline's own project. It reaches neither the log nor the identities. */
export const OWN_PROJECT_ROLE = 'roles/pubsub.editor';

export const DELETES_PROJECT = 'resourcemanager.projects.delete';

/** A project's Owner lacks these permissions, and Google refuses to grant their roles on a project. */
export const GRANTED_ABOVE_PROJECTS = /^(orgpolicy\.|iam\.denypolicies\.|compute\.organizations\.\w+Xpn)/;

/** A role with such a permission is marked. */
export const POWERS: Readonly<Record<string, RegExp>> = {
  'can grant roles':
    /\.setIamPolicy$|^iam\.roles\.update$|^resourcemanager\.(projects|folders)\.create$|^privilegedaccessmanager\.entitlements\.create$/,
  'can act as an account':
    /^iam\.serviceAccounts\.(actAs|setIamPolicy)$|^(iam\.serviceAccountKeys|storage\.hmacKeys|cloudbuild\.builds|deploymentmanager\.deployments)\.create$|workloadIdentityPoolProviders\.update$/,
};

/** The collections whose `get` or `list` returns data or a secret's value, and not only settings. */
export const READS_DATA =
  /[./](\w*(objects|entities|documents|messages|rows|credentials|tokens|keyvaluemapentries|appkeys)|(developer|appgroup)?apps|conversations|fhirResources|logEntries|memories|parameterVersions|sessions|userCreds|variables)\.\w+$/i;

/** By permission: the role that a team can grant on a single bucket. */
export const BUCKET_READERS: Readonly<Record<string, string>> = {
  'storage.buckets.get': 'roles/storage.bucketViewer',
  'storage.buckets.getIamPolicy': 'roles/iam.securityReviewer',
  'storage.objects.get': 'roles/storage.objectViewer',
  'storage.objects.list': 'roles/storage.objectViewer',
};

/** Google refuses a custom role with a permission of these collections, so their viewers are granted. */
export const PREDEFINED_VIEWERS: Readonly<Record<string, string>> = {
  'domains.registrations': 'roles/domains.viewer',
  'gkehub.fleet': 'roles/gkehub.viewer',
};

export const isPublicRead = (permission: string, place: string) =>
  permission.startsWith('compute.images.') && isPublicImage(`${place}/global/images/`);

/** By kind: the permission that reads it, where that is not named after its collection. */
export const READ_WITH: Readonly<Record<string, string>> = {
  'bigquerydatatransfer.transferConfigs': 'bigquery.transfers.get',
  'cloudbuild.triggers': 'cloudbuild.builds.get',
  'container.clusters.nodePools': 'container.clusters.get',
  'firestore.databases': 'datastore.databases.getMetadata',
  'storage.buckets.notificationConfigs': 'storage.buckets.get',
};

/** By service: the permissions to poll its operations. Some small roles lack them, such as `compute.publicIpAdmin`. */
export const POLLED_WITH: Readonly<Record<string, readonly string[]>> = {
  compute: ['compute.globalOperations.get', 'compute.regionOperations.get', 'compute.zoneOperations.get'],
  eventarc: ['eventarc.operations.get'],
};

/** These run as a default account unless the step names another. */
const RUNS_AS_DEFAULT_ACCOUNT =
  /^(run\.(services|jobs|workerPools)|cloudfunctions\.functions|container\.clusters(\.nodePools)?|compute\.instanceGroupManagers)$/;

/** For a kind of a service whose resources can run as an account: the permission, if this one does. */
export function permissionsToActAs(kind: string, fields: ValueObject): readonly string[] {
  return RUNS_AS_DEFAULT_ACCOUNT.test(kind) || namesAccount(displayObject(fields)) ? [ACT_AS] : [];
}

/** The URN of the grant that Google gives the account which creates a project. */
export function creatorGrant(resource: string, account: { readonly id: string; readonly project: string }): string {
  const member = `serviceAccount:${account.id}@${account.project}.iam.gserviceaccount.com`;
  return bindingUrn({ resource, role: 'roles/owner', member }) ?? '';
}
