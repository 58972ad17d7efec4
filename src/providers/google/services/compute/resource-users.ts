import { advice, harmless } from '../../../../core/command-hints.ts';
import type { Diagnostic } from '../../../../core/diagnostics.ts';
import { heldByCloud } from '../../../../core/steps/blocking-contents.ts';
import { type Json, type JsonObject, listOf, objectOf } from '../../../../core/values/value.ts';
import type { OwnList, Users } from '../../generic/model/refused-delete.ts';
import type { Live } from '../../generic/model/requests.ts';
import type { ListAnswer, Reads } from '../../read-kit/cached-reads.ts';
import { encodeName } from '../../tables/names.ts';
import { safeId } from '../../transport/gcloud-command.ts';

/**
 * Google makes these for a cluster, a connector, a peering or a network, and removes them with it. `ORIGINS` answers
 * another question: Dataproc's machines are no person's, yet keep their subnet. A wrong match costs a refused delete.
 */
const MADE_BY_GOOGLE = /\/(gke-|gk3-|k8s\d?-|aet-|serverless-ipv[46]-|(default|peering)-route-)[^/]*$/;

/** For a field that has the links of a resource's users. */
export const COMPUTE_LINKS: Pick<OwnList, 'kindOf' | 'goesByItself'> = {
  kindOf: (id) => `compute.${id.split('/').at(-2)}`,
  goesByItself: (id) => MADE_BY_GOOGLE.test(id),
};

/** The rule for a resource that the resources of these collections can use. */
export function usersAmong(collections: readonly string[]): Users {
  return {
    kinds: collections.map((word) => `compute.${word}`),
    list: computeList,
    // Backends name a managed group as a plain one.
    spellings: (name) => [name, name.replace('/instanceGroupManagers/', '/instanceGroups/')],
    goesByItself,
    heldByGoogle,
  };
}

/** Cloud Run reserves an address block in each subnet that it sends traffic through. */
function heldByGoogle(refusal: string): Diagnostic | null {
  const [, project, address] = /projects\/([^/]+)\/\S*\/addresses\/(serverless-ipv[46]-[\w-]+)/.exec(refusal) ?? [];
  if (address === undefined) return null;
  const list = harmless(
    `gcloud compute addresses list --filter=purpose=SERVERLESS --project=${safeId('project', project)}`,
  );
  return heldByCloud(
    `Google still holds it for Cloud Run, through the address ${address}. Nobody can delete that address. Google releases it one to two hours after the last service or job has left the subnet.`,
    advice`Wait two hours, then run the same command again. The subnet costs nothing meanwhile. To see whether Google has released the address: ${list}`,
  );
}

/** A group's machines go with the group, and the subnets and routes that Google made go with their network. */
function goesByItself(id: string, item: JsonObject, used: Live): boolean {
  const isOfGroup = listOf(objectOf(item['metadata'])['items']).some((one) => objectOf(one)['key'] === 'created-by');
  // Each node of a cluster is in a group, so a machine's name proves nothing.
  if (id.includes('/instances/')) return isOfGroup;
  const isAutomatic = used.body['autoCreateSubnetworks'] === true && id.endsWith(`/subnetworks/${used.body['name']}`);
  return isAutomatic || 'nextHopNetwork' in item || 'nextHopPeering' in item || MADE_BY_GOOGLE.test(id);
}

/** The resources of all regions and zones. */
function computeList(project: string, kind: string, reads: Reads): Promise<ListAnswer> {
  const word = kind.slice('compute.'.length);
  const isGlobal = ['backendBuckets', 'firewalls', 'routes', 'targetSslProxies'].includes(word);
  const path = `compute/v1/${encodeName(`projects/${project}`)}/${isGlobal ? 'global' : 'aggregated'}/${word}`;
  const request = { service: 'compute.googleapis.com', method: 'GET', path } as const;
  if (isGlobal) return reads.list(request, 'items');
  return reads.list({ ...request, query: { returnPartialSuccess: 'true' } }, `items.*.${word}`);
}

/** Compute names the users of disks, addresses and networks, whoever made them. */
export function liveUsers(kind: string, live: JsonObject): readonly Json[] {
  const isCustomNetwork = kind === 'networks' && !live['autoCreateSubnetworks'];
  return [...listOf(live['users']), ...(isCustomNetwork ? listOf(live['subnetworks']) : [])];
}
