// Says in our own words why the cloud refused a write, and which input that concerns. The cloud's text only chooses
// among these words: it may hold a secret, so no part of it is shown.

import type { Declaration } from '../../../core/steps/action-spec.ts';
import { textsIn } from '../../../core/value-paths.ts';
import { displayObject, mapAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import { kindOf } from '../actions.ts';
import { fieldKey } from '../define-kind.ts';
import { isId } from '../inputs/formats.ts';
import type { Field, KindDefinition, Words } from '../kind-types.ts';
import { getWords, operationsWords } from './commands.ts';
import { SEE_LOG, type YcFailure } from './errors.ts';

export interface RefusedWrite {
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  /** The resource's id; null for a create. */
  readonly id: string | null;
}

interface Cause {
  readonly detail: string;
  readonly hint?: string | undefined;
  /** The keys of the fields that it may concern. A kind has only some of them. */
  readonly fields?: readonly string[];
  /** A command that only reads, and shows more. Null if the write lacks what it needs. */
  readonly look?: (write: RefusedWrite) => Words | null;
}

const ZONES = ['zone_id', 'hosts', 'master_locations', 'locations'];
const SIZE = 'Choose a size that the platform offers.';
const HIGHER_QUOTA = 'Lower that, delete unused resources, or ask for a higher quota in the console.';

const about = (id: string | null, command: string) => (id !== null && isId(id) ? [...command.split(' '), id] : null);

/** The refusals in Yandex's troubleshooting pages and in public logs. The first match wins. */
const CAUSES: readonly (readonly [text: RegExp, cause: Cause])[] = [
  [
    /not enough resources/i,
    {
      detail: 'the zone has no room for this now',
      fields: ['zone_id', 'preemptible'],
      hint: 'Try again later, or choose another zone or a smaller size.',
    },
  ],
  [/limit on .{0,40}\bcores/i, { detail: 'the quota of cores is used up', fields: ['cores'], hint: HIGHER_QUOTA }],
  [
    /limit on .{0,40}\bmemory/i,
    { detail: 'the quota of memory is used up', fields: ['memory_gib'], hint: HIGHER_QUOTA },
  ],
  [
    /limit on total size of .{0,40}disks/i,
    { detail: 'the quota of disk space is used up', fields: ['size_gib', 'disk_size_gib'], hint: HIGHER_QUOTA },
  ],
  [/platform "[^"]*" not found/i, { detail: 'the cloud has no such platform', fields: ['platform_id'] }],
  [
    /core fraction is not available/i,
    { detail: 'the platform lacks this core fraction', fields: ['core_fraction'], hint: SIZE },
  ],
  [
    /number of cores is not available/i,
    { detail: 'the platform lacks this number of cores', fields: ['cores'], hint: SIZE },
  ],
  [
    /memory size is not available/i,
    { detail: 'the platform lacks this size of memory', fields: ['memory_gib'], hint: SIZE },
  ],
  [
    /not enough permissions to use image/i,
    {
      detail: 'the service account may not pull the image',
      fields: ['image', 'service_account_id'],
      hint: 'Grant it cloud-registry.artifacts.puller. A new grant may take a minute.',
    },
  ],
  [
    /\bimage (with \w+ )?\S+ not found/i,
    { detail: 'the image does not exist', fields: ['image', 'image_id', 'image_family', 'image_folder_id'] },
  ],
  [
    /service account (\S+ )?is not available/i,
    {
      detail: 'the service account does not exist, or the profile may not use it',
      fields: ['service_account_id', 'node_service_account_id'],
      hint: "Grant the profile's account iam.serviceAccounts.user on it.",
    },
  ],
  [
    /conn_limit is too high/i,
    {
      detail: "the users' connections add up to more than the cluster's max_connections",
      fields: ['conn_limit', 'postgresql_config', 'resource_preset_id'],
      hint: "Lower a user's conn_limit, or raise max_connections.",
    },
  ],
  [
    /resource[ _]preset.{0,60} (not available|not found)/i,
    {
      detail: 'the cloud does not offer this class of hosts here',
      fields: ['resource_preset_id'],
      look: () => ['managed-postgresql', 'resource-preset', 'list'],
    },
  ],
  [
    /illegal argument zone_id|unknown zone id/i,
    { detail: 'the zone is unknown or closed', fields: ZONES, look: () => ['compute', 'zone', 'list'] },
  ],
  [
    /CIDRs can ?not overlap/i,
    {
      detail: 'the range overlaps another subnet of the network',
      fields: ['ipv4_cidr', 'cluster_ipv4_range', 'service_ipv4_range'],
      look: ({ desired }) => about(textAt(desired, 'network_id'), 'vpc network list-subnets'),
    },
  ],
  [
    /network \S+ is not empty/i,
    {
      detail: 'the network still has subnets, route tables or security groups',
      hint: 'Delete those first.',
      look: ({ id }) => about(id, 'vpc network list-subnets'),
    },
  ],
  [
    /has allocated internal addresses/i,
    {
      detail: 'a resource still has an address in the subnet',
      hint: 'Delete or move that resource first.',
      look: ({ id }) => about(id, 'vpc subnet list-used-addresses'),
    },
  ],
  [
    /address in use/i,
    { detail: 'another resource has the address', fields: ['address_id', 'ipv4_address', 'listeners'] },
  ],
  [
    /\bdomain \S+ (is )?already/i,
    { detail: 'another gateway has the domain', fields: ['domains'], hint: 'Detach it from that gateway first.' },
  ],
  [
    /deletion.protection/i,
    {
      detail: 'a deletion protection is on',
      fields: ['deletion_protection'],
      hint: 'Set deletion_protection: false first, and apply that.',
    },
  ],
  [
    /conflicting operation/i,
    { detail: 'another operation is under way', hint: 'Wait until it has ended.', look: history },
  ],
];

/** The failure with a more exact detail and hint, and a command that shows more. `isExplained` is false if it is as it was. */
export interface YcRefusal extends YcFailure {
  readonly isExplained: boolean;
  readonly look: Words | null;
}

/** `text` is what `yc` printed, or the error of an operation. */
export function refusalOf(failure: YcFailure, text: string, write: RefusedWrite): YcRefusal {
  const cause = failure.code === 'AUTHENTICATION' ? null : causeOf(failure, messageIn(text), write);
  if (cause === null) return { ...failure, isExplained: false, look: history(write) };
  const inputs = inputsAmong(cause.fields ?? [], write).map((key) => `"${key}"`);
  const { hint: usual, ...rest } = failure;
  const hint = cause.hint ?? (usual === SEE_LOG ? undefined : usual);
  return {
    ...rest,
    detail: `${cause.detail}${inputs.length === 0 ? '' : `; see ${inputs.join(', ')}`}.`,
    ...(hint !== undefined && { hint }),
    isExplained: true,
    look: cause.look?.(write) ?? null,
  };
}

const LONGEST_MESSAGE = 4096;

/** Without the notices before it, and the ids of the trace after it. */
function messageIn(text: string): string {
  const [message = ''] = text.slice(Math.max(0, text.indexOf('ERROR: '))).split('\n\n', 1);
  return message.slice(0, LONGEST_MESSAGE);
}

function causeOf(failure: YcFailure, text: string, write: RefusedWrite): Cause | null {
  const definition = kindOf(write.declaration.action.resourceType);
  const [, known] = CAUSES.find(([pattern]) => pattern.test(text)) ?? [];
  if (known !== undefined) return known;
  if (failure.status === 'ALREADY_EXISTS' && definition.child === undefined)
    return { detail: `the name is taken in ${definition.naming.uniqueIn ?? 'the folder'}`, fields: ['name'] };
  if (failure.status === 'NOT_FOUND') return missingDependency(definition, text, write);
  if (failure.status === 'INVALID_ARGUMENT') return invalidField(definition, text);
  if (failure.status !== 'PERMISSION_DENIED') return null;
  const folderId = textAt(write.declaration.options, 'folder_id');
  const look = () => about(folderId, 'resource-manager folder list-access-bindings');
  const accounts = actingAccounts(definition, write);
  if (accounts.length > 0)
    return {
      detail: "the step's service account or the profile lacks a role",
      fields: accounts,
      hint: 'A new grant can take a minute to take effect. If none is new, check the roles of both.',
      look,
    };
  return {
    detail: failure.detail.replace(/\.$/, ''),
    hint: "The profile's account needs a role for this service, and for each resource that the step names.",
    look,
  };
}

/** The fields with the accounts whose roles the cloud may check in this write. A machine needs its roles only later. */
function actingAccounts(
  { child, isMachine, dependencies }: KindDefinition,
  { desired }: RefusedWrite,
): readonly string[] {
  if (child !== undefined || isMachine) return [];
  return dependencies.flatMap(({ kind, field }) => (kind.isAccount && textAt(desired, field) !== '' ? field : []));
}

function missingDependency({ fields }: KindDefinition, text: string, { desired }: RefusedWrite): Cause | null {
  const named = text.split(/\W+/).filter((word) => word.length === ID_LENGTH);
  for (const field of fields) {
    const id = textsIn(displayObject(desired)[fieldKey(field)] ?? null).find((one) => named.includes(one));
    if (id === undefined) continue;
    const kind = field.needs?.kind;
    return {
      detail: `the ${kind?.noun ?? 'resource'} that it names does not exist`,
      fields: [fieldKey(field)],
      look: () => (kind === undefined ? null : getWords(kind, id)),
    };
  }
  return null;
}

const ID_LENGTH = 20;
/** Compute writes a field's path as `BootDiskSpec: Size: `, and other services as `master_spec.version: `. */
const PATH = /validation error:\s*((?:[\w.[\]]+: )+)/i;
/** The API's names for fields whose inputs have another one, besides a unit. */
const INPUT_NAMES: Readonly<Record<string, string>> = {
  host_specs: 'hosts',
  listener_specs: 'listeners',
  rule_specs: 'rules',
  secondary_disk_specs: 'secondary_disks',
  secrets: 'lockbox_variables',
  type_id: 'type',
  v4_cidr_blocks: 'ipv4_cidr',
};

/** The outermost part of the path that an input stands for. */
function invalidField({ fields }: KindDefinition, text: string): Cause | null {
  const names = (PATH.exec(text)?.[1] ?? '')
    .split(/\W+/)
    .map((name) => name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase())
    .map((name) => (Object.hasOwn(INPUT_NAMES, name) ? INPUT_NAMES[name] : name));
  const withoutUnit = (key: string) => key.replace(/_(gib|mib|kib|seconds|hours)$/, '');
  const [key] = names.flatMap((name) => fields.map(fieldKey).filter((one) => withoutUnit(one) === name));
  return key === undefined ? null : { detail: 'Yandex Cloud refused a value as invalid', fields: [key], hint: SEE_LOG };
}

/** The inputs of the step that give these fields. */
function inputsAmong(keys: readonly string[], { declaration, desired }: RefusedWrite): readonly string[] {
  const bySteps = mapAt(declaration.options, 'dependencies');
  const inputOf = (field: Field) => (fieldKey(field) in bySteps ? field.input.key : fieldKey(field));
  const own = kindOf(declaration.action.resourceType).fields.filter((field) => keys.includes(fieldKey(field)));
  const declared = own.filter((field) => fieldKey(field) in desired);
  return (declared.length > 0 ? declared : own).map(inputOf);
}

/** The resource's operations, each with its error. */
function history({ declaration, id }: RefusedWrite): Words | null {
  const definition = kindOf(declaration.action.resourceType);
  const { child } = definition;
  const { lacksOperations } = definition.requests;
  const hasOperations = child === undefined && !lacksOperations && definition.naming.asId === undefined;
  return hasOperations && id !== null && isId(id) ? operationsWords(definition, id) : null;
}
