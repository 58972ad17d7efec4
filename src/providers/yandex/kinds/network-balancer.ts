import * as z from 'zod/mini';
import type { UndeclaredFields } from '../../../core/changes/baseline.ts';
import type { FormerValue, Undo } from '../../../core/changes/reverts.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import {
  displayObject,
  isMap,
  listOf as itemsOf,
  type Json,
  type JsonObject,
  listAt,
  objectOf,
  omit,
  textAt,
} from '../../../core/values/value.ts';
import { protects } from '../../kit/dangers.ts';
import { accepted, choiceField, numberField, objectField, problem, textField } from '../../kit/inputs.ts';
import { DESCRIPTION, defineKind, protectionObstacle } from '../define-kind.ts';
import { DELETION_PROTECTION, itemNaming, objectsAt, setField, sorted } from '../inputs/fields.ts';
import { idRule, ipv4Rule, matches } from '../inputs/formats.ts';
import { clearedTo } from '../inputs/if-removed.ts';
import { longName } from '../inputs/names.ts';
import { settingAt } from '../inputs/watched-settings.ts';
import type { Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { properties, propertyRule, repeated } from '../yc/flag-values.ts';
import { base, bool, freeText, id, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { targetGroup } from './target-group.ts';

const STATUSES = ['CREATING', 'STARTING', 'ACTIVE', 'STOPPING', 'STOPPED', 'DELETING', 'INACTIVE'];
const PORT = { min: 1, max: 65_535 };
const THRESHOLD = { min: 2, max: 10 };

const urlPathRule = matches(/^\/[!-~]{0,79}$/, '%s is not a path such as /healthz.', /[!-~]/);

const LISTENER = objectField(
  'listeners',
  [
    textField('name', { required: true, rule: longName }),
    numberField('port', { ...PORT, required: true }),
    numberField('target_port', PORT),
    choiceField('protocol', ['tcp', 'udp']),
    textField('subnet_id', { rule: idRule }),
    textField('address', { rule: ipv4Rule }),
  ],
  (given) => accepted({ protocol: 'tcp', target_port: given['port'] ?? null, ...given }),
);

const GROUP = itemNaming('target_groups', 'target_group', [
  numberField('health_check_port', { ...PORT, required: true }),
  // Without a path, the check only connects.
  textField('health_check_path', { rule: (path) => urlPathRule(path) ?? propertyRule(path) }),
  numberField('health_check_interval_seconds', { min: 2, max: 300 }),
  numberField('health_check_timeout_seconds', { min: 1, max: 60 }),
  numberField('healthy_threshold', THRESHOLD),
  numberField('unhealthy_threshold', THRESHOLD),
]);

/** The members of a list's items that have the cloud's value unless a step declares them. */
const LISTENER_OPTIONS = ['address'];
/** By their names in the API, which a baseline has too. */
const CHECK_INPUTS: Readonly<Record<string, string>> = {
  interval: 'health_check_interval_seconds',
  timeout: 'health_check_timeout_seconds',
  healthy_threshold: 'healthy_threshold',
  unhealthy_threshold: 'unhealthy_threshold',
};
const CHECK_OPTIONS = Object.values(CHECK_INPUTS);

/** Leaves out each of the `options` that the declared item with the same `key` lacks. */
function withDeclaredOptions(key: string, options: readonly string[]) {
  return (live: Json, declared: Json): Json => {
    const narrowed = (item: JsonObject) => {
      const wanted = objectOf(itemsOf(declared).find((one) => objectOf(one)[key] === item[key]));
      return omit(
        item,
        options.filter((option) => !(option in wanted)),
      );
    };
    return sorted(itemsOf(live).map(objectOf).map(narrowed));
  };
}

/** The values that `--target-group` gives a health check by default. */
const USUAL_CHECK: JsonObject = {
  name: 'default',
  interval: '2s',
  timeout: '1s',
  unhealthy_threshold: 2,
  healthy_threshold: 2,
};

const USUAL_OPTIONS = Object.fromEntries(
  Object.entries(CHECK_INPUTS).map(([name, input]) => [input, Number.parseFloat(String(USUAL_CHECK[name]))]),
);

const check = z.object({
  name: z.optional(word),
  interval: z.optional(word),
  timeout: z.optional(word),
  unhealthy_threshold: z.optional(int),
  healthy_threshold: z.optional(int),
  tcp_options: z.optional(z.object({ port: int })),
  http_options: z.optional(z.object({ port: int, path: z._default(z.string(), '/') })),
});

const row = z.object({
  ...base,
  status: z.optional(word),
  type: word,
  deletion_protection: bool,
  listeners: listOf(
    z.object({
      name: freeText,
      address: freeText,
      port: int,
      target_port: z.optional(int),
      protocol: word,
      subnet_id: z.optional(id),
    }),
  ),
  attached_target_groups: listOf(z.object({ target_group_id: id, health_checks: listOf(check) })),
});

export const networkBalancer = defineKind({
  kind: 'network_balancer',
  service: 'loadbalancer',
  command: ['load-balancer', 'network-load-balancer'],
  noun: 'network balancer',
  dangers: { deletion_protection: protects() },
  plural: 'network balancers',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['load-balancer'] },
  fields: [
    DESCRIPTION,
    {
      input: choiceField('type', ['external', 'internal'], { required: true, holdsUpChecks: true }),
      change: 'replace',
      flag: '--type',
    },
    // An update that leaves a listener's address out would give the address up.
    {
      input: setField(LISTENER, { required: true, min: 1, max: 10 }),
      change: 'by hand',
      asDeclared: withDeclaredOptions('name', LISTENER_OPTIONS),
      flag: (_, desired) => listenerFlags(desired),
    },
    {
      input: setField(GROUP, { required: true, min: 1, max: 5 }),
      change: 'in place',
      asDeclared: withDeclaredOptions('target_group_id', CHECK_OPTIONS),
      flag: (_, desired) => groupFlags(desired),
      updateFlag: (_, changed, { otherSettings }) => groupFlags(changed, objectOf(otherSettings?.['health_checks'])),
      ifRemoved: { ...clearedTo(USUAL_OPTIONS), itemKey: 'target_group_id' },
    },
    DELETION_PROTECTION,
  ],
  peers: { list: 'target_groups', input: 'target_group_dependency', field: 'target_group_id', kind: targetGroup },
  hooks: { baseline: (live, desired, usual) => withTuningInputs(usual(live, desired), desired) },
  naming: { rule: longName },
  input: {
    check: (values) => {
      const type = textAt(values, 'type');
      const fits = listAt(values, 'listeners')
        .filter(isMap)
        .every((one) => 'subnet_id' in one === (type === 'internal'));
      return fits || type === ''
        ? []
        : [
            problem(
              ['listeners'],
              'Each listener of an internal balancer has a subnet_id, and those of an external one have none.',
            ),
          ];
    },
  },
  results: {
    outputs: ['addresses'],
    examples: ({ ip, values }) => ({
      ...(values['type'] === 'internal' && { public_addresses: [] }),
      ...(values['type'] === 'external' && {
        addresses: Object.fromEntries(objectsAt(displayObject(values), 'listeners').map(({ name }) => [name, ip])),
      }),
    }),
  },
  links: { obstacle: async ({ desired }, live) => slowCheck(displayObject(desired), live) },
  uses: { further: ['subnet'] },
  requests: { replacesLabels: true },
  watching: {
    settings: { allow_zonal_shift: settingAt('allow_zonal_shift') },
    assignedInputs: (desired) =>
      objectsAt(desired, 'listeners')
        .filter((one) => !('address' in one))
        .map(({ name }) => `listeners[${name}].address`),
  },
  import: {
    // A listener's address may be one that goes with the balancer, and an update keeps the options of a check.
    input: (input) => ({
      ...input,
      listeners: objectsAt(input, 'listeners').map((one) => omit(one, LISTENER_OPTIONS)),
      target_groups: objectsAt(input, 'target_groups').map((one) => omit(one, CHECK_OPTIONS)),
    }),
  },
  row,
  live: ({ listeners, attached_target_groups: groups, ...found }) => ({
    status: statusOf(found.status, STATUSES),
    partIds: groups.map((one) => one.target_group_id),
    publicAddresses: found.type === 'EXTERNAL' ? [...new Set(listeners.map(({ address }) => address))] : [],
    deletionObstacle: protectionObstacle(found.deletion_protection),
    outputs: { addresses: Object.fromEntries(listeners.map(({ name, address }) => [name, address])) },
    otherSettings: { health_checks: Object.fromEntries(groups.map((one) => [one.target_group_id, tuningOf(one)])) },
    fields: {
      description: found.description,
      type: found.type.toLowerCase(),
      listeners: sorted(
        listeners.map(({ name, port, target_port = port, protocol, subnet_id, address }) => ({
          ...(address === '' ? {} : { address }),
          ...{ name, port, target_port, protocol: protocol.toLowerCase() },
          ...(subnet_id === undefined ? {} : { subnet_id }),
        })),
      ),
      target_groups: sorted(groups.map(liveGroup)),
      deletion_protection: found.deletion_protection,
    },
  }),
});

type AttachedGroup = z.infer<typeof row>['attached_target_groups'][number];

function tuningOf({ health_checks: [first = {}] }: AttachedGroup): JsonObject {
  const isUnusual = ([key, value]: [string, unknown]) => key in USUAL_CHECK && value && value !== USUAL_CHECK[key];
  return objectOf(Object.fromEntries(Object.entries(first).filter(isUnusual)));
}

/** An option that the step declares is compared in `target_groups`. To undo a change of another, declare it. */
function withTuningInputs(found: UndeclaredFields, desired: JsonObject): UndeclaredFields {
  const declared = objectsAt(desired, 'target_groups').flatMap((group) =>
    Object.keys(declaredTuning(group)).map((member) => `health_checks.${textAt(group, 'target_group_id')}.${member}`),
  );
  const settings = found.settings.filter(({ path }) => !declared.includes(path));
  const undo: Undo = (formers, others) => {
    const inputOf = ({ keys: [key, , member = ''] }: FormerValue) => key === 'health_checks' && CHECK_INPUTS[member];
    const advised = formers
      .filter(inputOf)
      .map((one) => ({ paths: [one.path], why: `Declare ${inputOf(one)} in the step, and apply.` }));
    return [
      ...found.undo(
        formers.filter((one) => !inputOf(one)),
        others,
      ),
      ...advised,
    ];
  };
  return { ...found, settings, undo, skipped: new Set([...found.skipped, ...declared]) };
}

function liveGroup({ target_group_id, health_checks: [first = {}] }: AttachedGroup): JsonObject {
  const { http_options: http, tcp_options: tcp, interval, timeout, healthy_threshold, unhealthy_threshold } = first;
  return {
    target_group_id,
    health_check_port: http?.port ?? tcp?.port ?? 0,
    ...(http && { health_check_path: http.path }),
    ...(interval && { health_check_interval_seconds: Number.parseFloat(interval) }),
    ...(timeout && { health_check_timeout_seconds: Number.parseFloat(timeout) }),
    ...(healthy_threshold && { healthy_threshold }),
    ...(unhealthy_threshold && { unhealthy_threshold }),
  };
}

/** Refuses a new timeout or interval with which a check would outlast the next one. An undeclared value stays. */
function slowCheck(desired: JsonObject, live: Live | null): Diagnostic | null {
  const tunings = objectOf(live?.otherSettings?.['health_checks']);
  for (const group of objectsAt(desired, 'target_groups')) {
    const before = { ...USUAL_CHECK, ...objectOf(tunings[textAt(group, 'target_group_id')]) };
    const { interval, timeout } = { ...before, ...declaredTuning(group) };
    const isEdited = interval !== before['interval'] || timeout !== before['timeout'];
    if (isEdited && Number.parseFloat(String(timeout)) >= Number.parseFloat(String(interval))) {
      const detail = `A health check would have a timeout of ${timeout} and an interval of ${interval}. The interval must be longer.`;
      const hint = 'Raise health_check_interval_seconds, or lower health_check_timeout_seconds.';
      return diagnostic('INVALID_VALUE', detail, { hint });
    }
  }
  return null;
}

function listenerFlags(desired: JsonObject): Words {
  return repeated('--listener', objectsAt(desired, 'listeners'), (listener) => {
    const { name, port, target_port, protocol, subnet_id, address } = listener;
    const side =
      subnet_id === undefined
        ? { 'external-ip-version': 'ipv4', 'external-address': address }
        : { 'internal-subnet-id': subnet_id, 'internal-address': address };
    return properties({ name, port, 'target-port': target_port, protocol, ...side });
  });
}

/** An update replaces all health checks, so it sends the live `tunings` again that the step does not declare. */
function groupFlags(desired: JsonObject, tunings: JsonObject = {}): Words {
  return repeated('--target-group', objectsAt(desired, 'target_groups'), (group) => {
    const { target_group_id: groupId, health_check_port: port, health_check_path: path } = group;
    const probe =
      path === undefined
        ? { 'healthcheck-tcp-port': port }
        : { 'healthcheck-http-port': port, 'healthcheck-http-path': path };
    const tuning = Object.entries({ ...objectOf(tunings[String(groupId)]), ...declaredTuning(group) });
    const kept = Object.fromEntries(tuning.map(([key, value]) => [`healthcheck-${key.replace('_', '')}`, value]));
    return properties({ 'target-group-id': groupId, 'healthcheck-name': 'default', ...probe, ...kept });
  });
}

/** With the names and forms of the API. */
function declaredTuning(group: JsonObject): JsonObject {
  const { health_check_interval_seconds: interval, health_check_timeout_seconds: timeout } = group;
  const { healthy_threshold, unhealthy_threshold } = group;
  return {
    ...(interval !== undefined && { interval: `${interval}s` }),
    ...(timeout !== undefined && { timeout: `${timeout}s` }),
    ...(healthy_threshold !== undefined && { healthy_threshold }),
    ...(unhealthy_threshold !== undefined && { unhealthy_threshold }),
  };
}
