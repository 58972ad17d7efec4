// Who can reach a resource, as far as its fields tell.
import { isJsonObject, type Json, type JsonObject, objectOf } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';
import { valueText } from './values.ts';

/** Escaped. */
export interface Grant {
  readonly member: string;
  readonly role: string;
  /** The resource, and the condition if there is one. */
  readonly place: string;
}

const ACCESS_LISTS = ['access', 'acl', 'defaultObjectAcl'];
const MEMBER_FIELDS = ['member', 'entity', 'iamMember', 'userByEmail', 'groupByEmail', 'specialGroup', 'domain'];

/** The grant that the resource is, or those in its access lists. */
export function grantsIn(fields: JsonObject, subject: string): readonly Grant[] {
  const listed = ACCESS_LISTS.flatMap((field) => fields[field] ?? []).map(objectOf);
  return [fields, ...listed].flatMap((item) => {
    const { role, resource, condition = null } = item;
    const member = MEMBER_FIELDS.map((field) => item[field]).find((value) => typeof value === 'string');
    if (typeof role !== 'string' || member === undefined) return [];
    const on = typeof resource === 'string' ? escapeText(resource) : subject;
    const place = condition === null ? on : `${on} when ${valueText(objectOf(condition)['expression'] ?? condition)}`;
    return { member: escapeText(member), role: escapeText(role), place };
  });
}

export function isPublic({ member }: Grant): boolean {
  return member === 'allUsers' || member === 'allAuthenticatedUsers';
}

const ANY_ADDRESS = ['0.0.0.0/0', '::/0', '0::0/0'];

/** The end of a field's path, and the values that open the resource to the internet. */
const OPENINGS: readonly (readonly [ending: string, values: readonly Json[]])[] = [
  ['.sourceRanges', ANY_ADDRESS],
  ['.srcIpRanges', ANY_ADDRESS],
  ['.authorizedNetworks.value', ANY_ADDRESS],
  ['.cidrBlocks.cidrBlock', ANY_ADDRESS],
  ['.rules.cidr', ANY_ADDRESS],
  ['.rules.cidrs', ANY_ADDRESS],
  ['.invokerIamDisabled', [true]],
  ['.ipConfiguration.ipv4Enabled', [true]],
  ['.predefinedAcl', ['publicRead', 'publicReadWrite', 'authenticatedRead']],
  ['.predefinedDefaultObjectAcl', ['publicRead', 'authenticatedRead']],
];
const EXTERNAL_ADDRESSES = ['.networkInterfaces.accessConfigs', '.nat', '.address_id'];
/** A rule that is open already lets more in when these change. */
const PORT_FIELDS = ['allowed', 'layer4Configs', 'protocol', 'port', 'from_port', 'to_port'];

/** A line for each way in that `after` has and `before` has not. */
export function newOpenings(before: JsonObject, after: JsonObject): readonly string[] {
  const known = new Set(openings(before, '', before));
  const opened = [...new Set(openings(after, '', after))].filter((text) => !known.has(text));
  const isLifted = prevention(before) === 'enforced' && (prevention(after) ?? 'enforced') !== 'enforced';
  return isLifted ? [...opened, 'publicAccessPrevention is no longer enforced'] : opened;
}

function prevention(fields: JsonObject): Json | undefined {
  return objectOf(fields['iamConfiguration'])['publicAccessPrevention'];
}

function openings(value: Json, path: string, holder: JsonObject): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item: Json) => openings(item, path, holder));
  if (value && EXTERNAL_ADDRESSES.some((ending) => path.endsWith(ending))) return ['it has an external address'];
  if (isJsonObject(value)) {
    if (letsNothingIn(value)) return [];
    return Object.entries(value).flatMap(([field, item]) => openings(item, `${path}.${field}`, value));
  }
  if (!OPENINGS.some(([ending, values]) => values.includes(value) && path.endsWith(ending))) return [];
  const ports = PORT_FIELDS.flatMap((field) => (holder[field] == null ? [] : `${field} ${valueText(holder[field])}`));
  return [[`${escapeText(path.slice(1))} ${valueText(value)}`, ...ports].join(', ')];
}

function letsNothingIn({ direction, action, denied, disabled }: JsonObject): boolean {
  const denies = (Array.isArray(denied) && denied.length > 0) || action === 'deny' || action === 'goto_next';
  return denies || disabled === true || direction === 'EGRESS' || direction === 'egress';
}
