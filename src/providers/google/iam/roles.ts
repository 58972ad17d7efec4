// Google's roles: which exist, and which can set a policy. The table is large, so import this file lazily.
// `scripts/tables/role-tables.mjs` makes roles.json from iann0036/iam-dataset (Ian Mckay, MIT License).
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { type JsonObject, listOf } from '../../../core/values/value.ts';
import type { Answer, Reads } from '../read-kit/cached-reads.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import ROLES from './roles.json' with { type: 'json' };

/** By `<service>.<collection>` of a permission `setIamPolicy`, in lower case. */
const SETTERS: ReadonlyMap<string, string> = new Map(Object.entries(ROLES.setters));

/** The dataset lacks Google's newer basic roles. Admin has the permissions of Owner. */
const NEWER_BASIC_ROLES = ['roles/admin', 'roles/writer', 'roles/reader'];

/** By the start of a name up to its first dot, the ends of the names. */
const NAMES: ReadonlyMap<string, string> = new Map(Object.entries(ROLES.names));

export function predefinedRoles(): readonly string[] {
  const listed = [...NAMES].flatMap(([start, ends]) => ends.split(' ').map((end) => `roles/${start}${end}`));
  return [...listed, ...NEWER_BASIC_ROLES];
}

/** Whether the list has the role. Google may have added others since. */
export function isPredefinedRole(role: string): boolean {
  const [, start = '', end = ''] = /^roles\/([^.]*\.)?(.+)$/.exec(role) ?? [];
  return NEWER_BASIC_ROLES.includes(role) || NAMES.get(start)?.split(' ').includes(end) === true;
}

/** Null: the role is a custom role that can't be read. */
export type SetsPolicy = (role: string) => boolean | null;

const isCustom = (role: string) => !role.startsWith('roles/');

function readRole(role: string, reads: Reads): Promise<Answer<JsonObject>> {
  const request = CONVENTIONS.find(({ roleRead }) => roleRead !== undefined)?.roleRead?.(role);
  if (request === undefined) throw new TypeError('no service reads custom roles');
  return reads.get(request);
}

/** Null if the role can't be read. */
export async function customPermissions(role: string, reads: Reads): Promise<readonly string[] | null> {
  const answer = await readRole(role, reads);
  return answer.kind === 'ok' ? listOf(answer.value['includedPermissions']).map(String) : null;
}

/** The service and collection as permissions have them. An API's host may be longer, as `bigtableadmin` is. */
function permissionOn(resource: string): string {
  if (resource.startsWith('billingAccounts/')) return 'billing.accounts';
  const [, service = 'resourcemanager', name = resource] = /^\/\/(\w+)\.googleapis\.com\/(.+)$/.exec(resource) ?? [];
  const collection = name.split('/').at(-2)?.toLowerCase();
  const exact = `${service}.${collection}`;
  if (SETTERS.has(exact)) return exact;
  const fits = (key: string) => key.endsWith(`.${collection}`) && service.includes(key.slice(0, key.indexOf('.')));
  return [...SETTERS.keys()].find(fits) ?? exact;
}

/** The few collections without a permission of their own are taken to need the usual administrators. */
function predefinedSetters(permission: string): ReadonlySet<string> {
  const listed = SETTERS.get(permission) ?? `owner iam.securityAdmin ${permission.split('.')[0]}.admin`;
  const roles = listed.split(' ').flatMap((role) => (role === 'owner' ? [role, 'admin'] : role));
  return new Set(roles.map((role) => `roles/${role}`));
}

function hasPermission({ deleted, stage, includedPermissions }: JsonObject, permission: string): boolean {
  if (deleted === true || stage === 'DISABLED') return false;
  const spelled = listOf(includedPermissions).map((one) => String(one).replace('googleapis.com/', '').toLowerCase());
  return spelled.includes(`${permission}.setiampolicy`);
}

/**
 * Tells which roles can set the policy of `resource`. It reads the custom roles among `roles`, except those whose
 * fields are `given`.
 */
export async function policySetters(
  resource: string,
  roles: readonly string[],
  reads: Reads,
  given: ReadonlyMap<string, JsonObject> = new Map(),
): Promise<SetsPolicy> {
  const permission = permissionOn(resource);
  const predefined = predefinedSetters(permission);
  const judged = [...new Set(roles.filter(isCustom))].map(async (role) => {
    const fields = given.get(role);
    if (fields !== undefined) return [role, hasPermission(fields, permission)] as const;
    const answer = await readRole(role, reads);
    if (answer.kind === 'ok') return [role, hasPermission(answer.value, permission)] as const;
    return [role, answer.status === 404 ? false : null] as const;
  });
  const custom = new Map<string, boolean | null>(await Promise.all(judged));
  return (role) => (isCustom(role) ? (custom.get(role) ?? null) : predefined.has(role));
}

/** A warning for an authoritative step whose role does not seem to exist. `granted` has the live policy's roles. */
export async function unknownRole(role: string, granted: readonly string[], reads: Reads): Promise<Diagnostic | null> {
  if (granted.includes(role) || isPredefinedRole(role)) return null;
  const meant = [...granted, ...predefinedRoles()].find((one) => one.toLowerCase() === role.toLowerCase());
  if (meant === undefined && isCustom(role)) {
    const answer = await readRole(role, reads);
    if (answer.kind === 'ok' || answer.status !== 404) return null;
  }
  const reason = isCustom(role) ? 'does not exist' : "is not on the list of Google's roles";
  const detail = `${role} ${reason}, and nobody has it. So the step removes no grant by that name.`;
  const hint = meant === undefined ? "Check the role's name." : `Write ${meant}: the case of a role's name matters.`;
  return diagnostic('COVERS_NOTHING', detail, { hint });
}
