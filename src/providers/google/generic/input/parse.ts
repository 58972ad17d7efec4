import type { Code } from '../../../../core/diagnostics.ts';
import type { WrittenInput } from '../../../../core/steps/common-keys.ts';
import { didYouMean } from '../../../../core/text/did-you-mean.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { valueAt, withoutPositions } from '../../../../core/value-paths.ts';
import { display, isKnown, isMap, omit, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { formatProblem, type LinkProblem, missingKey, scalar } from '../../../kit/inputs.ts';
import type { ParsedInput } from '../../definition/define-resource.ts';
import { bareProject } from '../../names.ts';
import { relativeName, showPattern } from '../../tables/names.ts';
import { type ApiKind, type Collection, mayOmitName, optionsOf } from '../model/collections.ts';
import { Field } from '../model/field.ts';
import { namingOf } from '../model/name-templates.ts';
import { carriedName } from '../model/requests.ts';
import { isMadeByRevision, MODIFIER, Resource } from '../model/resource.ts';
import type { IdForm } from '../model/service-rules.ts';
import { completeInput, withLabels } from './complete.ts';
import { checkCreateOnly } from './create-only.ts';
import { isNewerPath } from './newer-names.ts';
import type { Verb } from './short-name.ts';
import { Validator } from './validate.ts';

/** Reads a step of a generic kind, without any request. */
export function parseStep(
  kind: ApiKind,
  verb: Verb,
  step: WrittenInput,
): Pick<ParsedInput, 'desired' | 'problems' | 'shortNames'> {
  const validator = new Validator(kind.name);
  const { input, completion } = completeInput(kind, verb, step);
  const given = { ...input, ...readModifiers(kind, step.modifiers ?? {}, validator) };
  const written = withoutLinks(kind, withoutContext(kind, given));
  for (const key of Object.keys(step.input).filter((one) => one.startsWith(MODIFIER)))
    validator.report('UNKNOWN_KEY', [key], `google.${kind.name} has no field "${key}".`);
  const isSound = validator.problems.length + completion.problems.length === 0;
  const located = isSound ? locate(kind, verb, written, validator) : null;
  if (located === null) {
    const ofFields = verb === 'ensure' ? unlocatedProblems(kind, step) : [];
    return { desired: {}, problems: [...completion.problems, ...validator.problems, ...ofFields] };
  }
  const resource = verb === 'ensure' ? withLabels(located, step, completion) : located;
  const { shortNames } = completion;
  const ofFields = new Validator(kind.name, resource.unchecked);
  const desired = { ...resource.desired, ...readFields(resource, verb, ofFields) };
  validator.problems.push(...ofFields.problems);
  checkOptions(resource, verb, validator);
  if (verb !== 'ensure') return { desired, problems: validator.problems, shortNames };
  checkCreateOnly(resource, [...ofFields.newer], validator);
  checkSharedLists(resource, validator);
  checkNameFields(resource, validator);
  return {
    desired,
    shortNames,
    problems: [
      ...completion.problems,
      ...validator.problems,
      ...refusedId(resource),
      ...idleRestart(resource),
      ...ofFields.remarks(
        resource.createOnly.map(withoutPositions).filter((path) => isNewerPath(resource.schema, path)),
      ),
      ...(resource.rules.input.check?.(desired) ?? []),
    ],
  };
}

/** Without a name, the step may mean any collection of its kind. These are its fields' problems in the likeliest one. */
function unlocatedProblems(kind: ApiKind, { input, modifiers = {} }: WrittenInput): readonly LinkProblem[] {
  const { version, unchecked } = modifiers;
  const aliases = Object.values(kind.rules.naming.aliases ?? {}).flat();
  const reserved = Object.keys(input).filter((key) => key.startsWith(MODIFIER));
  const fields = omit(kind.rules.input.normalize?.(input) ?? input, [
    'name',
    'parent',
    'project',
    ...namingOf(kind).inputs,
    ...aliases,
    ...reserved,
  ]);
  const ofCollections = kind
    .collections(String(version ?? ''))
    .filter(({ type }) => type !== undefined)
    .map((collection) => {
      const validator = new Validator(kind.name, [unchecked ?? []].flat().map(String));
      validator.members(fields, Field.of(collection), []);
      return validator.problems.filter(({ isFormat }) => !isFormat);
    });
  return ofCollections.sort((a, b) => a.length - b.length)[0] ?? [];
}

export function idFormOf({ rules, kind, create }: Collection): IdForm | undefined {
  const { idForms = {} } = rules.service;
  return idForms[kind] ?? (create?.carries?.['name'] === '{id}' ? idForms['*'] : undefined);
}

function refusedId({ collection, desired: { name } }: Resource): LinkProblem[] {
  const form = idFormOf(collection);
  if (form === undefined || typeof name !== 'string') return [];
  const id = lastId(name);
  if (form.pattern.test(id)) return [];
  const detail = `Google refuses the name ${JSON.stringify(id)}. It must have ${form.words}.`;
  return [formatProblem(['name'], { detail, hint: 'choose another name', isDoubt: form.older?.test(id) === true })];
}

function idleRestart({ rules, desired }: Resource): LinkProblem[] {
  if (rules.changes.needsStop !== undefined || !('@allow_restart' in desired)) return [];
  const detail = '"allow_restart" has no effect here: infra stops and starts only Compute instances.';
  return [
    { path: ['..', 'allow_restart'], code: 'RESTART_UNUSED', detail, hint: 'remove it', isFormat: true, isDoubt: true },
  ];
}

/** The inverse of `parseStep`: the step that gives this desired value. */
export function writtenAs<T extends Value>(desired: Readonly<Record<string, T>>) {
  const entries = Object.entries(desired);
  return {
    input: Object.fromEntries(entries.filter(([key]) => !key.startsWith(MODIFIER))),
    modifiers: Object.fromEntries(
      entries.flatMap(([key, value]) => (key.startsWith(MODIFIER) ? [[key.slice(1), value] as const] : [])),
    ),
  };
}

const isPaths = (value: Value) => Array.isArray(value) && value.every((path) => typeof path === 'string');

function readModifiers(kind: ApiKind, modifiers: ValueObject, validator: Validator): ValueObject {
  const {
    options,
    version,
    create_only: createOnly,
    shared_lists: sharedLists,
    unchecked,
    revision,
    allow_restart: allowRestart,
  } = modifiers;
  const refuse = (key: string, expected: string, hint: string | null = null) =>
    validator.report('INVALID_VALUE', ['..', key], `"${key}" must be ${expected}.`, hint);
  if (options != null && !isMap(options)) {
    const known = new Set(kind.collections().flatMap((collection) => [...optionsOf(collection).keys()]));
    refuse('options', 'a map of query parameters', `options: ${[...known].join(', ') || 'none'}`);
  }
  if (allowRestart != null && typeof allowRestart !== 'boolean') refuse('allow_restart', 'true or false');
  if (revision != null && scalar(revision) === null) refuse('revision', 'a number or a string');
  if (createOnly != null && !isPaths(createOnly))
    refuse('create_only', 'a list of field paths, such as [settings.tier]');
  validator.uncheckedKey(unchecked);
  if (sharedLists != null && !isPaths(sharedLists)) refuse('shared_lists', 'a list of fields, such as [access]');
  if (version != null && (typeof version !== 'string' || kind.collections(version).length === 0))
    refuse(
      'version',
      `one of ${kind.versions.join(', ')} for google.${kind.name}, not ${JSON.stringify(display(version))}`,
    );
  return Object.fromEntries(
    Object.entries(modifiers).flatMap(([key, value]) => (value === null ? [] : [[MODIFIER + key, value]])),
  );
}

/** A name without a project takes it as an option. Some APIs have a prefix in their paths that no name has. */
function withoutContext(kind: ApiKind, written: ValueObject): ValueObject {
  const values = { ...written };
  const { name, project, '@options': options } = written;
  if (kind.rules.naming.context !== undefined && project !== undefined) {
    const id = typeof project === 'string' ? bareProject(project) : project;
    values['@options'] = { project: id, ...(isMap(options) ? options : {}) };
    delete values['project'];
  }
  const base = kind.collections()[0]?.base ?? '';
  if (typeof name === 'string' && name.startsWith(base)) values['name'] = name.slice(base.length);
  return values;
}

/** Matches the start of a link or full name in the middle of a name, where a short input has put it. */
const INNER_NAME = /(?<=\w\/)(?:(?:https?:)?\/\/|projects\/).*/;

/** A link or a full resource name in `name`, or in a `parent` that is part of the path, means its relative name. */
function withoutLinks(kind: ApiKind, written: ValueObject): ValueObject {
  const key = 'name' in written ? 'name' : 'parent';
  const text = written[key];
  if (typeof text !== 'string') return written;
  if (/^(?:https?:)?\/\//.test(text)) {
    const isInPath = key === 'name' || kind.collections().every(({ parentPattern }) => parentPattern.includes('*'));
    return isInPath ? { ...written, [key]: relativeName(text) } : written;
  }
  const inner = key === 'name' ? INNER_NAME.exec(text)?.[0] : undefined;
  if (inner === undefined || kind.byName(text) !== undefined) return written;
  return kind.byName(relativeName(inner)) === undefined ? written : { ...written, name: relativeName(inner) };
}

/** Finds the collection that the step's `name` or `parent` means. */
function locate(kind: ApiKind, verb: Verb, written: ValueObject, validator: Validator): Resource | null {
  const all = kind.collections(String(written['@version'] ?? ''));
  const key = locatorOf(verb, written, all);
  const refuse = (code: Code, path: string[], detail: string) =>
    validator.report(code, path, detail, locatorHint(kind, all, key));
  if (verb === 'list' && 'name' in written) return refuse('UNKNOWN_KEY', ['name'], 'A list takes no "name".');

  // A collection at the root of its API needs no `parent`.
  const resource =
    key === 'parent' || key in written ? Resource.find(kind, written, !isKnown(written[key] ?? null)) : null;
  if (resource === null && !(key in written)) {
    const detail = `The input of google.${kind.name}.${verb} needs "${key}".`;
    validator.problems.push(missingKey([key], detail, `${locatorHint(kind, all, key)}, in the input`));
    return null;
  }
  const given = () => JSON.stringify(display(written[key] ?? null));
  const path = resource === null ? '' : pathToCheck(resource);
  if (/[?#]/.test(path))
    return validator.report(
      'INVALID_VALUE',
      [key],
      `${given()} is not a ${key} of google.${kind.name}.`,
      'rename it: infra takes no name with ? or #',
    );
  if (resource === null || leavesItsPath(path))
    return refuse('INVALID_VALUE', [key], `${given()} is not a ${key} of google.${kind.name}.`);
  const writes = verb === 'ensure' || verb === 'delete';
  if (writes && WILDCARD.test(path) && !kind.rules.service.hasWildcardIds)
    return refuse('WILDCARD', [key], `${given()} has a wildcard, and a step changes exactly one resource.`);

  if (!lacksFieldsToFind(resource, verb)) return resource;
  if (isMadeByRevision(resource.rules)) {
    const hint = 'write revision: 1 beside "input" to make one, or the "name" of one that exists';
    return validator.report('MISSING_KEY', [], 'Google numbers these resources, so the step needs a "revision".', hint);
  }
  const needed =
    resource.rules.naming.foundBy?.join(', ') ?? 'displayName, or the other fields that tell it from its siblings';
  const detail = 'Google gives this resource its name, so infra finds it by its fields.';
  return validator.report('MISSING_KEY', [], detail, `declare ${needed}`);
}

/** An id that a URL carries encoded, such as an object's name, may have `?` and `#`, and its `-` is no wildcard. */
function pathToCheck({ name, collectionName, collection }: Resource): string {
  if (name === '') return collectionName;
  if (collection.slashes !== 'encoded' || !name.startsWith(collectionName)) return name;
  return collectionName + name.slice(collectionName.length).replace(/[?#-]/g, '_');
}

/** A segment `.` or `..`, an empty one, or a character that would end the URL's path. */
const leavesItsPath = (path: string) => /(^|\/)\.\.?(\/|$)|\/\/|[\p{Cc}\p{Cs}?#]/u.test(path);
const WILDCARD = /\/[-*](\/|$)/;

/** The input that locates the resource: `name`, or `parent` if the step has no name and Google can assign one. */
function locatorOf(verb: Verb, written: ValueObject, collections: readonly Collection[]): 'name' | 'parent' {
  if (verb === 'list') return 'parent';
  if ('name' in written) return 'name';
  const unnamed = collections.filter(mayOmitName);
  if ('parent' in written) return unnamed.length > 0 ? 'parent' : 'name';
  // The step has neither `name` nor `parent`. If a create can carry a name and needs a parent, the error asks for the
  // name.
  const asksForParent = ({ create, parentPattern }: Collection) =>
    create?.carries === undefined || parentPattern === '';
  return unnamed.some(asksForParent) ? 'parent' : 'name';
}

function lacksFieldsToFind({ name, key, rules }: Resource, verb: Verb): boolean {
  const isNamedByLog = rules.secrets.issued !== undefined && verb !== 'describe';
  return name === '' && verb !== 'list' && !isNamedByLog && key.every((field) => field === 'parent');
}

function locatorHint(kind: ApiKind, all: readonly Collection[], key: 'name' | 'parent'): string {
  const forms = (patterns: readonly string[]) => [...new Set(patterns.map(showPattern))].join(' or ');
  if (key === 'parent') return `write parent: ${forms(all.map(({ parentPattern }) => parentPattern))}`;
  const [template] = namingOf(kind).ofNames;
  const holders = (template?.pieces ?? []).filter(({ sort }) => sort === 'holder').map((piece) => `"${piece.key}"`);
  const beside = holders.length === 0 ? '' : ` beside ${holders.join(' and ')}`;
  const short = template === undefined ? '' : `a short name${beside}, or `;
  return `write name: ${short}${forms(all.map(({ pattern }) => pattern))}`;
}

function readFields(resource: Resource, verb: Verb, validator: Validator): ValueObject {
  const { schema, desired, collection } = resource;
  const fields = Object.fromEntries(Object.entries(desired).filter(([key]) => key in resource.fields));
  if (verb === 'ensure') return validator.members(fields, schema, []);
  if (verb === 'list') {
    const hint = 'write query parameters under "options", beside "input"';
    for (const key of Object.keys(fields).filter((one) => one !== 'parent' || !collection.list?.options?.[one]))
      validator.report('UNKNOWN_KEY', [key], `This list takes no "${key}".`, hint);
    return fields;
  }
  // A delete may repeat the input of its ensure step or of a fact. Only the identifying fields must be valid; the
  // others only order the steps.
  const checked = Object.entries(fields).filter(([key]) => resource.key.includes(key) || !schema.has(key));
  return {
    ...new Validator('', resource.unchecked).members(fields, schema, []),
    ...validator.members(Object.fromEntries(checked), schema, []),
  };
}

function checkOptions({ collection, desired, fields, name, rules }: Resource, verb: Verb, validator: Validator): void {
  const options = isMap(desired['@options']) ? desired['@options'] : {};
  for (const [key, value] of Object.entries(options)) {
    const known = optionsOf(collection);
    const notation = known.get(key);
    const path = ['..', 'options', key];
    const hint = () => didYouMean(key, known.keys()) ?? `options: ${[...known.keys()].join(', ') || 'none'}`;
    if (notation === undefined)
      validator.report('UNKNOWN_KEY', path, `No method of this kind has the option "${key}".`, hint());
    else validator.value(value, new Field(collection, notation, `?${key}`), path);
  }
  const read = name === '' ? 'list' : 'get';
  const write = ({ ensure: 'create', delete: 'delete', describe: read, list: read } as const)[verb];
  for (const used of [read, write] as const) {
    const given = { ...rules.requests.options?.[used], ...fields, ...options };
    const offered = Object.entries(collection[used]?.options ?? {});
    const missing = offered.find(([key, type]) => type.endsWith('*') && !(key in given))?.[0];
    if (missing === undefined) continue;
    const option = new Field(collection, optionsOf(collection).get(missing));
    const values = option.type === 'enum' ? `, with one of ${option.values.filter(Boolean).join(', ')}` : '';
    const hint = `write options: { ${missing}: ... } beside "input"${values}`;
    validator.problems.push(missingKey([missing], `Google needs the option "${missing}" to ${used} this kind.`, hint));
    return;
  }
}

function checkSharedLists({ sharedLists, schema }: Resource, validator: Validator): void {
  for (const [index, path] of sharedLists.entries()) {
    const lists = schema.writableKeys.filter((key) => schema.at(key).canBeShared);
    if (lists.includes(path)) continue;
    const detail = `shared_lists names "${path}". It takes only top-level lists whose order has no meaning.`;
    const hint = didYouMean(path, lists) ?? `such lists of this kind: ${lists.join(', ') || 'none'}`;
    validator.report('INVALID_VALUE', ['..', 'shared_lists', String(index)], detail, hint);
  }
}

/** A field that repeats the name must agree with it, or the create would make another resource than the plan names. */
function checkNameFields(resource: Resource, validator: Validator): void {
  if (resource.name === '' || !isKnown(resource.desired)) return;
  const words = (text: unknown) => String(text).replace(/[`"]/g, '').toLowerCase();
  for (const [slot, expected] of carriedName(resource, resource.collection.create ?? {}, resource.name)) {
    const declared = valueAt(resource.fields, slot);
    if (declared === undefined || words(declared) === words(expected)) continue;
    const detail = `"${slot}" disagrees with "name", which gives ${JSON.stringify(expected)}.`;
    validator.report('INPUT_CONFLICT', slot.split('.'), detail, `leave "${slot}" out`);
  }
}
