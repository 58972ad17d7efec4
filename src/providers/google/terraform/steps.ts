import { REDACTED } from '../../../core/secrets/redaction.ts';
import { isGeneratedLabel } from '../definition/generated-labels.ts';
import { relativeName } from '../tables/names.ts';
import {
  Attributes,
  isBlock,
  itemsOf,
  mapValues,
  type TranslatedStep,
  Untranslatable,
  WHY,
  Withheld,
  whole,
} from './attributes.ts';
import { genericStep } from './fields.ts';
import { IAM_TYPE, iamSteps } from './iam.ts';

interface PlainType {
  readonly action: string;
  /** Templates over attributes. */
  readonly input: Readonly<Record<string, string>>;
  readonly computed?: readonly string[];
}

/** The types whose actions have inputs of their own, not the fields of an API. */
const PLAIN_TYPES = new Map(
  Object.entries<PlainType>({
    folder: {
      action: 'cloudresourcemanager.folders.ensure',
      input: { parent: '{parent}', display_name: '{display_name}' },
      computed: ['name', 'folder_id', 'lifecycle_state'],
    },
    project_service: {
      action: 'serviceusage.services.enable',
      input: { project_id: '{project}', service_name: '{service}' },
    },
    project_service_identity: {
      action: 'serviceusage.serviceIdentities.ensure',
      input: { project_id: '{project}', service: '{service}' },
      computed: ['email', 'member'],
    },
    billing_project_info: {
      action: 'cloudbilling.projects.link',
      input: { project_id: '{project}', billing_account: '{billing_account}' },
    },
    compute_shared_vpc_host_project: { action: 'compute.sharedVpcHosts.ensure', input: { project_id: '{project}' } },
    compute_shared_vpc_service_project: {
      action: 'compute.sharedVpcServiceProjects.ensure',
      input: { host_project: '{host_project}', project_id: '{service_project}' },
    },
  }),
);

/** The types whose inputs take more than a template. */
const OWN_TYPES = new Map(
  Object.entries<(attributes: Attributes) => TranslatedStep[]>({
    project: projectSteps,
    service_networking_connection: connectionSteps,
    secret_manager_secret_version: versionSteps,
    secret_manager_regional_secret_version: versionSteps,
    compute_project_metadata: metadataSteps,
    compute_project_metadata_item: (attributes) => [
      metadataStep(attributes, attributes.need('key', 'id'), attributes.secretText('value')),
    ],
  }),
);

export function isGeneric(type: string): boolean {
  return !OWN_TYPES.has(type) && !PLAIN_TYPES.has(type) && !IAM_TYPE.test(type);
}

/** The steps of one resource. Notes in `attributes` what they leave out, and throws Untranslatable. */
export function stepsOf(type: string, attributes: Attributes, grants: Set<string>): TranslatedStep[] {
  if (IAM_TYPE.test(type)) return iamSteps(type, attributes, grants);
  const plain = PLAIN_TYPES.get(type);
  if (plain === undefined) return OWN_TYPES.get(type)?.(attributes) ?? [genericStep(type, attributes)];
  attributes.ignore(...(plain.computed ?? []));
  const input = mapValues(plain.input, (template) => attributes.fill(template).replace(/^projects\//, ''));
  return [{ action: plain.action, input }];
}

function connectionSteps(attributes: Attributes): TranslatedStep[] {
  const ranges = whole(attributes.take('reserved_peering_ranges'), 'reserved_peering_ranges');
  const input = {
    network: relativeName(attributes.fill('projects/{project}/global/networks/{network}')),
    service: attributes.need('service'),
    reservedPeeringRanges: itemsOf(ranges).map(String),
  };
  return [{ action: 'servicenetworking.services.connections.ensure', input }];
}

function versionSteps(attributes: Attributes): TranslatedStep[] {
  if (attributes.take('enabled') === false) throw new Untranslatable(WHY.secret, 'a step has only an enabled version');
  const secret = attributes.fill('projects/{project}/secrets/{secret|id}').replace(/\/versions\/\d+$/, '');
  attributes.ignore('name', 'secret_data', 'secret_data_wo_version');
  return [{ action: 'secretmanager.secrets.versions.ensure', input: { secret, data: REDACTED } }];
}

function metadataStep(attributes: Attributes, key: string, value: string): TranslatedStep {
  return { action: 'compute.projects.metadata.ensure', input: { project: attributes.need('project'), key, value } };
}

function metadataSteps(attributes: Attributes): TranslatedStep[] {
  const metadata = attributes.take('metadata');
  if (metadata instanceof Withheld) whole(metadata, 'metadata');
  const items = new Attributes(isBlock(metadata) ? metadata : {});
  return Object.keys(items.values).map((key) => ({
    ...metadataStep(attributes, key, items.secretText(key)),
    suffix: key,
  }));
}

function projectSteps(attributes: Attributes): TranslatedStep[] {
  const id = attributes.need('project_id');
  const parent = attributes.has('folder_id') ? 'folders/{folder_id}' : 'organizations/{org_id}';
  const [name, account = ''] = ['name', 'billing_account'].map((key) => attributes.optional(attributes.take(key), key));
  const given = attributes.take('labels');
  if (given instanceof Withheld) attributes.omit(given.why, 'labels');
  const labels = Object.entries(isBlock(given) ? given : {}).filter(
    ([key, value]) => !isGeneratedLabel(key) && (value === '' || attributes.optional(value, `labels.${key}`)),
  );
  attributes.ignore('number', 'org_id');
  const input = {
    project_id: id,
    ...(attributes.has('folder_id') || attributes.has('org_id') ? { parent: attributes.fill(parent) } : {}),
    ...(name ? { display_name: name } : {}),
    ...(labels.length === 0 ? {} : { labels: Object.fromEntries(labels.map(([key, value]) => [key, String(value)])) }),
  };
  const project = { action: 'cloudresourcemanager.projects.ensure', input };
  const link = { project_id: id, billing_account: account };
  return account ? [project, { suffix: 'billing', action: 'cloudbilling.projects.link', input: link }] : [project];
}
