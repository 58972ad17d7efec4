// A bucket's ACL. The inputs `acl` and `grants` are two forms of this one list, and a read fills both.
//
// | a step's entry                          | rows of the ACL |
// | { service_account_id, access: 'read' }  | READ            |
// | { service_account_id, access: 'write' } | READ and WRITE  |
//
// A live entry may also have another `access`, or a public `group`. No step can declare those.

import * as z from 'zod/mini';
import type { FieldGrant } from '../../../core/changes/field-dangers.ts';
import { distinctBy } from '../../../core/distinct.ts';
import type { ResourceTraits } from '../../../core/steps/action-spec.ts';
import type { Access } from '../../../core/steps/member-access.ts';
import {
  canonicalJson,
  display,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
  omit,
  textAt,
  type Value,
} from '../../../core/values/value.ts';
import { accepted, choiceField, type InputPath, listField, type Reading, rejected } from '../../kit/inputs.ts';
import { isEverybody } from '../grants.ts';
import type { Field, Words } from '../kind-types.ts';
import { properties, repeated } from '../yc/flag-values.ts';
import { freeText, word } from '../yc/response-schemas.ts';
import { itemNaming, sorted } from './fields.ts';

export const aclRow = z.object({ grant_type: word, permission: word, grantee_id: freeText });
export type AclRow = z.infer<typeof aclRow>;

const MAX_ROWS = 100;
const [READ, WRITE] = ['PERMISSION_READ', 'PERMISSION_WRITE'];
const ACCOUNT = 'GRANT_TYPE_ACCOUNT';
const WRITE_ONLY = 'write-only';

/** The public groups, as the subjects of grants. */
const SUBJECTS: Readonly<Record<string, string>> = {
  'all-users': 'system:allUsers',
  'all-authenticated-users': 'system:allAuthenticatedUsers',
};

export const PREDEFINED_ACLS: ReadonlyMap<string, readonly JsonObject[]> = new Map([
  ['private', []],
  ['public-read', [{ group: 'all-users', access: 'read' }]],
  ['public-read-write', [{ group: 'all-users', access: 'write' }]],
  ['authenticated-read', [{ group: 'all-authenticated-users', access: 'read' }]],
]);
/** Live ACLs that are none of the predefined ones. `acl` takes neither. */
const CUSTOM_ACL = 'custom';
export const CUSTOM_PUBLIC_ACL = 'custom-public';
export const CUSTOM_ACLS = [CUSTOM_ACL, CUSTOM_PUBLIC_ACL];

const ENTRY = itemNaming('grants', 'service_account', [choiceField('access', ['read', 'write'], { required: true })]);

export const GRANTS: Field = {
  input: listField(ENTRY, { min: 0, max: MAX_ROWS }, readEntries),
  change: 'in place',
  isSetAfterCreate: true,
  keyedBy: 'service_account_id',
  updateFlag: (_, changed) => grantFlags(changed['grants']),
  asDeclared: (live, declared) =>
    Array.isArray(declared) && jsonEquals(rowsOf(live), rowsOf(declared)) ? declared : live,
};

function readEntries(entries: readonly Value[], path: InputPath): Reading {
  const shown = entries.map((entry) => objectOf(display(entry)));
  const accounts = shown.map((entry) => canonicalJson(omit(entry, ['access'])));
  const twice = accounts.findIndex((account, at) => accounts.indexOf(account) < at);
  if (twice >= 0) return rejected([...path, String(twice)], 'This account stands twice. "write" includes "read".');
  const rows = shown.flatMap(permissionsOf).length;
  if (rows > MAX_ROWS)
    return rejected(path, `A bucket takes ${MAX_ROWS} grants, and these are ${rows}: each "write" counts twice.`);
  return accepted(sorted(entries));
}

const entriesIn = (list: Json | undefined) => listOf(list).map(objectOf);

function permissionsOf(entry: JsonObject): readonly string[] {
  const access = textAt(entry, 'access');
  if (access === WRITE_ONLY) return ['write'];
  return access === 'write' ? ['read', 'write'] : [access];
}

/** In the words of `--grants`, each once. */
function rowsOf(entries: Json | undefined): readonly string[] {
  const rows = entriesIn(entries).flatMap((entry) =>
    permissionsOf(entry).map((permission) =>
      properties({
        'grant-type': `grant-type-${entry['group'] ?? 'account'}`,
        'grantee-id': entry['service_account_id'],
        permission: `permission-${permission}`,
      }),
    ),
  );
  return [...new Set(rows)].sort();
}

/** `--grants` has no empty form. */
function grantFlags(entries: Json | undefined): Words {
  // Only a plan has a string here: the placeholder of an unknown list.
  if (typeof entries === 'string') return ['--grants', entries];
  const rows = rowsOf(entries);
  return rows.length === 0 ? ['--acl', 'private'] : repeated('--grants', rows, String);
}

/** The remedy for a command without effect. No document says that `--acl` empties the list. */
export function ifGrantsStay(sent: Words): string {
  return sent.includes('--acl') ? " If the bucket's old grants stay, remove them in the console." : '';
}

/** The live values of both inputs. */
export function liveAcl(rows: readonly AclRow[]): { readonly acl: string; readonly grants: readonly JsonObject[] } {
  const entries = rows.map((row) => entryOf(row, rows));
  const grants = sorted(distinctBy(entries, canonicalJson));
  return { acl: aclNameOf(grants), grants };
}

export function aclNameOf(grants: Json): string {
  const [name] = [...PREDEFINED_ACLS].find(([, known]) => jsonEquals(known, grants)) ?? [];
  const isPublic = entriesIn(grants).some((entry) => textAt(entry, 'group').startsWith('all-'));
  return name ?? (isPublic ? CUSTOM_PUBLIC_ACL : CUSTOM_ACL);
}

/** A grantee's READ and WRITE give the same entry. */
function entryOf({ grant_type, grantee_id, permission }: AclRow, all: readonly AclRow[]): JsonObject {
  const grantee = grant_type === ACCOUNT ? { service_account_id: grantee_id } : { group: inFlag(grant_type) };
  if (permission !== READ && permission !== WRITE) return { access: inFlag(permission), ...grantee };
  const has = (wanted: string) =>
    all.some((one) => one.grant_type === grant_type && one.grantee_id === grantee_id && one.permission === wanted);
  if (!has(READ)) return { access: WRITE_ONLY, ...grantee };
  return { access: has(WRITE) ? 'write' : 'read', ...grantee };
}

function inFlag(constant: string): string {
  return constant
    .replace(/^(GRANT_TYPE|PERMISSION)_/, '')
    .toLowerCase()
    .replaceAll('_', '-');
}

/** Whether only `grants` tells who is in the ACL of these live fields. */
export function hasCustomAcl(fields: JsonObject): boolean {
  return CUSTOM_ACLS.includes(textAt(fields, 'acl'));
}

export function areDeclarable(grants: Json): boolean {
  return GRANTS.input.read(grants, []).problems.length === 0;
}

/** The live fields with only one form of the ACL. A list without some of its entries would revoke those. */
export function withOneAclForm(fields: JsonObject): JsonObject {
  return omit(fields, [hasCustomAcl(fields) && areDeclarable(fields['grants'] ?? null) ? 'acl' : 'grants']);
}

/** The ACL has bare ids, so a user or a group of users looks like a service account. */
export function granteeOf(entry: Json): string {
  const { group, service_account_id: id } = objectOf(entry);
  return group === undefined ? `serviceAccount:${id}` : (SUBJECTS[String(group)] ?? String(group));
}

function otherGrantees({ service_account_id: id }: JsonObject): readonly string[] {
  return id === undefined ? [] : ['userAccount', 'federatedUser', 'group'].map((type) => `${type}:${id}`);
}

/** One role for each permission, so that `write` in place of `read` loses nothing. */
export function rolesInAcl(fields: JsonObject): readonly FieldGrant[] {
  return entriesIn(fields['grants'])
    .filter((entry) => 'access' in entry)
    .flatMap((entry) => {
      const member = granteeOf(entry);
      const grant = {
        member,
        otherMembers: otherGrantees(entry),
        resource: null,
        condition: null,
        isPublic: isEverybody(member),
      };
      return permissionsOf(entry).map((role) => ({ ...grant, role, isOutsideIam: true }));
    });
}

function accessIn(fields: JsonObject): readonly Access[] {
  return entriesIn(fields['grants']).map((entry) => ({
    member: granteeOf(entry),
    otherMembers: otherGrantees(entry),
    sort: 'group' in entry ? 'public' : 'account',
    role: textAt(entry, 'access'),
    resource: textAt(fields, 'name'),
    urn: null,
  }));
}

/** No grant step can declare an entry, so an unknown one is in nobody's way. */
export const ACL_TRAITS: Pick<ResourceTraits, 'accessIn' | 'accessList'> = {
  accessIn,
  accessList: { field: 'grants', lateAccessIn: () => [], isShared: () => false },
};
