import { ApiError, errorInfo } from './wire/errors.ts';
import type { Call } from './wire/route.ts';
import type { Project } from './world/state.ts';
import type { World } from './world/world.ts';

export type Caller = Pick<Call, 'world' | 'principal'>;

/** Whether the caller holds the permission on an existing resource. The nearest grant in its lineage counts. */
export function holds(caller: Caller, resource: string, permission: string): boolean {
  if (isHidden(caller, resource)) return false;
  const granted = permissionsOn(caller, resource);
  if (granted === '*') return true;
  return granted.some((entry) =>
    entry.endsWith('*') ? permission.startsWith(entry.slice(0, -1)) : entry === permission,
  );
}

function permissionsOn({ world, principal }: Caller, resource: string): readonly string[] | '*' {
  for (const name of world.lineage(resource)) {
    for (const spelling of spellings(world, name)) {
      const granted = principal.resources?.[spelling];
      if (granted !== undefined) return granted;
    }
  }
  return principal.permissions;
}

export function isHidden({ world, principal }: Caller, resource: string): boolean {
  return spellings(world, resource).some((name) => principal.hidden?.includes(name) === true);
}

/** A project has two names: its number and its id. */
function spellings(world: World, resource: string): readonly string[] {
  const project = world.projectNamed(resource);
  return project === undefined ? [resource] : [project.name, `projects/${project.projectId}`];
}

/** The 403 for "no such resource" and for "not yours": one text for both, so that ids cannot be probed. */
export function denied(call: Call, resource: string, permission: string): ApiError {
  if (call.api.service !== 'cloudresourcemanager' || call.api.version === 'v1') {
    return new ApiError('PERMISSION_DENIED', 'The caller does not have permission');
  }
  const domain = 'cloudresourcemanager.googleapis.com';
  return new ApiError(
    'PERMISSION_DENIED',
    `Permission '${permission}' denied on resource '//${domain}/${resource}' (or it may not exist).`,
    [errorInfo('IAM_PERMISSION_DENIED', domain, { permission, resource })],
  );
}

/** Throws a 403 unless the resource exists and the caller holds the permission. */
export function requirePermission(call: Call, name: string, permission: string): void {
  if (!call.world.exists(name) || !holds(call, name, permission)) throw denied(call, name, permission);
}

/** Like `requirePermission`, and returns the resource's entry in its table. */
export function requireEntry<T>(call: Call, table: Readonly<Record<string, T>>, name: string, permission: string): T {
  const entry = table[call.world.canonicalName(name)];
  if (entry === undefined || !holds(call, name, permission)) throw denied(call, name, permission);
  return entry;
}

/** `verb` ends the permission: `get` needs `resourcemanager.projects.get`. */
export function requireProject(call: Call, verb: string, name = call.name): Project {
  return requireEntry(call, call.world.state.projects, name, `resourcemanager.projects.${verb}`);
}
