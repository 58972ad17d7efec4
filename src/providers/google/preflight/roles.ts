import { usualRole } from '../transport/failure-details.ts';
import TABLE from './roles.json' with { type: 'json' };

// roles.json has the permissions that write, each with the predefined roles that carry it, the most fitting first.

interface Known {
  readonly permission: string;
  readonly roles: string;
}

/** Permissions spell a collection in their own way: `cloudbuild.workerpools`, `iam.googleapis.com/oauthClients`. */
const keyOf = (name: string) => name.replace('.googleapis.com/', '.').toLowerCase();

const KNOWN: ReadonlyMap<string, Known> = new Map(
  Object.entries<Readonly<Record<string, string>>>(TABLE).flatMap(([collection, entries]) =>
    Object.entries(entries).flatMap(([verbs, roles]) =>
      verbs.split(' ').map((verb) => [keyOf(`${collection}.${verb}`), { permission: `${collection}.${verb}`, roles }]),
    ),
  ),
);

/** Google's spelling of a permission that writes. Undefined if no predefined role has it. */
export function knownPermission(name: string): string | undefined {
  return KNOWN.get(keyOf(name))?.permission;
}

function rolesWith(permission: string): readonly string[] {
  const listed = KNOWN.get(keyOf(permission))?.roles.split(' ') ?? [];
  return [usualRole(permission) ?? [], listed.map((name) => `roles/${name}`)].flat();
}

/** The smallest predefined role that has all the permissions, else the one for the first. */
export function smallestRole([first = '', ...others]: readonly string[]): string | null {
  const roles = rolesWith(first);
  const isBasic = (role: string) => !role.includes('.');
  return roles.find((role) => !isBasic(role) && others.every((other) => roleHas(role, other))) ?? roles[0] ?? null;
}

export function roleHas(role: string, permission: string): boolean {
  return rolesWith(permission).includes(role);
}

/** The contents of a custom role are not known. */
export function roleMayHave(role: string, permission: string): boolean {
  return !role.startsWith('roles/') || roleHas(role, permission);
}
