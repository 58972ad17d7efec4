import { type Command, InvalidArgumentError, Option } from 'commander';
import { DiagnosticError, diagnostic } from '../core/diagnostics.ts';
import { didYouMean } from '../core/nearest.ts';
import { isSet, list, type Options, text } from './command.ts';

export type Format = 'human' | 'json' | 'ndjson' | 'markdown';
const FORMATS: readonly Format[] = ['human', 'json', 'ndjson'];
/** For reports that people post in pull requests and issues. */
export const REPORT_FORMATS: readonly Format[] = [...FORMATS, 'markdown'];
const LATER_FORMATS = ['markdown', 'github', 'sarif', 'junit', 'html', 'dot', 'mermaid'];

export interface OutputFile {
  readonly format: Format;
  readonly path: string;
}

/** The output flags, which every verb has. */
export interface OutputFlags {
  readonly format: Format;
  readonly files: readonly OutputFile[];
  readonly color: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
  readonly showReads: boolean;
  readonly logFormat: 'pretty' | 'json';
}

export function addOutputFlags(command: Command, formats: readonly Format[] = FORMATS): Command {
  return command
    .option('--format <format>', `the output format: ${formats.join(', ')}`, 'human')
    .option('-q, --quiet', 'no progress on stderr')
    .option('-v, --verbose', 'more detail, including unchanged steps')
    .addOption(
      new Option('--log-format <format>', 'the format of stderr').choices(['pretty', 'json']).default('pretty'),
    )
    .option('--no-color', 'no colour (also with NO_COLOR, or if stdout is not a terminal)');
}

export function addOutFlag(command: Command): Command {
  return command.option(
    '--out <[format=]file>',
    'also write the result to a file, in the format of --format or of its extension (repeatable)',
    collect,
  );
}

export function readOutputFlags(options: Options, formats: readonly Format[] = FORMATS): OutputFlags {
  const format = parseFormat(text(options, 'format') ?? 'human', formats);
  return {
    format,
    files: list(options, 'out').map((value) => parseOut(value, format, formats)),
    color: options['color'] !== false,
    quiet: isSet(options, 'quiet'),
    verbose: isSet(options, 'verbose'),
    showReads: isSet(options, 'showReads'),
    logFormat: text(options, 'logFormat') === 'json' ? 'json' : 'pretty',
  };
}

function parseFormat(value: string, formats: readonly Format[]): Format {
  const known = formats.find((format) => format === value);
  if (known !== undefined) return known;
  if (LATER_FORMATS.includes(value)) {
    throw new DiagnosticError([
      diagnostic('NOT_AVAILABLE', `--format ${value} is not in this version; the formats are ${formats.join(', ')}.`),
    ]);
  }
  throw new DiagnosticError([
    diagnostic('USAGE', `--format ${value}: the formats are ${formats.join(', ')}.`, {
      hint: didYouMean(value, formats),
    }),
  ]);
}

/** `json=plan.json` or `plan.json`; a file whose name holds `=` needs its format in front. */
function parseOut(value: string, format: Format, formats: readonly Format[]): OutputFile {
  const match = /^([a-z]+)=(.+)$/.exec(value);
  const [, name, path] = match ?? [];
  return name === undefined || path === undefined
    ? { format: formatOfFile(value, format, formats), path: value }
    : { format: parseFormat(name, formats), path };
}

const ENDINGS: readonly (readonly [string, Format])[] = [
  ['.json', 'json'],
  ['.ndjson', 'ndjson'],
  ['.jsonl', 'ndjson'],
  ['.md', 'markdown'],
];

/**
 * A `--format` other than `human` applies to every file, because scripts rely on that. Otherwise the extension
 * decides.
 */
function formatOfFile(path: string, format: Format, formats: readonly Format[]): Format {
  if (format !== 'human') return format;
  const named = ENDINGS.find(([ending]) => path.toLowerCase().endsWith(ending))?.[1];
  return named !== undefined && formats.includes(named) ? named : format;
}

export function addExamples(command: Command, examples: readonly string[]): Command {
  const title = examples.length === 1 ? 'Example:' : 'Examples:';
  return command.addHelpText('after', `\n${title}\n${examples.map((line) => `  $ ${line}`).join('\n')}\n`);
}

export function collect(value: string, previous: unknown): string[] {
  return [...(Array.isArray(previous) ? previous.filter((item) => typeof item === 'string') : []), value];
}

/** Milliseconds of a duration flag. */
export function duration(value: string): number {
  const milliseconds = parseDuration(value);
  if (milliseconds === null) throw new InvalidArgumentError('Write a duration such as 30s, 5m or 1h.');
  return milliseconds;
}

export function wholeNumber(least: number, most: number): (value: string) => number {
  return (value) => {
    const parsed = /^\d{1,9}$/.test(value) ? Number(value) : Number.NaN;
    if (!(parsed >= least && parsed <= most))
      throw new InvalidArgumentError(`Write a whole number from ${least} to ${most}.`);
    return parsed;
  };
}

export function digest(value: string): string {
  if (!/^[0-9a-fA-F]{64}$/.test(value))
    throw new InvalidArgumentError('A digest has 64 hex digits; give it whole, as the plan printed it.');
  return value.toLowerCase();
}

export function stackName(text: string): string {
  if (text.trim() === '') throw new InvalidArgumentError('Name a stack, or leave --stack out.');
  return text;
}

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const LONGEST_MS = 365 * 86_400_000;

/** Milliseconds of `250ms`, `30s`, `5m`, `1h`, `7d` or a bare number of seconds; null for anything else. */
export function parseDuration(text: string): number | null {
  const match = /^(\d{1,9}(?:\.\d{1,3})?)(ms|s|m|h|d)?$/.exec(text.trim());
  if (match === null) return null;
  const milliseconds = Math.round(Number(match[1]) * (UNITS[match[2] ?? 's'] ?? 1000));
  return milliseconds <= LONGEST_MS ? milliseconds : null;
}
