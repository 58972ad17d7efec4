import { type Attributes, isBlock, mapValues, type TranslatedStep, Withheld } from './attributes.ts';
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

/** The attributes with which Terraform keeps a resource from being deleted. */
const PROTECTING: Readonly<Record<string, readonly unknown[]>> = {
  deletion_protection: [true],
  disable_on_destroy: [false],
  deletion_policy: ['PREVENT', 'ABANDON'],
};

/** The steps of one resource. Notes in `attributes` what they leave out, and throws Untranslatable. */
export function stepsOf(type: string, attributes: Attributes, grants: Set<string>): TranslatedStep[] {
  const protecting = Object.keys(PROTECTING).filter((key) => PROTECTING[key]?.includes(attributes.values[key]));
  attributes.ignore(...protecting);
  const steps = translate(type, attributes, grants);
  for (const [key, value] of Object.entries(attributes.takeRest())) attributes.omitUnmatched(key, value);
  if (protecting.length === 0) return steps;
  return steps.map((step, index) => (index === 0 ? { ...step, tool: { ...step.tool, protect: true } } : step));
}

function translate(type: string, attributes: Attributes, grants: Set<string>): TranslatedStep[] {
  if (type === 'project') return projectSteps(attributes);
  if (IAM_TYPE.test(type)) return iamSteps(type, attributes, grants);
  const plain = PLAIN_TYPES.get(type);
  if (plain === undefined) return [genericStep(type, attributes)];
  attributes.ignore(...(plain.computed ?? []));
  const input = mapValues(plain.input, (template) => attributes.fill(template).replace(/^projects\//, ''));
  return [{ action: plain.action, input }];
}

function projectSteps(attributes: Attributes): TranslatedStep[] {
  const id = attributes.need('project_id');
  const parent = attributes.has('folder_id') ? 'folders/{folder_id}' : 'organizations/{org_id}';
  const [name, account = ''] = ['name', 'billing_account'].map((key) => attributes.optional(attributes.take(key), key));
  const given = attributes.take('labels');
  if (given instanceof Withheld) attributes.omit(given.why, 'labels');
  const labels = Object.entries(isBlock(given) ? given : {}).filter(
    ([key, value]) => value === '' || attributes.optional(value, `labels.${key}`),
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
