// The metadata items that let people into a machine. No key, user or comment is shown or stored.
import { asSet, type FoundFields, fingerprint, type Setting } from '../../../../core/changes/baseline.ts';
import type { Omission } from '../../../../core/changes/ignored-by-drift.ts';
import { expiryOf, lastingKeysIn, linesOf, SSH_ITEMS, sshFingerprint } from '../../../../core/secrets/ssh-keys.ts';
import { isAtOrBelow, valueAt, withValue } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import { LOGIN_ITEMS } from '../../generic/merge/settings.ts';
import type { BaselineHook, BaselineUse, DeclaredResource } from '../../generic/model/hooks.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { projectItems } from './overrides.ts';

export const METADATA_ITEMS = 'metadata.items';

/** Each line asks for a new Windows password, once. */
const WINDOWS_ITEM = 'windows-keys';

/** A machine's baseline has its own lasting SSH keys, and those of its project, which open it too. */
export const LOGIN_KEYS: BaselineHook = { amend: withLoginKeys, inherited: keysOfProject };

/** Adds a machine's permanent SSH keys to the fields, and reports the temporary keys of logins as left out. */
function withLoginKeys(fields: FoundFields, live: JsonObject): FoundFields {
  const items = listOf(valueAt(live, METADATA_ITEMS)).map(objectOf);
  const loginItems = LOGIN_ITEMS.map((name) => ({ name, path: `${METADATA_ITEMS}[${name}]` }));
  const watched = loginItems
    .filter(({ path }) => ![...fields.skipped].some((outer) => isAtOrBelow(path, outer)))
    .map(({ name, path }) => {
      const lines = items.filter(({ key }) => key === name).flatMap((item) => linesOf(textAt(item, 'value')));
      return { name, path, keys: lines.map((line) => ({ line, expiresAt: expiryOf(line) })) };
    });
  const settings = watched
    .filter(({ name }) => name !== WINDOWS_ITEM)
    .map(({ path, keys }) => {
      const value = keys.map(({ line }) => line).join('\n');
      const mark = markOfKeys(value);
      return {
        path,
        keys: METADATA_ITEMS.split('.'),
        value: listOf(mark).length,
        mark,
        isKeyRing: true,
        shownKeys: shownKeysOf(value),
      };
    });
  const logins = watched.flatMap(({ name, path, keys }) =>
    keys.flatMap(({ expiresAt }): Omission | [] => {
      if (expiresAt !== null) return { reason: 'login_keys', path, expiresAt };
      return name === WINDOWS_ITEM ? { reason: 'login_keys', path } : [];
    }),
  );
  const besideDeclared = loginItems
    .filter(({ name }) => !watched.some((one) => one.name === name))
    .flatMap(({ name, path }) => shortLoginsIn(items.find(({ key }) => key === name) ?? {}, path));
  // Any other kind leaves these items out whole.
  const others = fields.omitted.filter(
    ({ reason, path }) => reason !== 'undeclared_values' || !loginItems.some((item) => item.path === path),
  );
  return { ...fields, settings: [...fields.settings, ...settings], omitted: [...others, ...logins, ...besideDeclared] };
}

/** The keys of a live item that the comparison with a declared list leaves out. */
export function shortLoginsIn(item: JsonObject, path: string): readonly Omission[] {
  const value = SSH_ITEMS.includes(textAt(item, 'key')) ? textAt(item, 'value') : '';
  const lasting = lastingKeysIn(value, Date.now());
  return linesOf(value).flatMap((line) => (lasting.includes(line) ? [] : { reason: 'login_keys', path }));
}

/**
 * A key ring for each of the project's items. Only a comparison that records or checks a baseline reads them. Without a
 * read, they are taken to be as the baseline has them.
 */
async function keysOfProject(
  { project }: DeclaredResource,
  { checksUndeclared, isWritten, history }: BaselineUse,
  reads: Reads,
): Promise<readonly Setting[]> {
  const baseline = history?.memory?.baseline;
  const items =
    checksUndeclared || (isWritten && baseline === undefined) ? (await projectItems(project, reads)).items : null;
  return SSH_ITEMS.flatMap((name) => {
    const path = `project.metadata[${name}]`;
    const item = items?.find(({ key }) => key === name) ?? {};
    const mark: Json | undefined = items === null ? baseline?.[path] : markOfKeys(textAt(item, 'value'));
    if (mark === undefined) return [];
    const of = `projects/${project}/metadata/${name}`;
    return {
      path,
      keys: [],
      value: listOf(mark).length,
      mark,
      isKeyRing: true,
      shownKeys: shownKeysOf(textAt(item, 'value')),
      of,
    };
  });
}

/** The value of a project's metadata item as a key ring, with the temporary keys of logins left out. */
export function asKeyRing(value: string): FoundFields {
  const [path, mark] = ['value', markOfKeys(value)];
  const expiries = linesOf(value).flatMap((line) => expiryOf(line) ?? []);
  return {
    live: {},
    settings: [{ path, keys: [], value: listOf(mark).length, mark, isKeyRing: true, shownKeys: shownKeysOf(value) }],
    skipped: new Set(),
    elements: new Map(),
    omitted: expiries.map((expiresAt) => ({ reason: 'login_keys', path, expiresAt })),
  };
}

/**
 * The keys in the value of a metadata item, as a baseline has them. It has no key with an expiry, however distant: the
 * mark of an unchanged item must not change with the time.
 */
export function markOfKeys(value: string): Json {
  const marks = new Set(linesOf(value).flatMap((line) => (expiryOf(line) === null ? markOf(line) : [])));
  return marks.size === 0 ? 0 : asSet([...marks]);
}

/** OpenSSH's fingerprint of each public key, by its mark. */
function shownKeysOf(value: string): ReadonlyMap<Json, string> {
  const pairs = linesOf(value).flatMap((line) => {
    const shown = sshFingerprint(line);
    return shown === null ? [] : [[markOf(line), shown] as const];
  });
  return new Map(pairs);
}

/**
 * A machine's fields without the metadata items that logins from the console rewrite. A step that declared them would
 * differ after each login, while the baseline tells their lasting keys from the temporary ones.
 */
export function withoutLoginItems(fields: JsonObject): JsonObject {
  const items = listOf(valueAt(fields, METADATA_ITEMS)).map(objectOf);
  const kept = items.filter((item) => !isRewrittenByLogins(item));
  if (kept.length === items.length) return fields;
  const keys = METADATA_ITEMS.split('.');
  return kept.length === 0 ? omit(fields, keys.slice(0, 1)) : withValue(fields, keys, kept);
}

function isRewrittenByLogins(item: JsonObject): boolean {
  const key = textAt(item, 'key');
  if (!SSH_ITEMS.includes(key)) return key === WINDOWS_ITEM;
  return linesOf(textAt(item, 'value')).some((line) => expiryOf(line) !== null);
}

/** Options may stand before the key, so the whole line counts. */
function markOf(line: string): string {
  return fingerprint(line.replace(/\s+/g, ' '));
}
