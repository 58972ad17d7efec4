import type { AppliedStep, ApplyReport, Outcome } from '../../core/plan.ts';
import { isJsonObject } from '../../core/value.ts';
import { block, columnWidth, count, displayWidth, escapeText, hanging, nonZero, pad } from '../text.ts';
import { diagnosticsSection, stepDiagnostics } from './diagnostics.ts';
import { doneWords, isAbsentAdoption, isNotStarted, type OutcomeClass, outcomeClass } from './outcome.ts';
import { type PlanOptions, playbookPaths } from './plan.ts';
import { type HumanOptions, type Ink, paint } from './style.ts';
import { undeclaredLines } from './undeclared.ts';
import { duration, MARKS, subjectOf, targetWords } from './words.ts';

/** Finished steps beyond this limit are only counted. Unfinished steps are always listed. */
const DONE_LISTED = 50;
const ADDRESS_COLUMN = 32;
const INKS: Readonly<Record<OutcomeClass, Ink>> = { done: 'add', idle: 'dim', undone: 'error', open: 'warning' };

interface ApplyOptions extends PlanOptions {
  /** `infra recover` with the flags of this run. */
  readonly recoverCommand: string;
}

export function renderApply(report: ApplyReport, options: ApplyOptions): string {
  const title = `${TITLES[report.command]} ${playbookPaths(report)} on ${targetWords(report.target)}`;
  const lines = [
    escapeText(`${title}, execution ${report.execution_id}`),
    '',
    ...stepList('Done', report, 'done', options),
    ...stepList('Not done', report, 'undone', options),
    ...stepList('Uncertain or still running', report, 'open', options),
    ...(options.verbose ? stepList('Unchanged', report, 'idle', options) : []),
    ...undeclaredLines(report, options),
  ];
  return (
    block(lines) +
    diagnosticsSection(report.diagnostics, options) +
    block([...resultLines(report, options), ...continuation(report, options)])
  );
}

const TITLES = { plan: 'Apply of', apply: 'Apply of', adopt: 'Adoption of', destroy: 'Destruction of' } as const;

function stepList(title: string, report: ApplyReport, wanted: OutcomeClass, options: HumanOptions): readonly string[] {
  const steps = report.steps.filter((step) => outcomeClass(step) === wanted);
  if (steps.length === 0) return [];
  const listed = wanted === 'done' && !options.verbose ? steps.slice(0, DONE_LISTED) : steps;
  const addresses = listed.map((step) => escapeText(step.address));
  const column = columnWidth(addresses, ADDRESS_COLUMN);
  const hidden = steps.length - listed.length;
  return [
    paint(options, 'bold', `${title} (${steps.length}):`),
    ...listed.flatMap((step) => stepLines(step, column, options)),
    ...(hidden === 0 ? [] : [`  … and ${hidden} more (-v lists them all)`]),
    '',
  ];
}

function stepLines(step: AppliedStep, column: number, options: HumanOptions): readonly string[] {
  const kind = outcomeClass(step);
  const took = step.duration_ms > 0 ? `, ${duration(step.duration_ms)}` : '';
  const words = `${doneWords(step)}: ${subjectOf(withKnownValues(step)).text}${took}`;
  const address = escapeText(step.address);
  const sign = `  ${paint(options, INKS[kind], signOf(step))}`;
  const start = pad(address, column);
  const fits = displayWidth(`    ${start}  ${words}`) <= options.width;
  const head = fits
    ? [`${sign} ${start}  ${words}`]
    : [`${sign} ${address}`, ...hanging(words, '      ', options.width)];
  const shown = step.diagnostics.filter(
    (item) => options.verbose || item.severity !== 'note' || (kind !== 'done' && item.code !== 'NOT_VISIBLE'),
  );
  return [...head, ...reasonLines(step), ...stepDiagnostics(step, shown, '      ', options)];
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
  return step.outcome === 'uncertain' || step.outcome === 'pending' ? '?' : MARKS[step.change].sign;
}

function reasonLines(step: AppliedStep): readonly string[] {
  const held = step.outcome === 'held' && step.held !== null ? [`      held: ${escapeText(step.held)}`] : [];
  const isMentioned = step.diagnostics.some((item) => item.operation === step.operation);
  const running = outcomeClass(step) === 'open' && step.operation !== null && !isMentioned;
  return running ? [...held, `      operation: ${escapeText(step.operation ?? '')}`] : held;
}

function resultLines({ steps, summary, undeclared, head }: ApplyReport, options: HumanOptions): readonly string[] {
  const absent = steps.filter(isAbsentAdoption).length;
  const notStarted = steps.filter(isNotStarted).length;
  const counts = nonZero({
    changed: summary.changed,
    deleted: summary.deleted,
    adopted: summary.adopted,
    'already as declared': summary.noop,
    'already gone': summary.absent - absent,
    read: summary.read,
    held: summary.held,
    blocked: summary.blocked,
    failed: summary.failed,
    refused: summary.refused,
    'rolled back': summary.rolled_back,
    'still running': summary.pending,
    uncertain: summary.uncertain,
    'not started': notStarted,
    skipped: summary.skipped - notStarted,
    'not there': absent,
    'no longer declared': undeclared.length,
  });
  const result = paint(options, 'bold', `Result: ${counts.join(', ') || 'nothing to do'}.`);
  return head === null ? [result] : [result, `Log head: ${escapeText(head)}`];
}

/** Confirming the same digest again retries these. Other outcomes need a new plan. */
const RESUMABLE: ReadonlySet<Outcome> = new Set<Outcome>(['failed', 'rolled_back', 'pending', 'uncertain']);

function continuation({ steps, summary, digest }: ApplyReport, options: ApplyOptions): readonly string[] {
  if (steps.some((step) => RESUMABLE.has(step.outcome) || isNotStarted(step))) {
    const recovery = `The next run first reads the cloud to settle uncertain requests; \`${options.recoverCommand}\` does only that.`;
    const uncertain = summary.uncertain > 0 ? [recovery] : [];
    if (digest === null) return uncertain;
    const command = `  ${options.applyCommand} --confirm ${digest}`;
    return ['', ...uncertain, 'To go on with the remaining steps, if nothing else has changed:', command];
  }
  if (summary.blocked > 0 || summary.refused > 0)
    return [
      '',
      'The remaining steps were refused or are blocked. Fix the cause, plan again, and confirm the new digest.',
    ];
  return summary.held === 0 ? [] : [`${count(summary.held, 'step')} held: an apply leaves held steps alone.`];
}
