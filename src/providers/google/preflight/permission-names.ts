import { singular } from '../tables/names.ts';
import { knownPermission } from './roles.ts';

// Most permissions are `<service>.<collection>.<verb>`. These tables have the known exceptions.

const SERVICES: Readonly<Record<string, string>> = {
  bigqueryconnection: 'bigquery',
  bigquerydatapolicy: 'bigquery',
  bigqueryreservation: 'bigquery',
  bigtableadmin: 'bigtable',
  billingbudgets: 'billing',
  cloudbilling: 'billing',
  cloudresourcemanager: 'resourcemanager',
  firestore: 'datastore',
  sourcerepo: 'source',
  sqladmin: 'cloudsql',
};

const COLLECTIONS: Readonly<Record<string, string>> = {
  'billing.billingAccounts': 'billing.accounts',
  'certificatemanager.certificateIssuanceConfigs': 'certificatemanager.certissuanceconfigs',
  'certificatemanager.certificateMapEntries': 'certificatemanager.certmapentries',
  'certificatemanager.certificateMaps': 'certificatemanager.certmaps',
  'certificatemanager.certificates': 'certificatemanager.certs',
  'cloudbuild.triggers': 'cloudbuild.builds',
  'logging.metrics': 'logging.logMetrics',
  'monitoring.serviceLevelObjectives': 'monitoring.slos',
  'storagetransfer.transferJobs': 'storagetransfer.jobs',
  'storage.b': 'storage.buckets',
  'storage.o': 'storage.objects',
};

/** Methods that take the permission of another collection or verb. */
const METHODS: readonly (readonly [RegExp, string])[] = [
  [/^container\.nodePools\..*/, 'container.clusters.update'],
  [/^cloudbuild\.builds\..*/, 'cloudbuild.builds.create'],
  [/^bigquery\.datasets\.setIamPolicy$/, 'bigquery.datasets.update'],
  [/^bigquery\.transferConfigs\..*/, 'bigquery.transfers.update'],
  [/^bigquery\.datasets\.undelete$/, 'bigquery.datasets.create'],
  [/^cloudscheduler\.jobs\.resume$/, 'cloudscheduler.jobs.enable'],
  [/^(compute\.backend\w+)\.setEdgeSecurityPolicy$/, '$1.setSecurityPolicy'],
  [/^source\.repos\.update$/, 'source.repos.updateRepoConfig'],
  [/^spanner\.databases\.delete$/, 'spanner.databases.drop'],
  [/^storage\.notificationConfigs\..*/, 'storage.buckets.update'],
];

/**
 * The permission for a method of a resource: `pubsub`, `['projects', 'topics']`, `delete`.
 * Undefined if no predefined role has such a permission.
 */
export function permissionFor(service: string, words: readonly string[], verb: string): string | undefined {
  const prefix = SERVICES[service] ?? service;
  const [outer = '', word = ''] = ['', ...words].slice(-2);
  const usual = `${prefix}.${word}`;
  const name = `${COLLECTIONS[usual] ?? usual}.${verb}`;
  const exception = METHODS.find(([pattern]) => pattern.test(name));
  if (exception !== undefined) return knownPermission(name.replace(...exception));
  // `regionBackendServices`, `globalAddresses`, `workloadIdentityPoolProviders`.
  const nested = `${prefix}.${singular(outer)}${word}.${verb}`;
  return knownPermission(nested) ?? knownPermission(name) ?? knownPermission(`${prefix}.${singular(word)}.${verb}`);
}

/** The collections in a name or pattern: `projects`, `global`, `networks`. */
export function wordsOf(name: string): readonly string[] {
  return name
    .replace(/(?<=^projects\/[^/]+\/global)\//, '/-/')
    .split('/')
    .filter((_, index) => index % 2 === 0);
}
