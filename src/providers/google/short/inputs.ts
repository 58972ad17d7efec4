// Writes a step's input with short names and references, and without the values that its keys give. Each shorter
// spelling is tried, and stays only if it means the same.

import { type CommonKeys, LABEL_FIELDS } from '../../../core/steps/common-keys.ts';
import { eachLeaf, memberAt, withValue } from '../../../core/value-paths.ts';
import { isMap, jsonEquals, omit, once, textAt, type Value, type ValueObject } from '../../../core/values/value.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { shortSpellings } from '../generic/input/shorten-references.ts';
import { namingOf } from '../generic/model/name-templates.ts';
import { projectOf } from '../tables/names.ts';
import { meaningOf } from './same-meaning.ts';
import { inputOf } from './step-accessors.ts';

/** The inputs that a key may give. */
const PLACE_INPUTS = ['project', 'project_id', 'parent', 'region', 'zone', 'location'];

/** The tool in its shortest spelling under these keys. Null if the keys change what it means. */
export function shortTool(long: ValueObject, keys: CommonKeys): ValueObject | null {
  const tool = withoutRepeatedPieces(long);
  const meaning = meaningOf(tool, {});
  if (meaning === null) return long;
  let input = inputOf(tool);
  const isSame = (candidate: ValueObject) => meaningOf({ ...tool, input: candidate }, keys) === meaning;
  const tryEach = (candidates: readonly ValueObject[]) => {
    input = candidates.find(isSame) ?? input;
  };
  if (keys.labels !== undefined && !isSame(input)) return null;
  tryEach(inPieces(tool));
  eachLeaf(input, (leaf, path) => {
    if (typeof leaf !== 'string' || ['name', 'parent'].includes(path.join('.'))) return;
    tryEach(shortSpellings(leaf).flatMap((short) => withShortName(input, path, leaf, short)));
  });
  for (const key of PLACE_INPUTS) if (key in input) tryEach([omit(input, [key])]);
  if (keys.labels !== undefined) tryEach([withoutLabels(input, keys.labels)]);
  return { ...tool, input };
}

/** A create takes such a field, like a DNS record's `type`, from the name. */
function withoutRepeatedPieces(tool: ValueObject): ValueObject {
  const input = inputOf(tool);
  const collection = GENERIC_KINDS.byAction(textAt(tool, 'action'))?.api.byName(textAt(input, 'name'));
  const [pieces = {}] = inPieces({ ...tool, input: { name: input['name'] ?? null } });
  const carried = Object.keys(collection?.create?.carries ?? {});
  return {
    ...tool,
    input: omit(
      input,
      carried.filter((key) => key !== 'name' && key in pieces && pieces[key] === input[key]),
    ),
  };
}

/** A hand-written kind completes a short name with its input `project`. */
function withShortName(input: ValueObject, path: readonly string[], long: string, short: string): ValueObject[] {
  const shortened = withValue(input, path, short);
  const project = path.length === 1 && !('name' in input) ? projectOf(long) : '';
  return project === '' ? [shortened] : [shortened, { project, ...shortened }];
}

/** The input with the pieces of its `name` or `parent` in their place, for each template that fits. */
export function inPieces(tool: ValueObject): ValueObject[] {
  const api = GENERIC_KINDS.byAction(textAt(tool, 'action'))?.api;
  if (api === undefined) return [];
  const input = inputOf(tool);
  const { ofNames, ofCreateParents } = namingOf(api);
  // Any other parent is as short as its pieces.
  const inProjects = ofCreateParents.filter(({ owner }) => owner?.word === 'projects');
  const [key, templates] = 'name' in input ? ['name', ofNames] : ['parent', inProjects];
  return templates.flatMap(({ text }) => {
    const pieces = matcherOf(text).exec(textAt(input, key))?.groups;
    return pieces === undefined ? [] : [{ ...pieces, ...omit(input, [key]) }];
  });
}

/** A piece may stand twice, as the project does in a service account's name. Only `parent` and a last id have slashes. */
const matcherOf = once((template) => {
  const source = template.replaceAll('.', '\\.').replace(/\{(\w+)\}/g, (piece, key, at, all: string) => {
    if (all.indexOf(piece) < at) return `\\k<${key}>`;
    return `(?<${key}>${at === 0 || all.endsWith(piece) ? '.+' : '[^/]+'})`;
  });
  return new RegExp(`^${source}$`);
});

/** The input's labels, with their place. A notification channel has `userLabels`, and its address in `labels`. */
export function labelsIn(input: ValueObject) {
  const fields = LABEL_FIELDS.map((field) => field.split('.')).map((path) => ({
    path,
    labels: memberAt(input, path) as Value | undefined,
  }));
  const { path = [], labels } = fields.find((field) => isMap(field.labels)) ?? {};
  return isMap(labels) ? { path, labels } : null;
}

function withoutLabels(input: ValueObject, common: ValueObject): ValueObject {
  const { path: [first = '', inner] = [], labels = {} } = labelsIn(input) ?? {};
  const own = Object.entries(labels).filter(([name, value]) => !jsonEquals(value, common[name]));
  const path = inner === undefined ? [first] : [first, inner];
  if (own.length > 0) return withValue(input, path, Object.fromEntries(own));
  const outer = input[first];
  return inner !== undefined && isMap(outer) ? { ...input, [first]: omit(outer, [inner]) } : omit(input, [first]);
}
