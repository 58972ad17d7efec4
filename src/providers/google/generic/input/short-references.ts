// Completes the short names in the fields that refer to other resources, such as `network: web`.

import type { PlaceKey } from '../../../../core/steps/common-keys.ts';
import { isMap, isUnknown, onceWeakly, textAt, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { type InputPath, problem } from '../../../kit/inputs.ts';
import { type InputCompletion, stepNamedBy } from '../../definition/place-keys.ts';
import { isZone, lastId, placeOf, projectOf, regionOf, relativeName } from '../../tables/names.ts';
import type { ApiKind } from '../model/collections.ts';
import { type NameTemplate, namingOf, placedIn, templateOf } from '../model/name-templates.ts';

/** The fields that take a short name, as a tree. A leaf has the kinds or templates that the name can mean. */
interface Fields {
  readonly members: Map<string, Fields>;
  targets?: readonly string[];
}

const fieldsOf = onceWeakly((kind: ApiKind): Fields => {
  const root: Fields = { members: new Map() };
  for (const [path, targets] of Object.entries(kind.rules.shortForm.references ?? {})) {
    const leaf = path.split('.').reduce<Fields>((outer, key) => {
      const inner = outer.members.get(key) ?? { members: new Map() };
      outer.members.set(key, inner);
      return inner;
    }, root);
    leaf.targets = [targets].flat();
  }
  return root;
});

interface Referrer {
  readonly kind: ApiKind;
  readonly completion: InputCompletion;
  /** The keys may give the pieces that the step's own name lacks. */
  readonly isShort: boolean;
  /** Checks the short names in other steps' results too. They are completed only once they are known. */
  readonly checksResults: boolean;
}

export function withFullReferences(input: ValueObject, referrer: Referrer): ValueObject {
  const own = textAt(input, 'name') || textAt(input, 'parent');
  const fields = fieldsOf(referrer.kind);
  if (own === '' || fields.members.size === 0) return input;
  const visit = (value: Value, { members, targets }: Fields, path: InputPath): Value => {
    if (Array.isArray(value))
      return value.map((item, index) =>
        visit(item, { members, ...(targets && { targets }) }, [...path, String(index)]),
      );
    if (targets !== undefined) return completed(value, targets, path, relativeName(own), referrer);
    if (!isMap(value)) return value;
    const inner = [...members].filter(([key]) => key in value);
    if (inner.length === 0) return value;
    const entries = inner.map(([key, below]) => [key, visit(value[key] ?? null, below, [...path, key])]);
    return { ...value, ...Object.fromEntries(entries) };
  };
  return visit(input, fields, []) as ValueObject;
}

/** An id, or the collection and the id. An IP address is none. */
const SHORT_NAME = /^(?:(\w+)\/)?([a-z][\w.@~+%-]*|\*)$/i;

function completed(value: Value, targets: readonly string[], path: InputPath, own: string, referrer: Referrer): Value {
  const { kind, completion } = referrer;
  const from = referrer.checksResults ? stepNamedBy(value) : undefined;
  const text = from === undefined ? value : '*';
  const [, word, id] = (typeof text === 'string' && SHORT_NAME.exec(text)) || [];
  const key = path.findLast((one) => !/^\d+$/.test(one)) ?? '';
  if (id === undefined || kind.rules.shortForm.sentAsWritten?.[key]?.includes(String(text))) return value;
  const meant = targets.map((target) => targetOf(kind, target)).filter((one) => (word ?? one.word) === one.word);
  const [target] = meant;
  // A result may also be a full name, which needs neither a kind nor a place.
  if (target === undefined || (from !== undefined && meant.length > 1)) return value;
  const field = `"${path.join('.')}"`;
  if (meant.length > 1) {
    const detail = `The short name "${id}" in ${field} could mean one of several kinds: ${meant.map((one) => one.word).join(', ')}.`;
    const hint = `write ${meant.map((one) => `${key}: ${one.word}/${id}`).join(', or ')}`;
    completion.problems.push(problem(path, detail, 'INVALID_VALUE', hint));
    return value;
  }
  const template = inOwnPlace(target.templates, own);
  const given = target.kind?.rules.service.fullNames?.[target.word]?.(id);
  if (given === null && id.includes('@')) return value;
  const name =
    given ??
    template?.text.replace(/\{(\w+)\}/g, (all, piece) =>
      piece === 'name' ? id : (pieceFor(piece, own, referrer) ?? all),
    );
  if (name === undefined || (from !== undefined && name.includes('{'))) return value;
  if (name.includes('{')) {
    const detail = `The short name "${id}" in ${field} needs a ${/\{(\w+)/.exec(name)?.[1]}, and the step's own name has none.`;
    completion.problems.push(problem(path, detail, 'MISSING_KEY', `write ${key}: ${name}`));
    return value;
  }
  if (target.kind !== null && given == null)
    completion.shortNames.push({ path, name, service: target.kind.service, from });
  return isUnknown(value) ? value : (kind.rules.shortForm.referenceBase ?? '') + name;
}

function targetOf(referrer: ApiKind, target: string) {
  const kind = target.includes('/') ? null : referrer.other(target);
  const templates = kind === null ? target.split(' ').map(templateOf) : namingOf(kind).ofNames;
  const ofProjects = templates.filter(({ owner }) => owner?.word === 'projects');
  return { kind, templates: kind === null ? templates : ofProjects, word: templates[0]?.segments.at(-2) ?? '' };
}

/** The region or zone of a resource in a project. */
function placeIn(name: string): string | undefined {
  const id = lastId(placeOf(name));
  return projectOf(name) === '' || id === '' || id === 'global' ? undefined : id;
}

/** As for a step's own name: a kind that can be global is regional only for a regional step. */
function inOwnPlace(templates: readonly NameTemplate[], own: string): NameTemplate | undefined {
  const place = placeIn(own);
  const words = place === undefined ? [] : [isZone(place) ? 'zones' : 'regions'];
  return placedIn(templates, words, (template) => template.place);
}

function pieceFor(piece: string, own: string, { completion, isShort }: Referrer): string | undefined {
  const place = placeIn(own);
  const key: PlaceKey = piece === 'project' || piece === 'zone' ? piece : 'region';
  const ofOwn = {
    project: projectOf(own) || undefined,
    region: place && regionOf(place),
    zone: place !== undefined && isZone(place) ? place : undefined,
  }[key];
  const ofKey = ofOwn === undefined && isShort ? completion.take(key, null) : undefined;
  return ofOwn ?? (typeof ofKey === 'string' ? ofKey : undefined);
}
