import { usualRole } from '../transport/service-failures.ts';
import TABLE from './roles.json' with { type: 'json' };
import { PAYLOAD_ACCESS } from './service-rules.ts';

// roles.json has the permissions that write, each with the predefined roles that carry it, the most fitting first.
// It is derived from iann0036/iam-dataset (Ian Mckay, MIT License) at 2073fa5.

interface Known {
  readonly permission: string;
  readonly roles: string;
}

/** Permissions name a collection in their own way: `cloudbuild.workerpools`, `iam.googleapis.com/oauthClients`. */
export const keyOf = (name: string) => name.replace('.googleapis.com/', '.').toLowerCase();

const KNOWN: ReadonlyMap<string, Known> = new Map(
  Object.entries<Readonly<Record<string, string>>>(TABLE).flatMap(([collection, entries]) =>
    Object.entries(entries).flatMap(([verbs, roles]) =>
      verbs.split(' ').map((verb) => [keyOf(`${collection}.${verb}`), { permission: `${collection}.${verb}`, roles }]),
    ),
  ),
);

/**
 * The permission under the name that Google's roles have. Undefined if it is not a write permission of any predefined
 * role.
 */
export function knownPermission(name: string): string | undefined {
  return KNOWN.get(keyOf(name))?.permission;
}

/** A cache, because the preflight looks this up for each pair of a grant and a permission. */
const ROLES_WITH = new Map<string, readonly string[]>();

function rolesWith(permission: string): readonly string[] {
  if (permission === PAYLOAD_ACCESS?.permission) return PAYLOAD_ACCESS.roles;
  return ROLES_WITH.getOrInsertComputed(permission, () => {
    const listed = KNOWN.get(keyOf(permission))?.roles.split(' ') ?? [];
    return [usualRole(permission) ?? [], listed.map((name) => `roles/${name}`)].flat();
  });
}

export function smallestRole(permission: string): string | null {
  return rolesWith(permission)[0] ?? null;
}

/**
 * Picks the smallest role for each permission, then drops the roles that the other picked roles cover. A single role
 * with all the permissions may be far larger.
 */
export function smallestRoles(permissions: readonly string[]): readonly string[] {
  const roles = new Set(permissions.flatMap((permission) => smallestRole(permission) ?? []));
  for (const role of roles) {
    const others = [...roles].filter((other) => other !== role);
    const given = permissions.filter((permission) => roleHas(role, permission));
    if (given.every((permission) => others.some((other) => roleHas(other, permission)))) roles.delete(role);
  }
  return [...roles];
}

export function roleHas(role: string, permission: string): boolean {
  return rolesWith(permission).includes(role);
}

/** The contents of a custom role are not known. */
export function roleMayHave(role: string, permission: string): boolean {
  return !role.startsWith('roles/') || roleHas(role, permission);
}

/** The roles that have a permission of that form. */
export function rolesWithAny(pattern: RegExp): ReadonlySet<string> {
  return new Set(
    [...KNOWN.values()].flatMap(({ permission }) => (pattern.test(permission) ? rolesWith(permission) : [])),
  );
}
