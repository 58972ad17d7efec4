import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Difference } from '../../core/events.ts';
import type { AppliedStep, ApplyReport, Outcome } from '../../core/plan.ts';
import { isJsonObject } from '../../core/value.ts';
import { block, columnWidth, count, displayWidth, escapeText, hanging, pad } from '../text.ts';
import { diagnosticLines, diagnosticsSection, renderDiagnostics } from './diagnostics.ts';
import { doneWords, isAbsentAdoption, isNotStarted, type OutcomeClass, outcomeClass } from './outcome.ts';
import { applyCommandOf, playbookPaths, targetWords } from './plan.ts';
import { type HumanOptions, type Ink, painter } from './style.ts';
import { undeclaredLines } from './undeclared.ts';
import { duration, SIGNS, subjectOf } from './words.ts';

/** Finished steps beyond this limit are only counted. Unfinished steps are always listed. */
const DONE_LISTED = 50;
const ADDRESS_COLUMN = 32;
const INKS: Readonly<Record<OutcomeClass, Ink>> = { done: 'add', idle: 'dim', undone: 'error', open: 'warning' };

export function renderApply(report: ApplyReport, options: HumanOptions): string {
  const lines = [
    escapeText(
      `${TITLES[report.command]} ${playbookPaths(report)} on ${targetWords(report.target)}, execution ${report.execution_id}`,
    ),
    '',
    ...section('Done', report, 'done', options),
    ...section('Not done', report, 'undone', options),
    ...section('Uncertain or still running', report, 'open', options),
    ...(options.verbose ? section('Unchanged', report, 'idle', options) : []),
    ...undeclaredLines(report, options),
  ];
  return (
    block(lines) +
    diagnosticsSection(report.diagnostics, options) +
    block([...resultLines(report, options), ...continuation(report, options)])
  );
}

const TITLES = { plan: 'Apply of', apply: 'Apply of', adopt: 'Adoption of', destroy: 'Destruction of' } as const;

function section(title: string, report: ApplyReport, wanted: OutcomeClass, options: HumanOptions): readonly string[] {
  const steps = report.steps.filter((step) => outcomeClass(step) === wanted);
  if (steps.length === 0) return [];
  const listed = wanted === 'done' && !options.verbose ? steps.slice(0, DONE_LISTED) : steps;
  const column = columnWidth(
    listed.map((step) => escapeText(step.address)),
    ADDRESS_COLUMN,
  );
  const hidden = steps.length - listed.length;
  return [
    painter(options.color)('bold', `${title} (${steps.length}):`),
    ...listed.flatMap((step) => stepLines(step, column, options)),
    ...(hidden === 0 ? [] : [`  … and ${hidden} more (-v lists them all)`]),
    '',
  ];
}

function stepLines(step: AppliedStep, column: number, options: HumanOptions): readonly string[] {
  const paint = painter(options.color);
  const kind = outcomeClass(step);
  const took = step.duration_ms > 0 ? `, ${duration(step.duration_ms)}` : '';
  const words = `${doneWords(step)}: ${subjectOf(withKnownValues(step)).text}${took}`;
  const address = escapeText(step.address);
  const sign = `  ${paint(INKS[kind], signOf(step))}`;
  const start = pad(address, column);
  const fits = displayWidth(`    ${start}  ${words}`) <= options.width;
  const head = fits
    ? [`${sign} ${start}  ${words}`]
    : [`${sign} ${address}`, ...hanging(words, '      ', options.width)];
  const frame = { indent: '      ', width: options.width, paint, address: step.address, source: step.source };
  const shown = step.diagnostics.filter(
    (item) => options.verbose || item.severity !== 'note' || (kind !== 'done' && item.code !== 'NOT_VISIBLE'),
  );
  return [...head, ...reasonLines(step), ...shown.flatMap((item) => diagnosticLines({ ...item, urn: null }, frame))];
}

/** Takes the fields that the plan did not know from the step's fact. */
function withKnownValues(step: AppliedStep): AppliedStep {
  const recorded = step.provider_fact?.desired;
  if (!isJsonObject(recorded)) return step;
  const known = Object.entries(recorded).filter(([field]) => step.unknown.includes(field));
  return { ...step, desired: { ...step.desired, ...Object.fromEntries(known) } };
}

function signOf(step: AppliedStep): string {
  if (step.outcome === 'failed' || step.outcome === 'refused' || step.outcome === 'blocked') return '!';
  return step.outcome === 'uncertain' || step.outcome === 'pending' ? '?' : SIGNS[step.change];
}

function reasonLines(step: AppliedStep): readonly string[] {
  const held = step.outcome === 'held' && step.held !== null ? [`      held: ${escapeText(step.held)}`] : [];
  const isMentioned = step.diagnostics.some((item) => item.operation === step.operation);
  const running = outcomeClass(step) === 'open' && step.operation !== null && !isMentioned;
  return running ? [...held, `      operation: ${escapeText(step.operation ?? '')}`] : held;
}

const COUNTED: readonly (readonly [Outcome, string])[] = [
  ['changed', 'changed'],
  ['deleted', 'deleted'],
  ['adopted', 'adopted'],
  ['noop', 'already as declared'],
  ['absent', 'already gone'],
  ['read', 'read'],
  ['held', 'held'],
  ['blocked', 'blocked'],
  ['failed', 'failed'],
  ['refused', 'refused'],
  ['rolled_back', 'rolled back'],
  ['pending', 'still running'],
  ['uncertain', 'uncertain'],
];

function resultLines(report: ApplyReport, options: HumanOptions): readonly string[] {
  const absent = report.steps.filter(isAbsentAdoption).length;
  const summary = { ...report.summary, noop: report.summary.noop - absent };
  const counts = COUNTED.filter(([outcome]) => summary[outcome] > 0).map(
    ([outcome, words]) => `${summary[outcome]} ${words}`,
  );
  const unstarted = report.steps.filter(isNotStarted).length;
  const skipped = report.summary.skipped - unstarted;
  if (unstarted > 0) counts.push(`${unstarted} not started`);
  if (skipped > 0) counts.push(`${skipped} skipped`);
  if (absent > 0) counts.push(`${absent} not there`);
  if (report.undeclared.length > 0) counts.push(`${report.undeclared.length} no longer declared`);
  const text = `Result: ${counts.length === 0 ? 'nothing to do' : counts.join(', ')}.`;
  return [
    painter(options.color)('bold', text),
    ...(report.head === null ? [] : [`Log head: ${escapeText(report.head)}`]),
  ];
}

const UNFINISHED: ReadonlySet<Outcome> = new Set<Outcome>([
  'failed',
  'blocked',
  'refused',
  'rolled_back',
  'pending',
  'uncertain',
]);
/** Confirming the same digest again retries these. Other outcomes need a new plan. */
const RESUMABLE: ReadonlySet<Outcome> = new Set<Outcome>(['failed', 'rolled_back', 'pending', 'uncertain']);

function continuation(report: ApplyReport, options: HumanOptions): readonly string[] {
  const left = report.steps.filter((step) => UNFINISHED.has(step.outcome) || isNotStarted(step));
  if (left.length === 0) return heldHint(report);
  if (!left.some((step) => RESUMABLE.has(step.outcome) || isNotStarted(step)))
    return [
      '',
      'The remaining steps were refused or are blocked. Fix the cause, plan again, and confirm the new digest.',
    ];
  const command = applyCommandOf(report, options);
  const uncertain =
    report.summary.uncertain > 0
      ? [
          `The next run first reads the cloud to settle uncertain requests; \`${options.recoverCommand ?? 'infra recover'}\` does only that.`,
        ]
      : [];
  if (command === null || report.digest === null) return uncertain;
  return [
    '',
    ...uncertain,
    'To go on with the remaining steps, if nothing else has changed:',
    `  ${command} --confirm ${report.digest}`,
  ];
}

function heldHint(report: ApplyReport): readonly string[] {
  return report.summary.held === 0
    ? []
    : [`${count(report.summary.held, 'step')} held: an apply leaves held steps alone.`];
}

export function renderRefusal(
  diagnostics: readonly Diagnostic[],
  differences: readonly Difference[],
  options: HumanOptions,
): string {
  const reasons = renderDiagnostics(diagnostics, options);
  if (differences.length === 0) return reasons;
  return `${reasons}\n${block(['What differs from the reviewed plan:', ...table(differences), '', 'Review the new plan, then confirm its digest.'])}`;
}

/** Differences beyond this many are counted only; the JSON has them all. */
const DIFFERENCES_LISTED = 30;
const COLUMNS = ['address', 'field', 'then', 'now'] as const;

function table(differences: readonly Difference[]): readonly string[] {
  const hidden = differences.length - DIFFERENCES_LISTED;
  const rows = [
    COLUMNS,
    ...differences.slice(0, DIFFERENCES_LISTED).map((row) => COLUMNS.map((key) => escapeText(row[key]))),
  ];
  const widths = COLUMNS.map((_, index) =>
    columnWidth(
      rows.map((row) => row[index] ?? ''),
      ADDRESS_COLUMN,
    ),
  );
  return [
    ...rows.map((row) => `  ${row.map((cell, index) => pad(cell, widths[index] ?? 0)).join('  ')}`),
    ...(hidden > 0 ? [`  … and ${hidden} more (--format json lists them all)`] : []),
  ];
}
