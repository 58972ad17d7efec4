import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { type JsonObject, textAt } from '../../../core/value.ts';
import { isActive } from '../observing.ts';
import type { Reads } from '../reads.ts';
import { meantParent } from '../validation.ts';

const BY_DISPLAY_NAME = 'folders/by-display-name/';

/** Normalises a bare number (a folder), a console URL, and a path such as `A/B`. Other text stays as written. */
export function parentReference(written: string): string {
  const text = written.trim();
  const shown = fromConsole(text);
  if (shown !== null) return shown;
  if (/^[0-9]+$/.test(text)) return `folders/${text}`;
  const isName = /^(organizations|folders|projects|billingAccounts)\//.test(text) || meantParent(text) !== null;
  return isName || !text.includes('/') || text.includes('://') ? text : `${BY_DISPLAY_NAME}${text}`;
}

/** Like `parentReference`, and takes a project's console URL too. */
export function scopeReference(written: string): string {
  const project = inConsole(written.trim())?.get('project') ?? null;
  return project === null ? parentReference(written) : `projects/${project}`;
}

function fromConsole(text: string): string | null {
  const query = inConsole(text);
  const folder = query?.get('folder') ?? null;
  const organization = query?.get('organizationId') ?? null;
  if (folder !== null) return `folders/${folder}`;
  return organization === null ? null : `organizations/${organization}`;
}

function inConsole(text: string): URLSearchParams | null {
  const isConsole = text.startsWith('https://console.cloud.google.com/') && URL.canParse(text);
  return isConsole ? new URL(text).searchParams : null;
}

/** The display names from the organisation down; null for a reference by id. */
export function displayPath(reference: string): readonly string[] | null {
  return reference.startsWith(BY_DISPLAY_NAME) ? reference.slice(BY_DISPLAY_NAME.length).split('/') : null;
}

export type FolderLookup =
  | { readonly kind: 'found'; readonly name: string }
  | { readonly kind: 'failed'; readonly why: Diagnostic };

/** Folders nest ten deep, twenty with deleted ones. */
const MAX_DEPTH = 24;
const MAX_CANDIDATES = 20;

/**
 * Follows a path of display names from the organisation down, by lists, which never lag. If the first name is not at
 * the top, searches for the one folder whose path ends in these names.
 */
export async function lookUpFolder(tree: string, names: readonly string[], reads: Reads): Promise<FolderLookup> {
  let parent = tree;
  for (const [depth, name] of names.entries()) {
    const listed = await reads.foldersIn(parent);
    if (listed.kind === 'failed') return listed;
    const matches = listed.value.filter((item) => isActive(item) && textAt(item, 'displayName') === name);
    const [match] = matches;
    if (matches.length > 1) return failed(ambiguous(names, matches));
    if (match === undefined)
      return depth === 0 ? anywhere(tree, names, listed.value, reads) : failed(missing(names, parent, listed.value));
    parent = textAt(match, 'name');
  }
  return { kind: 'found', name: parent };
}

async function anywhere(
  tree: string,
  names: readonly string[],
  atTop: readonly JsonObject[],
  reads: Reads,
): Promise<FolderLookup> {
  const named = await reads.foldersNamed(names.at(-1) ?? '');
  if (named.kind === 'failed') return failed(missing(names, tree, atTop));
  const candidates = named.value.filter((item) => textAt(item, 'displayName') === names.at(-1) && isActive(item));
  const fitting: JsonObject[] = [];
  for (const candidate of candidates) if (await liesAlong(candidate, names, tree, reads)) fitting.push(candidate);
  const [only] = fitting;
  if (only === undefined) return failed(missing(names, tree, atTop));
  return fitting.length === 1 ? { kind: 'found', name: textAt(only, 'name') } : failed(ambiguous(names, fitting));
}

/** Whether the folder has this path of display names and is in the organisation. */
async function liesAlong(folder: JsonObject, names: readonly string[], tree: string, reads: Reads): Promise<boolean> {
  let above = textAt(folder, 'parent');
  for (let depth = names.length - 2; depth > -MAX_DEPTH; depth -= 1) {
    if (above === tree) return depth < 0;
    if (!above.startsWith('folders/')) return false;
    const answer = await reads.folder(above);
    if (answer.kind === 'failed') return false;
    if (depth >= 0 && textAt(answer.value, 'displayName') !== names[depth]) return false;
    above = textAt(answer.value, 'parent');
  }
  return false;
}

function failed(why: Diagnostic): FolderLookup {
  return { kind: 'failed', why };
}

function ambiguous(names: readonly string[], matches: readonly JsonObject[]): Diagnostic {
  return diagnostic('AMBIGUOUS', `Several folders fit "${names.join('/')}": ${listing(matches)}.`, {
    hint: "Write the path from the organisation down, or the folder's number.",
  });
}

function missing(names: readonly string[], parent: string, children: readonly JsonObject[]): Diagnostic {
  const active = children.filter(isActive);
  const there = active.length === 0 ? 'no folder that the caller may see' : listing(active);
  return diagnostic(
    'NOT_FOUND',
    `No active folder "${names.join('/')}" was found; below ${parent} there is ${there}.`,
    { hint: 'Correct the name, or add a step that ensures the folder.' },
  );
}

function listing(folders: readonly JsonObject[]): string {
  const shown = folders
    .slice(0, MAX_CANDIDATES)
    .map((item) => `"${textAt(item, 'displayName')}" (${textAt(item, 'name')} in ${textAt(item, 'parent')})`);
  return folders.length > MAX_CANDIDATES
    ? `${shown.join(', ')} and ${folders.length - MAX_CANDIDATES} more`
    : shown.join(', ');
}
