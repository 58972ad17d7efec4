// The values and places that Google refuses whatever exists. infra warns, and never corrects a place: the step would
// then mean another resource, and a prune would delete the first.

import type { InputProblem } from '../../../core/steps/action-spec.ts';
import type { NamingStep } from '../../../core/steps/name-checks.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { memberAt } from '../../../core/value-paths.ts';
import { isUnknown, soleReference, textAt, type Value } from '../../../core/values/value.ts';
import { GENERIC_KINDS, RULE_BOOK } from '../actions.ts';
import { stepNamedBy } from '../definition/place-keys.ts';
import { placeIn } from '../generic/input/short-references.ts';
import { hasIdAsName } from '../generic/model/collections.ts';
import { collectionsNamedBy, IP_ADDRESS, isPath, type Reference, type Referring } from '../generic/model/references.ts';
import { isZone, placeOf, regionOf, relativeName, showPattern } from '../tables/names.ts';
import { type DeclaredNames, nameOf } from './declared-resources.ts';
import { namesIn, ownNameOf } from './named-resources.ts';

const GLOBAL = 'global';
const IN_REGION = 'region: "{{ infra.region }}"';
/** A numeric id, which has its own warning, or a mark such as `_deleted-topic_`. */
const NO_NAME = /^(?:\d*$|_)/;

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

/** The first thing that is wrong with a reference, whether or not its resource exists. */
export function misfitOf(step: NamingStep, referring: Referring, declared: DeclaredNames): InputProblem | null {
  return (
    ipAddressForLink(referring, declared) ??
    notAPath(step, referring, declared) ??
    ofOtherKind(referring, declared) ??
    lacksPlace(referring) ??
    elsewhere(step, referring, declared)
  );
}

/** The step and the path of the one result that a value consists of. */
function resultIn(value: Value, declared: DeclaredNames) {
  const only = soleReference(value);
  if (only === undefined) return undefined;
  const source = declared.at(only.address);
  return source && { source, result: only.path };
}

function ipAddressForLink({ value, reference, path }: Referring, declared: DeclaredNames): InputProblem | null {
  if (reference.bareId === 'sent' || reference.takes !== undefined) return null;
  const late = resultIn(value, declared);
  const isAddress = typeof value === 'string' ? IP_ADDRESS.test(value) : late?.result === 'resource.address';
  if (!isAddress) return null;
  const source = late?.source ?? declared.byIpAddress().get(String(value))?.[0];
  const detail = `"${path.join('.')}" is an IP address, and Google takes only a link there.`;
  const hint = `write "{{ steps.${source?.step.name ?? '<step>'}.resource.selfLink }}"`;
  return { code: 'DOUBTFUL_VALUE', path, detail, hint };
}

/** A row whose field takes only links of its kinds, and texts that are no links. */
const isClosed = ({ takes, takesOthers, meaning = 'projects/' }: Reference) =>
  takes === undefined && takesOthers !== true && meaning.startsWith('projects/');

/** The relative name in a link or a full name, or one of Compute's partial names. */
function pathIn(value: Value): string | undefined {
  const name = typeof value === 'string' ? relativeName(value) : '';
  return /^(?:projects\/[^/]+|global|regions|zones)\/./.test(name) ? name : undefined;
}

function ofOtherKind({ value, reference, path }: Referring, declared: DeclaredNames): InputProblem | null {
  const late = resultIn(value, declared);
  const isLateLink = late?.result === 'resource.selfLink';
  const name = pathIn(isLateLink ? nameOf(late.source) : value);
  if (name === undefined || !isClosed(reference)) return null;
  const words = collectionsNamedBy(reference);
  const segments = name.split('/').slice(0, -1);
  if ([...words, ...(reference.alsoTo ?? [])].some((word) => segments.includes(word))) return null;
  const detail = `"${path.join('.')}" means ${name}, and Google takes only ${words.join(' or ')} there.`;
  return { code: 'DOUBTFUL_VALUE', path, detail, hint: `write a full name, such as ${formOf(reference)}` };
}

/** For a name such as `projects/p/networks/web`, whose kind is always in a place. */
function lacksPlace({ value, reference, path }: Referring): InputProblem | null {
  const name = pathIn(value) ?? '';
  if (!name.startsWith('projects/') || placeOf(name) !== '' || reference.bareId === 'sent') return null;
  const patterns = reference.to.flatMap(collectionsOf).map(({ pattern }) => pattern);
  const inProjects = patterns.filter((pattern) => pattern.startsWith('projects/'));
  if (!isClosed(reference) || inProjects.length === 0 || inProjects.some((one) => placeOf(one) === '')) return null;
  const detail = `"${path.join('.')}" is ${JSON.stringify(value)}, which lacks its place.`;
  return { code: 'REFERENCE_INCOMPLETE', path, detail, hint: `write a full name, such as ${formOf(reference)}` };
}

const formOf = ({ to: [first = ''] }: Reference) =>
  showPattern(collectionsOf(first)[0]?.pattern ?? first.split(' ')[0] ?? '');

/** For a value that is no path, in a field that takes only one. */
function notAPath(
  step: NamingStep,
  { value, reference, path }: Referring,
  declared: DeclaredNames,
): InputProblem | null {
  const { bareId, keywords, instead, takes } = reference;
  // A short name is completed once the step's own name is known.
  if (bareId === 'sent' || (bareId === 'completed' && ownNameOf(step) === '')) return null;
  const text = bareId === 'refused' ? (idFromStep(value, declared) ?? value) : value;
  if (typeof text !== 'string' || NO_NAME.test(text) || keywords?.includes(text)) return null;
  if (takes?.test(text) ?? isPath(text)) return null;
  const detail = `"${path.join('.')}" is ${JSON.stringify(text)}, which Google does not take and infra can't complete.`;
  return {
    code: 'REFERENCE_INCOMPLETE',
    path,
    detail,
    hint: `write ${instead?.(text) ?? `a full name, such as ${formOf(reference)}`}`,
  };
}

/** The id that another step's `resource.name` will be. */
function idFromStep(value: Value, declared: DeclaredNames): string | undefined {
  const address = stepNamedBy(value);
  const source = address === undefined ? undefined : declared.at(address);
  return source && collectionsOf(source.spec.resourceType).some(hasIdAsName) ? lastId(nameOf(source)) : undefined;
}

/** For a resource that must be where the step's own is, such as a machine's subnet or address. */
function elsewhere(step: NamingStep, referring: Referring, declared: DeclaredNames): InputProblem | null {
  const { reference, path } = referring;
  const [own, here] = [ownNameOf(step), placeToShare(step, reference)];
  if (here === undefined) return null;
  const written = namesIn(referring, own);
  const sources = written.length > 0 ? [] : sourcesOf(step, referring, declared);
  const names = [...written, ...sources.map(nameOf)].filter((name) => placeOf(name) !== '');
  const [name] = names;
  if (name === undefined || names.some((one) => isInReach(here, one, reference, step))) return null;
  const user = here === GLOBAL ? 'A global resource' : `A resource in ${here}`;
  const detail = `"${path.join('.')}" means ${name}, which is ${placeWords(name)}. ${user} can't use it.`;
  return { code: 'PLACE_MISMATCH', path, detail, hint: howToJoin(here, name, sources[0]) };
}

/** The hint for a local reference whose `meant` resource no spelling can reach. Null if the places fit. */
export function hintIfApart(step: NamingStep, reference: Reference, meant: NamingStep): string | null {
  const [here, name] = [placeToShare(step, reference), nameOf(meant)];
  if (here === undefined || isInReach(here, name, reference, step)) return null;
  return `step "${meant.step.address}" declares "${lastId(name)}", which is ${placeWords(name)}: ${howToJoin(here, name, meant)}`;
}

function howToJoin(here: string, name: string, source: NamingStep | undefined): string {
  const there = placeIn(name);
  if (here === GLOBAL) return `make both global, or write region: ${regionOf(there ?? '')} in this step's input`;
  return there === undefined && source !== undefined
    ? `write region: ${regionOf(here)} in the input of step "${source.step.address}"`
    : `put both in one ${isZone(there ?? '') ? 'zone' : 'region'}`;
}

/** The step's region or zone, or `global`. Undefined if the reference may lead to any place. */
function placeToShare(step: NamingStep, { isLocal, to, spansRegions }: Reference): string | undefined {
  if (isLocal !== true) return undefined;
  const own = ownNameOf(step);
  if (placeOf(own) !== GLOBAL) return placeIn(own);
  // A subnet is never global, so a global resource that takes one takes it of any region.
  const canBeGlobal = to.flatMap(collectionsOf).some(({ pattern }) => placeOf(pattern) === GLOBAL);
  return canBeGlobal && spansRegions?.(step.desired) !== true ? GLOBAL : undefined;
}

function isInReach(here: string, name: string, { mayBeGlobal }: Reference, { desired }: NamingStep): boolean {
  const there = placeIn(name) ?? GLOBAL;
  if (there === GLOBAL && mayBeGlobal?.(desired)) return true;
  return isZone(here) && isZone(there) ? here === there : regionOf(here) === regionOf(there);
}

/** The steps whose resource a result or an IP address stands for. */
function sourcesOf({ step }: NamingStep, { value, path, reference }: Referring, declared: DeclaredNames) {
  const written = isUnknown(value) ? value : (memberAt(step.input, path) as Value | undefined);
  if (isUnknown(written)) return declared.behind(written, reference.to);
  const reserving = typeof value === 'string' && value !== '' ? (declared.byIpAddress().get(value) ?? []) : [];
  // Several networks may have the same internal address.
  return reserving.filter(({ desired }) => desired['addressType'] !== 'INTERNAL');
}
