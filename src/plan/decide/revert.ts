// `--revert`: plans a step again, as if it also declared the baseline's value of each changed undeclared field.

import { dangerousValues, undoOfChanges, whyUnknown } from '../../core/changes/baseline.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import type { FormerValue, Irreversible, Reversal } from '../../core/changes/reverts.ts';
import { type Diagnostic, detailText, diagnostic, isError, shortList } from '../../core/diagnostics.ts';
import { reasonText } from '../../core/steps/hold-reasons.ts';
import { isRelated, memberAt, withValue } from '../../core/value-paths.ts';
import { canonicalJson, displayObject, isKnown, isUnknown, type Value } from '../../core/values/value.ts';
import type { PlanContext } from '../context.ts';
import { judgeOf } from '../facts/baselines.ts';
import { ownEntry } from '../facts/log-entries.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { isNamed } from '../prepare/selection.ts';
import { StepRun } from '../step-run.ts';
import { planStep } from './plan-step.ts';
import type { UndeclaredDrift } from './undeclared-drift.ts';

/** Whether `--revert` applies to the step. With `--target`, it spares the targets' dependencies. */
export function wantsRevert({ prepared: { options } }: PlanContext, { item }: StepRun): boolean {
  const { revert, targets } = options;
  return revert === true && (targets.length === 0 || targets.some((word) => isNamed(item, word)));
}

/** Returns the step with each field that can be put back in its diff, and with a warning for each other field. */
export async function planRevert(context: PlanContext, plain: StepRun, drift: UndeclaredDrift): Promise<StepRun> {
  const obstacle = whyStepIsLeftAlone(plain);
  if (obstacle !== null) {
    plain.note(notReverted({ paths: drift.open.map(({ path }) => path), why: obstacle.why }, obstacle.hint));
    return plain;
  }
  const { known, unknown, undone } = undoOfChanges(drift.baseline, drift.now, drift.open, drift.others);
  const reversals = undone.filter((one): one is Reversal => !('why' in one));
  const { run, refused } = await planFeasible(context, { plain, drift, known }, reversals);
  for (const field of unknown) run.note(toDeclare(field));
  for (const one of [...undone.filter((one) => 'why' in one), ...refused]) run.note(notReverted(one));
  return run;
}

/** Warns of dangerous undeclared values that can't be reverted, because the resource's fact lacks a baseline. */
export function withoutBaseline(run: StepRun): readonly Diagnostic[] {
  const entry = run.kind === 'ensure' ? ownEntry(run) : null;
  if (entry === null || entry.memory?.baseline !== undefined || run.live?.undeclared === undefined) return [];
  const paths = dangerousValues(run.live.undeclared(run.declared), judgeOf(run)).map(({ path }) => path);
  const why = 'The value is dangerous, but the log has no baseline of this resource to go back to.';
  return paths.length === 0 ? [] : [notReverted({ paths, why }, 'Declare a safe value, and apply.')];
}

function whyStepIsLeftAlone(run: StepRun): { readonly why: string; readonly hint: string } | null {
  if (run.item.held !== null) {
    const why = `The step is held (${reasonText(run.item.held)}).`;
    return { why, hint: 'Give the step reconcile: enforce, and no dry_run.' };
  }
  if (ownEntry(run) === null)
    return {
      why: "The baseline is another stack's, or that of the resource's former name.",
      hint: 'Revert it in the stack that owns it, or apply this step first.',
    };
  if (run.change === 'blocked') return { why: 'The step is blocked.', hint: "Fix the step's error first." };
  // A provider with `defer` reads the step's input again once it is known, which would lose the additions.
  return isKnown(run.desired) || run.item.catalogue.lateValues.defer === null ? null : { why: WAITS, hint: AFTERWARDS };
}

const WAITS = 'A value of the step is unknown until apply.';
const AFTERWARDS = 'Apply this plan, and revert afterwards.';

/** Whether the reversal would overwrite an unknown value, or write into one. */
function meetsUnknown({ desired }: StepRun, { sets }: Reversal): boolean {
  const { keys = [] } = sets ?? {};
  const along = keys.map((_, depth) => memberAt(desired, keys.slice(0, depth + 1)) as Value | undefined);
  return along.some(isUnknown) || !isKnown(along.at(-1) ?? null);
}

/** Plans all reversals. If that fails, it adds them one by one, so that one refused field does not hold the others. */
async function planFeasible(context: PlanContext, reverting: Reverting, reversals: readonly Reversal[]) {
  const whole = await attempt(context, reverting, reversals);
  if (typeof whole !== 'string') return { run: whole, refused: [] };
  const [accepted, refused]: [Reversal[], Irreversible[]] = [[], []];
  let run = reverting.plain;
  for (const reversal of reversals) {
    const next = await attempt(context, reverting, [...accepted, reversal]);
    if (typeof next === 'string') refused.push({ paths: reversal.paths, why: next });
    else {
      accepted.push(reversal);
      run = next;
    }
  }
  return { run, refused };
}

interface Reverting {
  /** The step as it is planned without `--revert`. */
  readonly plain: StepRun;
  readonly drift: UndeclaredDrift;
  readonly known: readonly FormerValue[];
}

/** The step with these reversals, or the reason why no update makes exactly them. */
async function attempt(context: PlanContext, reverting: Reverting, reversals: readonly Reversal[]) {
  const { plain } = reverting;
  if (reversals.length === 0) return plain;
  if (reversals.some((one) => meetsUnknown(plain, one))) return `${WAITS} ${AFTERWARDS}`;
  const run = new StepRun(withReversals(reverting, reversals), plain.ownership);
  run.settlement = plain.settlement;
  await planStep(context, run);
  const errors = run.diagnostics.filter(isError).map(detailText);
  if (run.change === 'blocked') return errors.join(' ');

  const [before, after] = [differencesIn(plain), differencesIn(run)];
  const covers = ({ paths, within }: Reversal, path: string) =>
    [...paths, within ?? []].flat().some((one) => isRelated(one, path));
  if (run.requests.length === 0 || !reversals.every((one) => after.some(({ path }) => covers(one, path))))
    return 'No update puts the former value back.';
  const cleared = after.filter(({ path, desired }) => desired === null && !before.some((one) => one.path === path));
  const lost = cleared.map(({ path }) => path).filter((path) => !reversals.some((one) => covers(one, path)));
  return lost.length === 0 ? run : `The update would also clear ${shortList(lost)}.`;
}

function differencesIn({ diff, live }: StepRun) {
  return differencesOf({ diff, leaves: live?.change.leaves });
}

/** The step as if it also declared the former values. */
function withReversals({ plain, drift, known }: Reverting, reversals: readonly Reversal[]): PreparedStep {
  const { item } = plain;
  const desired = reversals.reduce(
    (values, { sets }) => (sets === undefined ? values : withValue(values, sets.keys, sets.value)),
    plain.desired,
  );
  const removed = reversals.flatMap(({ removes = [] }) => removes.map((path) => [path, 'dropped'] as const));
  const sides = reversals
    .flatMap(({ paths }) => paths)
    .map((path) => {
      const actual = drift.open.find((field) => field.path === path)?.actual ?? null;
      return [path, { actual, desired: known.find((field) => field.path === path)?.value ?? null }] as const;
    });
  return {
    ...item,
    declaration: {
      ...item.declaration,
      desired,
      fields: { ...item.declaration.fields, ...Object.fromEntries(removed) },
    },
    revert: {
      fields: Object.fromEntries(sides),
      declared: displayObject(plain.desired),
      reverting: displayObject(desired),
      dropped: plain.live?.change.memory.dropped ?? [],
    },
  };
}

const BY_HAND = "Change it with the cloud's own tools, or declare a value that the cloud accepts.";

function notReverted({ paths, why }: Irreversible, hint = BY_HAND): Diagnostic {
  return diagnostic('NOT_REVERTED', `${shortList(paths)}: ${why}`, { hint });
}

/** The warning for a field whose former value the log lacks, so that the user must declare it. */
function toDeclare({ path, value, remembered }: ReturnType<typeof undoOfChanges>['unknown'][number]): Diagnostic {
  const hint =
    remembered === 'matched fingerprint'
      ? `Declare ${path}: ${canonicalJson(value)} in the step's input, and apply. That value has the baseline's fingerprint.`
      : `Declare ${path} with its former value in the step's input, and apply.`;
  return notReverted({ paths: [path], why: whyUnknown({ remembered }) }, hint);
}
