import type { Json, JsonObject } from '../../json.ts';
import { grantToCreator, requireEntry, requirePermission } from '../access.ts';
import { policyRoutes } from '../iam/routes.ts';
import { lockedAmong, startOperation, statusJson } from '../operations.ts';
import { PAGING } from '../wire/paging.ts';
import type { Decoded, Query } from '../wire/request-decoder.ts';
import { type Call, route } from '../wire/route.ts';
import { type Folder, isActive } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { checkArrival, checkPlace, isNameTaken, violation, violationStatus } from './hierarchy.ts';
import {
  type ChangeMethod,
  type Collection,
  crmApi,
  LIST_PARAMETERS,
  listChildren,
  search,
  setFields,
  setLifecycle,
  startChange,
  typedMessage,
} from './methods.ts';
import { checkFolderName, checkNumber, checkParent, checkResourceEtag, parseUpdateMask } from './validation.ts';

const FOLDER = {
  name: 'string',
  parent: 'string',
  displayName: 'string',
  state: 'string',
  lifecycleState: 'string',
  createTime: 'string',
  updateTime: 'string',
  deleteTime: 'string',
  etag: 'string',
  tags: 'stringMap',
  configuredCapabilities: 'ignored',
  managementProject: 'string',
} as const;

function folderJson(call: Call, folder: Folder): JsonObject {
  const { searchLag: _, ...shown } = folder;
  if (call.api.version === 'v3') return shown;
  const { name, parent, displayName, state, createTime } = folder;
  return { name, parent, displayName, lifecycleState: state, createTime };
}

function folderResponse(call: Call, folder: Folder): JsonObject {
  return typedMessage(call.api.version, 'Folder', folderJson(call, folder));
}

const FOLDERS: Collection<Folder> = {
  name: 'folders',
  entries: (world) => world.state.folders,
  toJson: folderJson,
  searchFields: {
    displayName: ({ displayName }) => [displayName],
    parent: ({ parent }) => [parent],
    state: ({ state }) => [state],
    lifecycleState: ({ state }) => [state],
  },
};

function requireFolder(call: Call, verb: string): Folder {
  checkNumber(call.id);
  return requireEntry(call, call.world.state.folders, call.name, `resourcemanager.folders.${verb}`);
}

const getFolder = (call: Call) => folderJson(call, requireFolder(call, 'get'));
const listFolders = (call: Call) => listChildren(call, FOLDERS, (parent) => call.world.childFolders(parent));
const searchV3 = (call: Call) => search(call, FOLDERS, ['search']);
const searchV2 = (call: Call<Query>) => searchV3({ ...call, query: call.body });

function createFolder(call: Call<Decoded<typeof FOLDER>>): Json {
  const { world, body } = call;
  const displayName = checkFolderName(body.displayName);
  const parent = checkParent(call.api.version === 'v2' ? call.query.parent : body.parent);
  requirePermission(call, parent, 'resourcemanager.folders.create');
  checkPlace(world, parent, parent, 1);
  return startOperation(call, {
    name: `operations/fc.${world.nextOperationNumber()}`,
    pendingMetadata: typedMessage('v3', 'CreateFolderMetadata', { displayName, parent }),
    quietStart: true,
    apply: () => {
      if (world.isDeleted(parent)) {
        const preamble = `Folder reservation failed for parent [${parent}], folder [] due to constraint: `;
        return { error: violationStatus('PARENT_DELETED_VIOLATION', parent, preamble) };
      }
      if (isNameTaken(world, parent, displayName))
        return { error: violationStatus('FOLDER_NAME_UNIQUENESS_VIOLATION', parent) };
      const folder = insertFolder(world, parent, displayName);
      grantToCreator(call, folder.name, ['roles/resourcemanager.folderAdmin', 'roles/resourcemanager.folderEditor']);
      return { response: folderResponse(call, folder) };
    },
  });
}

function insertFolder(world: World, parent: string, displayName: string): Folder {
  const time = world.now();
  const name = `folders/${world.nextNumber()}`;
  const folder: Folder = { name, parent, displayName, state: 'ACTIVE', createTime: time, updateTime: time, etag: '' };
  world.state.folders[name] = folder;
  world.stamp(folder);
  folder.updateTime = time;
  return folder;
}

/** Version 2 returns the folder itself. Only a move is an operation in both versions, and it locks the folder. */
function changeFolder(call: Call, method: ChangeMethod, folder: Folder, change: () => void): Json {
  const apply = () => {
    change();
    return folderResponse(call, folder);
  };
  if (method === 'MoveFolder') return startChange(call, method, apply, [folder.name]);
  if (call.api.version === 'v3') return startChange(call, method, apply);
  change();
  return folderJson(call, folder);
}

function updateFolder(call: Call<Decoded<typeof FOLDER>>): Json {
  const { world, body } = call;
  const folder = requireFolder(call, 'update');
  checkResourceEtag(body.etag, folder.etag);
  const mask = parseUpdateMask(call.query.updateMask, ['displayName']);
  const renames = mask !== undefined || body.displayName !== undefined;
  const displayName = renames ? checkFolderName(body.displayName) : folder.displayName;
  if (!isActive(folder)) throw violation('RESOURCE_DELETED_VIOLATION', folder.name);
  if (isNameTaken(world, folder.parent, displayName, folder.name))
    throw violation('FOLDER_NAME_UNIQUENESS_VIOLATION', folder.name);
  return changeFolder(call, 'UpdateFolder', folder, () => setFields(world, folder, { displayName }));
}

function moveFolder(call: Call<{ readonly destinationParent?: string }>): Json {
  const { world } = call;
  const folder = requireFolder(call, 'move');
  const parent = checkParent(call.body.destinationParent);
  requirePermission(call, folder.parent, 'resourcemanager.folders.move');
  requirePermission(call, parent, 'resourcemanager.folders.move');
  if (lockedAmong(world, [folder.name]).length > 0) throw violation('FOLDER_BEING_MOVED_VIOLATION', folder.name);
  if (!isActive(folder)) throw violation('RESOURCE_DELETED_VIOLATION', folder.name);
  if (parent !== folder.parent) checkArrival(world, folder, parent);
  return changeFolder(call, 'MoveFolder', folder, () => setFields(world, folder, { parent }));
}

/** Done at once, and its response names no operation. Deleting twice succeeds. */
function deleteFolder(call: Call): Json {
  const { world, lroError } = call;
  const folder = requireFolder(call, 'delete');
  if (lroError !== undefined) return { done: true, error: statusJson(lroError) };
  const children = [...world.childFolders(folder.name), ...world.childProjects(folder.name)];
  if (isActive(folder) && children.some(isActive)) throw violation('FOLDER_TO_DELETE_NON_EMPTY_VIOLATION', folder.name);
  setLifecycle(world, folder, 'DELETE_REQUESTED');
  if (call.api.version === 'v2') return folderJson(call, folder);
  // Google's response lacks `deleteTime`, although later reads have it.
  return { done: true, response: { ...folderResponse(call, folder), deleteTime: undefined } };
}

function undeleteFolder(call: Call): Json {
  const folder = requireFolder(call, 'undelete');
  if (!isActive(folder)) checkArrival(call.world, folder, folder.parent);
  return changeFolder(call, 'UndeleteFolder', folder, () => setLifecycle(call.world, folder, 'ACTIVE'));
}

const FOLDER_BODY = { body: FOLDER, bodyField: 'folder' };
const COMMON_ROUTES = [
  route('GetFolder', 'GET folders/{id}', getFolder),
  route('ListFolders', 'GET folders', listFolders, { query: LIST_PARAMETERS }),
  route('UpdateFolder', 'PATCH folders/{id}', updateFolder, { query: ['updateMask'], ...FOLDER_BODY }),
  route('MoveFolder', 'POST folders/{id}:move', moveFolder, { body: { destinationParent: 'string' } }),
  route('DeleteFolder', 'DELETE folders/{id}', deleteFolder),
  route('UndeleteFolder', 'POST folders/{id}:undelete', undeleteFolder, { body: {} }),
  ...policyRoutes('folders'),
];

export const FOLDER_APIS = [
  crmApi('v3', 'Folders', [
    ...COMMON_ROUTES,
    route('CreateFolder', 'POST folders', createFolder, FOLDER_BODY),
    route('SearchFolders', 'GET folders:search', searchV3, { query: ['query', ...PAGING] }),
  ]),
  // gcloud uses version 2.
  crmApi('v2', 'Folders', [
    ...COMMON_ROUTES,
    route('CreateFolder', 'POST folders', createFolder, { query: ['parent'], ...FOLDER_BODY }),
    route('SearchFolders', 'POST folders:search', searchV2, {
      body: { query: 'string', pageSize: 'int32', pageToken: 'string' },
    }),
  ]),
];
