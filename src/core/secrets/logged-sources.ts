// Releases up to 0.16.0 recorded the value of a secret result under `@sources`, like that of a public one. No command
// prints such a value. A plan keeps it in memory, to compare it once.

import { groupBy } from '../graph.ts';
import type { Owned } from '../log/fold.ts';
import { localAddress, type Step } from '../steps/step.ts';
import { HIDDEN_SOURCE } from '../values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  lazily,
  listOf,
  mapMembers,
  objectOf,
} from '../values/value.ts';
import { isOrigin, isSecretResult } from './secret-results.ts';
import { placedSecrets, SOURCES } from './secret-sources.ts';

/** The name of a secret version or of a key. */
const NAME = /^(projects|locations)\/\S+\/\S+$|^[a-z\d]{20}\/[a-z\d]{20}\/\S+$/;

function namesResource(source: Json): boolean {
  return typeof source === 'string' && NAME.test(source);
}

/** Says whether the `source` at this position of a secret's `from` may be shown. */
type SourceTest = (source: Json, at: { place: string; position: number; count: number }) => boolean;

/** Hides the values that may be secret results, under each `@sources` in a fact or a row. */
export function hideSourceValues(value: Json, isPublic: SourceTest = namesResource): Json {
  if (Array.isArray(value)) return value.map((item: Json) => hideSourceValues(item, isPublic));
  if (!isJsonObject(value)) return value;
  return mapMembers(value, (member, key) =>
    key === SOURCES && Array.isArray(member)
      ? member.map((entry: Json) => hideInEntry(entry, isPublic))
      : hideSourceValues(member, isPublic),
  );
}

function hideInEntry(entry: Json, isPublic: SourceTest): Json {
  const { name, from } = objectOf(entry);
  // A release that writes origins has no secret result beside one.
  if (!Array.isArray(from) || from.some(isOrigin)) return entry;
  const shown = listOf(from).map((source, position) =>
    isPublic(source, { place: String(name), position, count: from.length }) ? source : HIDDEN_SOURCE,
  );
  return { ...objectOf(entry), from: shown };
}

const LOGGED = new WeakMap<object, readonly JsonObject[]>();

/** The `@sources` of these values as the log has them. Use them only to compare. */
export function loggedSources(applied: JsonObject): readonly JsonObject[] {
  return LOGGED.get(applied) ?? listOf(applied[SOURCES]).map(objectOf);
}

/** The values with other `@sources`. `loggedSources` still gives those of the log. */
export function withShownSources(applied: JsonObject, sources: Json): JsonObject {
  const shown = { ...applied, [SOURCES]: sources };
  LOGGED.set(shown, loggedSources(applied));
  return shown;
}

/** Returns a function that hides an entry's source values, except those that its step still takes as public. */
export function sourceHider(steps: readonly Step[]) {
  const byAddress = lazily(() => groupBy(steps, localAddress));
  return <T extends Pick<Owned, 'step' | 'lastDesired' | 'memory'>>(owned: T): T => {
    const { lastDesired: applied, memory } = owned;
    if (!isJsonObject(applied) || !(SOURCES in applied)) return owned;
    const secrets = (byAddress().get(owned.step ?? '') ?? []).flatMap(placedSecrets);
    const isPublic: SourceTest = (source, { place, position, count }) => {
      const declared = secrets.flatMap(({ place: own, secret }) => (own === place ? [secret.refs] : []));
      const refs = declared.map((all) => (all.length === count ? all[position] : undefined));
      if (refs.some((ref) => ref !== undefined && isSecretResult(ref, source))) return false;
      return namesResource(source) || (refs.length > 0 && refs.every((ref) => ref !== undefined && !ref.isPayload));
    };
    const sources = listOf(applied[SOURCES]).map((entry) => hideInEntry(entry, isPublic));
    if (jsonEquals(sources, applied[SOURCES])) return owned;
    const hiddenMemory = memory && (hideSourceValues(memory, isPublic) as typeof memory);
    return { ...owned, lastDesired: withShownSources(applied, sources), memory: hiddenMemory };
  };
}
