// A terminal shows the end of a long report, so the steps that can't go on are named there.

import {
  PUT_STEP_BACK,
  PUT_STEPS_BACK,
  type Remedy,
  TO_DELETE,
  wordJointRemedy,
  wordRemedy,
} from '../../../core/advised-edits.ts';
import { type Hint, hintText, mentionAll, sentence } from '../../../core/command-hints.ts';
import { type Code, type Diagnostic, isError } from '../../../core/diagnostics.ts';
import { isHeldChange, isPending, type PlanStep } from '../../../core/documents/plan.ts';
import { closureOf } from '../../../core/graph.ts';
import { forbids, isPolicyError, type Violation } from '../../../core/policies/findings.ts';
import { isUrn, outermostUse, withoutKeys } from '../../../core/steps/address.ts';
import type { Hold } from '../../../core/steps/hold-reasons.ts';
import { escapeText } from '../../text.ts';
import { hintSteps, type NextStep } from '../ending.ts';
import { namedText } from '../resource-names.ts';
import type { Detail, Line } from '../view.ts';
import { holdSentence } from './step.ts';
import { unprotectBlocks } from './unprotect-block.ts';

interface Stopped {
  readonly address: string;
  readonly diagnostics: readonly Diagnostic[];
}

/** Without `-v`, a line names this many steps. */
const NAMED = 50;
const SHORT_LIST = 6;
const FEWEST_COUNTED = 3;
/** Without `-v`, this many reasons for a hold get a line. Each kept resource can be a reason of its own. */
const HOLD_REASONS = 5;
/** A report with up to this many steps fits on a screen. */
const SHORT_REPORT = 5;

function linesOf(
  named: readonly (readonly [heading: string, address: string])[],
  { verbose, names }: Detail,
): readonly Line[] {
  return [...Map.groupBy(named, ([heading]) => heading)].map(([heading, rows]) => {
    const addresses = [...new Set(rows.map(([, address]) => address))];
    const listed = verbose ? mentionAll(addresses) : addressList(addresses);
    return { warning: escapeText(`${heading}: ${namedText(listed, names)}`) };
  });
}

/** A longer address, such as a grant's with its member, takes a line of its own. */
const LONGEST_LISTED = 48;

/** A long list counts the steps of each module's use and of each loop. So does any list, if their addresses are long. */
export function addressList(addresses: readonly string[]): Hint {
  const outerOf = (address: string) => outermostUse(address) ?? (isUrn(address) ? address : withoutKeys(address));
  const isCounted = (group: readonly string[]) =>
    (addresses.length > SHORT_LIST && group.length >= FEWEST_COUNTED) ||
    (group.length > 1 && group.every(({ length }) => length > LONGEST_LISTED));
  const groups = [...Map.groupBy(addresses, outerOf)];
  const names =
    addresses.length > SHORT_LIST || groups.some(([, group]) => isCounted(group))
      ? groups.flatMap(([outer, group]) => (isCounted(group) ? `${outer} (${group.length} steps)` : group))
      : addresses;
  return sentence`${mentionAll(names.slice(0, NAMED))}${names.length > NAMED ? ` and ${names.length - NAMED} more` : ''}`;
}

/** A line for each policy. */
export function forbiddenLines(steps: readonly Stopped[], detail: Detail): readonly Line[] {
  const named = steps.flatMap(({ address, diagnostics }) =>
    diagnostics.filter(isPolicyError).map(({ policy = 'a policy' }) => [`Forbidden by ${policy}`, address] as const),
  );
  return linesOf(named, detail);
}

/** A line for each delete that leaves a known user behind. */
export function inUseLines(steps: readonly PlanStep[], { names }: Detail): readonly Line[] {
  const deletes = steps.filter(
    ({ action, change, address }) => change === 'delete' && action.endsWith('.delete') && !isUrn(address),
  );
  return deletes.flatMap(({ address, diagnostics }) =>
    diagnostics.flatMap(({ inReport: { users } = {} }) =>
      users === undefined ? [] : { warning: escapeText(`Still in use: ${address}, by ${namedText(users, names)}`) },
    ),
  );
}

/** A line for each other error, in a report that lists `listed` steps. */
export function stoppedLines(steps: readonly Stopped[], listed: number, detail: Detail): readonly Line[] {
  if (listed <= SHORT_REPORT) return [];
  const errors = steps.flatMap(({ address, diagnostics }) =>
    diagnostics.filter(isError).map((error) => ({ address, error })),
  );
  // Most blocked steps only wait for one that has an error of its own.
  const causes = errors.filter(({ error }) => error.code !== 'BLOCKED');
  const named = (causes.length > 0 ? causes : errors).filter(({ error }) => !isPolicyError(error));
  return linesOf(
    named.map(({ address, error }) => [`Stopped by ${error.code}`, address]),
    detail,
  );
}

/** The warnings of a request that the cloud will probably refuse, when the steps before it have already run. */
const LIKELY_REFUSALS: readonly string[] = [
  'AGENT_NOT_CREATED',
  'BILLING_REQUIRED',
  'DOUBTFUL_VALUE',
  'ID_AS_LINK',
  'PLACE_MISMATCH',
  'REFERENCE_INCOMPLETE',
  'REFERENCE_NOT_FOUND',
] satisfies Code[];

/**
 * A line for each such warning, in a report that is too long to show it on its last screen. The warnings from the check
 * of the playbook are in `ofPlan`.
 */
export function mayFailLines(
  steps: readonly PlanStep[],
  ofPlan: readonly Diagnostic[],
  listed: number,
  detail: Detail,
): readonly Line[] {
  if (listed <= SHORT_REPORT) return [];
  const byStep = Map.groupBy(ofPlan, ({ address }) => address);
  const named = steps
    .filter(isPending)
    .flatMap(({ address, diagnostics }) =>
      [...diagnostics, ...(byStep.get(address) ?? [])]
        .filter(({ code, severity }) => severity === 'warning' && LIKELY_REFUSALS.includes(code))
        .map(({ code }) => [`May fail because of ${code}`, address] as const),
    );
  return linesOf(named, detail);
}

/**
 * A line for each reason for which a change is held. Without `-v`, it only counts the steps that a held one keeps, and
 * leaves out those that a next step names, such as the `hinted` ones, and the protected ones that wait for those.
 */
export function heldLines(
  steps: readonly PlanStep[],
  listed: number,
  detail: Detail,
  hinted?: ReadonlySet<string>,
): readonly Line[] {
  const held = steps.filter(isHeldChange);
  if (listed <= SHORT_REPORT || held.length === listed) return [];
  if (detail.verbose) return holdReasonLines(held, detail);
  const isNamed = ({ address, hold }: PlanStep) =>
    hinted?.has(address) || hold?.remedy !== undefined || (hold?.reason === 'retained' && hold.unprotect !== undefined);
  const addresses = new Set(held.map(({ address }) => address));
  const waits = ({ hold }: PlanStep) => hold?.reason === 'retained' && addresses.has(hold.protection?.alsoKeptBy ?? '');
  const unnamed = firstHolds(held).filter((step) => !isNamed(step) && !waits(step));
  const kept = countKeptBy(unnamed, held);
  const rest = kept === 0 ? [] : [{ warning: `Held because those stay: ${kept} more. -v names them.` }];
  return [...holdReasonLines(unnamed, detail), ...rest];
}

/** The number of `held` steps that stay for the `causes`, however indirectly. */
function countKeptBy(causes: readonly PlanStep[], held: readonly PlanStep[]): number {
  const byKeeper = Map.groupBy(held, ({ hold }) => (hold?.reason === 'retained' ? hold.keeper : undefined));
  return closureOf(causes, { get: ({ address }) => byKeeper.get(address) }).size - causes.length;
}

/** Without the steps that are held only because another of them stays. */
export function firstHolds(held: readonly PlanStep[]): readonly PlanStep[] {
  const addresses = new Set(held.map(({ address }) => address));
  return held.filter(({ hold }) => hold?.reason !== 'retained' || !addresses.has(hold.keeper ?? ''));
}

function holdReasonLines(held: readonly PlanStep[], detail: Detail): readonly Line[] {
  // The step's own entry names the resource that keeps it.
  const headingOf = (step: PlanStep) =>
    !detail.verbose && step.hold?.reason === 'retained' && step.hold.keeper !== undefined
      ? 'Held because another resource stays'
      : `Held (${namedText(holdSentence(step), detail.names)})`;
  const rowOf = (step: PlanStep) => [headingOf(step), step.address] as const;
  const byReason = [...Map.groupBy(held, headingOf).values()];
  if (detail.verbose || byReason.length <= HOLD_REASONS) return linesOf(held.map(rowOf), detail);
  const named = byReason
    .toSorted((a, b) => b.length - a.length)
    .slice(0, HOLD_REASONS)
    .flat();
  const others = `Held for other reasons: ${held.length - named.length} more. -v names them.`;
  return [...linesOf(named.map(rowOf), detail), { warning: others }];
}

const HOLD_REMEDIES: Readonly<Partial<Record<Hold['reason'], string>>> = {
  report: 'To allow changes, set reconcile: enforce under defaults, or in the step.',
  dry_run: 'To end the dry run, set dry_run: false under defaults, or in the step.',
};

/**
 * Says how to lift the holds that a key of the playbook causes, in the order of the applies. `planned` still has the
 * remedies that the closing hints have taken from `steps`.
 */
export function holdRemedies(
  steps: readonly PlanStep[],
  labelOf = (address: string) => address,
  planned = steps,
): readonly NextStep[] {
  const held = steps.filter(isHeldChange);
  // A prune has a hint of its own, and its former step may now mean another resource.
  const ofSteps = held.filter(({ address }) => !isUrn(address));
  const reasons = new Set(held.flatMap(({ hold }) => hold?.reason ?? []));
  const lost = held.filter(({ hold }) => hold?.reason === 'retained' && hold.hasLostStep);
  const hasFound = ofSteps.some(({ hold }) => hold?.reason === 'retained' && hold.isFound);
  // The block for `unprotect` shows the URN. A found resource has the command in its own hint.
  const showsUrn = lost.some(
    ({ hold }) => hold?.reason === 'retained' && hold.unprotect !== undefined && !hold.isFound,
  );
  const labels = [
    ...[...reasons].flatMap((reason) => HOLD_REMEDIES[reason] ?? []),
    ...(lost.length === 0 ? [] : [steps.length === 1 ? PUT_STEP_BACK : PUT_STEPS_BACK]),
    ...(showsUrn ? [`To keep ${steps.length === 1 ? 'it' : 'one'} unmanaged, run infra forget with its URN.`] : []),
    ...(hasFound ? ['To delete a resource that is older than this stack, pass --include-found.'] : []),
  ];
  const needsApply = planned.some(({ address, hold }) => !isUrn(address) && hold?.remedy !== undefined);
  return [
    ...labels.map((label) => ({ label })),
    ...protectionRemedies(ofSteps),
    ...unprotectBlocks(held, steps.length === 1 ? () => 'it' : labelOf, needsApply),
  ];
}

/** The steps' own remedies. Those that take the same applies share a sentence, and a block for each place. */
function protectionRemedies(held: readonly PlanStep[]): readonly NextStep[] {
  const remedies = held.flatMap(({ address, hold }) => (hold?.remedy === undefined ? [] : { address, ...hold.remedy }));
  const formOf = (one: Remedy) =>
    `${one.edits[0]?.stack} ${hintText(wordRemedy({ ...one, edits: [], loses: one.loses && '' }))}`;
  return [...Map.groupBy(remedies, formOf).values()].flatMap((alike) => {
    const [first] = alike;
    if (first === undefined) return [];
    const names = addressList(alike.map(({ address }) => address));
    const lead = first.lead === TO_DELETE ? sentence`To delete ${names}, ` : sentence`${names}: ${first.lead}`;
    const loses = alike.length === 1 ? first.loses : sharedLoss(alike.flatMap((one) => one.loses ?? []));
    const word = alike.length === 1 ? wordRemedy : wordJointRemedy;
    return hintSteps(word({ ...first, lead, loses, edits: alike.flatMap(({ edits }) => edits) }));
  });
}

/** `their contents and their data`, for `its data` and `its contents and their data`. */
function sharedLoss(losses: readonly string[]): string | undefined {
  const all = [...new Set(losses.map((loss) => loss.replace(/\bits\b/g, 'their').replace(/\bit\b/g, 'they')))];
  return all.filter((loss) => !all.some((other) => other !== loss && other.includes(loss))).join(', and ') || undefined;
}

/** The live resources that break a policy, in a report about `listed` resources. */
export function violationLines(violations: readonly Violation[], listed: number, detail: Detail): readonly Line[] {
  const named = violations
    .filter(forbids)
    .map(({ policy, address, urn }) => [`Against ${policy}`, address ?? urn] as const);
  return listed <= SHORT_REPORT ? [] : linesOf(named, detail);
}
