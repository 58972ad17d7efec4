import { type Hint, hintText, mention, sentence } from '../../core/command-hints.ts';
import type { ChangeKind, PlanStep } from '../../core/documents/plan.ts';
import type { PastRun } from '../../core/documents/reports.ts';
import type { Words } from '../../core/steps/action-spec.ts';
import { type Keys, memberAt } from '../../core/value-paths.ts';
import { objectOf, once } from '../../core/values/value.ts';
import { escapeText, truncate } from '../text.ts';
import { NO_TITLE, type TitleOf } from './place-names.ts';
import type { Ink } from './view.ts';

/** A step's resource in words, and the fields that those words mention. */
export interface SubjectWords {
  readonly text: string;
  /** The text again, if only its URN names the resource. */
  readonly byUrn?: Hint;
  readonly mentioned: ReadonlySet<string>;
}

export type Described = Pick<PlanStep, 'action' | 'words' | 'input' | 'desired' | 'actual' | 'resource_id' | 'urn'> &
  Partial<Pick<PlanStep, 'recorded'>>;

/** Names and ids longer than this (columns) are cut; real ones are far below. */
const NAME_WIDTH = 1000;

const singular = once((noun): string => {
  const words = noun.replaceAll('_', ' ');
  if (words.endsWith('ss')) return words;
  return words.endsWith('ies') ? `${words.slice(0, -3)}y` : words.replace(/s$/, '');
});

export function plural(noun: string): string {
  if (/(ss|x)$/.test(noun)) return `${noun}es`;
  return /[^aeiou]y$/.test(noun) ? `${noun.slice(0, -1)}ies` : `${noun}s`;
}

/** The kind of thing that a step manages, in words: `project`, `grant`, `Cloud SQL instance`. */
export function kindOf(step: Pick<PlanStep, 'action' | 'words'>): string {
  const title = step.words?.title ?? nounOf(step);
  return escapeText(isList(step) ? plural(title) : title);
}

const isList = ({ action }: Pick<PlanStep, 'action'>) => /\.list[^.]*$/.test(action);

function nounOf({ action, words }: Pick<PlanStep, 'action' | 'words'>): string {
  return words?.noun ?? singular(action.split('.').at(-2) ?? '');
}

/** Finds a string field of the step, or one that is a level down, as `groupKey.id`. */
type Texts = (key: string) => string | undefined;

export function textsOf({ desired, actual, input }: Described): Texts {
  const textAt = (fields: Described['desired' | 'actual'], key: string) => {
    const value = memberAt(fields, keysOf(key));
    return typeof value === 'string' ? value : undefined;
  };
  return (key) => textAt(desired, key) ?? textAt(actual, key) ?? textAt(input, key);
}

const keysOf = once((key): Keys => key.split('.'));

function short(text: string, titleOf = NO_TITLE): string {
  return truncate(escapeText(text), NAME_WIDTH) + titleOf(text);
}

function quoted(text: string): string {
  return `"${short(text.replace(/["\\]/g, '\\$&'))}"`;
}

/** Kind, id, display name and location, such as `project p1 "Shop"`. */
export function subjectOf(step: Described, titleOf = NO_TITLE, valuesOf = textsOf): SubjectWords {
  const kind = kindOf(step);
  const values = valuesOf(step);
  if (step.words?.subject !== undefined) return filledSubject(`${kind} ${step.words.subject}`, values, titleOf);
  // A held delete is not read, and its input may have no more than a logical id.
  const logged = () => valuesOf({ ...step, desired: objectOf(step.recorded) });
  const template = step.words?.loggedSubject;
  if (template !== undefined && step.resource_id === null && step.recorded != null)
    return filledSubject(`${kind} ${template}`, logged(), titleOf);
  const name = ownName(step, values, titleOf) ?? ownName(step, logged(), titleOf);
  const place = placeOf(step, values, name, titleOf);
  const hasOnlyPlace = name === null && place !== null && place.keys.length > 0;
  if (template !== undefined && hasOnlyPlace && [...fieldsIn(template)].every((field) => logged()(field)))
    return filledSubject(`${kind} ${template}`, logged(), titleOf);
  if (name === null && place === null && step.urn !== null) {
    const byUrn = sentence`${kind} ${mention(short(step.urn))}`;
    return { text: hintText(byUrn), byUrn, mentioned: new Set() };
  }
  const text = [kind, name?.text, place?.text].filter((part) => part !== undefined).join(' ');
  return { text, mentioned: new Set([...(name?.keys ?? []), ...(place?.keys ?? [])]) };
}

/** The subject after the step's verb or outcome. A rename has both titles: `alert policy "Old" to "New"`. */
export function subjectOfChange(step: Described, titleOf = NO_TITLE): SubjectWords {
  const { rename } = step.words ?? {};
  if (rename === undefined) return subjectOf(step, titleOf);
  const name = { text: `${quoted(rename.from)} to ${quoted(rename.to)}`, keys: [] };
  const place = placeOf(step, textsOf(step), name, titleOf);
  const text = [kindOf(step), name.text, ...(place === null ? [] : [place.text])].join(' ');
  return { text, mentioned: subjectOf(step).mentioned };
}

/** Ever shorter forms of the subject: with only the last part of each path, the kind, and its bare noun. */
export function briefSubjects(step: Described): readonly string[] {
  const lastParts = (one: Described): Texts => {
    const whole = textsOf(one);
    return (key) => whole(key)?.replace(/^.+\/(?=.)/, '…/');
  };
  return [subjectOf(step, NO_TITLE, lastParts).text, kindOf(step), escapeText(nounOf(step))];
}

/** Whether one of the values in the step's subject is this id, or has it as a word. */
export function subjectTells(step: Described, id: string): boolean {
  const told: string[] = [];
  subjectOf(step, (value) => {
    told.push(...value.split(' '));
    return '';
  });
  return told.includes(id);
}

/** The subject for a sentence about the step. */
export function subjectSentence(step: Described, titleOf: TitleOf): Hint {
  const { text, byUrn = text } = subjectOf(step, titleOf);
  return byUrn;
}

interface Named {
  readonly text: string;
  /** The fields that the text mentions. */
  readonly keys: readonly string[];
}

function placeOf(step: Described, values: Texts, name: Named | null, titleOf: TitleOf): Named | null {
  const place = step.words?.placeKeys?.find(
    ({ key, isAlwaysTold }) =>
      values(key) !== undefined && (name === null || (isAlwaysTold && !name.keys.includes(key))),
  );
  if (place !== undefined)
    return { text: `${place.words} ${short(values(place.key) ?? '', titleOf)}`, keys: [place.key] };
  if (name !== null) return null;
  const id = step.resource_id;
  return id === null ? null : { text: short(id, titleOf), keys: [] };
}

function filledSubject(template: string, values: Texts, titleOf: TitleOf): SubjectWords {
  return { text: filled(template, values, titleOf), mentioned: fieldsIn(template) };
}

export function filled(template: string, values: Texts, titleOf: TitleOf): string {
  let line = '';
  for (const pieces of wordsOf(template)) {
    const word = pieces.map((piece, at) => (at % 2 === 0 ? piece : short(values(piece) ?? '?'))).join('');
    line += pieces.length === 1 ? word : word + titleOf(pieces[0]?.startsWith('"') ? word.slice(1, -1) : word);
  }
  return line;
}

/** The words with fields, and the text between them. In each of those, every second piece is a field's name. */
const wordsOf = once((template) => template.split(/(\S*\{\S*[^\s,:)])/).map((word) => word.split(/\{(\w+)\}/)));

export const fieldsIn = once((template): ReadonlySet<string> => new Set(template.match(/(?<=\{)\w+/g)));

/** The fields that may have the resource's id, and those that may have its name. */
export function namingKeys(step: Pick<PlanStep, 'action' | 'words'>) {
  const noun = nounOf(step).replaceAll(' ', '_');
  return { idKeys: [`${noun}_id`, `${noun}_name`, noun], nameKeys: step.words?.nameKeys ?? ['name'] };
}

function ownName(step: Described, values: Texts, titleOf: TitleOf): Named | null {
  const { idKeys, nameKeys } = isList(step) ? { ...namingKeys(step), idKeys: [] } : namingKeys(step);
  const id = firstText(idKeys, values);
  const name = firstText(nameKeys, values);
  const shownName = name === null || name === id ? [] : [quoted(name) + titleOf(name)];
  const text = [...(id === null ? [] : [short(id, titleOf)]), ...shownName].join(' ');
  if (text === '') return null;
  const isMentioned = (key: string) => values(key) === id || values(key) === name;
  return { text, keys: [...idKeys, ...nameKeys].filter(isMentioned) };
}

function firstText(keys: readonly string[], values: Texts): string | null {
  const key = keys.find((candidate) => values(candidate) !== undefined);
  return key === undefined ? null : (values(key) ?? null);
}

/** A verb in the forms that plans, progress and reports need. */
export interface Verb {
  readonly base: string;
  readonly doing: string;
  readonly done: string;
}

const VERBS = {
  create: { base: 'create', doing: 'creating', done: 'created' },
  update: { base: 'change', doing: 'changing', done: 'changed' },
  rename: { base: 'rename', doing: 'renaming', done: 'renamed' },
  move: { base: 'move', doing: 'moving', done: 'moved' },
  undelete: { base: 'undelete', doing: 'undeleting', done: 'undeleted' },
  replace: { base: 'replace', doing: 'replacing', done: 'replaced' },
  delete: { base: 'delete', doing: 'deleting', done: 'deleted' },
  adopt: { base: 'adopt', doing: 'adopting', done: 'adopted' },
  read: { base: 'read', doing: 'reading', done: 'read' },
  enable: { base: 'enable', doing: 'enabling', done: 'enabled' },
  disable: { base: 'disable', doing: 'disabling', done: 'disabled' },
  release: { base: 'stop managing', doing: 'releasing', done: 'no longer managed' },
  add: { base: 'add', doing: 'adding', done: 'added' },
  remove: { base: 'remove', doing: 'removing', done: 'removed' },
  link: { base: 'set', doing: 'linking', done: 'set' },
  check: { base: 'check', doing: 'checking', done: 'checked' },
} as const satisfies Record<string, Verb>;

/** The verb that suits the kind: services are enabled, grants are added. */
export function verbOf(change: string, words: Words | undefined): Verb {
  const [create, remove] = words?.verbs ?? ['create', 'delete'];
  if (change === 'create') return VERBS[create];
  if (change === 'delete') return VERBS[remove];
  if (change === 'update' && words?.rename !== undefined) return VERBS.rename;
  return Object.hasOwn(VERBS, change) ? VERBS[change as keyof typeof VERBS] : VERBS.check;
}

export const MARKS: Readonly<Record<ChangeKind, { readonly sign: string; readonly ink: Ink }>> = {
  create: { sign: '+', ink: 'add' },
  update: { sign: '~', ink: 'change' },
  move: { sign: '→', ink: 'change' },
  undelete: { sign: '↺', ink: 'add' },
  replace: { sign: '±', ink: 'remove' },
  delete: { sign: '-', ink: 'remove' },
  adopt: { sign: '⊕', ink: 'change' },
  none: { sign: '=', ink: 'info' },
  read: { sign: '·', ink: 'info' },
  blocked: { sign: '!', ink: 'error' },
  unknown: { sign: '?', ink: 'warning' },
  skipped: { sign: '·', ink: 'info' },
};

export function duration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 59_950) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

export function targetWords(target: string): string {
  if (target === 'cloud') return 'the real cloud';
  return target === 'emulator' ? 'the emulator' : escapeText(target);
}

/** Empty for a run that has recorded no commit. */
export function commitWords({ commit, has_edits }: Pick<PastRun, 'commit' | 'has_edits'> = {}): readonly string[] {
  return commit === undefined ? [] : [`commit ${commit.slice(0, 7)}${has_edits ? ' with uncommitted edits' : ''}`];
}
