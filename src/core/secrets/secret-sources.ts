// A secret that is computed from other steps' results is never recorded. The log records those results instead, such as
// a secret version's name, so that a plan notices when the secret's sources change.
// This file alone knows the form of that record.

import { DiagnosticError, failure } from '../diagnostics.ts';
import type { Owned } from '../log/fold.ts';
import { isOtherMark } from '../steps/creation-mark.ts';
import type { Step } from '../steps/step.ts';
import { isAtOrBelow, memberAt, pathKeys, placeText } from '../value-paths.ts';
import { HIDDEN_SOURCE, isHidden, isHiddenSource } from '../values/redaction-marks.ts';
import {
  display,
  isJsonObject,
  isKnown,
  isMap,
  type Json,
  type JsonObject,
  jsonEquals,
  listAt,
  mapMembers,
  objectOf,
  omit,
  type Reference,
  textAt,
  unknownOf,
  type Value,
  type ValueObject,
} from '../values/value.ts';
import { blankOf, hasPublicText, hasWords, type PublicText } from './public-text.ts';
import type { Secret, Secrets } from './secret.ts';
import { redactedPlaces } from './secret-keys.ts';
import { isOrigin, type Origin } from './secret-results.ts';

/**
 * The key of `desired` that lists the results which the step's secrets are made from. For a secret version's payload,
 * the list has the version's name, and for any other secret result its origin.
 */
export const SOURCES = '@sources';

/** The sources of the secret at the place `name`, one for each of its `refs`. Logs and digests have this form. */
type Entry<T extends Value> = { readonly name: string; readonly from: readonly T[]; readonly form?: string };

function parse(stored: Json | undefined): readonly Entry<Json>[];
function parse(stored: Value | undefined): readonly Entry<Value>[];
function parse(stored: Value | undefined): readonly Entry<Value>[] {
  const entries: readonly ValueObject[] = Array.isArray(stored) ? stored.filter(isMap) : [];
  return entries.map((entry) => ({ ...entry, name: textAt(entry, 'name'), from: listAt(entry, 'from') }));
}

/** Each secret that is made of results, with its entry. The nth such secret has the nth entry. */
function paired(secrets: Secrets, desired: ValueObject) {
  const entries = parse(desired[SOURCES]);
  const waiting = [...secrets].filter(([, { refs }]) => refs.length > 0);
  return waiting.map(([path, secret], index) => ({ path, secret, entry: entries[index] ?? { name: '', from: [] } }));
}

/** A change of one of these keys, on either cloud, rotates a secret or sends it again. */
export const SENDING_AGAIN: readonly string[] = ['revision', '@revision', SOURCES];

/** A path for people. No playbook has `SOURCES`, so that key and the paths below it are put into words. */
export function withSourcesInWords(path: string): string {
  if (!isAtOrBelow(path, SOURCES)) return path;
  const [, place] = /^@sources\[(.+)\]\.(?:from|form|name)\b/.exec(path) ?? [];
  return place === undefined ? "a secret's source" : `the source of the secret in ${place}`;
}

/** Under `SOURCES`: a result that its step lacks, and that the secret's template can do without, as by `default`. */
export const NO_SUCH_RESULT = '(no such result)';

export function payloadPicked(address: string): string {
  return `the value of step ${address} is read separately, so a filter or a copy of the result does not have it.`;
}

/** Each secret of the step with its readable path in the input, in the order of `step.secrets`. */
export function placedSecrets({ input, secrets }: Pick<Step, 'input' | 'secrets'>) {
  if (secrets === undefined) return [];
  const places = new Map(redactedPlaces(input).map((keys) => [keys.join('.'), placeText(input, keys)]));
  return [...secrets].map(([path, secret]) => ({ path, secret, place: places.get(path) ?? path }));
}

/** Adds the results that each secret of the step is made from. Returns `desired` itself if no secret has any. */
export function withDeclaredSources(desired: ValueObject, step: Step): ValueObject {
  const recorded = (ref: Reference) =>
    unknownOf([ref.isPayload ? { address: ref.address, path: 'resource.name' } : ref]);
  const entries = placedSecrets(step).flatMap(({ place, secret: { refs, form } }): Entry<Value> | [] =>
    refs.length === 0 ? [] : { name: place, from: refs.map(recorded), ...(form === null ? {} : { form }) },
  );
  return entries.length === 0 ? desired : { ...desired, [SOURCES]: entries };
}

export function hasSources(values: object): boolean {
  return SOURCES in values;
}

export function withoutSources<T>(values: Readonly<Record<string, T>>): Record<string, T> {
  return omit(values, [SOURCES]);
}

/** The record as a whole, to compare it or to pass it on. Null if the values have none. */
export function storedSources(values: Value | undefined): Json {
  return objectOf(values)[SOURCES] ?? null;
}

/** No read returns sources, so a provider adds those that were `sent` to the live values. Null sends the secrets again. */
export function asLiveSources(desired: ValueObject, sent: Json): JsonObject {
  return hasSources(desired) ? { [SOURCES]: sent } : {};
}

/** The sources of all secrets. */
export function sourcesIn(values: ValueObject): readonly Value[] {
  return parse(values[SOURCES]).flatMap(({ from }) => from);
}

export function sourcesByPlace(stored: Json): ReadonlyMap<string, readonly Json[]> {
  return new Map(parse(stored).map(({ name, from }) => [name, from]));
}

/** The hash of the text around the payload at a place. Null if the values record none. */
export function formAt(values: Value | undefined, place: string): string | null {
  return parse(storedSources(values)).find(({ name }) => name === place)?.form ?? null;
}

/** The places of the secrets that are made of results. With a `position` in the record, only the place there. */
export function sourcedPlaces(values: ValueObject, position?: string): readonly string[] {
  const places = parse(values[SOURCES]).map(({ name }) => name);
  return position === undefined ? places : places.filter((_, at) => String(at) === position);
}

/** Passes each source in `desired` through `change`, with the secret that it goes into. */
export function mapDeclaredSources(
  desired: ValueObject,
  secrets: Secrets,
  change: (source: Value, of: { path: string; secret: Secret; ref: Reference }) => Value,
): ValueObject {
  if (!hasSources(desired)) return desired;
  const entries = paired(secrets, desired).map(({ path, secret, entry }) => ({
    ...entry,
    from: entry.from.map((source, position) => {
      const ref = secret.refs[position];
      return ref === undefined ? source : change(source, { path, secret, ref });
    }),
  }));
  return { ...desired, [SOURCES]: entries };
}

/** A source is one of the `count` that the secret at `place` has. */
export type SourcePlace = { readonly place: string; readonly position: number; readonly count: number };

/** Hides the sources that are not public, at any depth of a fact or a row. */
export function hideSources(value: Json, isPublic: (source: Json, at: SourcePlace) => boolean): Json {
  if (Array.isArray(value)) return value.map((item: Json) => hideSources(item, isPublic));
  if (!isJsonObject(value)) return value;
  const hideIn = (stored: Json): Json => {
    const [entry] = parse([stored]);
    // A release that writes origins has no secret result beside one.
    if (entry === undefined || entry.from.length === 0 || entry.from.some(isOrigin)) return stored;
    const [place, count] = [entry.name, entry.from.length];
    const from = entry.from.map((one, position) => (isPublic(one, { place, position, count }) ? one : HIDDEN_SOURCE));
    return { ...entry, from };
  };
  return mapMembers(value, (member, key) =>
    key === SOURCES && Array.isArray(member) ? member.map(hideIn) : hideSources(member, isPublic),
  );
}

/**
 * The claim with the sources of `desired` wherever it says the same in an older form, so that nothing is sent again.
 * A stored fact may have a secret result's value, and no sources for a value that is secret by its form. Those
 * count as unchanged only if `isAsPlanned`: a result that the plan did not know may be new. Null if nothing is restated.
 */
export function withRestatedSources(owned: Owned, desired: ValueObject, secrets: Secrets, isAsPlanned: boolean) {
  const applied = objectOf(owned.lastDesired);
  const { loggedSources = () => storedSources(applied) } = owned;
  const [shown, logged, declared] = [parse(applied[SOURCES]), parse(loggedSources()), paired(secrets, desired)];
  const restated = declared.flatMap(({ path, secret, entry }): JsonObject | [] => {
    const [before, inLog] = [shown, logged].map((entries) => entries.find(({ name }) => name === entry.name));
    if (before === undefined) {
      const wasSent = secret.isByForm && isHidden(memberAt(applied, path.split('.')));
      return wasSent && isAsPlanned && isKnown(entry) ? objectOf(entry) : [];
    }
    const from = before.from.map((source, position) => {
      const now = entry.from[position];
      return now !== undefined && isKnown(now) && saysSame(inLog?.from[position], now, secret, position) ? now : source;
    });
    return { ...before, from };
  });
  if (restated.every((entry) => shown.some((one) => jsonEquals(one, entry)))) return null;
  const sources = [...restated, ...shown.filter(({ name }) => declared.every(({ entry }) => entry.name !== name))];
  const lastDesired = { ...applied, [SOURCES]: sources };
  return { ...owned, lastDesired, loggedSources, isRestated: !jsonEquals(sources, logged) };
}

function saysSame(logged: Json | undefined, now: Json, { refs, results }: Secret, position: number): boolean {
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

/** The addresses of the key steps, such as for service account keys, whose secrets this step uses. */
export function keysUsedBy({ secrets }: { readonly secrets?: Secrets | undefined }): readonly string[] {
  if (secrets === undefined) return [];
  const refs = [...secrets.values()].flatMap((secret) => secret.refs);
  return [...new Set(refs.flatMap(({ isIssued, address }) => (isIssued ? address : [])))];
}

/**
 * Computes the real values of a step's secrets, from the other steps' results that `desired` has under `SOURCES` by
 * now.
 */
export class ResolvedSecrets {
  readonly #results = new Map<Reference, Json>();
  readonly #pairs: ReturnType<typeof paired>;
  readonly #sources: Value;

  constructor(secrets: Secrets, desired: ValueObject) {
    this.#pairs = paired(secrets, desired);
    this.#sources = storedSources(desired);
    for (const { secret, entry } of this.#pairs)
      for (const [position, ref] of secret.refs.entries()) {
        const result = secret.results.has(ref) ? secret.results.get(ref) : entry.from[position];
        if (result !== undefined && isKnown(result) && !isOrigin(result)) this.#results.set(ref, result);
      }
  }

  /** For one secret, with the sources that a fact has for its place. Null if the fact lacks or hides one. */
  static ofApplied(secret: Secret, place: string, applied: JsonObject): ResolvedSecrets | null {
    const entry = parse(applied[SOURCES]).find(({ name }) => name === place);
    if (entry?.from.length !== secret.refs.length || entry.from.some(isHiddenSource)) return null;
    return new ResolvedSecrets(new Map([[place, secret]]), { [SOURCES]: [entry] });
  }

  /** Throws DiagnosticError if the template of a secret can't do without a result that its step lacks. */
  checkLackingResults(): void {
    for (const { secret, entry } of this.#pairs)
      if ([...entry.from, ...secret.results.values()].includes(NO_SUCH_RESULT)) this.reveal(secret);
  }

  /** The places of the secrets at these paths, if they are made of results. */
  placesOf(paths: ReadonlySet<string>): readonly string[] {
    return this.#pairs.flatMap(({ path, entry }) => (paths.has(path) ? entry.name : []));
  }

  /** The sources that were `sent`, with the declared ones for the secrets at these paths. */
  withDeclaredAt(paths: ReadonlySet<string>, sent: Json): Json {
    if (this.placesOf(paths).length === 0) return sent;
    return this.#pairs.flatMap(({ path, entry }) =>
      paths.has(path) ? [display(entry)] : parse(sent).filter(({ name }) => name === entry.name),
    );
  }

  /** The names of the secret versions whose payloads must be read from the cloud before `reveal` is called. */
  get versions(): readonly string[] {
    const readable = [...this.#results].filter(([ref]) => ref.isPayload && !ref.isIssued);
    return [...new Set(readable.map(([, name]) => String(name)))];
  }

  /**
   * The secret's real value. `payloads` has the payloads of `versions`, by name. Undefined while a variable, a result
   * or a payload is missing. Throws DiagnosticError.
   */
  reveal(secret: Secret, payloads: ReadonlyMap<string, string> = new Map()): Json | undefined {
    if (secret.whyMissing !== null) throw new DiagnosticError([secret.whyMissing]);
    try {
      return this.#valueOf(secret, payloads);
    } catch (error) {
      const hasSecretResult = [...secret.results.values()].some((result) => result !== NO_SUCH_RESULT);
      if (!(error instanceof DiagnosticError) || !hasSecretResult) throw error;
      const detail = 'The template of a secret fails on a secret result. The reason may quote it, so it is not shown.';
      throw failure(
        'TEMPLATE_INVALID',
        detail,
        'try the expression with a made-up value in `infra console` to see why',
      );
    }
  }

  /** The secret's public text, with each public result in place of its blank. */
  textOf(secret: Secret): PublicText {
    const results = secret.refs.flatMap((ref) => {
      const result = ref.isPayload ? undefined : this.#results.get(ref);
      const isText = (typeof result === 'string' && result !== NO_SUCH_RESULT) || typeof result === 'number';
      return isText ? [[blankOf(ref).expression, String(result)] as const] : [];
    });
    const filled = new Map(results);
    return secret.publicText().map((part) => (typeof part === 'string' ? part : (filled.get(part.expression) ?? part)));
  }

  /**
   * Whether a live string has the text around the secret. Undefined if that tells nothing: with other sources than those
   * `applied`, the secret is sent again anyway, and the live text is an earlier one.
   */
  isAround(secret: Secret, live: Json, applied: Json | undefined): boolean | undefined {
    const isAsSent = secret.refs.length === 0 || jsonEquals(display(this.#sources), storedSources(applied));
    const text = this.textOf(secret);
    return isAsSent && typeof live === 'string' && hasWords(text) ? hasPublicText(live, text) : undefined;
  }

  /** Undefined in place of an error. A template that fails is reported when the secret is sent. */
  revealIfKnown(secret: Secret): Json | undefined {
    try {
      return this.reveal(secret);
    } catch (error) {
      if (error instanceof DiagnosticError) return undefined;
      throw error;
    }
  }

  #valueOf(secret: Secret, payloads: ReadonlyMap<string, string>): Json | undefined {
    return secret.reveal(({ address, path, isPayload }) => {
      const ofStep = secret.refs.filter((one) => one.address === address);
      const ref = ofStep.find((one) => one.path === path) ?? ofStep.find((one) => one.tailOf === path);
      if (ref === undefined && isPayload)
        throw failure('TEMPLATE_INVALID', payloadPicked(address), `write steps.<step>[<key>].${path}`);
      const result = ref === undefined ? this.#fieldOfWhole(ofStep, path) : this.#results.get(ref);
      if (result === NO_SUCH_RESULT)
        throw failure('TEMPLATE_UNDEFINED', `the result of step ${address} has no ${JSON.stringify(path)}.`);
      return ref?.isPayload ? payloads.get(String(result)) : result;
    });
  }

  /** A filter such as `map` picks its fields from the whole results of a loop. */
  #fieldOfWhole(refs: readonly Reference[], path: string): Json | undefined {
    const whole = refs.find((one) => one.path === '');
    const result = whole && this.#results.get(whole);
    if (result === undefined) return undefined;
    const field = memberAt(result, pathKeys(path));
    return field === undefined ? NO_SUCH_RESULT : field;
  }
}
