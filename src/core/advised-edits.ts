// Edits that a hint advises. Like a command of command-hints.ts, an edit is data, and only this file words it.
// plan/advice/place-edits.ts finds an edit's place, and the other stacks that read it:
//
//   To delete it, write protect: false in the step db, and apply that first; you lose its data. To leave stack dev
//   unchanged, write this in the step db of app.yaml:
//     protect: "{{ false if infra.stack == 'prod' else omit }}"
//
// Only a lifted protection gets such a template. A lasting value, such as a size or a name, becomes a variable,
// unless it only undoes an edit.

import { type Advice, advice, type Hint, joinHints, lineToPaste, type PlainEdit, sentence } from './command-hints.ts';
import { shortList } from './diagnostics.ts';
import { distinctBy } from './distinct.ts';
import { withValueFor } from './stack-choices.ts';

export type EditValue = NonNullable<PlainEdit['value']>;

export interface AdvisedEdit extends PlainEdit {
  readonly stack: string;
  /** Null if the run has not read that playbook. */
  readonly file: string | null;
  /** The step's name in that file. */
  readonly step: string;
  /** The key holds for other resources too. */
  readonly reach?: 'module' | 'loop' | undefined;
  /** The other stacks of infra.yaml that read the step. */
  readonly otherStacks: readonly string[];
  /** The form in which it changes `stack` alone. */
  readonly alone?: OwnVariable | Choice | undefined;
  /** It takes back an edit of a template or its variable. The plain value would not suit the other stacks. */
  readonly undoesTemplate?: boolean;
}

interface OwnVariable {
  readonly file: string;
  readonly variable: string;
  /** Set if the variable is new: the step's value as it is written, or null if the step lacks the key. */
  readonly present?: EditValue | null;
}

/** Both are expressions of a template. */
interface Choice {
  /** The present value. Null if the edit is a condition itself. */
  readonly otherwise: string | null;
  /** Picks one of the step's resources. */
  readonly only?: string | undefined;
}

/** One sentence of advice: `lead`, the edits, `sequel` and the loss. */
export interface Remedy {
  readonly lead: Hint;
  /** `with` follows words such as "declare it again". */
  readonly verb: 'write' | 'add' | 'with';
  readonly edits: readonly AdvisedEdit[];
  readonly sequel?: Hint | undefined;
  readonly loses?: string | undefined;
  /** The resource, or its replacement, stays and needs its protection back. */
  readonly isTemporary?: boolean | undefined;
}

export const RELEASE: PlainEdit = { key: 'protect', value: false, isForOneStack: true, liftsProtection: true };
export const PROTECT: PlainEdit = { key: 'protect', value: true };
export const REPLACE: PlainEdit = { key: 'replace', value: true };
export const ALLOW_RESTART: PlainEdit = { key: 'allow_restart', value: true };
export const NEW_NAME: PlainEdit = { under: ['input'], key: 'name', value: null, isForOneStack: true };
export const NEW_LOGICAL_ID: PlainEdit = { key: 'logical_id', value: null, isForOneStack: true };

export const TO_DELETE = 'To delete it, ';
export const TO_KEEP_LIVE = 'Keep the live value: ';
export const FOR_ONE_APPLY = ' for one apply';
export const PUT_STEP_BACK = 'If you did not mean to remove its step, put it back.';
export const PUT_STEPS_BACK = 'If you did not mean to remove the steps of protected resources, put them back.';

/** `path` has dots. */
export function inputEdit(path: string, value: EditValue): PlainEdit {
  const keys = ['input', ...path.split('.')];
  return { under: keys.slice(0, -1), key: keys.at(-1) ?? '', value, isForOneStack: true };
}

export function replaceOnFields(paths: readonly string[]): PlainEdit {
  return { key: 'replace_on', value: pathList(paths) };
}

/** Field paths as a list in YAML, which takes brackets only in quotes. */
export function pathList(paths: readonly string[]): string {
  return `[${paths.map((path) => (/^[\w./-]+$/.test(path) ? path : JSON.stringify(path))).join(', ')}]`;
}

export function logicalIdEdit(value: string): PlainEdit {
  return { key: 'logical_id', value };
}

/** `protect: false and replace: true`, or `another name and logical_id`. */
export function editWords(...edits: readonly PlainEdit[]): string {
  const words = edits.map((edit) => {
    if (edit.value === null) return edit.key;
    if (edit.turnsOff) return `${pathOf(edit)} off`;
    return `${pathOf(edit)}: ${edit.value}${edit.under?.[0] === 'with' ? ' under with' : ''}`;
  });
  // Without the comma, "under with and" can't be read.
  const and = edits.slice(0, -1).some(({ under }) => under?.[0] === 'with') ? ', and ' : ' and ';
  return `${edits[0]?.value === null ? 'another ' : ''}${words.join(and)}`;
}

function pathOf({ under = [], key }: PlainEdit): string {
  return [...under.slice(1), key].join('.');
}

/** Edits of the diagnostic's own step, inside a hint. The plan places them, so a provider need not know the playbook. */
export function stepEdit(...edits: readonly PlainEdit[]): Advice {
  return [{ words: editWords(...edits), edits }];
}

/** Words that ask to undo an edit of the step at `address`, or to make one that the hint spells out. */
export function editOfStep(address: string, words: string, edit = logicalIdEdit('')): Advice {
  return [{ words, edits: [edit], address }];
}

/** Any other edit of the diagnostic's own step, such as its removal. The plan names the stacks that it reaches. */
export function editInWords(words: string): Advice {
  return editOfStep('', words);
}

/** The same edits for each step that makes the same change of `field` as the diagnostic's own. */
export function editsOfMovingSteps(field: string, ...edits: readonly PlainEdit[]): Advice {
  return [{ words: editWords(...edits), edits, movedField: field }];
}

/** Adds an edit of the step at `address` to the lines to paste of the hint's former edit. The hint words it itself. */
export function editAlong(address: string, edit: PlainEdit): Advice {
  return [{ words: '', edits: [edit], address, isAlong: true }];
}

/** Words about `--prune`, which the plan leaves out if its playbook prunes by default. */
export function unlessPruning(words: string): Advice {
  return [{ words, edits: [], isAboutPrune: true }];
}

export const NEW_REVISION = editInWords('"revision"');
export const ANOTHER_NAME = stepEdit(NEW_NAME);
export const UNIQUE_LOGICAL_ID: Advice = [
  { words: 'a logical_id that no other step of the stack has', edits: [NEW_LOGICAL_ID] },
];

/** The hint for values that can only rise, such as a disk's size, by their paths. */
export function keepRisenValues(live: readonly (readonly [path: string, value: EditValue])[]) {
  const edits = live.map(([path, value]) => inputEdit(path, value));
  return { hint: advice`${TO_KEEP_LIVE}write ${stepEdit(...edits)}.`, replacement: { lead: 'Or', isLowered: true } };
}

export function wordRemedy({ lead, verb, edits, sequel = '', loses, isTemporary }: Remedy): Hint {
  const loss = loses === undefined ? '' : `; you lose ${loses}`;
  const restoring = isTemporary ? ' Turn the protection back on afterwards.' : '';
  return sentence`${lead}${clausesOf(verb, edits)}${sequel}${loss}.${restoring}${wordSharing(edits)}`;
}

/** For the edits of several resources. If lines to paste stand for them all, the sentence does not spell them out. */
export function wordJointRemedy(remedy: Remedy): Hint {
  const { lead, edits, sequel = '', loses, isTemporary } = remedy;
  const isPasted = edits.every(({ alone, otherStacks }) => otherStacks.length > 0 && alone && 'otherwise' in alone);
  if (!isPasted || isTemporary) return wordRemedy(remedy);
  const reach = edits.find((edit) => edit.reach !== undefined)?.reach;
  const loss = loses === undefined ? '' : `; you lose ${loses}`;
  return sentence`${lead}make each edit below${reach === undefined ? '' : REACH[reach]}${sequel}${loss}.${wordSharing(edits)}`;
}

const REACH = { module: ' (for all the steps of its module)', loop: ' (for all the elements of its loop)' };

function clausesOf(verb: Remedy['verb'], all: readonly AdvisedEdit[]): string {
  const edits = all.filter((edit) => !isCondition(edit));
  const clauses = [...Map.groupBy(edits, ({ file, step }) => `${file} ${step}`).values()].map((own) => {
    const reach = own.find((edit) => edit.reach !== undefined)?.reach;
    const distinct = distinctBy(own, editWords);
    return { own, action: actionOf(verb, distinct), reach: reach === undefined ? '' : REACH[reach] };
  });
  const alike = [...Map.groupBy(clauses, ({ action, reach }) => action + reach).values()].map((group) => {
    const { action = '', reach = '' } = group[0] ?? {};
    if (verb === 'with' && reach === '' && clauses.length === 1) return action;
    return `${action} ${verb === 'add' ? 'to' : 'in'} ${stepWords(group.flatMap(({ own }) => own))}${reach}`;
  });
  return alike.join(', and ');
}

function isCondition({ alone }: AdvisedEdit): boolean {
  return alone !== undefined && 'otherwise' in alone && alone.otherwise === null;
}

function actionOf(verb: Remedy['verb'], edits: readonly PlainEdit[]): string {
  const byVerb = Map.groupBy(edits, ({ turnsOff }) => (turnsOff && verb !== 'with' ? 'turn' : verb));
  return [...byVerb].map(([word, own]) => `${word} ${editWords(...own)}`).join(' and ');
}

function stepWords(edits: readonly Pick<AdvisedEdit, 'step'>[]): string {
  const steps = [...new Set(edits.map(({ step }) => step))];
  return `the ${steps.length === 1 ? 'step' : 'steps'} ${steps.join(', ')}`;
}

/** Names the other stacks that read the edited steps, and gives the lines that spare them. Starts with a blank. */
export function wordSharing(edits: readonly AdvisedEdit[]): Hint {
  const shared = edits.filter(({ otherStacks }) => otherStacks.length > 0);
  const stacks = [...new Set(shared.flatMap(({ otherStacks }) => otherStacks))];
  if (stacks.length === 0) return '';
  const others = stacksText(stacks);
  // A variable for half of an edit, such as a new name without its logical_id, would spare nobody.
  const isHalf = shared.some(({ isForOneStack, alone }) => isForOneStack && alone === undefined);
  const sparing = shared.filter(({ alone }) => alone !== undefined && !(isHalf && 'variable' in alone));
  const steps = new Set(shared.map(({ step }) => step)).size === 1 ? 'that step' : 'those steps';
  if (sparing.length === 0 && shared.some(({ undoesTemplate }) => undoesTemplate))
    return ` The value comes from a template that reaches ${others} too, so undo your edit where you made it.`;
  if (sparing.length === 0) return ` An edit of ${steps} reaches ${others} too.`;
  // Without these, the lines would replace nothing.
  const replacing = shared.filter(({ key }) => key === REPLACE.key || key === replaceOnFields([]).key);
  const blocks = blocksOf([...sparing, ...replacing].flatMap(linesOf));
  if (replacing.length === 0) return sentence` To leave ${others} unchanged, write this ${blocks}`;
  const reaching = [...new Set(replacing.map((edit) => editWords(edit)))].join(' and ');
  const kept = sparing.some(({ liftsProtection }) => liftsProtection) ? 'it protected' : 'all else as it is';
  return sentence` ${reaching} reaches ${others} too. To keep ${kept} there, write this ${blocks}`;
}

export function stacksText(stacks: readonly string[]): string {
  return `${stacks.length === 1 ? 'stack' : 'stacks'} ${shortList(stacks)}`;
}

/** Where a step's value is written. */
export interface ValueOrigin {
  readonly path: string;
  /** The environment variables that its template reads. */
  readonly fromEnv: readonly string[];
  /** The other stacks that an edit of its line would reach. */
  readonly sharedWith: readonly string[];
}

/** The sentences that follow "declare the live value". They start with a blank. */
export function wordOrigins(origins: readonly ValueOrigin[]): string {
  const variables = [...new Set(origins.flatMap(({ fromEnv }) => fromEnv))].map((name) => `env.${name}`);
  const stacks = [...new Set(origins.flatMap(({ sharedWith }) => sharedWith))];
  const [subject, those] = [
    origins.length === 1 ? 'The value' : 'A value',
    variables.length === 1 ? 'that variable' : 'those variables',
  ];
  return [
    variables.length === 0 ? '' : ` ${subject} comes from ${shortList(variables)}, so set ${those} wherever you apply.`,
    stacks.length === 0
      ? ''
      : ` An edit of the line reaches ${stacksText(stacks)} too, unless you set the value in this stack's file of variables.`,
  ].join('');
}

/** A line to paste, and its place. Without a step, that is the file's own keys. */
interface PlacedLine {
  readonly file: string | null;
  readonly step?: string;
  readonly under: readonly string[];
  readonly text: string;
}

/** One block for each place. Steps that get the same lines share theirs. */
function blocksOf(lines: readonly PlacedLine[]): Hint {
  const textsOf = (own: readonly PlacedLine[]) => [...new Set(own.map(({ text }) => text))];
  const places = [...Map.groupBy(lines, ({ file, step, under }) => `${file} ${step} ${under}`).values()];
  const blocks = [...Map.groupBy(places, (own) => `${own[0]?.file} ${own[0]?.under} ${textsOf(own)}`).values()]
    .map((group) => group.flat())
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map((own) => sentence`${placeOfLines(own)}: ${joinHints(textsOf(own).map(lineToPaste), ' ')}`);
  return joinHints(blocks, ' And this ');
}

/** A variable's present value, the steps that read it, and then its new value. */
function rankOf([line]: readonly PlacedLine[]): number {
  return line?.step !== undefined ? 1 : line?.under.length ? 0 : 2;
}

function placeOfLines(lines: readonly PlacedLine[]): string {
  const { file, under = [] } = lines[0] ?? {};
  const key = under.length === 0 ? '' : `under ${under.join('.')} `;
  const steps = lines.flatMap(({ step }) => (step === undefined ? [] : { step }));
  if (steps.length === 0) return `${key}in ${file}`;
  const place = `${key}in ${stepWords(steps)}`;
  return file === null ? `${place}, with its present value, if any, in place of omit` : `${place} of ${file}`;
}

function linesOf({ key, value, stack, file, step, under = [], alone }: AdvisedEdit): readonly PlacedLine[] {
  const inStep = (expression: string) => {
    const text = /^(true|false|\d+)$/.test(expression) ? expression : JSON.stringify(`{{ ${expression} }}`);
    return { file, step, under, text: `${key}: ${text}` };
  };
  if (alone === undefined) return [{ file, step, under, text: `${key}: ${value}` }];
  if (!('variable' in alone)) return [inStep(choiceOf(alone, templateLiteral(stack), templateLiteral(value)))];
  const { variable, present } = alone;
  const own = { file: alone.file, under: [], text: `${variable}: ${yamlValue(value)}` };
  if (present === undefined) return [own];
  if (present === null) return [inStep(`workload.${variable} | default(omit)`), own];
  return [
    { file, under: ['workload'], text: `${variable}: ${yamlValue(present)}` },
    inStep(`workload.${variable}`),
    own,
  ];
}

function choiceOf({ otherwise, only }: Choice, stack: string, value: string): string {
  if (otherwise === null) return `infra.stack == ${stack}`;
  if (only === undefined) return withValueFor(otherwise, stack, value);
  return `${value} if infra.stack == ${stack} and ${only} else ${otherwise}`;
}

export function yamlValue(value: EditValue | null): string {
  const isPlain = typeof value === 'string' && /^(?!(?:true|false|null)$)[a-z][\w./-]*$/i.test(value);
  return isPlain ? value : JSON.stringify(value);
}

export function templateLiteral(value: EditValue | null): string {
  return typeof value === 'string' ? `'${value.replace(/['\\]/g, '\\$&')}'` : String(value ?? 'none');
}

/** The words for edits that were meant for a step of a shipped module, once they are placed at its use. */
export function wordsAtUse(edits: readonly AdvisedEdit[], isNewName: boolean): string {
  const words = `${editWords(...edits)} in ${stepWords(edits)}`;
  return isNewName ? `another name (${words}, for each resource that its module names after that)` : words;
}
