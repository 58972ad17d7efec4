import type { Json, JsonObject } from '../../json.ts';
import { holds, isHidden, requirePermission } from '../access.ts';
import { startOperation } from '../operations.ts';
import type { LifecycleState } from '../options.ts';
import { invalidArgument } from '../wire/errors.ts';
import { byName, PAGING, pageAnswer } from '../wire/paging.ts';
import type { Api, ApiRoutes, Call, Route } from '../wire/route.ts';
import { type Folder, isActive, type Organization, type Project } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { type Join, parseSearchQuery, type SearchFields } from './search-query.ts';
import { checkParent } from './validation.ts';

// The parts of Resource Manager's methods that organisations, folders and projects share.

function packageOf(version: Api['version']): string {
  return version === 'v1' ? 'google.cloudresourcemanager.v1' : `google.cloud.resourcemanager.${version}`;
}

export function crmApi(version: Api['version'], name: string, routes: readonly Route[]): ApiRoutes {
  return { api: { service: 'cloudresourcemanager', version, rpcService: `${packageOf(version)}.${name}` }, routes };
}

/** A message with its type, as an operation carries it. */
export function typedMessage(version: Api['version'], type: string, fields: JsonObject = {}): JsonObject {
  return { '@type': `type.googleapis.com/${packageOf(version)}.${type}`, ...fields };
}

export interface Collection<T> {
  readonly name: 'organizations' | 'folders' | 'projects';
  readonly entries: (world: World) => Readonly<Record<string, T>>;
  readonly searchFields: SearchFields<T>;
  readonly toJson: (call: Call, item: T) => JsonObject;
}

export const LIST_PARAMETERS = ['parent', 'showDeleted', ...PAGING] as const;

/** Lists the direct children of a parent. Unlike a search, it never lags. */
export function listChildren<T extends Folder | Project>(
  call: Call,
  { name, toJson }: Collection<T>,
  childrenOf: (parent: string) => readonly T[],
): Json {
  const { parent, showDeleted = false } = call.query;
  if (parent === undefined) throw invalidArgument('parent must be set.');
  requirePermission(call, checkParent(parent), `resourcemanager.${name}.list`);
  const items = childrenOf(parent).filter((item) => (showDeleted || isActive(item)) && !isHidden(call, item.name));
  // Sibling projects may share a display name.
  const keyOf = (item: T) => `${item.displayName}\u0000${item.name}`;
  const scope = ['list', parent, String(showDeleted)];
  return pageAnswer(call, name, { items, keyOf, scope }, (item) => toJson(call, item));
}

/** `scope` sets this method's page tokens apart from those of the collection's other methods. */
export function search<T extends Organization | Folder | Project>(
  call: Call,
  { name, entries, searchFields, toJson }: Collection<T>,
  scope: readonly string[],
  implicit: Join = 'AND',
): Json {
  const query = call.query.query ?? call.query.filter ?? '';
  const matches = parseSearchQuery(query, searchFields, implicit);
  const permission = `resourcemanager.${name}.get`;
  const items = Object.values(entries(call.world))
    .filter((item) => holds(call, item.name, permission) && matches(item))
    .filter((item) => isSearchable(call.world, item));
  return pageAnswer(call, name, { items, keyOf: byName, scope: [...scope, query] }, (item) => toJson(call, item));
}

/** Each search that misses the resource counts its lag down. */
function isSearchable(world: World, item: Organization | Folder | Project): boolean {
  if (!('searchLag' in item)) return true;
  world.touchFolderOrProject(item);
  item.searchLag -= 1;
  if (item.searchLag <= 0) delete item.searchLag;
  return false;
}

const OPERATION_PREFIXES = {
  UpdateFolder: 'fc',
  MoveFolder: 'fm',
  UndeleteFolder: 'fu',
  UpdateProject: 'up',
  MoveProject: 'mp',
  DeleteProject: 'dp',
  UndeleteProject: 'udp',
} as const;

export type ChangeMethod = keyof typeof OPERATION_PREFIXES;

/** Starts the operation that changes an existing resource. `change` returns the operation's response. */
export function startChange(call: Call, method: ChangeMethod, change: () => Json, locks: readonly string[] = []): Json {
  const metadata = typedMessage('v3', `${method}Metadata`);
  return startOperation(call, {
    name: `operations/${OPERATION_PREFIXES[method]}.${call.world.nextOperationNumber()}`,
    pendingMetadata: metadata,
    doneMetadata: metadata,
    locks,
    apply: () => ({ response: change() }),
  });
}

export function setFields<T extends Folder | Project>(world: World, resource: T, fields: Partial<T>): void {
  world.stamp(Object.assign(resource, fields));
}

/** Deletes or undeletes a resource. Repeating either changes nothing. */
export function setLifecycle(world: World, resource: Folder | Project, state: LifecycleState): void {
  if (resource.state === state) return;
  setFields(world, resource, { state });
  if (state === 'ACTIVE') delete resource.deleteTime;
  else resource.deleteTime = resource.updateTime;
}
