import { hintText } from '../../../core/command-hints.ts';
import { type Code, type Diagnostic, faultOf, shortList } from '../../../core/diagnostics.ts';
import {
  goesWithContainer,
  hasChanges,
  hasDeferred,
  hasWork,
  isHeldChange,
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
import { otherStacksSentence, stepDangerLines, withoutQuoted, withoutValuesIn } from '../dangers.ts';
import { spellingCount } from '../diff.ts';
import { countedOutputs, outputChangeSections, outputCounts, outputsSection } from '../outputs.ts';
import { keptLines, keptSections } from '../plan/kept-grants.ts';
import { preflightSummary } from '../plan/preflight.ts';
import {
  countDoubts,
  doubtAbout,
  holdSentence,
  isRoutineNote,
  NO_MEMBER,
  staysForOthers,
  stepEntry,
} from '../plan/step.ts';
import {
  firstHolds,
  forbiddenLines,
  heldLines,
  holdRemedies,
  inUseLines,
  stoppedLines,
} from '../plan/stopped-steps.ts';
import { type Succession, successionsIn, withShortFormerLinks } from '../plan/successors.ts';
import { formerAddresses, knownAs, undeclaredResources, undeclaredSection } from '../plan/undeclared.ts';
import { priceLines } from '../prices.ts';
import { namedText } from '../resource-names.ts';
import { stepResource } from '../resources.ts';
import { deferredNames, deferredSection, deferredSentence, playbookPaths, runTitle, stackLines } from '../stacks.ts';
import { type Verdict, verdictLine } from '../verdict-line.ts';
import { type Detail, type Line, type StepEntry, type View, view, wantsEverything } from '../view.ts';

export interface PlanOptions extends Detail {
  /** The command that applies this plan, without ` --confirm <digest>`. */
  readonly applyCommand: string;
}

/** By the command that confirms the plan. */
const WORDS = {
  apply: {
    unchanged: 'already as declared',
    nothing: (path: string) => `Nothing to do: everything is as ${path} declares. No apply is needed.`,
    partly: 'Nothing to do in what was checked.',
  },
  adopt: {
    unchanged: 'left unchanged',
    nothing: (path: string) =>
      `Nothing to adopt: each resource in ${path} is either already owned as it is, or does not exist.`,
    partly: 'Nothing to adopt in what was checked.',
  },
  destroy: {
    unchanged: 'already gone',
    nothing: (path: string) => `Nothing to destroy: the stack owns none of the resources in ${path}.`,
    partly: 'Nothing to destroy in what was checked.',
  },
};
const confirmingVerb = ({ command }: Plan) => (command === 'plan' ? 'apply' : command);
const verbWording = (plan: Plan) => WORDS[confirmingVerb(plan)];

export function planView(plan: Plan, given: PlanOptions): View {
  const options = { ...given, places: plan.place_names };
  const successions = wantsEverything(options) || options.brief ? undefined : successionsIn(plan);
  const dangers = stepDangerLines(
    withoutValuesIn(plan.steps, options, successions),
    ({ change }) => (change === 'unknown' ? 'unless it is so already' : null),
    options,
  );
  const shown = withoutQuoted(plan.steps, dangers).filter((step) => isShown(step, options));
  const warned = new Set(dangers.filter(({ quotes }) => quotes?.length).map(({ resource }) => resource));
  const entries = shown.map((step) => {
    const succession = successions?.get(step.address);
    const showsPosition = wantsEverything(options) || warned.has(step.address);
    const item = { ...stepEntry(withShortFormerLinks(step, successions), options, succession), showsPosition };
    return options.verbose ? item : withoutRoutineNotes(item, succession);
  });
  const named = knownAs(plan.steps, plan, options);
  const outputs = [outputsSection(plan)];
  return view({
    title: runTitle(plan.command === 'apply' ? 'plan' : plan.command, plan, options),
    dangers,
    sections: [
      { layout: 'steps', title: 'Steps', entries },
      undeclaredSection(plan, options),
      deferredSection(plan),
      ...keptSections(plan, options.verbose),
      ...(plan.deferred !== undefined && entries.length > 0 ? countedOutputs(outputs, {}) : outputs),
      ...outputChangeSections(plan),
    ],
    resources: () => [...plan.steps.map(stepResource), ...undeclaredResources(plan)],
    labels: formerAddresses(plan),
    diagnostics: plan.diagnostics,
    summary: `Plan: ${changeCounts(plan)}.${otherStacksSentence(plan.steps, 'changes')}${deferredSentence(plan)}`,
    closing: [
      ...stackLines(plan, options, (own) => changeCounts({ ...plan, ...own, summary: summarize(own.steps) })),
      ...priceLines(plan.steps, plan.mode === 'offline' && !plan.replay ? 'Declared resources' : 'List price'),
      ...keptLines(plan, options.verbose),
      ...gapLines(plan, options),
      ...preflightSummary(plan.steps),
      ...(options.verbose ? batchLines(plan) : []),
      ...spellingCount(plan.steps),
      ...stacklessLines(plan),
      ...heldLines(named, entries.length, options),
      ...(hasWork(plan) ? holdRemedies(plan.steps) : []),
      ...(plan.command === 'plan' ? inUseLines(plan.steps, options) : []),
      ...stoppedLines(named, entries.length, options),
      ...forbiddenLines(named, options),
      ...nextStepLines(plan, options),
    ],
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

function changeCounts(plan: Plan): string {
  const { create, update, move, undelete, replace, adopt, none, read, held, blocked, unknown, skipped } = plan.summary;
  const recorded = plan.steps.filter((step) => step.change === 'none' && isPending(step)).length;
  const carried = plan.steps.filter((step) => goesWithContainer(step) && isPending(step)).length;
  const doubted = plan.steps.filter((step) => doubtAbout(step) !== null && !isPending(step));
  const left = plan.steps.filter((step) => staysForOthers(step) && !isPending(step)).length;
  const changes = [
    `${create} to create`,
    `${update} to change`,
    ...nonZero({ 'to move': move, 'to undelete': undelete, 'to replace': replace }),
    `${plan.summary.delete} to delete`,
    ...nonZero({
      [`to go with ${carried === 1 ? 'its' : 'their'} container`]: carried,
      'to adopt': adopt,
      'to record in the log only': recorded - carried,
    }),
    ...outputCounts(plan),
  ];
  const rest = nonZero({
    [verbWording(plan).unchanged]: none - recorded - doubted.length - left,
    'left to another stack': left,
    ...countDoubts(doubted),
    'to read': read,
    held,
    blocked,
    'not read': unknown,
    skipped: skipped - plan.steps.filter(({ isRoutineSkip }) => isRoutineSkip).length,
    'no longer declared': unprunedIn(plan).length,
  });
  return `${changes.join(', ')}${rest.length === 0 ? '' : `; ${rest.join(', ')}`}`;
}

/** A plan without changes has its gaps in the last line, and one without a digest explains them there. */
function gapLines(plan: Plan, detail: Detail): readonly Line[] {
  const line = hasChanges(plan) && plan.digest !== null ? verdictLine('', plan.gaps, detail).trim() : '';
  return line === '' ? [] : [line];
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

/** The closing lines: the command that applies the plan, or why there is none. */
function nextStepLines(plan: Plan, options: PlanOptions): readonly Line[] {
  if (plan.replay)
    return [
      verdictLine(
        `No digest: this plan is replayed from ${escapeText(plan.replay.file)}, so it can't be applied.`,
        plan.gaps,
        options,
      ),
    ];
  const forbidden = new Set(policyErrorsOf(plan.steps).map(({ address }) => address)).size;
  if (forbidden > 0)
    return [{ warning: `Policies forbid ${count(forbidden, 'step')}, so this plan can't be applied.` }];
  if (!hasChanges(plan)) return [...logOnlyLines(plan, options), verdictLine(idleVerdict(plan), plan.gaps, options)];
  if (plan.digest === null) return noDigestLines(plan);
  const digest = options.isBeforePrompt ? [] : [`Digest: ${plan.digest}`];
  if (!hasWork(plan)) return [...digest, ...idleLines(plan, options)];
  const blocked =
    plan.summary.blocked > 0 ? ['Blocked steps and their dependants are left out; the rest can be applied.'] : [];
  const deferred = hasDeferred(plan)
    ? [
        `This ${options.isBeforePrompt ? 'plan' : 'digest'} does not cover ${deferredNames(plan)}. Plan again after the apply.`,
      ]
    : [];
  const command = `${options.applyCommand} --confirm ${plan.digest}`;
  const offer = options.isBeforePrompt ? [] : [`To ${confirmingVerb(plan)} exactly this:`, { command }];
  return [...digest, ...blocked, ...deferred, '', ...offer];
}

/** The log names only one of the steps that share a resource, so the others are not renamed. */
function renamedSteps({ command, steps }: Plan): readonly PlanStep[] {
  const named = new Set(steps.filter((step) => step.change === 'none' && !step.recordsName).map(({ urn }) => urn));
  return command === 'plan' ? steps.filter(({ recordsName, urn }) => recordsName && !named.has(urn)) : [];
}

/** The records that confirming a plan without changes still writes, with its command. */
function logOnlyLines(plan: Plan, { applyCommand, isBeforePrompt }: PlanOptions): readonly Line[] {
  const named = (steps: readonly PlanStep[], noun: string, where = '') =>
    steps.length === 0
      ? []
      : `${count(steps.length, noun)}${where} (${shortList(steps.map(({ address }) => address))})`;
  const records = [
    named(renamedSteps(plan), 'renamed step', ' in the log'),
    named(interruptedSteps(plan), 'interrupted request'),
  ].flat();
  if (records.length === 0 || plan.digest === null) return [];
  const effect = escapeText(
    `${plan.command === 'plan' ? 'An apply' : 'A confirmed run'} records ${records.join(', and ')}`,
  );
  return isBeforePrompt ? [`${effect}.`] : [`${effect}:`, { command: `${applyCommand} --confirm ${plan.digest}` }];
}

function interruptedSteps({ steps }: Plan): readonly PlanStep[] {
  return steps.filter(({ recordsOutcome }) => recordsOutcome);
}

/** The verdict on a plan without changes. */
function idleVerdict(plan: Plan): Verdict | string {
  if (plan.undeclared.length > 0 && plan.command !== 'destroy')
    return 'An apply would leave the undeclared resources in place, and no step needs a change.';
  const doubts = nonZero(omit(countDoubts(plan.steps), [NO_MEMBER])).join(', ');
  const leftAlone = leftAloneText(plan);
  if (doubts !== '') return `An apply would change nothing. See the warnings above: ${doubts}.${leftAlone}`;
  if (
    plan.command !== 'destroy' &&
    plan.diagnostics.some(({ code, severity }) => code === 'OPEN_INTENT' && severity === 'warning')
  )
    return `No step needs a change, but an earlier run left a request unfinished. See above.${leftAlone}`;
  if (interruptedSteps(plan).length > 0)
    return `No step needs a change, but the log lacks the outcome of an earlier run.${leftAlone}`;
  if (plan.diagnostics.some(({ code }) => code === 'FOUND_NOT_ADOPTED'))
    return 'Nothing to adopt without --include-found. See above.';
  const { nothing, partly } = verbWording(plan);
  const paths = escapeText(playbookPaths(plan));
  const allClear =
    renamedSteps(plan).length > 0
      ? {
          whole: `Nothing to do in the cloud: everything is as ${paths} declares.`,
          partial: 'Nothing to do in the cloud, in what was checked.',
        }
      : { whole: nothing(paths), partial: partly };
  return heldDestroyLine(plan) ?? leftoverLine(plan) ?? (leftAlone === '' ? allClear : `Nothing to do.${leftAlone}`);
}

/** The diagnostics that name a difference which no apply removes, each with its words for one and for several. */
const LEFT_ALONE: Readonly<Partial<Record<Code, readonly [string, string]>>> = {
  FIELD_DROPPED: ['field that is no longer declared', 'fields that are no longer declared'],
  DANGEROUS_DRIFT: ['dangerous change of an undeclared field', 'dangerous changes of undeclared fields'],
  NOT_REVERTED: ['change that is not reverted', 'changes that are not reverted'],
  FIELD_MOVED: ['field that the cloud sets', 'fields that the cloud sets'],
  CREATE_UNFINISHED: ['unfinished create', 'unfinished creates'],
  EMPTY_NOT_SENT: ['empty value that no update can set', 'empty values that no update can set'],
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

/** A further sentence for the verdict, or ''. */
function leftAloneText(plan: Plan): string {
  if (confirmingVerb(plan) !== 'apply') return '';
  const all = [...plan.diagnostics, ...plan.steps.flatMap(({ diagnostics }) => diagnostics)];
  const named = Object.entries(LEFT_ALONE).flatMap(([wanted, words]) => {
    const { length } = all.filter(({ code }) => code === wanted);
    return length === 0 ? [] : count(length, ...words);
  });
  if (all.some(({ code }) => code === 'SKIPPED_BUT_OWNED')) named.push('the resources of skipped steps');
  return named.length === 0 ? '' : ` Left alone: ${named.join(', ')}.`;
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

function idleLines(plan: Plan, { names }: Detail): readonly Line[] {
  const held = plan.steps.filter(isHeldChange);
  const first = firstHolds(held);
  const causes = first.length === 0 ? held : first;
  const kept = causes.length === held.length ? [] : [`${held.length - causes.length} of them because the others stay`];
  const why = [...new Set(causes.map((step) => namedText(holdSentence(step), names))), ...kept].join('; ');
  const reasons = held.length === 0 ? [] : [`${count(held.length, 'step')} held (${why})`];
  if (plan.summary.blocked > 0) reasons.push(`${count(plan.summary.blocked, 'step')} blocked, see above`);
  if (hasDeferred(plan)) reasons.push(`${deferredNames(plan)} deferred, see above`);
  return [...reasons.map((reason) => `An apply would change nothing: ${reason}.`), ...holdRemedies(plan.steps)];
}

function noDigestLines(plan: Plan): readonly string[] {
  const unread = plan.steps.filter((step) => step.change === 'unknown' && step.held === null);
  return [
    `No digest: ${unread.length === 0 ? 'some steps' : count(unread.length, 'step')} could not be compared with the cloud, so this plan can't be applied.`,
    `To get one: ${waysToDigest(plan, unread).join('; ')}, and plan again.`,
  ];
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
