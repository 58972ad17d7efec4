import { valueAt } from '../../../core/value-paths.ts';
import { type JsonObject, objectOf, once, textAt } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { Asset } from '../definition/audit-names.ts';
import type { Surroundings } from '../definition/creator-marks.ts';
import { Resource } from '../generic/model/resource.ts';
import { listResources, lookUp } from '../generic/read/observe.ts';
import { policyResource, readPolicy } from '../iam/requests.ts';
import { type FailedRead, type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { RESOURCE_GRANTS } from '../services/iam/resource-binding.ts';
import { idsIn, kindsOfPath } from '../tables/names.ts';
import { tableOf, versionsOf } from '../tables/tables.ts';

/** The asset of a resource whose fields are known. */
export function plainAsset(service: string, name: string, home: string, body: JsonObject): Asset {
  const labels = objectOf(body['labels'] ?? body['resourceLabels'] ?? valueAt(body, 'properties.labels'));
  const description = textAt(body, 'description');
  return { service, name, type: '', title: '', description, labels, attributes: body, home, isRead: true };
}

/** Reads from the cloud. A mark that needs a failed read does not match. */
export function liveSurroundings(
  reads: Reads,
  onFailure: (read: FailedRead, kind: string, name: string) => void,
): Surroundings {
  return {
    fieldsOf: async (asset, name = asset.name) => {
      if (asset.isRead && name === asset.name) return asset.attributes;
      const resource = resourceNamed(asset.service, name);
      if (resource === null) return {};
      const read = await lookUp(resource, reads);
      if (read.kind === 'failed') onFailure(read, `${asset.service}.${resource.collection.kind}`, name);
      return read.kind === 'found' ? read.live.body : {};
    },
    policyOf: async ({ service, name }) => {
      const resource = policyResource(`//${service}.googleapis.com/${name}`);
      const policy = await readPolicy(resource, reads);
      if (policy.kind === 'failed' && policy.status !== 404) onFailure(policy, RESOURCE_GRANTS, resource);
      return valueOr(policy, {});
    },
    get: async (request) => valueOr(await reads.get({ ...request, hasFallback: true }), {}),
    listBeside: async ({ service, name }) => {
      const resource = resourceNamed(service, name);
      if (resource === null) return [];
      const { collection, parent } = resource;
      const list = await listResources(new Resource(collection, { parent }), reads);
      if (list.kind === 'failed' && list.status !== 404) onFailure(list, `${service}.${collection.kind}`, parent);
      return valueOr(list, []);
    },
    declaresList: () => false,
    siblings: () => [],
  };
}

const writablePaths = once((service) =>
  versionsOf(service).flatMap((version) =>
    Object.entries(tableOf(service, version).collections).filter(([, { type }]) => type !== undefined),
  ),
);

/** The resource of a generic kind that has this name. Null if no step could declare it. */
export function resourceNamed(service: string, name: string, project = ''): Resource | null {
  for (const [path, { slashes }] of writablePaths(service)) {
    if (idsIn(name, path, slashes !== undefined) === null) continue;
    const api = GENERIC_KINDS.named(`${service}.${kindsOfPath(path)[0]}`)?.api;
    const options = project !== '' && api?.rules.naming.context !== undefined ? { '@options': { project } } : {};
    const resource = api === undefined ? null : Resource.find(api, { name, ...options });
    if (resource !== null) return resource;
  }
  return null;
}
