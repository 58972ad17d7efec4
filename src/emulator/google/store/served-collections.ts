import { ownEntry } from '../../json.ts';
import { HOSTS } from './hosts.ts';

/** By host: the kinds that the store can't keep. Each stands for the kinds inside it too. */
const NOT_SERVED: Readonly<Record<string, string>> = {
  aiplatform: 'collaborativeProjects.memories interactionsHttp publishers ragCorpora.ragFiles taskStores',
  apigee: `apiproducts.attributes apiproducts.rateplans apis appgroups.apps.keys appgroups.subscriptions
    developers.apps.attributes developers.apps.keys developers.attributes developers.subscriptions
    envgroups.attachments environments.apis environments.keystores.aliases environments.resourcefiles
    environments.traceConfig hostSecurityReports organizations sharedflows sites.apidocs`,
  baremetalsolution: 'provisioningConfigs volumes',
  bigquery: 'queries',
  ces: 'apps.assistantSessions',
  cloudidentity: 'devices',
  cloudresourcemanager: 'boundaries boundaryConfig capabilityConfigs',
  connectors: 'connections.entityTypes',
  contactcenterinsights: 'authorizedViewSets.authorizedViews.conversations datasets.conversations',
  dialogflow: `agents.playbooks.versions agents.tools.versions conversationModels.evaluations generators.evaluations`,
  discoveryengine: 'collections.engines.assistants.agents.a2a',
  dlp: 'dlpJobs',
  firebasehosting: 'sites.domains',
  healthcare: 'datasets.dicomStores.dicomWeb datasets.fhirStores.fhir datasets.hl7V2Stores.messages',
  managedkafka: 'schemaRegistries.contexts schemaRegistries.subjects',
  monitoring: 'metricDescriptors',
  securitycenter: 'eventThreatDetectionSettings.customModules securityHealthAnalyticsSettings.customModules',
  servicenetworking: 'services.networks.peeredDnsDomains',
  serviceusage: 'services.consumerQuotaMetrics',
  sqladmin: 'backups',
  storage: 'buckets.rapidCaches',
};

/** Takes a service and the fixed words of a name: `cloudkms.keyRings.cryptoKeys`. */
export function isServed(kind: string): boolean {
  const [service = ''] = kind.split('.');
  const exceptions = ownEntry(NOT_SERVED, service)?.split(/\s+/) ?? [];
  return Object.hasOwn(HOSTS, service) && !exceptions.some((outer) => `${kind}.`.startsWith(`${service}.${outer}.`));
}
