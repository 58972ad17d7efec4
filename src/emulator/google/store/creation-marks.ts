// The fields by which Google tells a resource from an earlier one of its name. No write changes them.
import { createHash } from 'node:crypto';
import type { JsonObject } from '../../json.ts';
import type { World } from '../world/world.ts';
import { kindOf, type StoreRequest, stored } from './request.ts';

const isoTime = (millis: number) => new Date(millis).toISOString();
const hexOf = (millis: number) => createHash('md5').update(`created ${millis}`).digest('hex');
const uuidOf = (millis: number) => hexOf(millis).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');

/** Each field's value for a resource that was created at this time. */
type Marks = Readonly<Record<string, (millis: number) => string>>;

const TIME: Marks = { createTime: isoTime };

const KINDS: readonly (readonly [Marks, kinds: string])[] = [
  [
    TIME,
    `aiplatform.datasets aiplatform.deploymentResourcePools aiplatform.endpoints aiplatform.exampleStores
     aiplatform.experiments aiplatform.featurestores aiplatform.metadataStores aiplatform.notebookRuntimeTemplates
     aiplatform.schedules aiplatform.tensorboards apigateway.apis artifactregistry.repositories
     backupdr.backupPlanAssociations backupdr.backupPlans backupdr.managementServers biglake.catalogs
     biglake.databases biglake.tables bigtableadmin.instances certificatemanager.certificateIssuanceConfigs
     certificatemanager.certificateMapEntries certificatemanager.certificateMaps certificatemanager.certificates
     certificatemanager.dnsAuthorizations chronicle.dataTables cloudasset.savedQueries cloudbuild.triggers
     cloudfunctions.functions cloudidentity.groups cloudidentity.memberships cloudkms.cryptoKeys cloudkms.importJobs
     cloudkms.keyRings cloudresourcemanager.tagKeys cloudresourcemanager.tagValues config.deploymentGroups
     contactcenterinsights.qaScorecards containeranalysis.notes dataform.teamFolders datamigration.connectionProfiles
     datamigration.migrationJobs dataproc.batches dataproc.sessions dataproc.workflowTemplates
     datastream.connectionProfiles datastream.privateConnections datastream.routes developerconnect.accountConnectors
     developerconnect.insightsConfigs discoveryengine.dataStores discoveryengine.engines
     discoveryengine.servingConfigs edgecontainer.clusters file.backups file.instances file.snapshots
     firestore.backupSchedules firestore.documents gkehub.memberships hypercomputecluster.clusters ids.endpoints
     logging.buckets logging.exclusions logging.links logging.metrics logging.sinks logging.views lustre.instances
     managedkafka.clusters memcache.instances metastore.backups migrationcenter.groups netapp.backupPolicies
     netapp.backupVaults netapp.backups netapp.snapshots netapp.storagePools netapp.volumes networkconnectivity.hubs
     networkconnectivity.internalRanges networkconnectivity.regionalEndpoints
     networkconnectivity.serviceConnectionPolicies networkconnectivity.spokes networkmanagement.connectivityTests
     networksecurity.authorizationPolicies networksecurity.authzPolicies networksecurity.firewallEndpointAssociations
     networksecurity.firewallEndpoints networksecurity.serverTlsPolicies networkservices.authzExtensions
     networkservices.gateways networkservices.grpcRoutes networkservices.httpRoutes networkservices.lbRouteExtensions
     networkservices.meshes networkservices.serviceBindings networkservices.wasmPlugins notebooks.environments
     notebooks.instances osconfig.guestPolicies parallelstore.instances parametermanager.parameters
     parametermanager.versions privateca.certificateAuthorities privateca.certificateTemplates
     rapidmigrationassessment.collectors recaptchaenterprise.keys redis.instances secretmanager.secrets
     securesourcemanager.instances securesourcemanager.repositories spanner.backups spanner.databases
     spanner.instances sqladmin.instances storage.folders storage.managedFolders tpu.nodes vectorsearch.collections
     workflows.workflows workloadmanager.evaluations`,
  ],
  [
    { ...TIME, uid: uuidOf },
    `alloydb.backups alloydb.clusters alloydb.instances apikeys.keys apphub.applications
     apphub.serviceProjectAttachments backupdr.backupVaults batch.jobs cloudbuild.workerPools clouddeploy.automations
     clouddeploy.deliveryPipelines clouddeploy.deployPolicies clouddeploy.targets dataplex.lakes
     eventarc.channelConnections eventarc.channels eventarc.googleApiSources eventarc.triggers firestore.databases
     gkebackup.backupChannels gkebackup.backupPlans gkebackup.backups gkebackup.restorePlans gkebackup.restores
     gkehub.fleets gkehub.scopes gkemulticloud.awsClusters gkemulticloud.azureClusters memorystore.instances
     metastore.federations metastore.services redis.clusters servicedirectory.namespaces speech.customClasses
     speech.phraseSets vmwareengine.externalAccessRules vmwareengine.externalAddresses vmwareengine.networkPeerings
     vmwareengine.networkPolicies vmwareengine.privateClouds vmwareengine.privateConnections
     vmwareengine.vmwareEngineNetworks workstations.workstationClusters workstations.workstationConfigs
     workstations.workstations`,
  ],
  [{ ...TIME, uuid: uuidOf }, 'composer.environments'],
  [{ ...TIME, id: hexOf }, 'container.clusters'],
  [{ clusterUuid: uuidOf }, 'dataproc.clusters'],
  [{ createdAt: String }, 'apigee.attachments apigee.envgroups apigee.instances apigee.organizations'],
  [{ creationTime: String }, 'bigquery.datasets bigquery.routines bigquery.tables bigqueryconnection.connections'],
  [{ creationTime: isoTime }, 'bigqueryreservation.reservations'],
  [{ creationTime: isoTime, id: String }, 'dns.managedZones'],
  [{ id: String }, 'dns.policies dns.responsePolicies'],
  [{ timeCreated: isoTime }, 'storage.b'],
];

const BY_KIND = new Map(KINDS.flatMap(([marks, kinds]) => kinds.split(/\s+/).map((kind) => [kind, marks] as const)));

/** The UIDs of the resource that is being saved: new ones in a create, else those that it has. Compute sets its own. */
export function creationMarks(request: StoreRequest): JsonObject {
  const marks = Object.entries(BY_KIND.get(kindOf(request)) ?? {});
  if (marks.length === 0) return {};
  const live = stored(request);
  if (live !== undefined) return Object.fromEntries(marks.map(([field]) => [field, live[field] ?? null]));
  const millis = nextMillis(request.world);
  return Object.fromEntries(marks.map(([field, valueAt]) => [field, valueAt(millis)]));
}

/** Strictly rising, also while the clock stands still. */
function nextMillis(world: World): number {
  const millis = Math.ceil(world.nextMicros() / 1000);
  world.state.lastMicros = millis * 1000;
  return millis;
}
