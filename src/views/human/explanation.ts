import type { ExplainedDefault, Explanation } from '../../core/documents/reports.ts';
import { upperFirst } from '../../core/text/characters.ts';
import { lastKey } from '../../core/text/last-part.ts';
import { escapeText, wrap } from '../text.ts';
import { unbroken } from './wrap-lines.ts';

type FieldRow = Explanation['fields'][number];

const MAX_LINE = 80;
/** An enum with more values is folded. */
const MAX_VALUES = 6;
const RESULT_TRAITS = ['output only', 'set by Google'];

/** The words for people, by those of the JSON. */
const TRAIT_WORDS: Readonly<Record<string, string>> = {
  fixed: 'immutable',
  'some changes are fixed': 'immutable for some changes',
  'not answered': 'not returned',
};

const SOURCE_WORDS: Readonly<Record<ExplainedDefault['source'], string>> = {
  recording: 'recorded',
  document: 'documented',
  'magic-modules': "from Terraform's provider",
  'test log': "from Config Connector's tests",
  'hand-written': "from infra's own rules",
};

const HEADINGS: Readonly<Record<string, string>> = {
  limits: 'Limits (methods that no step can ask for)',
  keys: 'Keys, from the step or `defaults`',
  short_references: 'Fields that take a short name',
};
/** Lists of names that a first step does not need. */
const AFTER_FIELDS = ['short_references', 'options', 'immutable_fields', 'limits', 'notes'];

export function fieldInWords({ type, traits, ...row }: FieldRow): FieldRow {
  return {
    ...row,
    type: type.replace(/(^|of )text$/, '$1string'),
    traits: traits.map((one) => TRAIT_WORDS[one] ?? one),
  };
}

export function isResult({ traits }: FieldRow): boolean {
  return traits.some((trait) => RESULT_TRAITS.includes(trait));
}

/** The values of a type or trait that is a long enum; null for any other. */
export function longEnum(text: string): readonly string[] | null {
  const values = text.split(' | ');
  return values.length > MAX_VALUES ? values : null;
}

function folded(text: string): string {
  const values = longEnum(text);
  return values === null ? text : `${values[0]} | … (${values.length} values)`;
}

function withSource(row: FieldRow): FieldRow {
  if (row.default === undefined) return row;
  const source = SOURCE_WORDS[row.default.source];
  return { ...row, traits: row.traits.map((one) => (one.startsWith("Google's default") ? `${one} (${source})` : one)) };
}

function table(fields: readonly FieldRow[]): string[] {
  const shown = fields.map(fieldInWords).map((one) => ({ ...withSource(one), type: folded(one.type) }));
  const width = (column: 'name' | 'type') => Math.max(...shown.map((field) => field[column].length));
  return shown.flatMap(({ name, type, traits, description }) => [
    `  ${name.padEnd(width('name'))}  ${type.padEnd(width('type'))}  ${traits.map(folded).join(', ')}`.trimEnd(),
    ...descriptionLines(description),
  ]);
}

/** A description is downloaded, so it may hold a terminal's or a runner's commands. */
function descriptionLines(description = ''): string[] {
  const text = escapeText(description.replace(/\s+/g, ' '));
  return text === '' ? [] : wrap(text, MAX_LINE - 6).map((line) => `      ${escapeText(line)}`);
}

function section(heading: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : [heading, ...lines].join('\n');
}

function wrappedList(words: readonly string[]): string[] {
  return words.length === 0 ? [] : wrap(words.join(', '), MAX_LINE - 2).map((line) => `  ${line}`);
}

function fieldSections(subject: string, fields: readonly FieldRow[]): string[] {
  const enumsOf = ({ type, traits }: FieldRow) => [type, ...traits].flatMap((text) => longEnum(text) ?? []);
  const [first] = fields;
  if (fields.length === 1 && first !== undefined && subject.endsWith(`.${lastKey(first.name)}`))
    return [section('Field:', table(fields)), section('Values:', wrappedList(enumsOf(first)))];
  const inputs = fields.filter((field) => !isResult(field));
  const results = fields.filter(isResult);
  const resultName = ({ name, traits }: FieldRow) => (traits.includes('secret') ? `${name} (secret)` : name);
  const resultLines = results.some(({ description }) => description !== undefined)
    ? results.flatMap((field) => [`  ${resultName(field)}`, ...descriptionLines(field.description)])
    : wrappedList(results.map(resultName));
  const hasMore = inputs.some((field) => field.type.endsWith('object') || enumsOf(field).length > 0);
  return [
    section('Inputs:', table(inputs)),
    hasMore ? `For an object's fields, or all values of an enum: infra explain ${subject}.<field>` : '',
    section('Results, set by Google:', resultLines),
  ];
}

function factLines([key, values]: readonly [string, readonly string[]]): string[] {
  const heading = HEADINGS[key] ?? upperFirst(key).replaceAll('_', ' ');
  if (values.length === 0) return [];
  if (key === 'notes' && values.length > 1) return factLines([key, [values.join(' ')]]);
  const line = `${heading}: ${values.join(', ')}`;
  if (line.length <= MAX_LINE) return [line];
  return [`${heading}:`, ...(AFTER_FIELDS.includes(key) ? wrappedList(values) : values.map((value) => `  ${value}`))];
}

/** `stepsYaml` is its `example_steps` as YAML. The text must pass through `fitted`. */
export function explanationText({ name, facts, fields, example_steps: steps }: Explanation, stepsYaml: string): string {
  const factsText = (isLate: boolean) =>
    Object.entries(facts)
      .filter(([key]) => AFTER_FIELDS.includes(key) === isLate)
      .flatMap(factLines)
      .join('\n');
  const example = unbroken(stepsYaml.trimEnd().replace(/^/gm, '  '));
  const paragraphs = [
    name,
    factsText(false),
    ...fieldSections(name, fields),
    factsText(true),
    steps.length > 0 && `Example, to paste under \`workflow\`:\n${example}`,
  ];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}
