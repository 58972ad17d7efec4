// A router's step may declare elements of its lists, and so may steps of their own.

import { lastId } from '../../../../core/text/last-part.ts';
import {
  displayObject,
  isJsonObject,
  type Json,
  listOf,
  mapMembers,
  objectOf,
  textAt,
} from '../../../../core/values/value.ts';
import { withEvidence } from '../../../kit/amend-evidence.ts';
import type { Target } from '../../../read-records.ts';
import type { BackLink, BuiltKind } from '../../generic/model/kind-rules.ts';
import { relativeName } from '../../tables/names.ts';

/** A tunnel or an attachment needs its router, so the router can't wait for it. */
const NEEDS_ROUTER = /(^|\/)(vpnTunnels|interconnectAttachments)\/[^/]+$/;

const LINKS = { linkedVpnTunnel: 'vpnTunnels', linkedInterconnectAttachment: 'interconnectAttachments' };

export const LINKED_INTERFACES: BackLink = {
  field: 'interfaces',
  linksIn: ({ interfaces }, router) =>
    listOf(interfaces).flatMap((one) =>
      Object.entries(LINKS).flatMap(([field, collection]) => {
        const link = relativeName(textAt(objectOf(one), field));
        // The link can only lead into the router's own region.
        const name = router.replace(/routers\/[^/]+$/, () => `${collection}/${lastId(link)}`);
        return link === '' ? [] : [{ kind: `compute.${collection}`, name }];
      }),
    ),
  hint: 'Move the interface to a google.compute.routers.interfaces.ensure step, and its peer to google.compute.routers.bgpPeers.ensure.',
};

export function withOwnLists(built: BuiltKind): Partial<BuiltKind> {
  const { references, uses } = built.order;
  const comesFirst = (name: string) => !NEEDS_ROUTER.test(name);
  return {
    order: {
      ...built.order,
      references: (desired) => references?.(desired).filter(comesFirst) ?? [],
      uses: (desired) => uses?.(desired).filter(comesFirst) ?? [],
    },
    observe: async (target, reads) => {
      const paths = pathsOfOwnSteps(target);
      const seen = await built.observe(withoutHandedOver(target, paths), reads);
      if (seen.kind !== 'present' || paths.length === 0) return seen;
      return withEvidence(seen, { isOfOtherStep: ([list = ''], one) => paths.includes(pathOf(list, one)) });
    },
  };
}

const pathOf = (list: string, element: Json) => `${list}[${objectOf(element)['name']}]`;

/** The router's elements that have steps of their own. */
function pathsOfOwnSteps({ desired, entries }: Target): readonly string[] {
  const inside = `${textAt(desired, 'name')}/`;
  const names = (entries?.() ?? []).map((entry) => textAt(displayObject(entry), 'name'));
  return names.flatMap((name) => (name.startsWith(inside) ? `${name.slice(inside.length).replace('/', '[')}]` : []));
}

/** Drops those elements from the router's applied values, so that no update of the router removes them. */
function withoutHandedOver(target: Target, paths: readonly string[]): Target {
  const { recorded, history } = target;
  if (paths.length === 0 || !isJsonObject(recorded)) return target;
  const own = (value: Json, list: string) =>
    Array.isArray(value) ? value.filter((one) => !paths.includes(pathOf(list, one))) : value;
  const dropped = history?.memory?.dropped?.filter(({ path }) => !paths.includes(path));
  return {
    ...target,
    recorded: mapMembers(recorded, own),
    history: history && dropped ? { ...history, memory: { ...history.memory, dropped } } : history,
  };
}
