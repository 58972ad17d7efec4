import { advice, hintText, inlineYaml } from '../../../core/command-hints.ts';
import { type Code, type Diagnostic, faultOf, shortList } from '../../../core/diagnostics.ts';
import { openEditsIn } from '../../../core/documents/open-edits.ts';
import {
  goesWithContainer,
  hasChanges,
  hasDeferred,
  hasWork,
  isPending,
  type Plan,
  type PlanStep,
  summarize,
  unprunedIn,
} from '../../../core/documents/plan.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { stackName } from '../../../core/log/fold.ts';
import { policyErrorsOf } from '../../../core/policies/findings.ts';
import { reasonText } from '../../../core/steps/hold-reasons.ts';
import { omit } from '../../../core/values/value.ts';
import { count, escapeText, nonZero } from '../../text.ts';
import { otherStacksSentence, stepDangerLines, withoutQuoted } from '../dangers.ts';
import { spellingCount } from '../diff.ts';
import { type AllClear, type Ending, ending, type NextStep } from '../ending.ts';
import { countedOutputs, outputChangeSections, outputCounts, outputsSection, withReadableOutputs } from '../outputs.ts';
import { closingAdvice } from '../plan/closing-advice.ts';
import { withDangersInShort } from '../plan/danger-values.ts';
import { keptLines, keptSections } from '../plan/kept-grants.ts';
import { openEditCounts, openEditLines } from '../plan/open-edits.ts';
import { preflightSummary } from '../plan/preflight.ts';
import { withShownSecrets } from '../plan/shown-secrets.ts';
import {
  apiLeft,
  countDoubts,
  doubtAbout,
  isRoutineNote,
  NO_MEMBER,
  staysForOthers,
  stepEntry,
  WITH_OPEN_EDIT,
  withReadableUnknowns,
} from '../plan/step.ts';
import {
  forbiddenLines,
  heldLines,
  holdRemedies,
  inUseLines,
  mayFailLines,
  stoppedLines,
} from '../plan/stopped-steps.ts';
import { type Succession, successionsIn, withShortFormerLinks } from '../plan/successors.ts';
import {
  formerAddresses,
  knownAs,
  type Pruning,
  pruneOffer,
  undeclaredResources,
  undeclaredSection,
} from '../plan/undeclared.ts';
import { lossRemark, worstCounts } from '../plan/worst-dangers.ts';
import { priceLines } from '../prices.ts';
import { stepResource } from '../resources.ts';
import { deferredNames, deferredSection, deferredSentence, runTitle, stackLines } from '../stacks.ts';
import { type Detail, type Line, type StepEntry, type View, view, wantsEverything } from '../view.ts';

export interface PlanOptions extends Detail, Pruning {
  /** The command that applies this plan, without ` --confirm <digest>`. */
  readonly applyCommand: string;
  /** For a pull request's comment, whose last line has the digest. The view has neither it nor the command. */
  readonly isAppliedByMerge?: boolean;
}

/** By the command that confirms the plan. */
const WORDS = {
  apply: { unchanged: 'unchanged', nothing: 'Nothing to do' },
  adopt: { unchanged: 'unchanged', nothing: 'Nothing to adopt' },
  destroy: { unchanged: 'already gone', nothing: 'Nothing to destroy' },
};
const confirmingVerb = ({ command }: Plan) => (command === 'plan' ? 'apply' : command);

export function planView(planned: Plan, given: PlanOptions): View {
  const options = { ...given, places: planned.place_names };
  const plan = {
    ...planned,
    steps: planned.steps.map((step) => withShownSecrets(withReadableUnknowns(step, options))),
  };
  const successions = wantsEverything(options) || options.brief ? undefined : successionsIn(planned);
  const dangers = stepDangerLines(
    withDangersInShort(plan.steps, options).map((step) => withShortFormerLinks(step, successions)),
    ({ change }) => (change === 'unknown' ? 'unless it is so already' : null),
    options,
  );
  const labels = formerAddresses(plan);
  const labelOf = (address: string) => (wantsEverything(options) ? undefined : labels.get(address)) ?? address;
  const shown = withoutQuoted(plan.steps, dangers, options).filter((step) => isShown(step, options));
  // An annotation or a test's result is read alone, so it keeps its hint.
  const advice =
    wantsEverything(options) || options.isAnnotated ? undefined : closingAdvice(shown, { ...options, labelOf });
  const warned = new Set(dangers.filter(({ quotes }) => quotes?.length).map(({ resource }) => resource));
  const entries = (advice?.steps ?? shown).map((step) => {
    const succession = successions?.get(step.address);
    const showsPosition = wantsEverything(options) || warned.has(step.address);
    const listed = stepEntry(withShortFormerLinks(step, successions), options, succession);
    const item = { ...listed, ...advice?.protections.get(step.address), showsPosition };
    return options.verbose ? item : withoutRoutineNotes(item, succession);
  });
  const named = knownAs(plan.steps, plan, options);
  const title = runTitle(plan.command === 'apply' ? 'plan' : plan.command, plan, options);
  const publishing = withReadableOutputs(plan, options);
  // Only an apply changes outputs.
  const outputs = confirmingVerb(plan) === 'apply' || wantsEverything(options) ? [outputsSection(publishing)] : [];
  // A page has the unchanged steps without `-v` too.
  const asked = { verbose: wantsEverything(options) };
  const verdict = verdictOn(plan, options);
  const hasHeadline = hasChanges(plan) || openEditsIn(plan).length > 0;
  const prices = priceLines(
    plan.steps,
    plan.mode === 'offline' && !plan.replay ? 'Declared resources' : 'List price',
    asked,
  );
  return view({
    title,
    headline: hasHeadline ? [`${title}: ${briefCounts(plan)}`] : null,
    afterHeadline: hasHeadline
      ? ending({ summary: restOfSummary(plan), gaps: plan.gaps }, asked).summary?.trim()
      : undefined,
    opening: prices,
    dangers,
    sections: [
      { layout: 'steps', title: 'Steps', entries },
      undeclaredSection(plan, options),
      deferredSection(plan),
      ...keptSections(plan, options.verbose),
      ...(plan.deferred !== undefined && entries.length > 0 ? countedOutputs(outputs, {}) : outputs),
      ...outputChangeSections(publishing),
    ],
    resources: () => [...plan.steps.map(stepResource), ...undeclaredResources(plan)],
    labels,
    diagnostics: plan.diagnostics,
    ...ending(
      {
        summary: verdict.allClear ?? summaryOf(plan),
        gaps: plan.gaps,
        facts: [
          ...stackLines(plan, options, (own) => changeCounts({ ...plan, ...own, summary: summarize(own.steps) })),
          ...prices,
          ...keptLines(plan, options.verbose),
          ...preflightSummary(plan.steps),
          ...(options.verbose ? batchLines(plan) : []),
          ...spellingCount(plan.steps),
          ...stacklessLines(plan),
          ...openEditLines(plan, options.verbose),
          ...heldLines(named, entries.length, options, advice?.hinted),
          ...(plan.command === 'plan' ? inUseLines(plan.steps, options) : []),
          ...stoppedLines(named, entries.length, options),
          ...mayFailLines(named, plan.diagnostics, entries.length, options),
          ...forbiddenLines(named, options),
          ...(verdict.facts ?? []),
        ],
        digest: verdict.hasDigest && asksToConfirm(options) ? plan.digest : null,
        next: [
          ...(advice?.hints ?? []),
          ...ephemeralOffer(plan),
          ...holdRemedies(advice?.steps ?? shown, labelOf, shown),
          ...pruneOffer(options),
          ...(verdict.next ?? []),
        ],
      },
      asked,
    ),
  });
}

/** Unchanged steps are only counted. */
function isShown(step: PlanStep, options: Detail): boolean {
  if (options.verbose || step.diagnostics.some((item) => item.severity !== 'note')) return true;
  if (step.diagnostics.some(({ code }) => code === 'FIELD_MOVED')) return true;
  if (step.change === 'read') return options.showReads;
  if (step.change === 'none') return step.record !== null && (!step.isRoutineRecord || hasRemark(step));
  return step.change !== 'skipped';
}

function hasRemark(step: PlanStep): boolean {
  return step.dangers.length > 0 || step.diagnostics.some((note) => !isRoutineNote(step, note));
}

/** Only for the listing of steps. Findings for pipelines keep the notes. */
function withoutRoutineNotes(item: StepEntry, succession: Succession | undefined): StepEntry {
  const { step } = item;
  const isRoutine = (note: Diagnostic) =>
    isRoutineNote(step, note) || (note.code === 'OTHER_RESOURCE' && succession?.isPruned);
  if (!step.diagnostics.some(isRoutine)) return item;
  return { ...item, step: { ...step, diagnostics: step.diagnostics.filter((one) => !isRoutine(one)) } };
}

function summaryOf(plan: Plan): string {
  const worst = worstCounts(plan.steps, deletesIn(plan));
  const dangers = worst.length === 0 ? '' : ` Dangers: ${worst.join(', ')}.`;
  return `Plan: ${changeCounts(plan)}.${dangers}${otherStacksSentence(plan.steps, 'changes')}${deferredSentence(plan)}`;
}

function restOfSummary(plan: Plan): string {
  const counts = otherCounts(plan).join(', ');
  return `${counts && `${counts}.`}${otherStacksSentence(plan.steps, 'changes')}${deferredSentence(plan)}`;
}

/** Scripts match the first three counts, so no remark stands between them. */
function changeCounts(plan: Plan): string {
  const rest = [...stoppedCounts(plan), ...otherCounts(plan)];
  return `${writeCounts(plan).join(', ')}${rest.length === 0 ? '' : `; ${rest.join(', ')}`}`;
}

/** For a heading. */
function briefCounts(plan: Plan): string {
  const writes = writeCounts(plan).filter((words) => !words.startsWith('0 '));
  return [...writes, ...stoppedCounts(plan), ...worstCounts(plan.steps, deletesIn(plan))].join(', ') || 'no changes';
}

function deletesIn({ steps }: Plan): readonly PlanStep[] {
  return steps.filter((step) => isPending(step) && (step.change === 'delete' || goesWithContainer(step)));
}

function recordedIn({ steps }: Plan): number {
  return steps.filter((step) => step.change === 'none' && isPending(step)).length;
}

function writeCounts(plan: Plan): readonly string[] {
  const { create, update, move, undelete, replace, adopt } = plan.summary;
  const deletes = deletesIn(plan);
  const carried = deletes.filter(goesWithContainer);
  return [
    `${create} to create`,
    `${update} to change`,
    ...nonZero({ 'to move': move, 'to undelete': undelete, 'to replace': replace }),
    `${plan.summary.delete} to delete${lossRemark(deletes.filter((step) => !goesWithContainer(step)))}`,
    ...nonZero({
      [`to go with ${carried.length === 1 ? 'its' : 'their'} container${lossRemark(carried)}`]: carried.length,
      'to adopt': adopt,
      'to record (no cloud change)': recordedIn(plan) - carried.length,
    }),
    ...outputCounts(plan),
  ];
}

function stoppedCounts(plan: Plan): readonly string[] {
  const { blocked, held, unknown } = plan.summary;
  return [...nonZero({ blocked, held, 'not read': unknown }), ...openEditCounts(plan)];
}

function otherCounts(plan: Plan): readonly string[] {
  const { none, read, skipped } = plan.summary;
  const doubted = plan.steps.filter((step) => doubtAbout(step) !== null && !isPending(step));
  const left = plan.steps.filter((step) => staysForOthers(step) && !isPending(step)).length;
  const apis = plan.steps.filter((step) => apiLeft(step) === 'left alone').length;
  return nonZero({
    [WORDS[confirmingVerb(plan)].unchanged]: none - recordedIn(plan) - doubted.length - left - apis,
    'left to another stack': left,
    'left alone': apis,
    ...omit(countDoubts(doubted), [WITH_OPEN_EDIT]),
    'to read': read,
    skipped: skipped - plan.steps.filter(({ isRoutineSkip }) => isRoutineSkip).length,
    'no longer declared': unprunedIn(plan).length,
  });
}

function stacklessLines({ steps }: Plan): readonly Line[] {
  const claimed = steps.filter(
    ({ stack, diagnostics }) => stackName(stack) === UNSCOPED && diagnostics.some(({ code }) => code === 'OTHER_STACK'),
  );
  if (claimed.length === 0) return [];
  const resources = count(claimed.length, 'resource');
  return [
    { warning: `This run has no stack, and a stack owns ${resources} of it. If --stack is missing, plan with it.` },
  ];
}

function batchLines(plan: Plan): readonly Line[] {
  const shared = plan.batches.filter((batch) => batch.addresses.length > 1);
  if (shared.length === 0) return [];
  const steps = shared.reduce((sum, batch) => sum + batch.addresses.length, 0);
  const requests = shared.map((batch) => `${escapeText(batch.request)} (${batch.addresses.length})`).join('; ');
  const text = `Sent together: ${count(steps, 'step')} in ${count(shared.length, 'request')}: ${requests}`;
  return [text];
}

/** Whether the plan can be applied, and how. */
interface Verdict extends Pick<Ending, 'facts' | 'next'> {
  readonly allClear?: AllClear | undefined;
  readonly hasDigest?: boolean;
}

function verdictOn(plan: Plan, options: PlanOptions): Verdict {
  if (plan.replay)
    return {
      facts: [`No digest: this plan is replayed from ${escapeText(plan.replay.file)}, so it can't be applied.`],
    };
  const forbidden = new Set(policyErrorsOf(plan.steps).map(({ address }) => address)).size;
  if (forbidden > 0)
    return { facts: [{ warning: `Policies forbid ${count(forbidden, 'step')}, so this plan can't be applied.` }] };
  if (!hasChanges(plan)) return idleVerdict(plan, options);
  if (plan.digest === null) return withoutDigest(plan);
  if (!hasWork(plan)) return { hasDigest: true };
  const facts = hasDeferred(plan)
    ? [
        `This ${options.isBeforePrompt ? 'plan' : 'digest'} does not cover ${deferredNames(plan)}. Plan again after the apply.`,
      ]
    : [];
  if (plan.summary.blocked > 0) facts.push('Blocked steps and their dependants are left out; the rest can be applied.');
  return { hasDigest: true, facts, next: confirmationSteps(plan, options) };
}

function asksToConfirm({ isBeforePrompt, isAppliedByMerge }: PlanOptions): boolean {
  return !isBeforePrompt && !isAppliedByMerge;
}

function confirmationSteps(plan: Plan, options: PlanOptions): readonly NextStep[] {
  const command = `${options.applyCommand} --confirm ${plan.digest}`;
  return asksToConfirm(options) ? [{ label: `To ${confirmingVerb(plan)} exactly this:`, lines: [{ command }] }] : [];
}

/** The log names only one of the steps that share a resource, so the others are not renamed. */
function renamedSteps({ command, steps }: Plan): readonly PlanStep[] {
  const named = new Set(steps.filter((step) => step.change === 'none' && !step.recordsName).map(({ urn }) => urn));
  return command === 'plan' ? steps.filter(({ recordsName, urn }) => recordsName && !named.has(urn)) : [];
}

/** The records that confirming a plan without changes still writes, with its command. */
function recordOffer(plan: Plan, options: PlanOptions, isClear: boolean): readonly NextStep[] {
  const named = (steps: readonly PlanStep[], noun: string) =>
    steps.length === 0 ? [] : `${count(steps.length, noun)} (${shortList(steps.map(({ address }) => address))})`;
  const records = [
    named(renamedSteps(plan), 'renamed step'),
    named(reorderedSteps(plan), 'reordered step'),
    named(interruptedSteps(plan), 'interrupted request'),
    plan.recordsLeftovers ? 'which resources a plain apply must keep' : [],
  ].flat();
  if (records.length === 0 || plan.digest === null) return [];
  const what = escapeText(`${records.join(', and ')}${isClear ? '' : ', with no cloud change'}`);
  // A pipeline's comment drops the command with its label.
  return [{ label: `This plan records ${what}.` }, ...confirmationSteps(plan, options)];
}

function reorderedSteps({ command, steps }: Plan): readonly PlanStep[] {
  return command === 'plan' ? steps.filter(({ recordsOrder }) => recordsOrder) : [];
}

function interruptedSteps({ steps }: Plan): readonly PlanStep[] {
  return steps.filter(({ recordsOutcome }) => recordsOutcome);
}

/** A plan without changes is an all-clear only if its counts hide no doubt, and nothing is left over. */
function idleVerdict(plan: Plan, options: PlanOptions): Verdict {
  const reservation = reservationAbout(plan);
  const hasDoubts = Object.keys(omit(countDoubts(plan.steps), [NO_MEMBER])).length > 0;
  const isClear = reservation === null && !hasDoubts && plan.undeclared.length === 0 && openEditsIn(plan).length === 0;
  const counts = [...otherCounts(plan), ...stoppedCounts(plan)].join(', ');
  const next = recordOffer(plan, options, isClear);
  const verdict = next.length > 0 ? 'No cloud change' : WORDS[confirmingVerb(plan)].nothing;
  return {
    allClear: isClear ? { verdict, counts } : undefined,
    facts: [...(reservation === null ? [] : [reservation]), ...leftAloneLines(plan)],
    next,
  };
}

function reservationAbout(plan: Plan): string | null {
  const { command, diagnostics, undeclared } = plan;
  if (
    command !== 'destroy' &&
    diagnostics.some(({ code, severity }) => code === 'OPEN_INTENT' && severity === 'warning')
  )
    return 'No step needs a change, but an earlier run left a request unfinished. See above.';
  if (interruptedSteps(plan).length > 0)
    return 'No step needs a change, but the log lacks the outcome of an earlier run.';
  if (diagnostics.some(({ code }) => code === 'FOUND_NOT_ADOPTED'))
    return 'Nothing to adopt without --include-found. See above.';
  // The summary counts them, and their section says what to do.
  if (undeclared.length > 0 && command !== 'destroy') return null;
  return heldDestroyLine(plan) ?? leftoverLine(plan);
}

/** The diagnostics that name a difference which no apply removes, each with its words for one and for several. */
const LEFT_ALONE: Readonly<Partial<Record<Code, readonly [string, string]>>> = {
  FIELD_DROPPED: ['field that is no longer declared', 'fields that are no longer declared'],
  DANGEROUS_DRIFT: ['dangerous change of an undeclared field', 'dangerous changes of undeclared fields'],
  NOT_REVERTED: ['change that is not reverted', 'changes that are not reverted'],
  FIELD_MOVED: ['field that the cloud sets', 'fields that the cloud sets'],
  CREATE_UNFINISHED: ['unfinished create', 'unfinished creates'],
  EMPTY_NOT_SENT: ['empty value that is not sent', 'empty values that are not sent'],
  OLDER_SOURCE: ['source that is not deployed', 'sources that are not deployed'],
  NEWER_VERSION: ['secret with a newer version', 'secrets with a newer version'],
  ADDRESS_LOST: ['lost address', 'lost addresses'],
  ROLE_REMAINS: ['role that is held under another condition', 'roles that are held under another condition'],
  BILLING_DISABLED: ['project whose billing is disabled', 'projects whose billing is disabled'],
  BILLING_CLOSED: ['link to a closed billing account', 'links to a closed billing account'],
  UNUSED_KEY: ["key of a loop's entry that nothing reads", "keys of loops' entries that nothing reads"],
  KEY_STAYS: ['old key', 'old keys'],
  COVERS_NOTHING: ['authoritative step that covers nothing', 'authoritative steps that cover nothing'],
};

function leftAloneLines(plan: Plan): readonly string[] {
  if (confirmingVerb(plan) !== 'apply') return [];
  const all = [...plan.diagnostics, ...plan.steps.flatMap(({ diagnostics }) => diagnostics)];
  const named = Object.entries(LEFT_ALONE).flatMap(([wanted, words]) => {
    const { length } = all.filter(({ code }) => code === wanted);
    return length === 0 ? [] : count(length, ...words);
  });
  if (all.some(({ code }) => code === 'SKIPPED_BUT_OWNED')) named.push('the resources of skipped steps');
  return named.length === 0 ? [] : [`Left alone: ${named.join(', ')}.`];
}

function leftoverLine({ diagnostics, undeclared }: Plan): string | null {
  const warned = (wanted: string) => diagnostics.filter(({ code }) => code === wanted).length;
  const [former, left] = [warned('FORMER_RESOURCE'), undeclared.length + warned('STILL_OWNED')];
  const isUnanswered = diagnostics.some(({ code, severity }) => code === 'NO_PLAYBOOK' && severity === 'warning');
  if (left === 0 && former === 0)
    return isUnanswered ? 'No step needs a change, but some resources have no playbook. See above.' : null;
  const owned = former >= left ? count(former, 'former resource') : count(left, 'resource');
  return `This deletes nothing, but the stack still owns ${owned}. See above.`;
}

/** It frees no resource that exists, but saves the edits for the next stack that is made to be thrown away. */
function ephemeralOffer({ command, stacks, steps, isEphemeral }: Plan): readonly NextStep[] {
  const isByDefault = ({ hold }: PlanStep) =>
    hold?.reason === 'retained' &&
    (hold.unprotect !== undefined || ['data', 'kind'].includes(hold.protection?.by ?? ''));
  if (command !== 'destroy' || isEphemeral !== false || stacks.length !== 1 || !steps.some(isByDefault)) return [];
  const [stack = UNSCOPED] = stacks;
  // infra.yaml can list only a stack that has a name.
  if (stack === UNSCOPED) return [];
  const key = /^(?!(true|false|null)$)[a-z][\w.-]*$/i.test(stack) ? stack : escapeText(JSON.stringify(stack));
  const line = inlineYaml(`stacks: { ${key}: { ephemeral: true } }`);
  const offer = advice`For a throwaway stack, merge ${line} into infra.yaml. The resources that it creates from then on are not protected by default.`;
  return [{ label: { advice: offer } }];
}

/** `destroy` skips held steps, so an empty plan does not mean that the stack owns nothing. */
function heldDestroyLine({ command, steps }: Plan): string | null {
  const holds = steps.flatMap(({ change, hold }) => (change === 'skipped' && hold ? [hold] : []));
  if (command !== 'destroy' || holds.length === 0) return null;
  const why = [...new Set(holds.map((hold) => escapeText(reasonText(hold))))];
  const isReport = holds.some(({ reason }) => reason === 'report');
  const hint = isReport ? '; pass --reconcile enforce, or set it in the playbook' : '';
  const are = holds.length === 1 ? 'step is' : 'steps are';
  return `Nothing to destroy: ${holds.length} ${are} held (${why.join('; ')})${hint}.`;
}

function withoutDigest(plan: Plan): Verdict {
  const unread = plan.steps.filter((step) => step.change === 'unknown' && step.held === null);
  const steps = unread.length === 0 ? 'some steps' : count(unread.length, 'step');
  return {
    facts: [`No digest: ${steps} could not be compared with the cloud, so this plan can't be applied.`],
    next: [{ label: `To get one: ${waysToDigest(plan, unread).join('; ')}, and plan again.` }],
  };
}

function waysToDigest({ mode }: Plan, unread: readonly PlanStep[]): readonly string[] {
  const reasons = unread.map((step) => step.diagnostics[0]);
  const endpoints = reasons.flatMap((why) =>
    why?.code === 'ENDPOINT_NOT_ALLOWED' && why.hint !== null ? [escapeText(hintText(why.hint))] : [],
  );
  const offline = mode === 'offline' && reasons.every((why) => why === undefined || why.code === 'UNDECIDED');
  const others = reasons.filter((why) => why?.code !== 'ENDPOINT_NOT_ALLOWED' || why.hint === null);
  const auth = others.some((why) => why === undefined || faultOf(why) === 'auth');
  const more = others.some((why) => why !== undefined && faultOf(why) !== 'auth');
  return [
    ...(offline ? ['leave --offline (or --untrusted) out'] : []),
    ...(endpoints.length > 0 ? [`allow the endpoint with ${[...new Set(endpoints)].join(' ')}`] : []),
    ...(!offline && auth ? ['give the steps above a working auth'] : []),
    ...(!offline && more ? ['fix the problems listed above'] : []),
  ];
}
