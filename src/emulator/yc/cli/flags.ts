import { firstRecord } from './csv.ts';
import { ClientFailure, FakeFailure, FlagFailure } from './failures.ts';

/**
 * `list` is pflag's `stringSlice`, and `stringToString` is its map. `map` is yc's own `key=value[,key=value...]`, for
 * which no quoting is documented. `repeat` is taken as it is, and `missing` is not emulated.
 */
type FlagType = 'string' | 'bool' | 'int' | 'list' | 'repeat' | 'map' | 'stringToString' | 'missing';

export type FlagTypes = Readonly<Record<string, FlagType>>;

/** Flags of the real `yc` that this fake lacks. */
export function lacking(...names: readonly string[]): FlagTypes {
  return Object.fromEntries(names.map((name) => [name, 'missing']));
}

/** The flags of a call, or the properties inside one flag, each with all its values. */
export class Flags {
  private readonly given = new Map<string, readonly string[]>();

  add(name: string, ...values: readonly string[]): void {
    this.given.set(name, [...this.texts(name), ...values]);
  }

  dropEmpty(): void {
    for (const name of this.given.keys()) if (this.text(name) === '') this.given.delete(name);
  }

  has(name: string): boolean {
    return this.given.has(name);
  }

  /** If a flag is repeated, its last value counts. */
  text(name: string): string | undefined {
    return this.given.get(name)?.at(-1);
  }

  number(name: string): number | undefined {
    const text = this.text(name);
    return text === undefined ? undefined : Number(text);
  }

  bool(name: string): boolean {
    return TRUE.has(this.text(name) ?? 'false');
  }

  texts(name: string): readonly string[] {
    return this.given.get(name) ?? [];
  }

  list(name: string): readonly string[] {
    return this.texts(name).flatMap((text) => sliceOf(text, name));
  }

  /** `k=v,k2=v2`, split at the first `=`; undefined when the flag was not given, empty for `--labels ""`. */
  map(name: string): Record<string, string> | undefined {
    if (!this.has(name)) return undefined;
    return Object.fromEntries(this.texts(name).flatMap((text) => commaList(text).map((item) => pair(item, name))));
  }

  stringToString(name: string): Record<string, string> {
    return Object.fromEntries(this.texts(name).flatMap((text) => pairsOf(text, name)));
  }
}

const TRUE = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);
const SHORTHANDS: Readonly<Record<string, string>> = { h: 'help', v: 'version' };

/** Parses as Go's pflag does: flags anywhere, a value after `=` or as the next argument, switches only with `=`. */
export function parseFlags(argv: readonly string[], types: FlagTypes): { flags: Flags; operands: readonly string[] } {
  const flags = new Flags();
  const operands: string[] = [];
  const unread = [...argv];
  for (let word = unread.shift(); word !== undefined && word !== '--'; word = unread.shift()) {
    if (word.startsWith('-') && word !== '-') flags.add(...readFlag(word, unread, types));
    else operands.push(word);
  }
  return { flags, operands: [...operands, ...unread] };
}

/** Takes the value from `unread`, unless the word has it. */
function readFlag(word: string, unread: string[], types: FlagTypes): [name: string, value: string] {
  const [, long, attached] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  const name = long ?? SHORTHANDS[word.slice(1)] ?? '';
  if (!Object.hasOwn(types, name))
    throw new FlagFailure(
      long === undefined ? `unknown shorthand flag: '${word[1]}' in ${word}` : `unknown flag: --${name}`,
    );
  const type = types[name];
  if (type === 'missing') throw new FakeFailure(`--${name} is a flag of yc's that this fake lacks`);
  const value = attached ?? (type === 'bool' ? 'true' : unread.shift());
  if (value === undefined) throw new FlagFailure(`flag needs an argument: ${word}`);
  const syntax = (parser: string) => badValue(name, value, `strconv.${parser}: parsing "${value}": invalid syntax`);
  if (type === 'bool' && !TRUE.has(value) && !FALSE.has(value)) throw syntax('ParseBool');
  if (type === 'int' && !/^[-+]?\d+$/.test(value)) throw syntax('ParseInt');
  if (type === 'map') for (const item of commaList(value)) pair(item, name);
  if (type === 'list') sliceOf(value, name);
  if (type === 'stringToString') pairsOf(value, name);
  return [name, value];
}

function sliceOf(text: string, name: string): readonly string[] {
  const record = text === '' ? [] : firstRecord(text);
  if (record === null) throw badValue(name, text, 'parse error on line 1: extraneous or missing " in field');
  return record;
}

/** With one `=`, pflag takes the text as one pair, and only trims its quotes. */
function pairsOf(text: string, name: string): readonly (readonly [string, string])[] {
  const items = text.split('=').length > 2 ? sliceOf(text, name) : [text.replace(/^"+|"+$/g, '')];
  return items.map((item) => pair(item, name));
}

function badValue(name: string, value: string, reason: string): FlagFailure {
  return new FlagFailure(`invalid argument "${value}" for "--${name}" flag: ${reason}`);
}

function commaList(text: string): readonly string[] {
  return text.split(',').filter((item) => item !== '');
}

function pair(item: string, name: string): readonly [string, string] {
  const equals = item.indexOf('=');
  if (equals === -1) throw badValue(name, item, `${item} must be formatted as key=value`);
  return [item.slice(0, equals), item.slice(equals + 1)];
}

/** The flags that every version knows. Newer ones are refused, so that infra can't come to depend on them. */
export const GLOBAL_FLAGS: FlagTypes = {
  profile: 'string',
  'folder-id': 'string',
  'folder-name': 'string',
  'cloud-id': 'string',
  format: 'string',
  jq: 'missing',
  token: 'string',
  'impersonate-service-account-id': 'string',
  endpoint: 'string',
  retry: 'int',
  'no-browser': 'bool',
  debug: 'bool',
  'debug-grpc': 'bool',
  'no-user-output': 'bool',
  help: 'bool',
};

/** `a=b,c=[d,e],f={g=h}`; a value is never quoted, so a comma in it makes the text malformed. */
export function parseProperties(flag: string, text: string, known: readonly string[]): Flags {
  const properties = new Flags();
  for (const segment of split(text, flag)) {
    if (segment.indexOf('=') < 1)
      throw new ClientFailure(`invalid property "${segment}" of --${flag}: must be formatted as key=value`);
    const [name, value] = pair(segment, flag);
    if (!known.includes(name)) throw new ClientFailure(`unknown property "${name}" of --${flag}`);
    const isList = value.startsWith('[') && value.endsWith(']');
    properties.add(name, ...(isList ? commaList(value.slice(1, -1)) : [value]));
  }
  return properties;
}

/** Splits at the commas outside of brackets. */
function split(text: string, flag: string): readonly string[] {
  const segments: string[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at < text.length; at += 1) {
    const sign = text[at] ?? '';
    if ('[{'.includes(sign)) depth += 1;
    if (']}'.includes(sign)) depth -= 1;
    if (depth < 0) break;
    if (sign === ',' && depth === 0) {
      segments.push(text.slice(start, at));
      start = at + 1;
    }
  }
  if (depth !== 0) throw new ClientFailure(`invalid value "${text}" of --${flag}: brackets do not match`);
  return [...segments, text.slice(start)];
}
