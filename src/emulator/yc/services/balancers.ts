import { type JsonObject, objectsAt } from '../../json.ts';
import { invalid, notFound } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import { allocatePublic, inSubnet } from '../resources/address.ts';
import type { Call, Command } from '../resources/command.ts';
import { byId } from '../resources/lookup.ts';
import { VPC_PREFIX } from '../world/ids.ts';
import { edit, type Service, serviceCommands } from './define.ts';
import { checkLongName, choice, each, existing, PROTECTION } from './flag-values.ts';

const TARGET_GROUP: Service = {
  words: 'load-balancer target-group',
  noun: 'Target group',
  idPrefix: VPC_PREFIX,
  settings: { target: { type: 'repeat', path: 'targets', value: (_, call) => targets(call) } },
  check(row, _before, call) {
    checkLongName(row);
    checkTargets(row, call);
  },
};

function checkTargets(group: JsonObject, call: Call): void {
  const ids = new Set(objectsAt(group, 'targets').map(({ subnet_id }) => String(subnet_id)));
  const subnets = call.world.all('subnet').filter(({ id }) => ids.has(id));
  if (new Set(subnets.map(({ networkId }) => networkId)).size > 1) throw invalid('Targets must be in the same network');
  if (new Set(subnets.map(({ zoneId }) => zoneId)).size < subnets.length)
    throw invalid('The targets of a zone must be in the same subnet');
}

function targets(call: Call): readonly JsonObject[] {
  return each(call, 'target', ['subnet-id', 'address']).map((one) => ({
    subnet_id: existing('subnet', one.text('subnet-id'), call),
    address: one.text('address'),
  }));
}

const BALANCER: Service = {
  words: 'load-balancer network-load-balancer',
  check: checkLongName,
  noun: 'Network load balancer',
  idPrefix: VPC_PREFIX,
  statuses: ['ACTIVE'],
  settings: {
    type: choice('type', ['external', 'internal'], 'create'),
    listener: { type: 'repeat', path: 'listeners', value: (_, call) => listeners(call) },
    'target-group': { type: 'repeat', path: 'attached_target_groups', value: (_, call) => attachedGroups(call) },
    ...PROTECTION,
  },
  defaults: { type: 'EXTERNAL', region_id: 'ru-central1' },
};

function listeners(call: Call): readonly JsonObject[] {
  return each(call, 'listener', [
    'name',
    'port',
    'target-port',
    'protocol',
    'external-ip-version',
    'external-address',
    'internal-subnet-id',
    'internal-address',
  ]).map((one) => {
    const subnetId = one.text('internal-subnet-id');
    const subnet = subnetId === undefined ? undefined : byId(call, 'subnet', subnetId);
    return message({
      name: one.text('name'),
      address: subnet
        ? inSubnet(call.world, subnet, one.text('internal-address'))
        : publicAddress(call, one.text('external-address')),
      port: one.text('port'),
      protocol: (one.text('protocol') ?? 'tcp').toUpperCase(),
      target_port: one.text('target-port') ?? one.text('port'),
      subnet_id: subnetId,
      ip_version: 'IPV4',
    });
  });
}

function publicAddress({ world }: Call, asked: string | undefined): string {
  if (asked === undefined) return allocatePublic(world, '').address;
  if (!world.all('address').some(({ address }) => address === asked)) throw notFound(`Address ${asked} not found`);
  return asked;
}

function attachedGroups(call: Call): readonly JsonObject[] {
  const checks = ['name', 'tcp-port', 'http-port', 'http-path'].map((key) => `healthcheck-${key}`);
  const tuning = ['interval', 'timeout', 'unhealthythreshold', 'healthythreshold'].map((key) => `healthcheck-${key}`);
  return each(call, 'target-group', ['target-group-id', ...checks, ...tuning]).map((one) => {
    const [name, tcp, http, path] = checks.map((key) => one.text(key));
    const [interval = '2s', timeout = '1s', unhealthy = '2', healthy = '2'] = tuning.map((key) => one.text(key));
    // The how-to has this rule. The wording of the refusal is not known.
    if (Number.parseFloat(timeout) >= Number.parseFloat(interval))
      throw invalid('The interval of a health check must be longer than its timeout');
    const options = http === undefined ? { tcp_options: { port: tcp } } : { http_options: { port: http, path } };
    return {
      target_group_id: existing(TARGET_GROUP, one.text('target-group-id'), call),
      health_checks: [
        { name, interval, timeout, unhealthy_threshold: unhealthy, healthy_threshold: healthy, ...options },
      ],
    };
  });
}

function targetEdit(verb: 'add' | 'remove'): Command {
  return edit(TARGET_GROUP, `${verb}-targets`, { target: 'repeat' }, (call, { row }) => {
    const given = targets(call);
    const others = objectsAt(row, 'targets').filter(
      (live) => !given.some((one) => JSON.stringify(one) === JSON.stringify(live)),
    );
    row['targets'] = verb === 'add' ? [...others, ...given] : others;
    checkTargets(row, call);
  });
}

export const balancerCommands: readonly Command[] = [
  ...[TARGET_GROUP, BALANCER].flatMap(serviceCommands),
  targetEdit('add'),
  targetEdit('remove'),
];
