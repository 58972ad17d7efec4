// The inputs for what a node group gives each of its nodes, beyond their size, and the settings that no input has.

import * as z from 'zod/mini';
import { sshKeyMarks } from '../../../core/secrets/ssh-keys.ts';
import { valueAt } from '../../../core/value-paths.ts';
import {
  isUnknown,
  type Json,
  type JsonObject,
  listAt,
  mapAt,
  mapMembers,
  objectOf,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { choiceField, type InputPath, mapField, problem, type Reading, scalar, textField } from '../../kit/inputs.ts';
import { added } from '../define-kind.ts';
import type { Field, WatchedSettings, Words } from '../kind-types.ts';
import { listArgument, pairsArgument } from '../yc/flag-values.ts';
import { freeText, listOf, word } from '../yc/response-schemas.ts';
import type { Update } from './change-modes.ts';
import { objectsAt, setField, sorted } from './fields.ts';
import { bareSshKey, matches, quoted, sshKeyRule, sshLoginOf, usernameRule } from './formats.ts';
import { clearedTo, staysOpen } from './if-removed.ts';
import { settingAt } from './watched-settings.ts';

const NAME = '[a-zA-Z0-9](?:[\\w.-]{0,61}[a-zA-Z0-9])?';
const KEY = `(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?${NAME}`;
const LABEL = new RegExp(`^${KEY}=(?:${NAME})?$`);
const EFFECTS: Readonly<Record<string, string>> = {
  NO_SCHEDULE: 'NoSchedule',
  PREFER_NO_SCHEDULE: 'PreferNoSchedule',
  NO_EXECUTE: 'NoExecute',
};

const taintRule = matches(
  new RegExp(`^${KEY}=(?:${NAME})?:(?:${Object.values(EFFECTS).join('|')})$`),
  '%s is not a taint such as dedicated=db:NoSchedule. The effect may also be PreferNoSchedule or NoExecute.',
  /[\w./=:-]/,
);
const sysctlRule = matches(
  /^(?=.{1,253}$)([a-z0-9]([-_a-z0-9]*[a-z0-9])?\.)*([a-z0-9][-_a-z0-9]*)?[a-z0-9*]$/,
  '%s is not a kernel parameter such as net.core.somaxconn or kernel.msg*.',
  /[-_a-z0-9.*]/,
);
const nodeNameRule = matches(
  /^(?=.{1,128}$)[\w.{}-]*\{instance[\w.]+\}[\w.{}-]*$/,
  '%s is not a template of names such as node-{instance.short_id}.',
  /[\w.{}-]/,
);

function readNodeLabels(given: ValueObject, path: InputPath): Reading {
  const problems = Object.entries(given)
    .filter(([key, value]) => !LABEL.test(`${key}=${isUnknown(value) ? '' : (scalar(value) ?? '?')}`))
    .map(([key]) =>
      problem(
        [...path, key],
        `${quoted(key)} is no label of Kubernetes. Its name and value have at most 63 letters, digits, "-", "_" and ".", and the name may follow a domain and "/".`,
      ),
    );
  return { value: mapMembers(given, (value) => (isUnknown(value) ? value : scalar(value))), problems };
}

function listInput(key: string, rule: (text: string) => string | null, change: Field['change']): Field {
  return {
    input: setField(textField(key, { rule }), { min: 0, max: 100 }),
    change,
    flag: (list, desired) => (list === '' ? [] : [`--${key.replaceAll('_', '-')}`, listArgument(listAt(desired, key))]),
  };
}

function labelFlag(flag: string, labels: readonly (readonly [string, unknown])[]): Words {
  return labels.length === 0 ? [] : [flag, pairsArgument(labels)];
}

function keyFlags({ ssh_username: user, ssh_public_key: key }: JsonObject): Words {
  return ['--metadata', pairsArgument([['ssh-keys', `${user}:${key}`]])];
}

const FIELDS: readonly Field[] = [
  {
    input: mapField('node_labels', readNodeLabels),
    change: 'in place',
    flag: (_, desired) => labelFlag('--node-labels', Object.entries(mapAt(desired, 'node_labels'))),
    updateFlag: () => [],
    ifRemoved: clearedTo({}),
  },
  { ...listInput('node_taints', taintRule, 'in place'), updateFlag: '--node-taints', ifRemoved: clearedTo([]) },
  listInput('allowed_unsafe_sysctls', sysctlRule, 'replace'),
  {
    input: textField('node_name', { rule: nodeNameRule }),
    change: 'in place',
    flag: '--node-name',
    ifRemoved: staysOpen('unsendable', ''),
  },
  {
    input: choiceField('network_acceleration_type', ['standard', 'software-accelerated'], {
      normalize: (type) => type.toLowerCase().replace('_', '-'),
    }),
    change: 'in place',
    usual: 'standard',
    flag: '--network-acceleration-type',
    ifRemoved: clearedTo('standard'),
  },
  { input: textField('ssh_username', { rule: usernameRule }), change: 'in place', ifRemoved: staysOpen('login', '') },
  {
    input: textField('ssh_public_key', { rule: sshKeyRule, normalize: (key) => bareSshKey(key) ?? key }),
    change: 'in place',
    flag: (_, desired) => keyFlags(desired),
    updateFlag: () => [],
    ifRemoved: staysOpen('login', ''),
  },
];

export const NODE_FIELDS = FIELDS.map(added);

/** `update` would replace all metadata, and has no documented way to remove the last label. */
export function nodeCommands(start: Words, { id, desired, changed, actual }: Update): readonly Words[] {
  const command = (verb: string, flags: Words) => (flags.length === 0 ? [] : [[...start, verb, '--id', id, ...flags]]);
  const live = mapAt(actual, 'node_labels');
  const wanted = 'node_labels' in changed ? mapAt(changed, 'node_labels') : live;
  const added = Object.entries(wanted).filter(([key, value]) => live[key] !== value);
  const removed = Object.keys(live).filter((key) => !(key in wanted));
  return [
    ...command('add-node-labels', labelFlag('--labels', added)),
    ...command('remove-node-labels', removed.length === 0 ? [] : ['--labels', listArgument(removed)]),
    ...command('add-metadata', 'ssh_username' in changed || 'ssh_public_key' in changed ? keyFlags(desired) : []),
  ];
}

const texts = z._default(z.record(z.string(), z.string()), {});

export const nodesRow = {
  node_labels: texts,
  node_taints: listOf(z.object({ key: freeText, value: freeText, effect: z._default(word, '') })),
  allowed_unsafe_sysctls: listOf(z.string()),
};

export const nodeTemplateRow = {
  name: freeText,
  network_settings: z.optional(z.object({ type: z.optional(word) })),
  metadata: texts,
};

export function liveNodes(
  group: z.infer<z.ZodMiniObject<typeof nodesRow>>,
  template: z.infer<z.ZodMiniObject<typeof nodeTemplateRow>>,
): JsonObject {
  return {
    node_labels: group.node_labels,
    node_taints: sorted(
      group.node_taints.map(({ key, value, effect }) => `${key}=${value}:${EFFECTS[effect] ?? effect}`),
    ),
    allowed_unsafe_sysctls: sorted(group.allowed_unsafe_sysctls),
    node_name: template.name,
    network_acceleration_type: (template.network_settings?.type ?? 'standard').toLowerCase().replace('_', '-'),
    ...liveKey(textAt(template.metadata, 'ssh-keys').trim()),
  };
}

/** No other item of the metadata becomes a field, because it may be a secret. */
function liveKey(keys: string): JsonObject {
  const login = sshLoginOf(keys);
  if (login !== null) return { ssh_username: login.user, ssh_public_key: login.key };
  return { ssh_username: '', ssh_public_key: keys === '' ? '' : `(${keys.split('\n').length} other keys)` };
}

export const WATCHED_SETTINGS: WatchedSettings = {
  gpus: settingAt('node_template.resources_spec.gpus'),
  machine_labels: settingAt('node_template.labels'),
  network_acceleration: settingAt('node_template.network_settings.type', 'STANDARD'),
  placement_policy: settingAt('node_template.placement_policy'),
  ipv6_address: (row) => addressModeOf(nodeInterfaces(row)[0]?.['primary_v6_address_spec']),
  dns_records: (row) =>
    ['v4', 'v6'].flatMap(
      (version) => valueAt(nodeInterfaces(row)[0] ?? {}, `primary_${version}_address_spec.dns_record_specs`) ?? [],
    ),
  further_interfaces: (row) => nodeInterfaces(row).slice(1),
  other_ssh_keys: (row) => {
    const item = String(valueAt(row, 'node_template.metadata.ssh-keys') ?? '');
    return sshLoginOf(item) === null ? sshKeyMarks(item).toSorted() : null;
  },
};

function nodeInterfaces(group: JsonObject): readonly JsonObject[] {
  return objectsAt(objectOf(group['node_template']), 'network_interface_specs');
}

/** In the words of `--network-interface`. */
function addressModeOf(spec: Json | undefined): string | null {
  if (spec === undefined) return null;
  return 'one_to_one_nat_spec' in objectOf(spec) ? 'nat' : 'auto';
}
