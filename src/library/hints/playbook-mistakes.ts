// Looks at all the errors of a run together, so that each mistake stands once, with the best hint for it.

import { advice, type Hint, hintText, linesToPaste } from '../../core/command-hints.ts';
import { type Diagnostic, inOwnFile, isError, problemKey } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import { nearest } from '../../core/text/did-you-mean.ts';
import { explanationOf, terraformHint } from '../wiring/catalogues.ts';
import { CLOUDS, cloudOf } from '../wiring/registry.ts';

/** The keys of a step that no resource has as a field. */
const STEP_ONLY = [
  'depends_on',
  'loop',
  'when',
  'until',
  'protect',
  'reconcile',
  'dry_run',
  'replace_on',
  'logical_id',
];
/** One line in `defaults` gives such a key to all steps. */
const SHARED = ['settings', 'identity', 'stack'];
/** Many keys end in one of these, so they don't show that two keys mean the same. */
const SUFFIXES = ['id', 'ids', 'dependency'];

export async function explainMistakes(all: readonly Diagnostic[]): Promise<readonly Diagnostic[]> {
  const hinted = await Promise.all(withoutRepeats(all).map(withOurWord));
  const strays = Map.groupBy(
    all.filter((one) => isError(one) && one.inPlaybook?.strayKey),
    stepOf,
  );
  const foreign = foreignInputs(hinted);
  const follows = (found: Diagnostic) => {
    const { missing, path } = found.inPlaybook ?? {};
    if (missing === undefined) return false;
    if (path?.[0] === 'input' && foreign.has(stepOf(found))) return true;
    return [stepOf(found), ''].some((step) => strays.get(step)?.some((stray) => standsFor(stray, found)));
  };
  const [examples, shown] = [new Map<Diagnostic, Diagnostic>(), new Set<string>()];
  for (const [action, [last]] of Map.groupBy([...foreign.values()], actionOf))
    if (last !== undefined) examples.set(last, { ...last, hint: await withExample(last.hint, action, shown) });
  return hinted.filter((one) => !follows(one)).map((one) => examples.get(one) ?? one);
}

/** The step's name as its file has it. Empty outside a step. */
function stepOf({ address, inPlaybook }: Diagnostic): string {
  return inPlaybook?.strayKey?.step ?? (address ?? '').replace(/\[.*?\]/g, '').replace(/.*[/:]/, '');
}

/** Empty unless it is about an unknown input. */
function actionOf({ inPlaybook }: Diagnostic): string {
  const word = inPlaybook?.unknownWord;
  return word !== undefined && 'action' in word ? word.action : '';
}

/** Each use of a module and each element of a loop has the mistakes of its text. */
function withoutRepeats(all: readonly Diagnostic[]): readonly Diagnostic[] {
  const keyOf = (found: Diagnostic) => {
    const { source, inPlaybook, urn } = found;
    if (!isError(found) || source === null || urn !== null) return found;
    const { file, line, column, usedAt } = inOwnFile(source);
    if (inPlaybook?.missing && SHARED.includes(String(inPlaybook.path?.[0]))) return `${problemKey(found)} ${file}`;
    const isOfText = usedAt !== undefined || inPlaybook?.strayKey !== undefined || inPlaybook?.missing !== undefined;
    return isOfText ? `${problemKey(found)} ${file}:${line}:${column}` : found;
  };
  return distinctBy(all, keyOf, 'first');
}

/** Names our word wherever a playbook has one of Terraform's. The importer's rules load only for such an error. */
async function withOurWord(found: Diagnostic): Promise<Diagnostic> {
  const word = found.inPlaybook?.unknownWord;
  if (word === undefined) return found;
  const key = 'path' in word ? word.path.join('.') : '';
  const hint = STEP_ONLY.includes(key) ? `write "${key}" on the step, not inside "input"` : await terraformHint(word);
  if (hint !== null) return { ...found, hint };
  const { key: written = '', isUnexplained } = found.inPlaybook?.strayKey ?? {};
  if (!isUnexplained || !('path' in word)) return found;
  // People respell Terraform's word to suit the keys around it.
  const argument = written.replace(/(?<=[a-z\d])(?=[A-Z])/g, '_').toLowerCase();
  const hintFor = (last: string) => terraformHint({ ...word, path: [...word.path.slice(0, -1), last] });
  return { ...found, hint: (await hintFor(argument)) ?? (await hintFor(argument.replace(/s$/, ''))) ?? found.hint };
}

/** Whether the unknown key is the missing one, misspelt, misplaced or by another name. */
function standsFor(stray: Diagnostic, lacking: Diagnostic): boolean {
  const { key = '', inner = [], isBesideInput } = stray.inPlaybook?.strayKey ?? {};
  const { missing = [], path } = lacking.inPlaybook ?? {};
  const holder = stray.inPlaybook?.path?.slice(0, -1) ?? (actionOf(stray) === '' ? undefined : ['input']);
  if (!isBesideInput && holder?.join() !== path?.join()) return false;
  const wordsOf = (name: string) =>
    name
      .split(/_|(?=[A-Z])/)
      .map((word) => word.toLowerCase().replace('region', 'location'))
      .filter((word) => !SUFFIXES.includes(word));
  const sharesWord = (name: string) => wordsOf(name).some((word) => wordsOf(key).includes(word));
  return nearest(key, missing) !== null || missing.some((name) => inner.includes(name) || sharesWord(name));
}

/**
 * By step, the last unknown key of an input that follows another tool's schema: it has an unknown block, or several
 * unknown keys. An input that is the API's own fields needs no example.
 */
function foreignInputs(all: readonly Diagnostic[]): ReadonlyMap<string, Diagnostic> {
  const hasOwnInputs = (action: string) => CLOUDS[cloudOf(action)].descriptions.hasOwnInputs;
  const unknown = all.filter((one) => isError(one) && hasOwnInputs(actionOf(one)) && actionOf(one).endsWith('.ensure'));
  const foreign = new Map<string, Diagnostic>();
  for (const [step, errors] of Map.groupBy(unknown, stepOf)) {
    const last = errors.at(-1);
    if (last && (errors.length > 1 || last.inPlaybook?.strayKey?.inner.length)) foreign.set(step, last);
  }
  return foreign;
}

/** Leaves out the steps that an earlier error has `shown`. */
async function withExample(hint: Hint | null, action: string, shown: Set<string>): Promise<Hint | null> {
  const steps = (await explanationOf(action, null)).example_steps.filter(({ step }) => !shown.has(step));
  if (steps.length === 0) return hint;
  for (const { step } of steps) shown.add(step);
  const yaml = (await import('yaml')).stringify(steps, { lineWidth: 0, aliasDuplicateObjects: false });
  const lead = hint === null ? '' : advice`${hint}${/[.?]$/.test(hintText(hint)) ? '' : '.'} `;
  return advice`${lead}An example of this kind:${linesToPaste(yaml.trimEnd().split('\n'))}`;
}
