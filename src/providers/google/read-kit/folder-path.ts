import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { type Answer, FOLDER, failedRead, type Reads, valueOr } from './cached-reads.ts';
import { isActive } from './observations.ts';

/** Folders nest ten deep, twenty with deleted ones. */
const MAX_DEPTH = 24;
const MAX_CANDIDATES = 20;

export function activeNamed(folders: readonly JsonObject[], displayName: string): readonly JsonObject[] {
  return folders.filter((folder) => textAt(folder, 'displayName') === displayName && isActive(folder));
}

/**
 * Follows a path of display names from the organisation down, by lists, which never lag. If the first name is not at
 * the top, searches for the one folder whose path ends in these names. Returns the folder's id.
 */
export async function lookUpFolder(tree: string, names: readonly string[], reads: Reads): Promise<Answer<string>> {
  let parent = tree;
  for (const [depth, name] of names.entries()) {
    const listed = await reads.foldersIn(parent);
    if (listed.kind === 'failed') return listed;
    const children = activeNamed(listed.value, name);
    const isSearched = depth === 0 && children.length === 0;
    const matches = isSearched ? await search(tree, names, reads) : children;
    if (matches[0] === undefined) return failedRead(missing(names, parent, listed.value));
    if (matches.length > 1) return failedRead(ambiguous(names, matches));
    parent = textAt(matches[0], 'name');
    if (isSearched) break;
  }
  return { kind: 'ok', value: parent };
}

/** A search may miss recent changes. */
async function search(tree: string, names: readonly string[], reads: Reads): Promise<readonly JsonObject[]> {
  const name = names.at(-1) ?? '';
  const query = { query: `state=ACTIVE AND displayName="${name.replace(/[\\"]/g, '\\$&')}"`, pageSize: '300' };
  const named = await reads.list({ service: 'crm', method: 'GET', path: 'folders:search', query }, 'folders', FOLDER);
  const matches: JsonObject[] = [];
  for (const folder of activeNamed(valueOr(named, []), name))
    if (await hasPath(folder, names, tree, reads)) matches.push(folder);
  return matches;
}

/** Whether the folder has this path of display names and is in the organisation. */
async function hasPath(folder: JsonObject, names: readonly string[], tree: string, reads: Reads): Promise<boolean> {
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

function ambiguous(names: readonly string[], matches: readonly JsonObject[]): Diagnostic {
  const hint = "Write the path from the organisation down, or the folder's number.";
  return diagnostic('AMBIGUOUS', `Several folders fit "${names.join('/')}": ${describe(matches)}.`, { hint });
}

function missing(names: readonly string[], parent: string, children: readonly JsonObject[]): Diagnostic {
  const there = describe(children.filter(isActive)) || 'no folder that the caller may see';
  const detail = `No active folder "${names.join('/')}" was found; below ${parent} there is ${there}.`;
  return diagnostic('NOT_FOUND', detail, { hint: 'Correct the name, or add a step that ensures the folder.' });
}

function describe(folders: readonly JsonObject[]): string {
  const shown = folders.map(({ displayName = '', name, parent = '' }) => `"${displayName}" (${name} in ${parent})`);
  const more = shown.length > MAX_CANDIDATES ? ` and ${shown.length - MAX_CANDIDATES} more` : '';
  return shown.slice(0, MAX_CANDIDATES).join(', ') + more;
}
