import * as z from 'zod/mini';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { type JsonObject, listAt, objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import { problem, textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind, reference } from '../define-kind.ts';
import { itemNaming, objectsAt, setField, sorted } from '../inputs/fields.ts';
import { cidrRule, ipv4Rule } from '../inputs/formats.ts';
import { vpcName } from '../inputs/names.ts';
import { settingsLost } from '../inputs/undeclared-deploy-settings.ts';
import type { Words } from '../kind-types.ts';
import { properties, repeated } from '../yc/flag-values.ts';
import { base, id, listOf } from '../yc/response-schemas.ts';
import { gateway } from './gateway.ts';
import { network } from './network.ts';

const ROUTE = itemNaming(
  'static_routes',
  'gateway',
  [textField('destination_prefix', { required: true, rule: cidrRule })],
  textField('next_hop_address', { rule: ipv4Rule }),
);

const route = z.object({
  destination_prefix: z.string(),
  next_hop_address: z.optional(z.string()),
  gateway_id: z.optional(id),
  labels: z._default(z.record(z.string(), z.string()), {}),
});

export const routeTable = defineKind({
  kind: 'route_table',
  service: 'vpc',
  noun: 'route table',
  plural: 'route tables',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['vpc'] },
  fields: [
    DESCRIPTION,
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    {
      input: setField(ROUTE, { min: 0, max: 256 }),
      change: 'in place',
      flag: (_, desired) => routeFlags(desired),
      // An update replaces all routes.
      updateFlag: (_, desired) =>
        listAt(desired, 'static_routes').length === 0 ? ['--clear-routes'] : routeFlags(desired),
    },
  ],
  peers: { list: 'static_routes', input: 'gateway_dependency', field: 'gateway_id', kind: gateway },
  naming: { rule: vpcName },
  input: { defaults: () => ({ static_routes: [] }), check: checkRoutes },
  update: {
    notes: ({ live, changed }) =>
      changed.includes('static_routes') ? settingsLost(Object.keys(live.otherSettings ?? {})) : [],
  },
  row: z.object({ ...base, network_id: id, static_routes: listOf(route) }),
  live: ({ description, network_id, static_routes: routes }) => ({
    otherSettings: routeLabels(routes),
    fields: {
      description,
      network_id,
      static_routes: sorted(
        routes.map(({ destination_prefix, gateway_id, next_hop_address = '' }) =>
          objectOf(
            gateway_id === undefined ? { destination_prefix, next_hop_address } : { destination_prefix, gateway_id },
          ),
        ),
      ),
    },
  }),
});

function checkRoutes(values: ValueObject): readonly InputProblem[] {
  const routes = listAt(values, 'static_routes').map((one) => objectOf(one));
  const prefixes = routes.map((one) => textAt(one, 'destination_prefix'));
  return routes.flatMap((one, at) => {
    const prefix = prefixes[at] ?? '';
    const wrong = (detail: string) => [problem(['static_routes'], detail)];
    if (prefix === '') return [];
    if (prefixes.indexOf(prefix) < at) return wrong(`Two routes lead to ${prefix}.`);
    if (prefix.startsWith('169.254.')) return wrong(`No route may lead to the link-local range ${prefix}.`);
    return 'next_hop_address' in one || prefix === '0.0.0.0/0'
      ? []
      : wrong(`A route through a gateway leads to 0.0.0.0/0, not to ${prefix}.`);
  });
}

/** The labels of routes, for which `--route` has no property. */
function routeLabels(routes: readonly z.infer<typeof route>[]): JsonObject {
  const labelled = routes.filter(({ labels }) => Object.keys(labels).length > 0);
  const items = labelled.map(({ destination_prefix, labels }) => ({ destination_prefix, labels }));
  return items.length === 0 ? {} : { labels_of_routes: items };
}

function routeFlags(desired: JsonObject): Words {
  return repeated('--route', objectsAt(desired, 'static_routes'), (one) =>
    properties({
      destination: one['destination_prefix'],
      'gateway-id': one['gateway_id'],
      'next-hop': one['next_hop_address'],
    }),
  );
}
