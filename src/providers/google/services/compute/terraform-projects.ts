import { REDACTED } from '../../../../core/values/redaction-marks.ts';
import { type JsonObject, objectOf } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import {
  type Attributes,
  isBlock,
  type TranslatedStep,
  Withheld,
  whole,
} from '../../definition/terraform-attributes.ts';
import { answered, gone } from '../../definition/terraform-live-reads.ts';
import { plainSteps, type WrittenType } from '../../definition/terraform-rules.ts';
import { segment } from '../../names.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { hasProjectKeys, METADATA_ACTION } from './terraform-login-keys.ts';

/** The types that are settings of a project. */
export const PROJECT_TYPES: Readonly<Record<string, WrittenType>> = {
  compute_shared_vpc_host_project: {
    steps: plainSteps({ action: 'compute.sharedVpcHosts.ensure', input: { project_id: '{project}' } }),
    refresh: async (stored, reads) =>
      (await computeProject(stored.need('project'), reads))['xpnProjectStatus'] === 'HOST' ? {} : gone(),
  },
  compute_shared_vpc_service_project: {
    steps: plainSteps({
      action: 'compute.sharedVpcServiceProjects.ensure',
      input: { host_project: '{host_project}', project_id: '{service_project}' },
    }),
    refresh: async (stored, reads) => ({
      host_project: (await computeProject(stored.need('service_project'), reads, '/getXpnHost'))['name'] ?? gone(),
    }),
  },
  compute_project_metadata: {
    steps: metadataSteps,
    itemsIn: 'metadata',
    withImplied: withProjectKeys,
    nameOf: itemNames,
    refresh: async (stored, reads) => ({ metadata: await projectMetadata(stored, reads) }),
  },
  compute_project_metadata_item: {
    steps: (attributes) => [metadataStep(attributes, attributes.need('key', 'id'), itemValue(attributes, 'value'))],
    itemsIn: 'value',
    nameOf: (attributes) => attributes.fill('projects/{project}/metadata/{key|id}'),
    refresh: async (stored, reads) => ({
      value: (await projectMetadata(stored, reads))[stored.need('key', 'id')] ?? gone(),
    }),
  },
};

function metadataStep(attributes: Attributes, key: string, value: string): TranslatedStep {
  return { action: METADATA_ACTION, input: { project: attributes.need('project'), key, value } };
}

/** A marked value that is empty arrives as null. */
function itemValue(items: Attributes, key: string): string {
  return items.isForComparison && items.take(key) === null ? REDACTED : items.secretText(key);
}

function metadataSteps(attributes: Attributes): TranslatedStep[] {
  const metadata = attributes.take('metadata');
  if (metadata instanceof Withheld) whole(metadata, 'metadata');
  const items = attributes.with(isBlock(metadata) ? metadata : {});
  return Object.keys(items.values).map((key) => ({
    ...metadataStep(attributes, key, itemValue(items, key)),
    suffix: key,
  }));
}

/** `google_compute_project_metadata` has all of a project's items, so it may say that there are no keys. */
function withProjectKeys(steps: readonly TranslatedStep[]): readonly TranslatedStep[] {
  const [first] = steps;
  if (first === undefined || steps.some(hasProjectKeys)) return steps;
  return [...steps, { ...first, suffix: 'ssh-keys', input: { ...first.input, key: 'ssh-keys', value: '' } }];
}

/** The items that `drift` compares. */
function itemNames(attributes: Attributes): readonly string[] {
  const metadata = attributes.take('metadata');
  const keys = isBlock(metadata) ? Object.keys(metadata) : [];
  const steps = withProjectKeys(keys.map((key) => metadataStep(attributes, key, '')));
  return steps.map(({ input }) => `projects/${input['project']}/metadata/${input['key']}`);
}

async function computeProject(project: string, reads: Reads, method = ''): Promise<JsonObject> {
  const path = `compute/v1/projects/${segment(project)}${method}`;
  return answered(await reads.get({ service: 'compute.googleapis.com', method: 'GET', path }));
}

async function projectMetadata(stored: Attributes, reads: Reads): Promise<JsonObject> {
  const { commonInstanceMetadata } = await computeProject(stored.need('project'), reads);
  return Object.fromEntries(
    objectsIn(objectOf(commonInstanceMetadata)['items']).map(({ key, value = '' }) => [key, value]),
  );
}
