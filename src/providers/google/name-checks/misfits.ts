// The values and places that Google refuses whatever exists. infra warns, and never corrects a place: the step would
// then mean another resource, and a prune would delete the first.

import { memberAt } from '../../../core/paths.ts';
import type { NamingStep } from '../../../core/steps/name-checks.ts';
import type { InputProblem } from '../../../core/steps/resource.ts';
import { isUnknown, textAt, type Value } from '../../../core/values/value.ts';
import { GENERIC_KINDS, RULE_BOOK } from '../actions.ts';
import { stepNamedBy } from '../definition/place-keys.ts';
import { placeIn } from '../generic/input/short-references.ts';
import { hasIdAsName } from '../generic/model/collections.ts';
import { isPath, type Referring } from '../generic/model/references.ts';
import { isZone, lastId, placeOf, regionOf, showPattern } from '../tables/names.ts';
import { type DeclaredNames, nameOf } from './declared.ts';
import { namesIn, ownNameOf } from './named-resources.ts';

const IN_REGION = 'region: "{{ infra.region }}"';
/** An IP address, a numeric id, which has its own warning, or a mark such as `_deleted-topic_`. */
const NO_NAME = /^(?:[\d.]*$|[\da-f]*:[\da-f]*:|_)/i;

const collectionsOf = (kind = '') => GENERIC_KINDS.named(kind)?.api.collections() ?? [];
const placeWords = (name: string) => (placeIn(name) === undefined ? 'global' : `in ${placeIn(name)}`);

/** For a new resource of a sort that exists only in regions. */
export function outsideRegion({ spec, desired, write }: NamingStep): InputProblem | null {
  const sort = write === 'create' ? RULE_BOOK.ofKind(spec.resourceType).create.onlyRegional?.(desired) : null;
  const name = textAt(desired, 'name');
  if (sort == null || name === '' || placeOf(name).startsWith('regions/')) return null;
  const detail = `Google has ${sort} only in a region, and this one is ${placeWords(name)}.`;
  return { code: 'PLACE_MISMATCH', path: ['name'], detail, hint: `write a short name and ${IN_REGION} in the input` };
}

/** For a value that is no path, in a field that takes only one. */
export function notAPath(
  step: NamingStep,
  { value, reference, path }: Referring,
  declared: DeclaredNames,
): InputProblem | null {
  const { bareId, keywords, instead, takes, to } = reference;
  // A short name is completed once the step's own name is known.
  if (bareId === 'sent' || (bareId === 'completed' && ownNameOf(step) === '')) return null;
  const text = bareId === 'refused' ? (idFromStep(value, declared) ?? value) : value;
  if (typeof text !== 'string' || NO_NAME.test(text) || keywords?.includes(text)) return null;
  if (takes?.test(text) ?? isPath(text)) return null;
  const form = showPattern(collectionsOf(to[0])[0]?.pattern ?? to[0]?.split(' ')[0] ?? '');
  const detail = `"${path.join('.')}" is ${JSON.stringify(text)}, which Google does not take and infra can't complete.`;
  return {
    code: 'REFERENCE_INCOMPLETE',
    path,
    detail,
    hint: `write ${instead?.(text) ?? `a full name, such as ${form}`}`,
  };
}

/** The id that another step's `resource.name` will be. */
function idFromStep(value: Value, declared: DeclaredNames): string | undefined {
  const address = stepNamedBy(value);
  const source = address === undefined ? undefined : declared.at(address);
  return source && collectionsOf(source.spec.resourceType).some(hasIdAsName) ? lastId(nameOf(source)) : undefined;
}

/** For a resource that must be where the step's own is, such as a machine's subnet or address. */
export function elsewhere(step: NamingStep, referring: Referring, declared: DeclaredNames): InputProblem | null {
  if (referring.reference.isLocal !== true) return null;
  const own = ownNameOf(step);
  const here = placeIn(own);
  if (here === undefined) return null;
  const written = namesIn(referring, own);
  const sources = written.length > 0 ? [] : sourcesOf(step, referring, declared);
  const names = [...written, ...sources.map(nameOf)].filter((name) => placeOf(name) !== '');
  const [name] = names;
  if (name === undefined || names.some((one) => areTogether(here, placeIn(one) ?? 'global'))) return null;
  const { path } = referring;
  const detail = `"${path.join('.')}" means ${name}, which is ${placeWords(name)}. A resource in ${here} can't use it.`;
  return { code: 'PLACE_MISMATCH', path, detail, hint: howToJoin(here, name, sources[0]) };
}

/** The hint for a local reference whose `meant` resource no spelling can reach. Null if the places fit. */
export function hintIfApart(step: NamingStep, meant: NamingStep): string | null {
  const [here, name] = [placeIn(ownNameOf(step)), nameOf(meant)];
  if (here === undefined || areTogether(here, placeIn(name) ?? 'global')) return null;
  return `step "${meant.step.address}" declares "${lastId(name)}", which is ${placeWords(name)}: ${howToJoin(here, name, meant)}`;
}

function howToJoin(here: string, name: string, source: NamingStep | undefined): string {
  const there = placeIn(name);
  return there === undefined && source !== undefined
    ? `write region: ${regionOf(here)} in the input of step "${source.step.address}"`
    : `put both in one ${isZone(there ?? '') ? 'zone' : 'region'}`;
}

function areTogether(one: string, other: string): boolean {
  return isZone(one) && isZone(other) ? one === other : regionOf(one) === regionOf(other);
}

/** The steps whose resource a result or an IP address stands for. */
function sourcesOf({ step }: NamingStep, { value, path, reference }: Referring, declared: DeclaredNames) {
  const written = isUnknown(value) ? value : (memberAt(step.input, path) as Value | undefined);
  if (isUnknown(written))
    return written.refs
      .flatMap(({ address }) => declared.at(address) ?? [])
      .filter(({ spec }) => reference.to.includes(spec.resourceType));
  const reserving = typeof value === 'string' && value !== '' ? (declared.byIpAddress().get(value) ?? []) : [];
  // Several networks may have the same internal address.
  return reserving.filter(({ desired }) => desired['addressType'] !== 'INTERNAL');
}
