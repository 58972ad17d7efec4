// The permissions that Google asks of a caller for the resources that a request names. A pattern matches a kind and
// a field's path without list positions: `compute.instances networkInterfaces.subnetwork`.

import { withProject } from '../generic/input/shorten-references.ts';
import { projectOf, relativeName } from '../tables/names.ts';

export interface UsedResource {
  readonly service: string;
  readonly name: string;
  /** A whole permission, or only its verb if it is named after the resource's collection. */
  readonly needs: string;
  /** The table has no row for the field, so Google may ask for another permission, or for none. */
  readonly isGuess: boolean;
  /** The name stands for another resource, as a family does for its newest image. Only its project can be tested. */
  readonly isAlias: boolean;
  /** Why the write may succeed without the permission. */
  readonly doubt?: string | undefined;
}

const CHECKED_FIELDS: readonly (readonly [field: RegExp, needs: string])[] = [
  [/^billingbudgets\.budgets notificationsRule\.pubsubTopic$/, 'pubsub.topics.setIamPolicy'],
  [/^compute\.(addresses|forwardingRules|instances|instanceTemplates|networkEndpointGroups) .*subnetwork$/, 'use'],
  [/^compute\.backendServices (backends\.group|securityPolicy)$/, 'use'],
  [/^compute\.backendServices healthChecks$/, 'useReadOnly'],
  [/^compute\.(disks|images|instances|instanceTemplates) .*source(Disk|Image|MachineImage|Snapshot)$/, 'useReadOnly'],
  [/^compute\.forwardingRules (backendService|target)$/, 'use'],
  [/^compute\.instanceGroupManagers .*instanceTemplate$/, 'useReadOnly'],
  [/^compute\.target\w+Proxies certificateMap$/, 'certificatemanager.certmaps.use'],
  [/^compute\.target\w+Proxies (service|sslPolicy|urlMap)$/, 'use'],
  [/^compute\.urlMaps .*[sS]ervice$/, 'use'],
  [/^dns\.managedZones peeringConfig\.targetNetwork\./, 'dns.networks.targetWithPeeringZone'],
  [/^dns\.managedZones privateVisibilityConfig\.networks\./, 'dns.networks.bindPrivateDNSZone'],
  [/^dns\.policies networks\./, 'dns.networks.bindPrivateDNSPolicy'],
  [/^pubsub\.topics schemaSettings\.schema$/, 'attach'],
];

/** The caller needs nothing for a name in these fields. */
const UNCHECKED_FIELDS: readonly RegExp[] = [
  // A peer's network needs no role, and beside a subnet only the subnet's counts.
  /^(cloudfunctions|composer|compute|container|run)\.\S+ (.*\.)?network(Url)?$/,
  // Only the application reads these texts.
  /[ .](annotations|args|command|description|env|environmentVariables|labels|metadata|substitutions)(\.|$)/,
  // These only describe traffic.
  /^accesscontextmanager\.|^storage\.buckets ipFilter\./,
  // An agent or the resource's own account uses these. A subscription's topic has its rule in `alsoNeeded`.
  /[tT]opic(Name|s\.name)?$/,
];

/** Nor for these: they are open to all, another identity uses them, or they have a rule of their own. */
const UNCHECKED_NAMES = /\/(cryptoKeys|licenses|roles|secrets|serviceAccounts|serviceAttachments)\/|^projects\/[_-]\//;

const PUBLIC_PROJECTS = [
  /^(almalinux|centos|cos|debian|fedora|opensuse|oracle-linux|rhel|rocky-linux|suse|ubuntu-os|windows)(-\w+)*-cloud$/,
  /^(confidential-\w+|gce-uefi|ml)-images$/,
  /^(cloud-hpc-image-public|deeplearning-platform-release)$/,
];

/** Everybody may use these images, and nobody can grant on their projects. */
export function isPublicImage(name: string): boolean {
  return name.includes('/global/images/') && PUBLIC_PROJECTS.some((pattern) => pattern.test(projectOf(name)));
}

const DEPLOYED_IMAGE = /^run\..*containers\.image$/;

export function isCheckedField(field: string): boolean {
  return DEPLOYED_IMAGE.test(field) || CHECKED_FIELDS.some(([pattern]) => pattern.test(field));
}

const RESOURCE_NAME = /^projects\/[^/\s]+(\/[^/\s]+){2,}$/;
const COMPUTE_NAME = /^projects\/[^/]+\/(global|regions|zones)\//;
const OF_FAMILY = "the family's newest image may be public, or have grants of its own";
const OF_TEMPLATE = 'Google may ask for it only when a machine or group uses the template';

/** The resource that a text names in a field of a kind. `own` is a name in the project of the written resource. */
export function usedResource(field: string, text: string, own: string): UsedResource | undefined {
  if (DEPLOYED_IMAGE.test(field)) return repositoryOf(text);
  const name = withProject(relativeName(text), own);
  if (!RESOURCE_NAME.test(name) || UNCHECKED_NAMES.test(name) || isPublicImage(name)) return undefined;
  const needs = CHECKED_FIELDS.find(([pattern]) => pattern.test(field))?.[1];
  if (needs === undefined && UNCHECKED_FIELDS.some((pattern) => pattern.test(field))) return undefined;
  const isFamily = name.includes('/images/family/');
  return {
    service: COMPUTE_NAME.test(name) ? 'compute' : serviceIn(text, needs?.includes('.') ? needs : field),
    name,
    needs: isFamily ? 'compute.images.useReadOnly' : (needs ?? 'use'),
    isGuess: needs === undefined,
    isAlias: isFamily,
    doubt: field.startsWith('compute.instanceTemplates ') ? OF_TEMPLATE : isFamily ? OF_FAMILY : undefined,
  };
}

/** The service in a link's host, or else the first word of a permission or kind. */
function serviceIn(link: string, dottedName: string): string {
  return /\/\/(\w+)\.googleapis\.com\//.exec(link)?.[1] ?? dottedName.replace(/\..*/, '');
}

const IMAGE = /^(?:([\w-]+)-docker\.pkg\.dev|(?:\w+\.)?gcr\.io)\/([a-z][a-z\d-]+)\/([^/:@]+)/;
const GOOGLES_IMAGES = ['cloud-ops-agents-artifacts', 'cloud-sql-connectors', 'cloudrun', 'google-samples'];

/** Cloud Run refuses an image that the deployer can't read. An address of gcr.io does not name its repository. */
function repositoryOf(image: string): UsedResource | undefined {
  const [, location, project, id] = IMAGE.exec(image) ?? [];
  if (project === undefined || GOOGLES_IMAGES.includes(project)) return undefined;
  return {
    service: 'artifactregistry',
    name: location ? `projects/${project}/locations/${location}/repositories/${id}` : `projects/${project}`,
    needs: 'artifactregistry.repositories.downloadArtifacts',
    isGuess: false,
    isAlias: location === undefined,
    doubt: location ? undefined : "the image's repository may be public, or have grants of its own",
  };
}
