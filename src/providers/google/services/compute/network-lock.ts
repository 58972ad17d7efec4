import { type JsonObject, textAt } from '../../../../core/values/value.ts';
import { projectOf, relativeName } from '../../tables/names.ts';

/** With a number for the project or the network, it could be any of the others. */
const KNOWN_NETWORK = /^projects\/[a-z][\w.:-]*\/global\/networks\/[a-z][a-z\d-]*$/;

/**
 * The networks that a write of a route, peering or private connection occupies: Google takes one at a time in each.
 * The live `network` counts too, for a delete or a replacement. Null if one is unknown.
 */
export function lockedNetworks(desired: JsonObject, live: JsonObject = {}): readonly string[] | null {
  const named = [desired, live].flatMap((values) => textAt(values, 'network') || []);
  const name = textAt(desired, 'name');
  const peered = /^(.*)\/peerings\/[^/]+$/.exec(name)?.slice(1) ?? [];
  const networks = [...named, ...peered].map((one) =>
    one.startsWith('global/') ? `projects/${projectOf(name)}/${one}` : relativeName(one),
  );
  return named.length > 0 && networks.every((one) => KNOWN_NETWORK.test(one)) ? [...new Set(networks)].sort() : null;
}
