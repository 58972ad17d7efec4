// The options of `openInfra` and of its methods. They are the flags in camel case, so both come from one table.

import { failure } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { InvalidFlagValue } from '../flag-values.ts';
import { FLAGS, type Flag, type FlagList, type FlagName, longName } from '../flags.ts';

export interface Option {
  readonly name: string;
  readonly flag: FlagName;
  readonly type: 'boolean' | 'number' | 'string' | 'strings';
  /** `noSave: true` means `save: false`. */
  readonly isNegated: boolean;
}

export type FlagValues = Partial<Record<FlagName, unknown>>;

/** A stored plan has its own values for these, so `apply` does not take them from `openInfra`. */
export const PLANNED_FLAGS: readonly FlagName[] = ['stack', 'sets', 'workloads'];

/**
 * The flags that `openInfra` takes for all calls. `--endpoint` and `--credential` are not among them: `apply` has
 * neither, and would write to another cloud than the program meant.
 */
export const INSTANCE_FLAGS: FlagList = [
  ...PLANNED_FLAGS,
  'config',
  'eventlog',
  'readEventlogs',
  'skipInvalid',
  'actor',
  'lockTimeoutMs',
  'offline',
  'emulator',
  'impersonate',
  'yc',
  'parallelism',
  'timeoutMs',
  'allowEndpoints',
  'allowPaths',
  'guardOrg',
];

const SELECTING_FLAGS: readonly FlagName[] = ['targets', 'steps', 'stacks', 'environments', 'fromTerraform'];

/** These shape only what the command line prints, or its exit code. */
const PRINTING_FLAGS: readonly FlagName[] = [
  'format',
  'out',
  'quiet',
  'verbose',
  'logFormat',
  'color',
  'showReads',
  'detailedExitcode',
];

export function optionsOfFlags(flags: FlagList): readonly Option[] {
  const options = flags.flatMap((flag) => optionsOfFlag(typeof flag === 'string' ? FLAGS[flag] : flag));
  return distinctBy(options, ({ name }) => name).filter(({ flag }) => !PRINTING_FLAGS.includes(flag));
}

function optionsOfFlag(given: Flag): readonly Option[] {
  const word = longName(given);
  const positive = word.replace(/^--no-/, '--');
  const flag = flagNamed(word) ?? flagNamed(positive);
  if (flag === undefined) throw new Error(`${word} is not in the table of flags`);
  const option = { name: camelCase(positive), flag, type: typeOf(given), isNegated: false };
  return word === positive ? [option] : [option, { ...option, name: camelCase(word), isNegated: true }];
}

function flagNamed(word: string): FlagName | undefined {
  return (Object.keys(FLAGS) as FlagName[]).find((name) => longName(FLAGS[name]) === word);
}

function camelCase(word: string): string {
  return word.slice('--'.length).replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
}

function typeOf({ syntax, unset }: Flag): Option['type'] {
  if (!syntax.includes('<')) return 'boolean';
  if (Array.isArray(unset)) return 'strings';
  return syntax.endsWith('<n>') ? 'number' : 'string';
}

/** Who takes options: `openInfra`, or one of its methods. */
export interface OptionTaker {
  readonly name: string;
  readonly flags: FlagList;
  /** The options that are no flags. */
  readonly own: readonly string[];
}

/** Throws DiagnosticError (USAGE). An unknown option is an error, because a mistyped `target` would select everything. */
export function readOptions(taker: OptionTaker, given: Readonly<Record<string, unknown>>): FlagValues {
  const options = optionsOfFlags(taker.flags);
  const values: FlagValues = {};
  for (const [name, written] of Object.entries(given)) {
    if (taker.own.includes(name) || written === undefined) continue;
    const option = options.find((known) => known.name === name);
    if (option === undefined) throw unknownOption(taker, name, options);
    const value = readValue(option, written);
    if (option.flag in values && values[option.flag] !== value)
      throw failure('USAGE', `The option ${name} contradicts another one.`, 'give only one of the two');
    values[option.flag] = value;
  }
  return values;
}

function unknownOption({ name: taker, own }: OptionTaker, name: string, options: readonly Option[]) {
  const hint = PRINTING_FLAGS.some((flag) => flag === name)
    ? 'leave it out: the library prints nothing, and returns the JSON document'
    : didYouMean(name, [...own, ...options.map((option) => option.name)]);
  return failure('USAGE', `${taker} has no option ${name}.`, hint);
}

const TYPE_WORDS: Readonly<Record<Option['type'], string>> = {
  boolean: 'true or false',
  number: 'a number',
  string: 'a string',
  strings: 'a string or an array of strings',
};

/** No message repeats the value, which may be a secret. */
function readValue({ name, flag, type, isNegated }: Option, written: unknown): unknown {
  const items = type === 'strings' && Array.isArray(written) ? [...written] : [written];
  if (!items.every((item) => typeof item === (type === 'strings' ? 'string' : type)))
    throw failure('USAGE', `The option ${name} must be ${TYPE_WORDS[type]}.`, `as in ${FLAGS[flag].syntax}`);
  if (type === 'boolean') return isNegated ? !written : written;
  if (items.length === 0 && SELECTING_FLAGS.includes(flag)) {
    const hint = 'skip the call if there is nothing to select, or leave the option out for all steps';
    throw failure('USAGE', `The option ${name} is empty, which would select everything.`, hint);
  }
  try {
    return items.reduce((previous, item) => parseValue(FLAGS[flag], String(item), previous), FLAGS[flag].unset);
  } catch (error) {
    throw error instanceof InvalidFlagValue
      ? failure('USAGE', `The option ${name} is invalid. ${error.message}`)
      : error;
  }
}

function parseValue({ choices, parse }: Flag, text: string, previous: unknown): unknown {
  if (choices?.includes(text) === false) throw new InvalidFlagValue(`Write one of ${choices.join(', ')}.`);
  return parse === undefined ? text : parse(text, previous);
}
