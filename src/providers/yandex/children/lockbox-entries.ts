// A version can't be edited, and a new one copies the entries of the current one. So an entry's value is also in
// versions that other steps have added, and a step's own version also holds their entries.

import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import { distinctBy } from '../../../core/distinct.ts';
import { type JsonObject, listAt, textAt } from '../../../core/values/value.ts';
import type { Inspected, Parent, Words } from '../kind-types.ts';
import type { Item, Removal } from '../live-resource.ts';
import { childId, markerOf, shortDigest } from './identity.ts';

/** The description of a version that only takes entries out. No step has it as its result. */
export const REMOVAL = 'infra removed an entry';

const WRITE_AGAIN = "Raise the step's revision and apply. A generated value or a key is then made anew.";
const IF_SHARED = 'If both steps are to stay, give this one another entry name instead.';

interface Version {
  readonly id: string;
  readonly isActive: boolean;
  readonly isCurrent: boolean;
  readonly isRemoval: boolean;
  /** The digest of the step that added the version. */
  readonly step: string | null;
  readonly nonce: string | null;
  /** The keys that this step wrote. */
  readonly written: readonly string[];
  readonly keys: readonly string[];
  readonly storesKey: boolean;
}

/** A secret's versions, oldest first. */
function historyOf(items: readonly Item[]): readonly Version[] {
  return items
    .toSorted((a, b) => Date.parse(a.createdAt ?? '') - Date.parse(b.createdAt ?? ''))
    .map(({ key: id, fields, isCurrent = false }) => {
      const description = textAt(fields, 'description');
      const marker = markerOf({ description });
      const keys = listAt(fields, 'keys').map(String);
      return {
        id,
        isActive: fields['is_active'] === true,
        isCurrent,
        isRemoval: description === REMOVAL,
        step: marker?.step ?? null,
        nonce: marker?.nonce ?? null,
        written: keys.filter((key) => marker?.entries?.includes(shortDigest(key))),
        keys,
        storesKey: marker?.storesKey === true,
      };
    });
}

/** The newest version, unless somebody has rolled the secret back. */
function currentOf<One extends Version>(history: readonly One[]): One | undefined {
  return history.find(({ isCurrent }) => isCurrent) ?? history.at(-1);
}

/** Whether somebody has added the version without infra. */
function isStrangers({ step, isRemoval }: Version): boolean {
  return step === null && !isRemoval;
}

export function adding(secretId: string, description: string): Words {
  return ['lockbox', 'secret', 'add-version', '--id', secretId, '--description', description, '--payload', '-'];
}

/** The payload of a new version. It must not inherit from a current version whose entries were deleted. */
export function payloadOf(
  entries: Readonly<Record<string, string>>,
  items: readonly Item[],
  dropped: readonly string[] = [],
): string {
  const current = currentOf(historyOf(items));
  const deleted = current?.isActive === false ? current.keys.filter((key) => !Object.hasOwn(entries, key)) : dropped;
  const given = Object.entries(entries).map(([key, text_value]) => ({ key, text_value }));
  return JSON.stringify([...given, ...deleted.map((key) => ({ key }))]);
}

/** Finds how later versions have changed the entries `keys`, which a step wrote in the version `ownId`. */
export function laterChanges(
  ownId: string,
  keys: readonly string[],
  items: readonly Item[],
): Pick<Inspected, 'warnings' | 'omitted'> & { readonly lost: readonly string[] } {
  const history = historyOf(items);
  const [own, current] = [history.find(({ id }) => id === ownId), currentOf(history)];
  if (own === undefined || current === undefined || own === current) return { lost: [] };
  const later = history.slice(history.indexOf(own) + 1, history.indexOf(current) + 1);
  const written = keys.filter((key) => own.keys.includes(key));
  const isRolledBack = later.length === 0;
  const gone = written.filter((key) => isRolledBack || !current.isActive || !current.keys.includes(key));
  const replaced = written.filter((key) => !gone.includes(key) && later.some((one) => one.written.includes(key)));
  const lost = [...gone, ...replaced];
  const lack = current.isActive ? 'has no entry' : 'is not active, so it has no entry';
  const warning = (state: string, names: readonly string[], hint: string) => {
    const detail = `The secret's current version ${current.id} ${state} ${shortList(names)}.`;
    return names.length === 0 ? [] : [diagnostic('ENTRY_LOST', detail, { hint })];
  };
  // No payload is read, so there is no telling whether a version that somebody else added has kept a value.
  const hasStranger = later.some(isStrangers);
  const doubtful = hasStranger ? written.filter((key) => !lost.includes(key)) : [];
  return {
    lost,
    warnings: [
      ...warning(isRolledBack ? "is older than this step's value of" : lack, gone, WRITE_AGAIN),
      ...warning("has another step's value in", replaced, `${WRITE_AGAIN} ${IF_SHARED}`),
    ],
    omitted: doubtful.map((path) => ({ reason: 'foreign_versions', path })),
  };
}

/** Each version with the step that wrote each of its readable values. An entry that somebody else wrote has no step. */
function withWriters(history: readonly Version[]) {
  const latest = new Map<string, string | null>();
  return history.map((version) => {
    for (const key of version.written) latest.set(key, version.step);
    return {
      ...version,
      writers: new Map([...latest].filter(([key]) => version.isActive && version.keys.includes(key))),
    };
  });
}

/** Each version with the keys whose values it has from this step. */
function withValuesOf(step: string | undefined, history: readonly Version[]) {
  return withWriters(history).map((one) => ({
    ...one,
    ours: one.keys.filter((key) => step && one.writers.get(key) === step),
  }));
}

/** By key, the digest of the step whose value the current version has. */
export function currentWriters(items: readonly Item[]): ReadonlyMap<string, string | null> {
  return currentOf(withWriters(historyOf(items)))?.writers ?? new Map();
}

/**
 * The keys of the last version whose values may be somebody else's than a step's. No payload is read, so any version of
 * a stranger may have replaced a value. Only the `step` that wrote an entry trusts a version that has come with other
 * keys, because it would otherwise warn at each rotation in a secret that it shares with people.
 */
function unknownEntriesIn(history: readonly Version[], step: string | null): readonly string[] {
  const last = history.at(-1);
  return (last?.isActive ? last.keys : []).filter((key) => {
    const writtenAt = history.findLastIndex(({ written }) => written.includes(key));
    const isOwn = history[writtenAt]?.step === step;
    const isAboutOtherKeys = ({ keys }: Version, before: readonly string[] = []) =>
      before.includes(key) && (keys.length !== before.length || keys.some((one) => !before.includes(one)));
    const mayReplace = (version: Version, at: number) =>
      at > writtenAt && isStrangers(version) && !(isOwn && isAboutOtherKeys(version, history[at - 1]?.keys));
    return writtenAt < 0 || history.some(mayReplace);
  });
}

/** The entries of the current version whose origin is unknown to the step with this digest. */
export function unknownEntries(items: readonly Item[], step: string): readonly string[] {
  const history = historyOf(items);
  const current = currentOf(history);
  return current === undefined ? [] : unknownEntriesIn(history.slice(0, history.indexOf(current) + 1), step);
}

/** The entries in which the write with this nonce has replaced a value that was not its own step's. */
export function entriesTakenBy(nonce: string, items: readonly Item[]): readonly string[] {
  const history = historyOf(items);
  const own = history.find((version) => version.nonce === nonce);
  if (own === undefined) return [];
  const earlier = history.slice(0, history.indexOf(own));
  const unknown = unknownEntriesIn(earlier, own.step);
  const writers = withWriters(earlier).at(-1)?.writers;
  return own.written.filter((key) => unknown.includes(key) || (writers?.get(key) ?? own.step) !== own.step);
}

/** The keys whose values the current version has from the step of this marker. */
export function currentKeysOf(marker: string, items: readonly Item[]): readonly string[] {
  return currentOf(withValuesOf(markerOf({ description: marker })?.step, historyOf(items)))?.ours ?? [];
}

/**
 * For the graph of uses: the versions that end with the step of the version `own`, whether the current one is among
 * them, and the entries that the current one has from that step.
 */
export function usageOfVersions(own: Item, items: readonly Item[]): JsonObject {
  const step = markerOf(own)?.step;
  const history = withValuesOf(step, historyOf(items));
  const ending = history.filter((one) => one.isActive && (one.step === step || (one.isRemoval && one.ours.length > 0)));
  const current = currentOf(history);
  return {
    version_ids: ending.map(({ id }) => id),
    is_current: ending.some((one) => one === current),
    current_entries: current?.ours ?? [],
  };
}

/** How to delete the entries of the step that has added the version `own`. */
export function removalOf(own: Item, items: readonly Item[], parent: Parent): Removal {
  const history = historyOf(items);
  const step = markerOf(own)?.step;
  const withValues = withValuesOf(step, history);
  const { ours = [], keys = [] } = currentOf(withValues) ?? {};
  const copies = withValues.filter((version) => version.step !== step && version.ours.length > 0);
  const kept = copies.filter(({ isRemoval }) => !isRemoval);
  const isListed = history.some(({ id, written }) => id === own.key && written.length > 0);
  return {
    entries: keys.length > ours.length ? ours : [],
    leftovers: copies.filter(({ isRemoval }) => isRemoval).map(({ id }) => id),
    blockers: isListed ? otherWriters(history, step, ours, parent) : [unlisted(own)],
    warnings: kept.length === 0 ? [] : [valueRemains(kept)],
  };
}

/**
 * The other steps whose entries would leave the current version too. The engine drops those that the plan deletes
 * first.
 */
function otherWriters(history: readonly Version[], step: unknown, keys: readonly string[], parent: Parent) {
  // The version of a deleted key stays active, so it does not show that its step still exists.
  const active = history.filter(({ isActive, storesKey }) => isActive && !storesKey);
  return distinctBy(active, ({ step }) => step, 'last')
    .map((other) => ({ ...other, shared: other.written.filter((key) => keys.includes(key)) }))
    .filter((other) => other.step !== step && other.shared.length > 0)
    .map(({ id, shared }) =>
      diagnostic('CONFLICT', `Another step has the entry ${shortList(shared)} too, in the older version ${id}.`, {
        blocker: { resourceId: childId(parent, id) },
        hint: "Raise that step's revision and apply, or delete it first.",
      }),
    );
}

function unlisted({ key }: Item): Diagnostic {
  const detail = `yc does not show the entries of the version ${key}, so its destruction might take other entries along.`;
  return diagnostic('UNSUPPORTED', detail, { hint: 'Schedule its destruction by hand.' });
}

function valueRemains(versions: readonly (Version & { readonly ours: readonly string[] })[]): Diagnostic {
  const keys = shortList([...new Set(versions.flatMap(({ ours }) => ours))]);
  const detail = `The value of ${keys} stays readable in versions that this step did not add, until they are destroyed: ${shortList(versions.map(({ id }) => id))}.`;
  return diagnostic('VALUE_REMAINS', detail, { hint: 'Revoke the value where it is accepted.' });
}
