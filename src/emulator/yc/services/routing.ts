import { ClientFailure, invalid } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import type { Call, Command } from '../resources/command.ts';
import { VPC_PREFIX } from '../world/ids.ts';
import { type Service, serviceCommands } from './define.ts';
import { each, existing, idOf } from './flag-values.ts';

const GATEWAY: Service = {
  words: 'vpc gateway',
  noun: 'Gateway',
  idPrefix: VPC_PREFIX,
  hasAddLabels: true,
  defaults: { shared_egress_gateway: {} },
};

export const ROUTE_TABLE: Service = {
  words: 'vpc route-table',
  noun: 'Route table',
  idPrefix: VPC_PREFIX,
  hasAddLabels: true,
  required: ['network-id'],
  settings: {
    'network-id': idOf('network', 'network_id', 'create'),
    route: { type: 'repeat', path: 'static_routes', value: (_, call) => routes(call) },
    'clear-routes': { type: 'bool', path: 'static_routes', value: () => [], only: 'update' },
  },
};

function routes(call: Call) {
  const given = each(call, 'route', ['destination', 'next-hop', 'gateway-id']);
  if (new Set(given.map((route) => route.text('destination'))).size < given.length)
    throw invalid('Duplicate destination prefix');
  return given.map((route) => {
    const [hop, gatewayId] = [route.text('next-hop'), route.text('gateway-id')];
    if ((hop === undefined) === (gatewayId === undefined))
      throw new ClientFailure('exactly one of next-hop and gateway-id must be specified');
    if (gatewayId && route.text('destination') !== '0.0.0.0/0') throw invalid('A gateway takes only the default route');
    if (route.text('destination')?.startsWith('169.254.')) throw invalid('A route cannot lead to link-local addresses');
    const gateway = gatewayId && existing(GATEWAY, gatewayId, call);
    return message({ destination_prefix: route.text('destination'), next_hop_address: hop, gateway_id: gateway });
  });
}

export const routingCommands: readonly Command[] = [...serviceCommands(GATEWAY), ...serviceCommands(ROUTE_TABLE)];
