import { isList, ownEntry } from '../json.ts';
import { isLagging, LAG } from './realistic/delays.ts';
import { ApiError, errorInfo, invalidArgument } from './wire/errors.ts';
import type { Call } from './wire/route.ts';
import type { Binding, Project } from './world/state.ts';
import type { World } from './world/world.ts';

export type Caller = Pick<Call, 'world' | 'principal'>;

/** The permissions of the roles that the emulator knows, for a caller whom an IAM policy names. */
const ROLES: Readonly<Record<string, RegExp>> = {
  'roles/owner':
    /^(?!billing\.|orgpolicy\.polic\w+\.(create|update|delete)|resourcemanager\.(folders\.|organizations\.|projects\.create$))/,
  'roles/viewer':
    /^(?!billing\.|resourcemanager\.(folders|organizations)\.|storage\.objects\.|(pubsub|storage)\.\w+\.getIamPolicy).*\.(get|list|search)\w*$/,
  'roles/serviceusage.serviceUsageConsumer': /^serviceusage\.\w+\.(get|list|use)$/,
  'roles/resourcemanager.folderAdmin': /^resourcemanager\.(folders\.|projects\.(get|list|move|[gs]etIamPolicy)$)/,
  'roles/resourcemanager.folderEditor': /^resourcemanager\.folders\.(get|list|update|delete|undelete|getIamPolicy)$/,
  'roles/resourcemanager.folderCreator': /^resourcemanager\.folders\.(create|get|list)$/,
  'roles/resourcemanager.projectCreator': /^resourcemanager\.(projects\.create|organizations\.get)$/,
  'roles/resourcemanager.tagUser':
    /^resourcemanager\.(tagValueBindings\.|tagBindings\.|tag(Key|Value)s\.(get|list)$)|TagBinding$/,
  'roles/iam.serviceAccountUser': /^iam\.serviceAccounts\.(actAs|get|list)$/,
  'roles/secretmanager.secretAccessor': /^secretmanager\.versions\.access$/,
  'roles/storage.objectViewer': /^storage\.objects\.(get|list)$/,
  'roles/logging.viewer': /^logging\.\w+\.(get|list)$/,
  'roles/cloudasset.viewer': /^cloudasset\.assets\./,
  'roles/iam.securityReviewer': /\.(getIamPolicy|list|listTagBindings)$/,
  'roles/browser': /^resourcemanager\.((folders|projects)\.(get|list)|organizations\.get|projects\.getIamPolicy)$/,
  'roles/compute.viewer': /^compute\.\w+\.(get|list|aggregatedList|getIamPolicy)$/,
  'roles/compute.networkAdmin':
    /^(compute\.(networks|subnetworks|addresses|globalAddresses|routers|routes|\w+Operations)|servicenetworking\.services)\./,
  'roles/compute.networkUser': /^compute\.(networks|subnetworks)\.(get|list|use\w*)$/,
  'roles/compute.publicIpAdmin': /^compute\.(addresses|globalAddresses)\./,
  'roles/compute.imageUser': /^compute\.images\.(get|list|useReadOnly)$/,
  'roles/compute.loadBalancerAdmin':
    /^compute\.(global|region)?(addresses|backend\w+|forwardingRules|healthChecks|networkEndpointGroups|ssl\w+|target\w+Proxies|urlMaps|(zone)?Operations)\./i,
  'roles/compute.loadBalancerServiceUser': /^compute\.(b|regionB)ackend(Buckets|Services)\.(get|list|use)$/,
  'roles/artifactregistry.reader': /^artifactregistry\.\w+\.(get|list|downloadArtifacts)$/,
  'roles/resourcemanager.projectIamAdmin': /^resourcemanager\.projects\.[gs]etIamPolicy$/,
  'roles/iam.serviceAccountAdmin':
    /^iam\.serviceAccounts\.(create|update|delete|undelete|disable|enable|get|list|[gs]etIamPolicy)$/,
  'roles/run.developer': /^run\.\w+\.(?!setIamPolicy)/,
  'roles/serviceusage.serviceUsageAdmin': /^serviceusage\./,
  'roles/storage.objectCreator': /^storage\.objects\.create$/,
  'roles/billing.projectManager': /^resourcemanager\.projects\.(create|delete)BillingAssignment$/,
  'roles/billing.user': /^billing\.(resourceAssociations\.create|accounts\.(get|getIamPolicy))$/,
};

/** Any other `roles/<service>.admin` or `.editor` has that service's permissions; an editor sets no policy. */
function roleHas(role: string, permission: string): boolean {
  const [, service, level] = /^roles\/(\w+)\.(admin|editor)$/.exec(role) ?? [];
  if (service === undefined) return ownEntry(ROLES, role)?.test(permission) === true;
  return permission.startsWith(`${service}.`) && (level === 'admin' || !permission.endsWith('.setIamPolicy'));
}

/**
 * Whether the caller holds the permission on an existing container, or on a resource in it.
 * `inside` has the store's keys of that resource and of those around it, innermost first.
 */
export function holds(caller: Caller, resource: string, permission: string, inside: readonly string[] = []): boolean {
  if (isHidden(caller, resource)) return false;
  const { world, principal } = caller;
  const lineage = [...inside, ...world.lineage(resource)];
  const granted = permissionsOn(caller, lineage);
  if ((granted === '*' || isListed(granted, permission)) && !isListed(principal.lacks ?? [], permission)) return true;
  const isInForce = (name: string, { role, members, condition }: Binding) =>
    !condition && members.includes(principal.name) && !isLagging(world, LAG.grant(name, role, principal.name));
  return lineage
    .map((name) => world.canonicalName(name))
    .flatMap((name) => ownEntry(world.state.policies, name)?.bindings.filter((one) => isInForce(name, one)) ?? [])
    .some(({ role }) =>
      role.startsWith('roles/') ? roleHas(role, permission) : customRoleHas(world, role, permission),
    );
}

function customRoleHas(world: World, role: string, permission: string): boolean {
  const name = role.replace(/^projects\/[^/]+/, (project) => world.canonicalName(project));
  const { resources } = world.state;
  const { includedPermissions, deleted, stage } = resources[`//iam/${name}`] ?? resources[`//iam/${role}`] ?? {};
  return (
    deleted !== true && stage !== 'DISABLED' && isList(includedPermissions) && includedPermissions.includes(permission)
  );
}

function isListed(entries: readonly string[], permission: string): boolean {
  return entries.some((entry) =>
    entry.endsWith('*') ? permission.startsWith(entry.slice(0, -1)) : entry === permission,
  );
}

/** The nearest entry in the lineage counts. */
function permissionsOn({ world, principal }: Caller, lineage: readonly string[]): readonly string[] | '*' {
  for (const spelling of lineage.flatMap((name) => spellings(world, name))) {
    const granted = principal.resources?.[spelling];
    if (granted !== undefined) return granted;
  }
  return principal.permissions;
}

/** Whether the caller has any permission on the resource, apart from those of roles. */
export function hasAnyPermission(caller: Caller, resource: string): boolean {
  return !isHidden(caller, resource) && permissionsOn(caller, caller.world.lineage(resource)).length > 0;
}

/** Gives the creator of a project or folder its roles. A caller who may do everything is left out of policies. */
export function grantToCreator({ world, principal }: Caller, resource: string, roles: readonly string[]): void {
  if (principal.permissions === '*' && principal.lacks === undefined) return;
  const bindings = roles.map((role) => ({ role, members: [principal.name] }));
  world.put('policies', resource, { bindings, auditConfigs: [], micros: world.nextMicros() });
}

const MOST_PERMISSIONS = 100;
/** Permissions that apply only above a project. */
const ABOVE_PROJECTS = /^resourcemanager\.(folders\.|organizations\.|projects\.(create|list)$)|^billing\.accounts\./;

/** Throws a 400 for a `testIamPermissions` that Google refuses as a whole. */
export function checkTested(permissions: readonly string[], resource: string): void {
  if (permissions.some((permission) => permission.includes('*')))
    throw invalidArgument('Permissions with wildcards are not allowed.');
  if (permissions.length > MOST_PERMISSIONS) throw invalidArgument('Too many permissions in one request.');
  const invalid = resource.startsWith('projects/') ? permissions.find((one) => ABOVE_PROJECTS.test(one)) : undefined;
  if (invalid !== undefined) throw invalidArgument(`Permission ${invalid} is not valid for this resource.`);
}

const NOT_IN_CUSTOM_ROLES = /^(domains\.registrations|gkehub\.fleet)\.(create|delete|get|list|update|[gs]etIamPolicy)$/;

/** Throws a 400 for a custom role with a permission that it can't have. */
export function checkCustomRole(permissions: readonly string[], role: string): void {
  for (const one of permissions) {
    if (NOT_IN_CUSTOM_ROLES.test(one)) throw invalidArgument(`Permission ${one} is not supported in custom roles.`);
    if (role.startsWith('projects/') && ABOVE_PROJECTS.test(one))
      throw invalidArgument(`Permission ${one} is not valid.`);
  }
}

export function isHidden({ world, principal }: Caller, resource: string): boolean {
  return spellings(world, resource).some((name) => principal.hidden?.includes(name) === true);
}

/** A project has two names: its number and its id. */
function spellings(world: World, resource: string): readonly string[] {
  const project = world.projectNamed(resource);
  return project === undefined ? [resource] : [project.name, `projects/${project.projectId}`];
}

/** The 403 for "no such resource" and for "not yours": one message for both, so that ids cannot be probed. */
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
