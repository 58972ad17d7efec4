// Google binds a grant to an identity, and shows that identity's present address.
import { type JsonObject, objectsAt, stringAt } from '../../json.ts';
import type { EmulatorKnobs } from '../options.ts';
import type { World } from '../world/world.ts';

/** The primary address of an alias from the knob `addressAliases`. Any other address stays as it is. */
export function primaryAddress(address: string, { addressAliases = [] }: EmulatorKnobs): string {
  const start = `${address.toLowerCase()}=`;
  return addressAliases.find((pair) => pair.toLowerCase().startsWith(start))?.slice(start.length) ?? address;
}

const ACCESS_FIELDS = { serviceAccount: 'userByEmail', group: 'groupByEmail' } as const;

/**
 * Turns each grant of a deleted account or group into its `deleted:` form. A new one of the same name gets none of
 * them.
 */
export function markDeleted(world: World, kind: keyof typeof ACCESS_FIELDS, address: string, uid: string): void {
  const member = `${kind}:${address.toLowerCase()}`;
  const deleted = `deleted:${member}?uid=${uid}`;
  for (const [resource, policy] of Object.entries(world.state.policies)) {
    if (!policy.bindings.some(({ members }) => members.includes(member))) continue;
    const bindings = policy.bindings.map((binding) => ({
      ...binding,
      members: binding.members.map((one) => (one === member ? deleted : one)).sort(),
    }));
    world.put('policies', resource, { ...policy, bindings, micros: world.nextMicros() });
  }

  const field = ACCESS_FIELDS[kind];
  const isOfMember = (entry: JsonObject) => stringAt(entry, field)?.toLowerCase() === address.toLowerCase();
  const asDeleted = ({ [field]: _address, ...entry }: JsonObject) => ({ ...entry, iamMember: deleted });
  for (const [key, dataset] of Object.entries(world.state.resources)) {
    const entries = /^\/\/bigquery\/.*\/datasets\/[^/]+$/.test(key) ? objectsAt(dataset, 'access') : [];
    if (!entries.some(isOfMember)) continue;
    const access = entries.map((entry) => (isOfMember(entry) ? asDeleted(entry) : entry));
    world.put('resources', key, { ...dataset, access, etag: world.nextEtag() });
  }
}
