// Completes the short names in the fields that refer to other resources, such as `network: web`.

import type { PlaceKey } from '../../../../core/steps/common-keys.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { lastField, withValue } from '../../../../core/value-paths.ts';
import { isUnknown, textAt, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { problem } from '../../../kit/inputs.ts';
import { type InputCompletion, stepNamedBy } from '../../definition/place-keys.ts';
import { isZone, placeOf, projectOf, regionOf, relativeName } from '../../tables/names.ts';
import type { ApiKind } from '../model/collections.ts';
import { type NameTemplate, namingOf, placedIn, templateOf } from '../model/name-templates.ts';
import { type Referring, referringValues } from '../model/references.ts';
import type { Verb } from './short-name.ts';

interface Referrer {
  readonly kind: ApiKind;
  readonly verb: Verb;
  readonly completion: InputCompletion;
  /** The keys may give the pieces that the step's own name lacks. */
  readonly isShort: boolean;
}

export function withFullReferences(input: ValueObject, referrer: Referrer): ValueObject {
  const own = relativeName(textAt(input, 'name') || textAt(input, 'parent'));
  if (own === '' || referrer.verb !== 'ensure') return input;
  let result = input;
  for (const one of referringValues(referrer.kind.rules.references, input)) {
    const value = one.reference.bareId === 'completed' ? completed(one, own, referrer) : one.value;
    if (value !== one.value) result = withValue(result, one.path, value);
  }
  return result;
}

/** An id, or the collection and the id. An IP address is none. */
const SHORT_NAME = /^(?:(\w+)\/)?([a-z][\w.@~+%-]*|\*)$/i;

/** A short name in another step's result is only checked. It is completed once it is known. */
function completed({ value, reference, path }: Referring, own: string, referrer: Referrer): Value {
  const { kind, completion, isShort } = referrer;
  const from = stepNamedBy(value);
  const text = from === undefined ? value : '*';
  const [, word, id] = (typeof text === 'string' && SHORT_NAME.exec(text)) || [];
  if (id === undefined || reference.keywords?.includes(String(text))) return value;
  const meant = reference.to.map((target) => targetOf(kind, target)).filter((one) => (word ?? one.word) === one.word);
  const [target] = meant;
  // A result may also be a full name, which needs neither a kind nor a place.
  if (target === undefined || (from !== undefined && meant.length > 1)) return value;
  const key = lastField(path);
  const field = `"${path.join('.')}"`;
  if (meant.length > 1) {
    const detail = `The short name "${id}" in ${field} could mean one of several kinds: ${meant.map((one) => one.word).join(', ')}.`;
    const hint = `write ${meant.map((one) => `${key}: ${one.word}/${id}`).join(', or ')}`;
    completion.problems.push(problem(path, detail, 'INVALID_VALUE', hint));
    return value;
  }
  const name = fullName(target, id, own, (piece) => (isShort ? completion.take(piece, null) : undefined));
  if (name === undefined || (from !== undefined && name.includes('{'))) return value;
  if (name.includes('{')) {
    const detail = `The short name "${id}" in ${field} needs a ${/\{(\w+)/.exec(name)?.[1]}, and the step's own name has none.`;
    completion.problems.push(problem(path, detail, 'MISSING_KEY', `write ${key}: ${name}`));
    return value;
  }
  if (target.kind !== null && !id.includes('@'))
    completion.shortNames.push({ path, name, service: target.kind.service, from });
  return isUnknown(value) ? value : (reference.base ?? '') + name;
}

/** `target` is one of a row's `to`. */
export function targetOf(referrer: ApiKind, target: string) {
  const kind = target.includes('/') ? null : referrer.other(target);
  const templates = kind === null ? target.split(' ').map(templateOf) : namingOf(kind).ofNames;
  const ofProjects = templates.filter(({ owner }) => owner?.word === 'projects');
  return { kind, templates: kind === null ? templates : ofProjects, word: templates[0]?.segments.at(-2) ?? '' };
}

/**
 * The name of `id` in the project and place of the resource `own`. A piece that neither `own` nor `fromKeys` gives stays
 * in braces. Undefined for an e-mail address that does not tell its project.
 */
export function fullName(
  target: ReturnType<typeof targetOf>,
  id: string,
  own: string,
  fromKeys?: (key: PlaceKey) => Value | undefined,
): string | undefined {
  const given = target.kind?.rules.service.fullNames?.[target.word]?.(id);
  if (given !== undefined && id.includes('@')) return given ?? undefined;
  return inOwnPlace(target.templates, own)?.text.replace(/\{(\w+)\}/g, (all, piece: string) => {
    if (piece === 'name') return id;
    if (piece === 'place') return placeOf(own) || all;
    const key = piece === 'project' || piece === 'zone' ? piece : 'region';
    const value = pieceOf(own, key) ?? fromKeys?.(key);
    return typeof value === 'string' ? value : all;
  });
}

/** The region or zone of a resource in a project. */
export function placeIn(name: string): string | undefined {
  const id = lastId(placeOf(name));
  return projectOf(name) === '' || id === '' || id === 'global' ? undefined : id;
}

/** As for a step's own name: a kind that can be global is regional only for a regional step. */
function inOwnPlace(templates: readonly NameTemplate[], own: string): NameTemplate | undefined {
  const place = placeIn(own);
  const words = place === undefined ? [] : [isZone(place) ? 'zones' : 'regions'];
  return placedIn(templates, words, (template) => template.place);
}

function pieceOf(own: string, key: PlaceKey): string | undefined {
  if (key === 'project') return projectOf(own) || undefined;
  const place = placeIn(own);
  if (key === 'region') return place && regionOf(place);
  return place !== undefined && isZone(place) ? place : undefined;
}
