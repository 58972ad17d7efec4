// Google checks that the creator of a resource may use the resources that it names.
import { isList, isObject, type Json, ownEntry } from '../../json.ts';
import { computeCollection, requireHeld } from '../store/access.ts';
import { about, kindOf, type StoreRequest, stored } from '../store/request.ts';
import { imageOfFamily } from '../store/services/compute-catalog.ts';
import { referencedName } from '../store/services/compute-common.ts';

/** By the last key of a field: the end of the permission on the resource that it names. */
const COMPUTE_USES: Readonly<Record<string, string>> = {
  defaultService: 'use',
  healthChecks: 'useReadOnly',
  instanceTemplate: 'useReadOnly',
  service: 'use',
  sourceImage: 'useReadOnly',
  sourceSnapshot: 'useReadOnly',
  subnetwork: 'use',
  urlMap: 'use',
};
const IMAGE = /^([\w-]+)-docker\.pkg\.dev\/([^/]+)\/([^/]+)\/.*/;

interface Use {
  readonly service: string;
  readonly name: string;
  readonly permission: string;
}

/** It checks only stored resources. A public image is not stored. */
export function checkUses(request: StoreRequest): void {
  const { world, method, body } = request;
  if (!world.knobs.realistic || method === 'GET' || stored(request) !== undefined) return;
  for (const { service, name, permission } of textFields(body).flatMap((one) => useIn(one, request) ?? [])) {
    const used = about({ ...request, service }, name);
    if (stored(used) !== undefined) requireHeld(used, permission);
  }
}

interface TextField {
  readonly keys: readonly string[];
  readonly text: string;
}

function textFields(value: Json | undefined, keys: readonly string[] = []): readonly TextField[] {
  if (typeof value === 'string') return [{ keys, text: value }];
  if (isList(value)) return value.flatMap((item) => textFields(item, keys));
  return isObject(value) ? Object.entries(value).flatMap(([key, inner]) => textFields(inner, [...keys, key])) : [];
}

function useIn({ keys, text }: TextField, request: StoreRequest): Use | undefined {
  const { service } = request;
  const [kind, key] = [kindOf(request), keys.at(-1) ?? ''];
  if (kind === 'pubsub.subscriptions' && key === 'topic')
    return { service, name: text, permission: 'pubsub.topics.attachSubscription' };
  if (service === 'run' && key === 'image') {
    const name = text.replace(IMAGE, 'projects/$2/locations/$1/repositories/$3');
    return { service: 'artifactregistry', name, permission: 'artifactregistry.repositories.downloadArtifacts' };
  }
  if (kind === 'dns.managedZones' && key === 'networkUrl') {
    const verb = keys[0] === 'peeringConfig' ? 'targetWithPeeringZone' : 'bindPrivateDNSZone';
    return { service: 'compute', name: referencedName(text, request) ?? '', permission: `dns.networks.${verb}` };
  }
  const verb = service === 'compute' && kind !== 'compute.instanceTemplates' ? ownEntry(COMPUTE_USES, key) : undefined;
  return verb === undefined ? undefined : computeUse(referencedName(text, request) ?? '', verb, request);
}

function computeUse(linked: string, verb: string, request: StoreRequest): Use {
  const name = referencedName(imageOfFamily(linked, request), request) ?? linked;
  const collection = computeCollection(name, about(request, name).collection);
  return { service: 'compute', name, permission: `compute.${collection}.${verb}` };
}
