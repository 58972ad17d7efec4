// Completes a step's `@sources` once results are filled in. A secret result goes into the step's secret, in memory, and
// its origin takes its place. The log's entry is then put into today's form, if it says the same in another.

import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { loggedSources, withShownSources } from '../../core/secrets/logged-sources.ts';
import type { Secret, Secrets } from '../../core/secrets/secret.ts';
import { isOrigin, isSecretResult, type Origin } from '../../core/secrets/secret-results.ts';
import { NO_SUCH_RESULT, ResolvedSecrets, SOURCES } from '../../core/secrets/secret-sources.ts';
import { type CreationMark, isOtherMark } from '../../core/steps/creation-mark.ts';
import { memberAt } from '../../core/value-paths.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import {
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  listAt,
  listOf,
  objectOf,
  omit,
  type Reference,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';

/** The resource behind a step's results. */
export interface ResultSource {
  readonly id: string;
  readonly creationMark?: CreationMark | undefined;
  /** The facts of this run's writes that may have changed its results. */
  readonly facts: readonly ProviderFact[];
}

/** The origin of a result. Undefined while the resource that has it is not known. */
export function originOf(path: string, source: ResultSource | undefined, logged = 0): Origin | undefined {
  if (source === undefined) return undefined;
  const { id, creationMark, facts } = source;
  const notes = facts.flatMap(({ memory }) => memory?.pending_results ?? []);
  const changes = Math.max(logged, ...notes.flatMap((one) => (one.id === id && one.path === path ? one.changes : [])));
  return { '@result': path, id, ...(creationMark && { creation_mark: creationMark }), ...(changes > 0 && { changes }) };
}

/** Moves the secret results from the `@sources` of `desired` into the `secrets` that are made of them. */
export function takeOutSecretResults(
  desired: ValueObject,
  secrets: Secrets,
  originFor: (ref: Reference) => Json | undefined,
): { readonly values: ValueObject; readonly secrets: Secrets } {
  const all = new Map(secrets);
  const sources = withEntries(secrets, desired).map(({ path, secret, entry }) => {
    const results = new Map(secret.results);
    const from = listAt(entry, 'from').map((value, position) => {
      const ref = secret.refs[position];
      if (ref === undefined || !isKnown(value) || isOrigin(value) || !isSecretResult(ref, value)) return value;
      const origin = originFor(ref);
      if (origin === undefined) return unknownOf([ref]);
      results.set(ref, value);
      return origin;
    });
    if (results.size > 0) all.set(path, secret.withResults(results));
    return { ...entry, from };
  });
  return { values: SOURCES in desired ? { ...desired, [SOURCES]: sources } : desired, secrets: all };
}

/** Throws DiagnosticError if the template of a secret can't do without a result that its step lacks. */
export function checkLackingResults(desired: ValueObject, secrets: Secrets): void {
  for (const { secret, entry } of withEntries(secrets, desired))
    if ([...listAt(entry, 'from'), ...secret.results.values()].includes(NO_SUCH_RESULT))
      new ResolvedSecrets(secrets, desired).reveal(secret);
}

/** Each secret that is made of results, with its entry in `@sources`. */
function withEntries(secrets: Secrets, desired: ValueObject) {
  const entries = listAt(desired, SOURCES) as readonly ValueObject[];
  const waiting = [...secrets].filter(([, { refs }]) => refs.length > 0);
  return waiting.map(([path, secret], index) => ({ path, secret, entry: entries[index] ?? {} }));
}

const RESTATED = new WeakSet<object>();

/** Whether the entry's fact should be recorded again, because it has its sources in an older form. */
export function isRestated(owned: Owned | undefined): boolean {
  return RESTATED.has(objectOf(owned?.lastDesired));
}

/**
 * The entry with the `@sources` of `desired` wherever it says the same in an older form, so that nothing is sent again.
 * Releases up to 0.16.0 recorded a secret result's value, and no sources for a value that is secret by its form. Those
 * count as unchanged only if `isAsPlanned`: a result that the plan did not know may be new. Null if nothing is restated.
 */
export function withRestatedSources(
  owned: Owned,
  desired: ValueObject,
  secrets: Secrets,
  isAsPlanned: boolean,
): Owned | null {
  const applied = objectOf(owned.lastDesired);
  const [shown, logged] = [listOf(applied[SOURCES]).map(objectOf), loggedSources(applied)];
  const declared = withEntries(secrets, desired);
  const restated = declared.flatMap(({ path, secret, entry }): JsonObject | [] => {
    const isOfPlace = ({ name }: JsonObject) => name === entry['name'];
    const [before, values] = [shown.find(isOfPlace), listOf(logged.find(isOfPlace)?.['from'])];
    if (before === undefined) {
      const wasSent = secret.isByForm && isHidden(memberAt(applied, path.split('.')));
      return wasSent && isAsPlanned && isKnown(entry) ? objectOf(entry) : [];
    }
    const from = listOf(before['from']).map((source, position) => {
      const now = listAt(entry, 'from')[position];
      return now !== undefined && isKnown(now) && saysSame(values[position], now, secret, position) ? now : source;
    });
    return { ...before, from };
  });
  const others = shown.filter(({ name }) => declared.every(({ entry }) => entry['name'] !== name));
  if (restated.every((entry) => shown.some((one) => jsonEquals(one, entry)))) return null;
  const sources = [...restated, ...others];
  const lastDesired = withShownSources(applied, sources);
  if (!jsonEquals(sources, logged)) RESTATED.add(lastDesired);
  return { ...owned, lastDesired };
}

function saysSame(logged: Json | undefined, now: Value, { refs, results }: Secret, position: number): boolean {
  if (logged === undefined) return false;
  const ref = refs[position];
  if (!isOrigin(logged)) return jsonEquals(logged, ref !== undefined && results.has(ref) ? results.get(ref) : now);
  // A read step and an ensure step may tell a resource's age by different fields.
  const withoutMark = (origin: Origin) => omit<Json>(origin, ['creation_mark']);
  return (
    isOrigin(now) &&
    jsonEquals(withoutMark(logged), withoutMark(now)) &&
    !isOtherMark(logged.creation_mark, now.creation_mark)
  );
}
