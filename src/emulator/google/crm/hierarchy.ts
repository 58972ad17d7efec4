import type { RpcStatus } from '../options.ts';
import { type ApiError, precondition, preconditionFailure } from '../wire/errors.ts';
import { type Folder, isActive } from '../world/state.ts';
import type { World } from '../world/world.ts';

const MAX_DEPTH = 10;
const MAX_FAN_OUT = 300;

const VIOLATIONS = {
  ACTIVE_FOLDER_HEIGHT_VIOLATION: 'The folder operation would exceed the maximum depth of the hierarchy.',
  MAX_CHILD_FOLDERS_VIOLATION: 'The folder operation would exceed the maximum number of child folders.',
  FOLDER_NAME_UNIQUENESS_VIOLATION: 'The folder operation violates display name uniqueness within the parent.',
  RESOURCE_DELETED_VIOLATION: 'The resource has been deleted.',
  PARENT_DELETED_VIOLATION: 'The destination resource has been deleted.',
  CYCLE_INTRODUCED_VIOLATION: 'The folder operation would introduce a cycle.',
  FOLDER_BEING_MOVED_VIOLATION: 'The folder is being moved.',
  FOLDER_TO_DELETE_NON_EMPTY_VIOLATION: 'The folder is not empty: it has active child folders or projects.',
} as const;

export function violation(type: keyof typeof VIOLATIONS, subject: string): ApiError {
  return precondition([preconditionFailure(type, subject, VIOLATIONS[type])]);
}

/** A violation as the error of an operation. */
export function violationStatus(type: keyof typeof VIOLATIONS, subject: string, preamble = ''): RpcStatus {
  return { code: 9, message: preamble + VIOLATIONS[type], details: violation(type, subject).details };
}

/** Refuses a parent that is too deep or too full. `height` counts the folder and its active levels of subfolders. */
export function checkPlace(world: World, parent: string, subject: string, height: number): void {
  const depth = world.lineage(parent).filter((name) => name.startsWith('folders/')).length;
  if (depth + height > (world.knobs.folderDepth ?? MAX_DEPTH))
    throw violation('ACTIVE_FOLDER_HEIGHT_VIOLATION', subject);
  const siblings = world.childFolders(parent).filter((folder) => isActive(folder) && folder.name !== subject);
  if (siblings.length >= (world.knobs.folderFanOut ?? MAX_FAN_OUT))
    throw violation('MAX_CHILD_FOLDERS_VIOLATION', subject);
}

/** The number of active levels that a folder spans, itself included. */
function heightOf(world: World, folder: Folder): number {
  const below = world.childFolders(folder.name).filter(isActive);
  return 1 + Math.max(0, ...below.map((child) => heightOf(world, child)));
}

/** Whether a sibling folder already has this display name. */
export function isNameTaken(world: World, parent: string, displayName: string, self?: string): boolean {
  const fold = (name: string) => (world.knobs.caseInsensitiveFolderNames === true ? name.toLowerCase() : name);
  return world
    .childFolders(parent)
    .filter((folder) => isActive(folder) || world.knobs.deletedFoldersBlockNames === true)
    .some((folder) => folder.name !== self && fold(folder.displayName) === fold(displayName));
}

/** Checks that a moved or undeleted folder fits under `parent`. */
export function checkArrival(world: World, folder: Folder, parent: string): void {
  if (world.isDeleted(parent)) throw violation('PARENT_DELETED_VIOLATION', folder.name);
  if (world.lineage(parent).includes(folder.name)) throw violation('CYCLE_INTRODUCED_VIOLATION', folder.name);
  if (isNameTaken(world, parent, folder.displayName, folder.name))
    throw violation('FOLDER_NAME_UNIQUENESS_VIOLATION', folder.name);
  checkPlace(world, parent, folder.name, heightOf(world, folder));
}
