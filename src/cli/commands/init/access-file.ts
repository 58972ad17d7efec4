// Edits the text of pipeline-access.yaml. Custom roles with equal permissions name one list, through a YAML alias.

import {
  Alias,
  type Document,
  isAlias,
  isCollection,
  isMap,
  isScalar,
  isSeq,
  parseDocument,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import type { AccessEntry, PipelineAccess } from '../../../core/documents/pipeline-access.ts';
import { lastId } from '../../../core/text/last-part.ts';

const LISTS = 'permissions';
const LISTS_NOTE = ' Roles share a list as long as they need the same permissions.';

interface AccessChange {
  /** The entries that the file has. */
  readonly present: readonly AccessEntry[];
  readonly added: readonly AccessEntry[];
  readonly unneeded: readonly AccessEntry[];
}

/** One environment's part of a custom role. */
interface Role {
  readonly keys: readonly string[];
  readonly permissions: readonly string[];
  readonly unneeded: readonly string[];
}

/** A role that names its list. It is retired if none of its permissions is needed. */
export interface ListedRole {
  readonly keys: readonly string[];
  readonly list: string;
  readonly isRetired: boolean;
}

export function newFile({ lists }: PipelineAccess): string {
  const width = Math.max(...Object.keys(lists).map(({ length }) => length));
  return [
    '# infra init --access adds to this file, and removes nothing. Your own grants go under additions in the bootstrap.',
    ...Object.entries(lists).map(([key, meaning]) => `#   ${key.padEnd(width)}  ${meaning}`),
    ...('reads' in lists ? ['', `#${LISTS_NOTE}`, `${LISTS}: {}`] : []),
    'environments: {}\n',
  ].join('\n');
}

export function isPermission({ keys }: Pick<AccessEntry, 'keys'>): boolean {
  return keys[1] === 'reads';
}

/** Keeps the text's comments and line ends. */
export function editedFile(text: string, change: AccessChange) {
  const document = parseDocument(text.replaceAll('\r\n', '\n'));
  const print = () => {
    visit(document, {
      Collection: (_key, node) => {
        node.flow = node.items.length === 0;
      },
    });
    return document.toString({ lineWidth: 0 }).replaceAll('\n', text.includes('\r\n') ? '\r\n' : '\n');
  };
  const before = print();
  for (const { keys, value, mark } of change.added.filter((one) => !isPermission(one)))
    collectionAt(document, ['environments', ...keys], YAMLSeq).add(
      Object.assign(new Scalar(value), { comment: mark && ` ${mark}` }),
    );
  const roles = rolesIn(change);
  const listedRoles = roles.length > 0 || document.has(LISTS) ? shareLists(document, roles) : [];
  const after = print();
  return { text: after, isChanged: after !== before, listedRoles };
}

/** Creates what is missing on the way. */
function collectionAt<T extends YAMLMap | YAMLSeq>(document: Document, path: readonly string[], Kind: new () => T): T {
  if (path.length > 1) collectionAt(document, path.slice(0, -1), YAMLMap);
  const node = document.getIn(path);
  if (node instanceof Kind) return node;
  // An addition to an alias must not reach the others that name its anchor.
  const named = isAlias(node) ? node.resolve(document) : null;
  const created = named instanceof Kind ? copyOf(named) : new Kind();
  document.setIn(path, created);
  return created;
}

function copyOf<T extends YAMLMap | YAMLSeq>(node: T): T {
  const copy = node.clone() as T;
  delete copy.anchor;
  return copy;
}

/** The file's roles come first, so that they keep their lists. */
function rolesIn({ present, added, unneeded }: AccessChange): readonly Role[] {
  const byRole = (entries: readonly AccessEntry[]) =>
    Map.groupBy(entries.filter(isPermission), ({ keys }) => JSON.stringify(keys));
  const valuesOf = (entries: readonly AccessEntry[] = []) => [...new Set(entries.map(({ value }) => value))];
  const unneededOf = byRole(unneeded);
  return [...byRole([...present, ...added])].map(([id, own]) => ({
    keys: own[0]?.keys ?? [],
    permissions: valuesOf(own),
    unneeded: valuesOf(unneededOf.get(id)),
  }));
}

function isRetired({ permissions, unneeded }: Role): boolean {
  return unneeded.length === permissions.length;
}

/** A person deletes the unneeded lines of a list, so its roles must agree on those too. A retired role loses its alias instead. */
function sharingKey(role: Role): string {
  return JSON.stringify([role.permissions.toSorted(), isRetired(role) ? [] : role.unneeded.toSorted()]);
}

function shareLists(document: Document, roles: readonly Role[]): readonly ListedRole[] {
  // An anchor must stand before its aliases.
  if (!document.has(LISTS) && isMap(document.contents)) document.contents.items.unshift(document.createPair(LISTS, {}));
  const lists = collectionAt(document, [LISTS], YAMLMap);
  const taken = new Set<unknown>();
  const nodeOf = ({ keys }: Role) => document.getIn(['environments', ...keys]);
  const listOf = (role: Role) => {
    const node = nodeOf(role);
    const list = isAlias(node) ? node.resolve(document) : node;
    return isSeq(list) ? list : null;
  };
  const groups = [...Map.groupBy(roles, sharingKey).values()].map((group) => {
    const former = group.flatMap((role) => listOf(role) ?? []);
    const own = former.find((list) => !taken.has(list) && lists.items.some(({ value }) => value === list));
    taken.add(own);
    // The copies are made before any list grows.
    return { group, list: own ?? copyOf(former[0] ?? new YAMLSeq()) };
  });
  for (const { group, list } of groups) {
    if (list.anchor === undefined) {
      list.anchor = freeName(lists, group[0]?.keys.at(-1) ?? '');
      lists.set(list.anchor, list);
    }
    const listed = new Set(list.items.map((item) => (isScalar(item) ? item.value : item)));
    for (const permission of group[0]?.permissions ?? []) if (!listed.has(permission)) list.add(new Scalar(permission));
    for (const role of group) {
      const node = nodeOf(role);
      if (isAlias(node)) node.source = list.anchor;
      else
        collectionAt(document, ['environments', ...role.keys.slice(0, -1)], YAMLMap).set(
          role.keys.at(-1),
          new Alias(list.anchor),
        );
    }
  }
  dropUnusedLists(document, lists);
  return groups.flatMap(({ group, list }) =>
    group.map((role) => ({ keys: role.keys, list: list.anchor ?? '', isRetired: isRetired(role) })),
  );
}

/** The role's id, with a number if another list has it. */
function freeName(lists: YAMLMap, role: string): string {
  const id = lastId(role);
  const isTaken = (name: string) => lists.has(name) || lists.items.some(({ value }) => anchorOf(value) === name);
  let name = id;
  for (let number = 2; isTaken(name); number += 1) name = `${id}-${number}`;
  return name;
}

function anchorOf(node: unknown): string | undefined {
  return isCollection(node) || isScalar(node) ? node.anchor : undefined;
}

function dropUnusedLists(document: Document, lists: YAMLMap): void {
  const named = new Set<string | undefined>();
  visit(document, { Alias: (_key, { source }) => void named.add(source) });
  lists.items = lists.items.filter(({ value }) => named.has(anchorOf(value)));
}
