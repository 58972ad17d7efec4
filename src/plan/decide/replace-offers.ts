// The one place that offers a replacement: `replace: true` where that would do, and `--replace`. A provider or a check
// only marks a diagnostic with `replacement.lead`. Where the replacement would be refused, the hint gets the way past that
// refusal instead.

import { FOR_ONE_APPLY, REPLACE, stepEdit, unlessPruning } from '../../core/advised-edits.ts';
import { advice, distinctHints, type Hint, joinHints, quoteArgument } from '../../core/command-hints.ts';
import { type Diagnostic, isError } from '../../core/diagnostics.ts';
import {
  advisesSuccessor,
  anotherName,
  besidesName,
  oldQueueStays,
  placeOfKeys,
  wayToMatchStore,
  withoutData,
} from '../advice/past-refused-replacement.ts';
import { withPlacedEdits } from '../advice/place-edits.ts';
import { KEEP_LIVE_VALUE } from '../checks/live-checks.ts';
import { insteadOfReplacement, knownRefusals, storesWithoutStep } from '../checks/replacement.ts';
import type { PlanContext } from '../context.ts';
import { adviseBoth, warmUpOf } from '../deletion/successor-warm-up.ts';
import { isConverging } from '../prepare/prepare.ts';
import { StepRun } from '../step-run.ts';
import { hasImmutableEdit } from './immutable-edit.ts';
import { planStep } from './plan-step.ts';
import { replaceOnEdit } from './replace-on.ts';
import { isReplaceable, ownedToReplace, planDeleteOfOld, wantsReplacement } from './replacement.ts';
import { improveHints } from './set-decision.ts';

const REFUSED = "As it is, it can't be replaced.";

const asksForOffer = ({ replacement }: Diagnostic) => replacement?.lead !== undefined;

/** Adds the offer of a replacement to the hint of the step's first diagnostic that asks for one. */
export async function offerReplacement(context: PlanContext, run: StepRun): Promise<void> {
  if (run.live === null || !isReplaceable(run.item)) return;
  if (run.change === 'update')
    run.withReplaceOffer = async (found) =>
      asksForOffer(found)
        ? withPlacedEdits(context, run.item, {
            ...found,
            hint: hintWith(context, await waysPastRefusals(context, run), run, found),
          })
        : found;
  // One replacement ends them all, so a step gets one offer.
  const asking = run.diagnostics.filter(asksForOffer);
  const first = asking.find(isError) ?? asking[0];
  if (first === undefined || wantsReplacement(context, run)) return;
  const ways = await waysPastRefusals(context, run);
  improveHints(run, (found) => (found === first ? hintWith(context, ways, run, found) : null));
}

/** The ways past a replacement's refusals. */
interface Ways {
  /** Empty if nothing is known against the replacement. */
  readonly hints: readonly Hint[];
  /** `complete` hints say themselves why the resource stays, and `bare` ones don't. `instead` is the provider's advice. */
  readonly sort: 'complete' | 'bare' | 'instead';
  /** The only way is to create a successor beside the resource. */
  readonly isBySuccessor?: boolean;
}

/** The diagnostic's hint with the offer of a replacement. If that would be refused, with the ways past the refusals. */
function hintWith(context: PlanContext, { hints, sort, isBySuccessor }: Ways, run: StepRun, found: Diagnostic): Hint {
  const own = found.hint ?? '';
  if (isBySuccessor && advisesSuccessor(found)) return own;
  const noun = run.item.spec.words?.noun ?? 'resource';
  // A reverted commit lowers a value far more often than a wish to start again.
  if (found.replacement?.isLowered && hints.length > 0 && withoutData(run) !== '')
    return advice`${own} A lower value needs a second ${noun}, without its data.`;
  const matching = own === KEEP_LIVE_VALUE && sort === 'bare' ? wayToMatchStore(context, run) : null;
  if (matching !== null) return joinHints([matching, `Otherwise this change needs a new ${noun}.`, ...hints], ' ');
  const need = `This change needs a new ${noun}, unless you keep the live value.`;
  const leads =
    own === KEEP_LIVE_VALUE
      ? { complete: [own], bare: [need], instead: [own] }
      : { complete: [own], bare: [own, REFUSED], instead: [own] };
  if (hints.length > 0) return joinHints([...leads[sort], ...hints], ' ');
  const warmUp = warmUpOf(run);
  const downtime = warmUp === null ? [] : [warmUp.reason, adviseBoth(warmUp)];
  return joinHints([own, offerAfter(context, own, run, found.replacement?.lead), ...downtime], ' ');
}

/** The offer of a replacement after the hint `own`. An edit comes before the flag, which a pipeline can't pass. */
function offerAfter(context: PlanContext, own: Hint, run: StepRun, lead = 'Or'): Hint {
  const { item, desired } = run;
  const isPlain = own === KEEP_LIVE_VALUE;
  const flag = `plan with --replace ${quoteArgument(run.address)}`;
  const edit = hasImmutableEdit(run) ? REPLACE : replaceOnEdit(run);
  // No key replaces for a difference that the playbook did not cause.
  if (edit === null && isPlain && !item.step.module?.isShipped && desired['name'] !== undefined)
    return advice`To get a new one${withoutData(run)}, give it ${anotherName(item)}${unlessPruning(' and use --prune')}, or ${flag}.${besidesName(run)}${oldQueueStays(context, run)}`;
  const way = edit === null ? flag : advice`add ${stepEdit(edit)} to ${placeOfKeys(item)}${FOR_ONE_APPLY}, or ${flag}`;
  return isPlain
    ? advice`To replace it${withoutData(run)}, ${way}.`
    : advice`${lead} ${way} to delete the resource and create it again${withoutData(run)}.`;
}

async function waysPastRefusals(context: PlanContext, run: StepRun): Promise<Ways> {
  const instead = await insteadOfReplacement(context, run);
  if (instead !== undefined) return { hints: [instead], sort: 'instead' };
  const owned = await ownedToReplace(context, run);
  const known = 'why' in owned ? [owned.why] : await knownRefusals(context, run, owned);
  // Once its store is declared again, the resource needs no replacement.
  const hasLostStore = known.length > 0 && !('why' in owned) && storesWithoutStep(context, owned).length > 0;
  const isSettled = hasLostStore || known.some((one) => one.code === 'NOT_REPLACEABLE' || advisesSuccessor(one));
  // A clean plan sends no request for a hint.
  const mayTry = isConverging(context.prepared) && run.change !== 'none';
  const tried = mayTry && !isSettled ? await errorsOfTrial(context, run) : [];
  const further = tried.filter(({ code }) => !known.some((one) => one.code === code));
  const ways = [...further.flatMap((one) => [one.detail, one.hint]), ...known.map(({ hint }) => hint)];
  const isComplete =
    further.length === 0 && known.find(({ hint }) => hint !== null)?.replacement?.hasCompleteHint === true;
  return {
    hints: distinctHints(ways.filter((way) => way !== null)),
    sort: isComplete ? 'complete' : 'bare',
    isBySuccessor: known.length > 0 && known.every(advisesSuccessor),
  };
}

/**
 * The errors that the step would have under `--replace`, from a trial apart from the plan. A read that a recording
 * lacks does not count.
 */
async function errorsOfTrial(context: PlanContext, run: StepRun): Promise<readonly Diagnostic[]> {
  const trial = new StepRun(run.item, run.ownership);
  trial.settlement = run.settlement;
  await planStep(context, trial, (read) => planDeleteOfOld(context, read));
  return trial.diagnostics.filter((found) => isError(found) && found.code !== 'NOT_RECORDED');
}
