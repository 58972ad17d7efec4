import { type DiagnosticError, failure } from '../../../core/diagnostics.ts';
import type { Explanation } from '../../../core/documents/reports.ts';
import { didYouMean } from '../../../core/text/did-you-mean.ts';
import { lastKey } from '../../../core/text/last-part.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { effectTraits } from '../../kit/edit-effects.ts';
import {
  examplesIn,
  inOrderOfUse,
  inputAt,
  membersOf,
  NO_EXAMPLE,
  protectionTrait,
  rowOf,
} from '../../kit/explain-kind.ts';
import type { InputField } from '../../kit/inputs.ts';
import { ACTIONS, GENERIC_KINDS, type GoogleAction, RULE_BOOK } from '../actions.ts';
import type { GenericDefinition } from '../generic/definition.ts';
import { type ApiKind, type Collection, mayOmitName, optionsOf } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';
import { namingOf } from '../generic/model/name-templates.ts';
import { BOOKKEEPING, profileOf, TOP_IDS, TOP_TIMES } from '../generic/model/profile.ts';
import { completedFields, referenceAt } from '../generic/model/references.ts';
import { withoutCreateNote } from '../generic/write/kinds-without-create.ts';
import { mainName } from '../tables/name-forms.ts';
import { showPattern } from '../tables/names.ts';
import { documentationOf, serviceNames } from '../tables/tables.ts';
import { defaultWords, explainedDefault } from './default-words.ts';
import EXAMPLES_TEXT from './examples.yaml?raw';
import { type Describe, describeInput } from './field-descriptions.ts';
import { immutableInputs, immutablePaths, isImmutable } from './immutable-fields.ts';
import { limitWords } from './limit-words.ts';
import { handWrittenPagesOf, referencePagesOf } from './reference-pages.ts';
import {
  keysOf,
  ownPlaceNote,
  referenceTrait,
  shortExample,
  shortInputsOf,
  shortStep,
  withKeyTraits,
} from './short-form.ts';
import { limitsOf } from './unsupported-methods.ts';

const IN_DEPTH = 'This kind is known in depth: infra has rules for its immutable fields and normalised values.';
const BY_GENERAL_RULES =
  "This kind is generic: it rests on general rules from Google's API description. Google may refuse a planned update.";
const UNLISTED = "Google can't list this kind. To adopt or rename a resource, write its `name` into the step.";
const NOT_RUN_LIVE = 'No kind was run against the live cloud.';

const CONTENT_ROWS = [
  { name: 'content', type: 'text', traits: ["the object's content"] },
  { name: 'file', type: 'text', traits: ['the path of a file to upload, instead of content'] },
  { name: 'archive', type: 'map', traits: ['a fileset to upload as one ZIP, instead of content'] },
];

const examples = examplesIn(EXAMPLES_TEXT);

/** Explains `google`, a service, a kind, one of its actions, or a field below it: `google.storage.buckets.lifecycle`. */
export function explain(name: string, version = '', describe?: Describe): Explanation {
  const words = name.split('.').slice(1);
  const [service] = words;
  if (service === undefined)
    return { name, facts: { services: serviceNames(), ...knowledgeBelow(name) }, fields: [], ...NO_EXAMPLE };
  const builtIn = [...ACTIONS.keys()].map(withoutVerb).filter((kind) => kind.startsWith(`google.${service}.`));
  const kinds = [...new Set([...builtIn, ...GENERIC_KINDS.kindsOf(service).map((kind) => `google.${kind}`)])].sort();
  if (kinds.length === 0) throw unknown(`Google has no service "${service}".`, service, serviceNames());
  if (words.length === 1) {
    const facts = { kinds, documentation: documentationOf(service), ...knowledgeBelow(name) };
    return { name, facts, fields: [], ...NO_EXAMPLE };
  }
  if (ACTIONS.has(name) || builtIn.includes(name)) return explainBuiltIn(name, describe);
  const input = explainBuiltInInput(name, describe);
  if (input !== null) return input;
  for (let length = words.length; length > 1; length -= 1) {
    const definition = GENERIC_KINDS.named(words.slice(0, length).join('.'));
    if (definition === null) continue;
    const isAction = definition.actions.some((action) => `google.${action.name}` === name);
    return explainGeneric(definition, isAction ? [] : words.slice(length), version, describe);
  }
  throw unknown(`There is no kind ${name}. \`infra explain google.${service}\` lists them.`, name, kinds);
}

/** Says which kinds of `google`, or of one service, are known in depth. */
function knowledgeBelow(name: string): Explanation['facts'] {
  const refined = GENERIC_KINDS.refinements.flatMap(({ kind, changes: { knownInDepth } }) =>
    knownInDepth ? `google.${kind}` : [],
  );
  const all = new Set([...[...ACTIONS.keys()].map(withoutVerb), ...refined]);
  const known = [...all].filter((kind) => kind.startsWith(`${name}.`)).sort();
  const others = `${known.length === 0 ? 'All its' : 'The other'} kinds rest on general rules from Google's API description.`;
  return { known_in_depth: known, knowledge: [others, NOT_RUN_LIVE] };
}

function withoutVerb(action: string): string {
  return action.replace(/\.\w+$/, '');
}

function unknown(detail: string, name: string, known: readonly string[]): DiagnosticError {
  return failure('USAGE', detail, didYouMean(name, known));
}

/** `name` is a hand-written kind, or one of its actions. */
function actionsNamed(name: string): { actions: GoogleAction[]; main: GoogleAction | undefined } {
  const actions = [...ACTIONS.values()].filter(({ spec }) => spec.name === name || withoutVerb(spec.name) === name);
  return { actions, main: actions.find(({ spec }) => spec.kind === 'ensure') ?? actions[0] };
}

/** Null unless `name` is a path below an input of a hand-written kind. */
function explainBuiltInInput(name: string, describe?: Describe): Explanation | null {
  const words = name.split('.');
  for (let length = words.length - 1; length > 2; length -= 1) {
    const [owner, path] = [words.slice(0, length).join('.'), words.slice(length)];
    const inputs = actionsNamed(owner).main?.action.input ?? [];
    if (!inputs.some(({ key }) => key === path[0])) continue;
    const input = inputAt(owner, inputs, path);
    const { example, fields } = explainBuiltIn(owner, describe);
    const description = fields.find((field) => field.name === path.join('.'))?.description;
    const rows = membersOf(input)?.map((one) => inputRow(one)) ?? [{ ...inputRow(input), description }];
    return { name, facts: {}, fields: inOrderOfUse(rows, example, path), ...NO_EXAMPLE };
  }
  return null;
}

/** Types are named as in the API tables, so that hand-written and generic kinds read alike. */
function inputRow(input: InputField, immutable: readonly string[] = []): Explanation['fields'][number] {
  const traits = [...(immutable.includes(input.key) ? ['fixed'] : []), ...input.aliases.map((alias) => `or ${alias}`)];
  const row = rowOf(input, traits);
  return { ...row, type: row.type.replace(/\bstring$/, 'text') };
}

/** The inputs that stand for several steps, such as `services` and `members`. */
function listRows({ action: { input, expand } }: GoogleAction): Explanation['fields'] {
  return (expand?.keys ?? [])
    .filter((key) => !input.some((field) => field.key === key))
    .map((name) => ({ name, type: 'list of text', traits: ['one step for each, instead of the single input'] }));
}

/** `own` is the example in the kind's rules, which only the kinds of the default import have. */
function exampleFor(action: string, own: JsonObject | undefined) {
  const input = examples()[withoutVerb(action)] ?? own;
  if (input === undefined) return NO_EXAMPLE;
  // An entry in another resource's list can be planned only with that resource.
  const holders = Object.entries(examples()).filter(([, { name }]) => name !== undefined && name === input['resource']);
  const needed = holders.map(([kind, held]) => shortStep(`${kind}.ensure`, held));
  return { example: shortExample(action, input), example_steps: [...needed, shortStep(action, input)] };
}

function explainBuiltIn(name: string, describe?: Describe): Explanation {
  const { actions, main } = actionsNamed(name);
  if (main === undefined) throw new TypeError(`${name} is not written by hand`);
  const { definition } = main;
  const immutable = main.spec.kind === 'ensure' ? immutableInputs(main) : [];
  const rules = RULE_BOOK.ofKind(definition.type);
  const inputs = main.action.input.map((input) => {
    const row = inputRow(input, immutable);
    const traits = row.traits.concat(referenceTrait(referenceAt(rules.references, input.key)) ?? []);
    return { ...row, traits, description: describe && describeInput(describe, main.spec.name, input.key) };
  });
  const collections = GENERIC_KINDS.byAction(main.spec.name)?.api.collections() ?? [];
  const fields = [...inputs.map(withKeyTraits(main.spec.name)), ...listRows(main)];
  // The API tables may add reads to a kind that is written by hand.
  const reads = main.spec.generic ? GENERIC_KINDS.byAction(main.spec.name)?.actions : undefined;
  const names = [...actions.map(({ spec }) => spec.name), ...(reads ?? []).map((action) => `google.${action.name}`)];
  const { notes } = definition;
  const facts = {
    actions: names,
    keys: keysOf(main.spec.name),
    traits: main.spec.kind === 'read' ? [] : [protectionTrait(main.resource?.traits)],
    ...(notes === undefined ? {} : { notes: [notes] }),
    immutable_fields: immutable,
    limits: limitsOf(collections, main.resource?.coversMethods),
    reference: [...referencePagesOf(collections), ...handWrittenPagesOf(definition.type)],
    documentation: documentationOf(name.split('.')[1] ?? ''),
    knowledge: [IN_DEPTH, NOT_RUN_LIVE],
  };
  const example = exampleFor(`google.${definition.actions[0]?.name}`, definition.example);
  return { name: main.spec.name, facts, fields: inOrderOfUse(fields, example.example), ...example };
}

function explainGeneric(
  { api, actions, notes, traits }: GenericDefinition,
  path: readonly string[],
  version: string,
  describe?: Describe,
): Explanation {
  const collections = api.collections(version).filter(({ kind }) => `${api.service}.${kind}` === api.name);
  const typed = collections.filter(({ type }) => type !== undefined);
  const collection = typed.find(hasMainNames) ?? typed[0] ?? api.collections(version)[0];
  if (collection === undefined)
    throw unknown(`google.${api.name} has the versions ${api.versions.join(', ')}.`, version, api.versions);
  let field = new Field(collection);
  let holder = field;
  for (const key of path) {
    holder = field.innermost;
    if (!holder.keys.includes(key))
      throw unknown(`google.${api.name} has no field "${path.join('.')}".`, key, holder.keys);
    field = holder.at(key);
  }
  const object = field.innermost;
  const members = object.keys.filter((key) => path.length > 0 || key !== 'name');
  const main = `google.${(actions.find(({ kind }) => kind === 'ensure') ?? actions[0])?.name}`;
  const withKeys = withKeyTraits(main);
  const memberRow = (outer: Field, key: string) => {
    const one = outer.at(key);
    const short = [referenceTrait(profileOf(one).refersTo) ?? []].flat();
    const words = [...traitsOf(one, collection, api), ...limitWords(outer, key), ...short];
    const row = withKeys({ name: one.path, type: typeOf(one), traits: words });
    return { ...row, ...explainedDefault(one), description: describe?.(outer, key) };
  };
  const rows = members.map((key) => memberRow(object, key));
  const takesFile = path.length === 0 && actions.some((action) => action.fileInputs !== undefined);
  const example = exampleFor(`google.${api.name}.ensure`, api.rules.example);
  const fields = inOrderOfUse([...(takesFile ? CONTENT_ROWS : []), ...rows], example.example, path);
  const name = ['google', api.name, ...path].join('.');
  if (path.length > 0)
    return { name, facts: {}, fields: [memberRow(holder, path.at(-1) ?? ''), ...fields], ...NO_EXAMPLE };
  const isNamedByGoogle = mayOmitName(collection) && collection.create?.carries === undefined;
  const unlisted = isNamedByGoogle && collection.list === undefined ? UNLISTED : [];
  const allNotes = [notes ?? [], withoutCreateNote(collection) ?? [], ownPlaceNote(main, api) ?? [], unlisted].flat();
  const inUse = collections.filter((one) => one.version === collection.version);
  const facts = {
    actions: actions.map((action) => `google.${action.name}`),
    names: collections.map(({ pattern }) => showPattern(pattern)),
    short_inputs: shortInputsOf(api),
    keys: keysOf(main, collection),
    traits: actions.every(({ kind }) => kind === 'read') ? [] : [protectionTrait(traits)],
    short_references: completedFields(api.rules.references),
    found_by: isNamedByGoogle
      ? (api.rules.naming.foundBy ??
        api.rules.naming.uniqueBy ?? ['displayName, shortName, title or email, else all declared fields'])
      : [],
    ...(allNotes.length === 0 ? {} : { notes: allNotes }),
    version: [collection.version],
    other_versions: api.versions.filter((other) => other !== collection.version),
    options: inUse.flatMap((one) => [...optionsOf(one).keys()]).sort(),
    immutable_fields: collection.type === undefined ? [] : immutablePaths(collection),
    limits: limitsOf(collections, api.rules.coversMethods),
    reference: referencePagesOf(inUse),
    documentation: documentationOf(api.service),
    knowledge: [collection.rules.changes.knownInDepth ? IN_DEPTH : BY_GENERAL_RULES, NOT_RUN_LIVE],
  };
  const distinct = Object.entries(facts).map(([key, values]) => [key, [...new Set(values)]]);
  const derived = api.rules.member === undefined ? [] : [{ name: 'member', type: 'text', traits: ['output only'] }];
  return { name, facts: Object.fromEntries(distinct), fields: [...fields, ...derived], ...example };
}

/** A short name has the main form. The newest version may have only the other one, as Cloud DNS's withdrawn v2 does. */
function hasMainNames({ service, pattern }: Collection): boolean {
  const global = pattern.replace('/locations/*/', '/locations/global/');
  return mainName(service, global) === global;
}

function typeOf(field: Field): string {
  if (field.type === 'list') return `list of ${typeOf(field.item)}`;
  if (field.type === 'map') return `map of ${typeOf(field.at('*'))}`;
  return field.isDeclarable ? field.type : '';
}

const DELETION_TIME = /^(?:(?:soft|hard)DeleteTime|timeDeleted|retentionExpirationTime|restoreToken)$/;

function piecesOf(api: ApiKind): string[] {
  return namingOf(api).ofNames.flatMap(({ pieces }) => pieces.map(({ key }) => key));
}

/** Google's documents don't mark these fields as output only, so a step that declares one is not refused. */
function isSetByGoogle(field: Field, api: ApiKind): boolean {
  const { path, rules } = field;
  const naming = [
    ...piecesOf(api),
    ...Object.values(rules.naming.aliases ?? {}).flat(),
    ...(rules.input.extraKeys ?? []),
  ];
  if (field.isRequired || field.isWriteOnly || naming.includes(path)) return false;
  // Elsewhere the user may choose an `id` or a `kind`.
  const hasOwnIds =
    rules.changes.knownInDepth === true || Object.values(rules.fields ?? {}).some(({ outputOnly }) => outputOnly);
  const isRecord = (hasOwnIds && TOP_IDS.includes(path)) || TOP_TIMES.includes(path) || DELETION_TIME.test(path);
  return isRecord || BOOKKEEPING.test(lastKey(path)) || (profileOf(field).outputOnly && !field.hasOwnMethod);
}

function traitsOf(field: Field, collection: Collection, api: ApiKind): string[] {
  if (!field.isDeclarable) return ['output only', ...(field.isSecret ? ['secret'] : [])];
  const { rules } = collection;
  const { type, values } = field.innermost;
  const isFixed = isImmutable(field, collection);
  const { moved } = profileOf(field);
  const twin = rules.compare.currentIn?.[field.path];
  const isUncertain = field.isUnlisted || field.isIn('uncertain') || (field.mayBeFixed && !isFixed);
  const traits = {
    required: field.isRequired,
    'set by Google': isSetByGoogle(field, api),
    fixed: isFixed,
    'some changes are fixed': rules.changes.canUpdateTo?.[field.path] !== undefined && !field.isIn('fixed'),
    'a change needs a stop': rules.changes.needsStop?.includes(field.path),
    'write-only': field.isWriteOnly,
    'not answered': field.isIn('notReturned') && !field.isWriteOnly,
    secret: field.isSecret,
    ordered: field.type === 'list' && field.isOrdered,
    'Google may refuse a change': isUncertain && !piecesOf(api).includes(field.path),
  };
  return [
    ...Object.entries(traits).flatMap(([trait, holds]) => (holds ? trait : [])),
    ...(isFixed ? [] : effectTraits(rules.effects ?? [], field.path)),
    ...(twin === undefined ? [] : [`compared with ${twin}`]),
    ...(type === 'enum' ? [values.filter(Boolean).join(' | ')] : []),
    ...defaultWords(field),
    ...(moved === undefined ? [] : [`moved by ${moved.by}`]),
  ];
}
