// The names of steps and loops, and the keys of loops, in the short form.

import type { Shortened, StepWords } from '../../../core/documents/short-form.ts';
import type { TranslationStep } from '../../../core/documents/terraform-import.ts';
import { titledNames, withNoun } from '../short.ts';
import { PLAIN_KEY } from './loops.ts';

type Worded = TranslationStep & { readonly words: StepWords };

/** Words in the name of a block or a module call that say nothing about the resource. */
const FILLERS = new Set(
  'default main my this primary example module submodule gcp tf resource binding member'.split(' '),
);
const LONGEST_KEY = 40;

export function shortSteps(shortened: Shortened<TranslationStep>): TranslationStep[] {
  const { steps } = shortened;
  const worded = steps.map((step) => ({ ...step, words: step.words ?? wordsOfType(step) }));
  const blocks = [...Map.groupBy(worded, ({ loop, key }) => loop?.key ?? key).values()];
  const byNoun = Map.groupBy(blocks, ([first]) => first?.words.noun);
  const renamed = new Map(
    blocks.flatMap((block) => {
      const elements = loopKeys(block, shortened);
      return block.map((step, index) => {
        const place = { element: elements[index] ?? '', isAlone: block.length === 1 };
        return [step.key, withShortNames(step, place, byNoun.get(step.words.noun)?.length === 1)] as const;
      });
    }),
  );
  const named = steps.map((step) => renamed.get(step.key) ?? step);
  return [...shortened.lookups.map((one) => lookupStep(one, named[0]?.section ?? '')), ...named];
}

function lookupStep({ key, tool, words }: Shortened<unknown>['lookups'][number], section: string): TranslationStep {
  const names = [`${words.noun} info`, `${titledNames(words)[0]} info`];
  const block = { modules: [], type: '', label: '' };
  return { key, tool, names, section, notes: [], origin: '', block, loop: null, after: [], losses: [] };
}

/**
 * Gives the step and its loop their short names, the best first. `isAlone`: its block has no other instance.
 * `isOnlyOfKind`: no other block has its noun.
 */
function withShortNames(
  step: Worded,
  { element, isAlone }: { readonly element: string; readonly isAlone: boolean },
  isOnlyOfKind: boolean,
): TranslationStep {
  const { block, loop, words } = step;
  const { noun, needsTitle, titles } = words;
  const [byTitle = noun, ...byPlace] = titledNames(words);
  const labels = labelsOf(step, isOnlyOfKind);
  const byLabel = labels.filter((label) => label !== '' || !needsTitle).map((label) => withNoun(noun, label));
  // The name that a module's author gave a grant says less than its role.
  const isTitleFirst = needsTitle && Boolean(titles[0]) && (block.modules.length > 0 || noun === 'api');
  const own = isAlone
    ? [...(isTitleFirst ? [byTitle] : []), ...byLabel]
    : [withNoun(noun, element), ...byLabel.map((name) => `${name} ${element}`)];
  const ofLoop = [...labels, ...titles.slice(1).filter(Boolean)].map((label) => withNoun(plural(noun), label));
  const iterator = noun.replace(/.* /, '').replace(/^index$/, 'entry');
  return {
    ...step,
    names: [...own, byTitle, ...byPlace, ...step.names],
    // A module's inner calls are its author's business, and their steps often alternate.
    section: block.modules.length === 0 ? step.section : `module.${block.modules[0]}`,
    loop: loop && { ...loop, element, iterator, names: [...ofLoop, ...loop.names] },
  };
}

/** Takes the noun from Terraform's type: `vpc_security_group` is a security group. */
function wordsOfType({ block }: TranslationStep): StepWords {
  return { noun: block.type.replace(/^[a-z]+_/, '').replaceAll('_', ' '), needsTitle: false, keys: [], titles: [] };
}

function plural(noun: string): string {
  return /(ing|[^s]s)$/.test(noun) ? noun : `${noun.replace(/([^aeiou])y$/, '$1ie').replace(/(ss|x)$/, '$1e')}s`;
}

/**
 * The Terraform address's words beyond the noun. A team chose the name of a root block, so that always counts. In a
 * module, the noun alone is enough if no other block has it.
 */
function labelsOf({ block: { modules, type, label }, words: { noun } }: Worded, isOnlyOfKind: boolean): string[] {
  const stem = (word: string) => word.replace(/(ies|y|s)$/, '');
  const stemsIn = (text: string) => text.split(/[ _]/).map(stem);
  const [ofNoun, ofType] = [stemsIn(noun), stemsIn(type)];
  const telling = (name: string) => {
    const words = name.toLowerCase().split(/[^a-z0-9]+/);
    const kept = words.filter(
      (word) => !FILLERS.has(word) && (ofNoun.includes(stem(word)) || !ofType.includes(stem(word))),
    );
    return kept.every((word) => ofNoun.includes(stem(word))) ? '' : kept.join(' ');
  };
  const [own, call] = [telling(label), telling(modules[0] ?? '')];
  const labels = [own, call, `${call} ${own}`.trim()].filter(Boolean);
  return labels.length === 0 || (isOnlyOfKind && modules.length > 0) ? ['', ...labels] : labels;
}

/**
 * The keys of a loop's elements: Terraform's if they are plain words, or else what tells the resources apart, such as
 * their names.
 */
function loopKeys(
  group: readonly Worded[],
  { withoutValues, withWords }: Shortened<TranslationStep>,
): readonly string[] {
  const given = group.map(({ loop }) => loop?.element ?? '');
  const idsAt = (index: number) => group.map(({ words }) => words.keys[index] ?? '');
  const varying = (group[0]?.words.keys ?? []).map((_, index) => idsAt(index)).filter((ids) => new Set(ids).size > 1);
  const areDistinct = (keys: readonly string[]) =>
    new Set(keys).size === group.length && keys.every((key) => PLAIN_KEY.test(key));
  const isWord = (key: string) =>
    /^[A-Za-z][\w-]*$/.test(key) && key.length <= LONGEST_KEY && withoutValues(key) === key;
  const candidates = [
    ...(given.every(isWord) ? [given] : []),
    ...varying,
    ...(given.some((key) => /^\d+$/.test(key)) ? [] : [given.map(withoutValues), given.map(withWords)]),
    group.map((_, index) =>
      varying
        .map((ids) => ids[index])
        .filter(Boolean)
        .join(' '),
    ),
  ];
  return candidates.find(areDistinct) ?? given;
}
