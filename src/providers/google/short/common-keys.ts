// Chooses the keys `project`, `region`, `zone` and `labels` for some steps, and writes the steps short under them.

import { type CommonKeys, PLACE_KEYS } from '../../../core/steps/common-keys.ts';
import { isUnknown, mapMembers, omit, textAt, type Value, type ValueObject } from '../../../core/values/value.ts';
import { isZone, projectOf, regionOf } from '../tables/names.ts';
import { byFrequency, REGION } from './environment-values.ts';
import { inPieces, labelsIn, shortTool } from './inputs.ts';
import { keysUsedBy, refusedAmong } from './same-meaning.ts';
import { inputOf } from './step-accessors.ts';

/** By the steps' keys, which are the addresses in their references. */
type Tools = ReadonlyMap<string, ValueObject>;

const IS_REGION = new RegExp(`^${REGION}$`);

/** With `sharesLabels`, the labels that all steps have become a key too. */
export function underCommonKeys(given: Tools, sharesLabels: boolean): { keys: CommonKeys; tools: Tools } {
  const long = new Map([...given].map(([key, tool]) => [key, withProjectId(tool, given)]));
  const places = placesOf([...long.values()]);
  const labels = sharesLabels ? sharedLabels([...long.values()]) : undefined;
  const labelled = labels && shortTools(long, { ...places, labels });
  const keys: CommonKeys = labelled ? { ...places, labels } : places;
  const short = labelled ?? shortTools(long, places) ?? long;
  const refused = refusedAmong(short, keys);
  const tools = new Map(
    [...given].map(([key, tool]) => [key, refused.has(key) ? tool : withReferences(short.get(key) ?? tool, tool)]),
  );
  const used = new Set([...tools.values()].flatMap((tool) => [...keysUsedBy(tool, keys).keys()]));
  const unused: readonly string[] = PLACE_KEYS.filter((key) => !used.has(key));
  return { keys: omit({ ...keys }, unused), tools };
}

/** Null if the keys would change a step. */
function shortTools(long: Tools, keys: CommonKeys): Tools | null {
  const short = new Map<string, ValueObject>();
  for (const [key, tool] of long) {
    const shortened = shortTool(tool, keys);
    if (shortened === null) return null;
    short.set(key, shortened);
  }
  return short;
}

const PROJECT_INPUTS = ['project', 'project_id'];

/** A reference to a project's step only orders the two, and the id does that too. */
function withProjectId(tool: ValueObject, all: Tools): ValueObject {
  const idIn = (value: Value) => {
    const [part, ...others] = isUnknown(value) ? (value.parts ?? []) : [];
    const isId = typeof part === 'object' && others.length === 0 && part.path === 'resource.projectId';
    return (isId && textAt(inputOf(all.get(part.address) ?? {}), 'project_id')) || value;
  };
  return { ...tool, input: mapMembers(inputOf(tool), (one, key) => (PROJECT_INPUTS.includes(key) ? idIn(one) : one)) };
}

/** The references that no key has replaced. */
function withReferences(short: ValueObject, long: ValueObject): ValueObject {
  const written = (value: Value, key: string) => (PROJECT_INPUTS.includes(key) && inputOf(long)[key]) || value;
  return { ...short, input: mapMembers(inputOf(short), written) };
}

/** A project becomes the default only if it has most of the steps: a step that forgets its own would end up there. */
function placesOf(tools: readonly ValueObject[]): CommonKeys {
  const inputs = tools.map((tool) => inPieces(tool)[0] ?? inputOf(tool));
  const projects = inputs.flatMap((input) => {
    const inPath = Object.keys(input).map((key) => projectOf(textAt(input, key)));
    const id = [...PROJECT_INPUTS.map((key) => textAt(input, key)), ...inPath].find(Boolean) ?? '';
    return /^[a-z]/.test(id) ? id : [];
  });
  const places = inputs.flatMap((input) => ['region', 'zone', 'location'].map((key) => textAt(input, key)));
  const [project = ''] = byFrequency(projects);
  const count = projects.filter((one) => one === project).length;
  const [region = ''] = byFrequency(places.filter((place) => IS_REGION.test(place)));
  const [zone = ''] = byFrequency(places.filter((place) => isZone(place) && IS_REGION.test(regionOf(place))));
  return {
    ...(project && 2 * count > projects.length && { project }),
    ...(region && { region }),
    ...(zone && { zone }),
  };
}

function sharedLabels(tools: readonly ValueObject[]): ValueObject | undefined {
  const [first = {}, ...others] = tools.flatMap((tool) => labelsIn(inputOf(tool)) ?? []).map(({ labels }) => labels);
  const isShared = ([name, value]: [string, Value]) =>
    typeof value === 'string' && others.every((labels) => labels[name] === value);
  const shared = Object.entries(first).filter(isShared);
  return others.length > 0 && shared.length > 0 ? Object.fromEntries(shared) : undefined;
}
