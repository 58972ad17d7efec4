import type { JsonObject } from '../../json.ts';
import type { RpcStatus } from '../options.ts';
import { type ApiError, precondition, preconditionFailure } from '../wire/errors.ts';
import type { Folder } from '../world/state.ts';
import type { World } from '../world/world.ts';

const DEEPEST = 10;
const WIDEST = 300;

/** Refuses a parent that is too deep or too full. `height` counts the folder and its active levels of subfolders. */
export function checkPlace(world: World, parent: string, subject: string, height: number): void {
  const depth = world.lineage(parent).filter((name) => name.startsWith('folders/')).length;
  if (depth + height > (world.knobs.folderDepth ?? DEEPEST))
    throw folderViolation('ACTIVE_FOLDER_HEIGHT_VIOLATION', subject);
  const siblings = world.childFolders(parent).filter((folder) => folder.state === 'ACTIVE' && folder.name !== subject);
  if (siblings.length >= (world.knobs.folderFanOut ?? WIDEST))
    throw folderViolation('MAX_CHILD_FOLDERS_VIOLATION', subject);
}

/** How many active levels a folder spans, itself included. */
function heightOf(world: World, folder: Folder): number {
  const below = world.childFolders(folder.name).filter((child) => child.state === 'ACTIVE');
  return 1 + Math.max(0, ...below.map((child) => heightOf(world, child)));
}

/** Whether a sibling folder already has this display name. */
export function isNameTaken(world: World, parent: string, displayName: string, self?: string): boolean {
  const fold = (name: string) => (world.knobs.caseInsensitiveFolderNames === true ? name.toLowerCase() : name);
  return world
    .childFolders(parent)
    .filter((folder) => folder.state === 'ACTIVE' || world.knobs.deletedFoldersBlockNames === true)
    .some((folder) => folder.name !== self && fold(folder.displayName) === fold(displayName));
}

export function isDeleted(world: World, parent: string): boolean {
  return world.findFolder(parent)?.state === 'DELETE_REQUESTED';
}

/** Checks that a moved or undeleted folder fits under `parent`. */
export function checkArrival(world: World, folder: Folder, parent: string): void {
  const violation = arrivalViolation(world, folder, parent);
  if (violation !== undefined) throw folderViolation(violation, folder.name);
  checkPlace(world, parent, folder.name, heightOf(world, folder));
}

function arrivalViolation(world: World, folder: Folder, parent: string): FolderViolation | undefined {
  if (isDeleted(world, parent)) return 'PARENT_DELETED_VIOLATION';
  if (world.lineage(parent).includes(folder.name)) return 'CYCLE_INTRODUCED_VIOLATION';
  if (isNameTaken(world, parent, folder.displayName, folder.name)) return 'FOLDER_NAME_UNIQUENESS_VIOLATION';
  return undefined;
}

export type FolderViolation =
  | 'ACTIVE_FOLDER_HEIGHT_VIOLATION'
  | 'MAX_CHILD_FOLDERS_VIOLATION'
  | 'FOLDER_NAME_UNIQUENESS_VIOLATION'
  | 'RESOURCE_DELETED_VIOLATION'
  | 'PARENT_DELETED_VIOLATION'
  | 'CYCLE_INTRODUCED_VIOLATION'
  | 'FOLDER_BEING_MOVED_VIOLATION'
  | 'FOLDER_TO_DELETE_NON_EMPTY_VIOLATION';

const DESCRIPTIONS: Readonly<Record<FolderViolation, string>> = {
  ACTIVE_FOLDER_HEIGHT_VIOLATION: 'The folder operation would exceed the maximum depth of the hierarchy.',
  MAX_CHILD_FOLDERS_VIOLATION: 'The folder operation would exceed the maximum number of child folders.',
  FOLDER_NAME_UNIQUENESS_VIOLATION: 'The folder operation violates display name uniqueness within the parent.',
  RESOURCE_DELETED_VIOLATION: 'The resource has been deleted.',
  PARENT_DELETED_VIOLATION: 'The destination resource has been deleted.',
  CYCLE_INTRODUCED_VIOLATION: 'The folder operation would introduce a cycle.',
  FOLDER_BEING_MOVED_VIOLATION: 'The folder is being moved.',
  FOLDER_TO_DELETE_NON_EMPTY_VIOLATION: 'The folder is not empty: it has active child folders or projects.',
};

/** The synchronous refusal. */
export function folderViolation(type: FolderViolation, subject: string): ApiError {
  return precondition([preconditionFailure(type, subject, DESCRIPTIONS[type])]);
}

/** A violation reported as the error of an operation. */
export function folderOperationError(type: FolderViolation, subject: string, message: string): RpcStatus {
  return { code: 9, message, details: [preconditionFailure(type, subject, DESCRIPTIONS[type])] };
}

/** The error for deleting a project that has a lien. */
export function lienFailure(lien: { readonly name: string; readonly origin: string }): JsonObject {
  return preconditionFailure(
    'LIEN',
    lien.name,
    `A lien to prevent deletion was placed on the project by [${lien.origin}]. Remove the lien to allow deletion.`,
  );
}
