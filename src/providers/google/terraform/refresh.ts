import { type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import { idOf, segment } from '../names.ts';
import type { Reads } from '../reads/reads.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { encodeName, projectOf, relativeName } from '../tables/names.ts';
import { answered, gone } from './answers.ts';
import type { Attributes, Block } from './attributes.ts';
import { grantedResource, IAM_TYPE } from './iam.ts';
import { freshGrants } from './refresh-grants.ts';

// Kinds with inputs of their own come over live by getting fresh attributes, as from `terraform refresh`.

function active(container: JsonObject): JsonObject {
  return container['state'] === 'DELETE_REQUESTED' ? gone() : container;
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

async function billingAccount(project: string, reads: Reads): Promise<string> {
  return idOf(textAt(answered(await reads.billingInfo(project)), 'billingAccountName'));
}

/** Gives the attributes that replace the stored ones. Throws Untranslatable. */
type Refresh = (stored: Attributes, reads: Reads) => Promise<Block>;

const REFRESHES: Readonly<Record<string, Refresh>> = {
  folder: async (stored, reads) => {
    const { parent = null, displayName = null } = active(
      answered(await reads.folder(encodeName(stored.fill('folders/{id|name}')))),
    );
    return { parent, display_name: displayName };
  },
  project: async (stored, reads) => {
    const id = stored.need('project_id', 'id').replace(/^projects\//, '');
    const live = active(answered(await reads.project(id)));
    const parent = textAt(live, 'parent');
    return {
      project_id: id,
      number: idOf(textAt(live, 'name')),
      name: textAt(live, 'displayName'),
      folder_id: parent.startsWith('folders/') ? parent : null,
      org_id: parent,
      labels: objectOf(live['labels']),
      billing_account: stored.has('billing_account') ? await billingAccount(id, reads) : null,
    };
  },
  billing_project_info: async (stored, reads) => ({
    billing_account: (await billingAccount(stored.need('project'), reads)) || gone(),
  }),
  project_service: async (stored, reads) => {
    const enabled = answered(await enabledServices(stored.need('project').replace(/^projects\//, ''), reads));
    return enabled.has(stored.need('service')) ? {} : gone();
  },
  compute_shared_vpc_host_project: async (stored, reads) =>
    (await computeProject(stored.need('project'), reads))['xpnProjectStatus'] === 'HOST' ? {} : gone(),
  compute_shared_vpc_service_project: async (stored, reads) => ({
    host_project: (await computeProject(stored.need('service_project'), reads, '/getXpnHost'))['name'] ?? gone(),
  }),
  compute_project_metadata: async (stored, reads) => ({ metadata: await projectMetadata(stored, reads) }),
  compute_project_metadata_item: async (stored, reads) => ({
    value: (await projectMetadata(stored, reads))[stored.need('key', 'id')] ?? gone(),
  }),
  service_networking_connection: async (stored, reads) => {
    const name = relativeName(stored.fill('projects/{project}/global/networks/{network}'));
    const project = answered(await reads.project(projectOf(name)));
    const query = { network: name.replace(/^projects\/[^/]+/, textAt(project, 'name')) };
    const path = `v1/services/${segment(stored.need('service'))}/connections`;
    const request = { service: 'servicenetworking.googleapis.com', method: 'GET', path, query } as const;
    const [live = gone()] = answered(await reads.list(request, 'connections'));
    return { reserved_peering_ranges: listOf(live['reservedPeeringRanges']) };
  },
};

export async function refreshed(type: string, stored: Attributes, reads: Reads): Promise<Block> {
  const [, holder, form = ''] = IAM_TYPE.exec(type) ?? [];
  const fresh =
    holder === undefined
      ? REFRESHES[type]?.(stored, reads)
      : freshGrants(grantedResource(holder, stored), form, stored, reads);
  return { ...stored.values, ...(await fresh) };
}
