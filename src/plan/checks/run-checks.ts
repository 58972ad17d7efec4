// Runs the checks of table.ts over a step's writes.

import { type Diagnostic, hasErrors, isError, problemKey } from '../../core/diagnostics.ts';
import type { PlanContext } from '../context.ts';
import { block, remark } from '../decide/set-decision.ts';
import { type Edge, withEdges } from '../graph/edges.ts';
import type { StepRun } from '../step-run.ts';
import type { AnyCheck, CheckSubject, Contexts, Judgement, Moment, Stage, WriteContext } from './check-type.ts';
import { CHECKS } from './table.ts';

/** Judges what the step proposes, in a plan or under `exec`. The step is blocked if any check has an error. */
export async function judge(context: PlanContext, run: StepRun): Promise<void> {
  const judgements = await judgeAll(checksAt(context.prepared.verb === 'exec' ? 'exec' : 'plan'), run, context);
  if (judgements.every(({ findings, awaits }) => findings.length === 0 && awaits === undefined)) return;
  const edges = judgements.flatMap(({ awaits = [] }) => awaits).map((to): Edge => ({ sort: 'user', to }));
  run.item = withEdges(run.item, edges);
  const why = objectionsIn(judgements);
  if (why.length > 0) block(run, ...why);
  else if (run.change === 'blocked') for (const found of findingsIn(judgements)) run.note(found);
  else remark(run, ...findingsIn(judgements));
}

/** The findings of the checks of this stage that forbid the step's write. Empty if it may go on. */
export async function whyNotSent(context: WriteContext, run: StepRun, stage: Stage): Promise<readonly Diagnostic[]> {
  const checks = checksAt('beforeWrite').filter((one) => (one.stage ?? 'values') === stage);
  return objectionsIn(await judgeAll(checks, run, context));
}

const ROWS = Object.values(CHECKS);

function checksAt(moment: Moment): readonly AnyCheck[] {
  return ROWS.filter(({ waived }) => waived?.[moment] === undefined);
}

function subjectsOf({ proposedWrite, deletion, kind }: StepRun): readonly CheckSubject[] {
  const subjects: CheckSubject[] = kind === 'ensure' ? ['claim'] : [];
  if (deletion !== null) subjects.push('replace');
  if (proposedWrite !== null) subjects.push(proposedWrite.kind);
  return subjects;
}

/**
 * Runs the checks on each of the step's subjects until one refuses it. A refused claim ends all judging. Later hints
 * would be advice on a write that must not happen, such as to empty another stack's bucket, or to replace another
 * playbook's disk.
 */
async function judgeAll(checks: readonly AnyCheck[], run: StepRun, context: Contexts[Moment]) {
  const judged = new Map<AnyCheck, Judgement>();
  for (const subject of subjectsOf(run))
    for (const one of checks) {
      if (!one.on.includes(subject) || judged.has(one)) continue;
      const verdict = await one.judge(run, context);
      const judgement = 'findings' in verdict ? verdict : { findings: verdict };
      judged.set(one, judgement);
      if (!hasErrors(judgement.findings)) continue;
      if (subject === 'claim') return [...judged.values()];
      break;
    }
  return [...judged.values()];
}

function findingsIn(judgements: readonly Judgement[]): readonly Diagnostic[] {
  return judgements.flatMap(({ findings }) => findings);
}

/**
 * The findings of the checks that have an error, each problem once. The two halves of a replacement may have the same
 * error, and the read may warn of what a check refuses.
 */
function objectionsIn(judgements: readonly Judgement[]): readonly Diagnostic[] {
  const all = findingsIn(judgements.filter(({ findings }) => hasErrors(findings)));
  const alike = Map.groupBy(all, problemKey);
  return [...alike.values()].flatMap((same) => same.findLast(isError) ?? same.slice(-1));
}
