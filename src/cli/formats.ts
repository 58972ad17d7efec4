// The output formats, and the flags that choose them.
import { failure } from '../core/diagnostics.ts';
import { didYouMean } from '../core/text/did-you-mean.ts';
import { type FlagList, reworded } from '../library/flags.ts';

export const PIPELINE_FORMATS = ['markdown', 'github', 'sarif', 'junit'] as const;
export const PICTURE_FORMATS = ['html', 'dot', 'mermaid'] as const;
/** The formats that are rendered from a view alone. */
export type ViewFormat = (typeof PIPELINE_FORMATS | typeof PICTURE_FORMATS)[number];
export type Format = 'human' | 'json' | 'ndjson' | 'terraform' | ViewFormat;
const FORMATS: readonly Format[] = ['human', 'json', 'ndjson'];
/** For commands that report. */
const REPORT_FORMATS: readonly Format[] = [...FORMATS, ...PIPELINE_FORMATS, 'html'];
/** For commands that have a plan. */
const PLAN_FORMATS: readonly Format[] = [...REPORT_FORMATS, 'dot', 'mermaid'];

const OWN_FORMATS: Readonly<Record<string, readonly Format[]>> = {
  plan: PLAN_FORMATS,
  apply: PLAN_FORMATS,
  adopt: PLAN_FORMATS,
  destroy: PLAN_FORMATS,
  orphans: [...REPORT_FORMATS, 'terraform'],
  graph: ['dot', 'mermaid', 'json', 'html'],
  exec: FORMATS,
  console: FORMATS,
};

/** The formats of a command that has an Output. The first is its default. */
export function formatsOf(command: string): readonly Format[] {
  return OWN_FORMATS[command] ?? REPORT_FORMATS;
}

export function parseFormat(value: string, formats = FORMATS): Format {
  const known = formats.find((format) => format === value);
  if (known !== undefined) return known;
  const other = Object.keys(OWN_FORMATS).find((verb) => formatsOf(verb).some((format) => format === value));
  const hint = other ? `infra ${other} has ${value}; this command does not` : didYouMean(value, formats);
  throw failure('USAGE', `--format ${value}: the formats are ${formats.join(', ')}.`, hint);
}

export const TERMINAL_FLAGS: FlagList = ['quiet', 'verbose', 'logFormat', 'color'];

function flagsChoosing(formats: readonly Format[]): FlagList {
  return [reworded('format', `the output format: ${formats.join(', ')}`), ...TERMINAL_FLAGS];
}

/** For commands that report. */
export const OUTPUT_FLAGS = flagsChoosing(REPORT_FORMATS);
/** For plan, apply, adopt and destroy. */
export const PLAN_OUTPUT_FLAGS = flagsChoosing(PLAN_FORMATS);
export const ORPHANS_OUTPUT_FLAGS = flagsChoosing(formatsOf('orphans'));
/** For commands that make no report. */
export const ANSWER_FLAGS = flagsChoosing(FORMATS);
