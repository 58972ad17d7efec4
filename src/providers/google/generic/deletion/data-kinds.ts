import type { DataState } from '../../../../core/steps/resource.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';

// Google's API descriptions don't mark the kinds that hold data. A test checks these names against the API tables.

/** The kinds that are protected by default, by service. */
export const DATA_KINDS: Readonly<Record<string, readonly string[]>> = {
  aiplatform: [
    'datasets',
    'featureOnlineStores',
    'featurestores',
    'featurestores.entityTypes',
    'indexes',
    'memoryBanks',
    'metadataStores',
    'models',
    'ragCorpora',
    'tensorboards',
  ],
  alloydb: ['backups', 'clusters', 'clusters.instances'],
  apigee: ['instances', 'organizations'],
  artifactregistry: ['repositories', 'repositories.packages'],
  backupdr: ['backupVaults', 'backupVaults.dataSources.backups', 'managementServers'],
  baremetalsolution: ['nfsShares', 'volumes.snapshots'],
  biglake: ['catalogs', 'catalogs.databases', 'catalogs.databases.tables'],
  bigquery: ['datasets', 'datasets.models', 'datasets.tables'],
  bigtableadmin: ['instances', 'instances.clusters', 'instances.clusters.backups', 'instances.tables'],
  cloudkms: ['keyRings.cryptoKeys', 'keyRings.cryptoKeys.cryptoKeyVersions'],
  composer: ['environments'],
  compute: [
    'disks',
    'images',
    'instantSnapshotGroups',
    'instantSnapshots',
    'machineImages',
    'snapshotGroups',
    'snapshots',
    'storagePools',
  ],
  contactcenterinsights: ['datasets'],
  container: ['clusters'],
  dataform: ['repositories'],
  datafusion: ['instances'],
  datalabeling: ['datasets'],
  dataproc: ['clusters'],
  dialogflow: ['conversationDatasets'],
  discoveryengine: ['collections.dataStores', 'dataStores'],
  file: ['backups', 'instances', 'instances.shares', 'instances.snapshots', 'volumePools', 'volumePools.volumes'],
  firebasedatabase: ['instances'],
  firestore: ['databases'],
  gkebackup: ['backupPlans.backups'],
  gkeonprem: ['bareMetalClusters', 'vmwareClusters'],
  healthcare: [
    'datasets',
    'datasets.consentStores',
    'datasets.dicomStores',
    'datasets.fhirStores',
    'datasets.hl7V2Stores',
  ],
  hypercomputecluster: ['clusters'],
  identitytoolkit: ['tenants'],
  logging: ['buckets'],
  looker: ['instances', 'instances.backups'],
  managedidentities: ['domains', 'domains.backups'],
  managedkafka: ['clusters', 'clusters.topics', 'schemaRegistries'],
  memcache: ['instances'],
  metastore: ['services', 'services.backups'],
  netapp: ['backupVaults', 'backupVaults.backups', 'storagePools', 'volumes', 'volumes.snapshots'],
  notebooks: ['instances'],
  oracledatabase: [
    'autonomousDatabases',
    'cloudExadataInfrastructures',
    'cloudVmClusters',
    'dbSystems',
    'exadbVmClusters',
    'exascaleDbStorageVaults',
  ],
  parallelstore: ['instances'],
  privateca: ['caPools.certificateAuthorities'],
  redis: ['clusters', 'instances'],
  secretmanager: ['secrets'],
  securesourcemanager: ['instances', 'repositories'],
  sourcerepo: ['repos'],
  spanner: ['instances', 'instances.backups', 'instances.databases'],
  sqladmin: ['backups', 'instances', 'instances.databases', 'instances.backupRuns'],
  storage: ['buckets'],
  translate: ['adaptiveMtDatasets', 'datasets'],
  vmwareengine: ['datastores', 'privateClouds', 'privateClouds.clusters'],
  workstations: ['workstationClusters.workstationConfigs.workstations'],
};

/** The field that turns Google's own deletion protection on. */
export const DELETION_GUARDS: Readonly<Record<string, string>> = {
  'bigtableadmin.instances.logicalViews': 'deletionProtection',
  'bigtableadmin.instances.materializedViews': 'deletionProtection',
  'bigtableadmin.instances.tables': 'deletionProtection',
  'bigtableadmin.instances.tables.authorizedViews': 'deletionProtection',
  'compute.instances': 'deletionProtection',
  'file.instances': 'deletionProtectionEnabled',
  'firestore.databases': 'deleteProtectionState',
  'metastore.services': 'deletionProtection',
  'notebooks.instances': 'enableDeletionProtection',
  'redis.clusters': 'deletionProtectionEnabled',
  'spanner.instances.databases': 'enableDropProtection',
  'sqladmin.instances': 'settings.deletionProtectionEnabled',
};
export const GUARD_IS_ON: readonly Json[] = [true, 'true', 'DELETE_PROTECTION_ENABLED'];

/** Kinds whose delete waits for that of their siblings. PostgreSQL can't drop a user who owns tables. */
export const DELETED_AFTER: Readonly<Record<string, string>> = {
  'sqladmin.instances.users': 'sqladmin.instances.databases',
};

/** The data kinds of a kind's service, by their full names. */
export function dataKindsNear(kind: string): readonly string[] {
  const [service = ''] = kind.split('.', 1);
  return (DATA_KINDS[service] ?? []).map((name) => `${service}.${name}`);
}

export function holdsData(kind: string): boolean {
  return dataKindsNear(kind).includes(kind);
}

/** Reads declared, recorded or live fields. A machine holds data in the disks that are deleted with it. */
export function dataStateOf(kind: string, fields: JsonObject): DataState {
  const path = DELETION_GUARDS[kind];
  const value = path?.split('.').reduce<Json | undefined>((inner, key) => objectOf(inner)[key], fields);
  const disks = kind === 'compute.instances' ? listOf(fields['disks']).map(objectOf) : [];
  const deletedDisks = disks.filter((disk) => disk['autoDelete'] === true);
  return {
    deletionGuard: path !== undefined && GUARD_IS_ON.includes(value ?? null) ? path : null,
    holdsData: deletedDisks.length > 0,
    takesAlong: deletedDisks.map((disk) => relativeName(textAt(disk, 'source'))).filter((name) => name !== ''),
  };
}
