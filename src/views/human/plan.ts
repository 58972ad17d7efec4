import { faultOf, shortList } from '../../core/diagnostics.ts';
import { hasChanges, isHeldChange, isPending, type Plan, type PlanStep } from '../../core/plan.ts';
import { shellCommand } from '../shell.ts';
import { block, count, escapeText, truncate, wrap } from '../text.ts';
import { diagnosticsSection } from './diagnostics.ts';
import { groupSteps } from './groups.ts';
import { groupLines } from './plan-steps.ts';
import { stepText, stopsWorkloads } from './step.ts';
import { type HumanOptions, painter } from './style.ts';
import { undeclaredLines } from './undeclared.ts';

const VERB_TITLES = {
  plan: 'Plan of',
  apply: 'Plan of',
  adopt: 'Adoption of the resources in',
  destroy: 'Destruction of the resources in',
} as const;
const MODES = { live: 'read live', offline: 'offline, nothing was read', mixed: 'partly read live' } as const;

export function renderPlan(plan: Plan, options: HumanOptions): string {
  const shown = plan.steps
    .filter((step) => isShown(step, plan.command, options))
    .map((step) => stepText(step, options));
  const groups = groupSteps(shown).flatMap((group) => [...groupLines(group, options), '']);
  return (
    block([titleLine(plan), '', ...groups, ...undeclaredLines(plan, options)]) +
    diagnosticsSection(plan.diagnostics, options) +
    block([...summaryLines(plan, options), ...nextStepLines(plan, options)])
  );
}

/** Unchanged steps are only counted, except by `adopt`, which lists every resource. */
function isShown(step: PlanStep, verb: Plan['command'], options: HumanOptions): boolean {
  if (options.verbose || step.diagnostics.some((item) => item.severity !== 'note')) return true;
  if (step.change === 'read') return options.showReads;
  if (step.change === 'none') return step.record !== null || verb === 'adopt';
  return step.change !== 'skipped';
}

export function playbookPaths({ playbook, playbooks }: Pick<Plan, 'playbook' | 'playbooks'>): string {
  return shortList([playbook, ...playbooks.slice(1)].map(({ path }) => path));
}

function titleLine(plan: Plan): string {
  const { path, name } = plan.playbook;
  const title = name === '' || plan.playbooks.length > 1 ? playbookPaths(plan) : `${path} (${name})`;
  const stacks =
    plan.stacks.length === 0 ? [] : [`${plan.stacks.length === 1 ? 'stack' : 'stacks'} ${plan.stacks.join(', ')}`];
  return [
    escapeText(`${VERB_TITLES[plan.command]} ${title}`),
    `on ${targetWords(plan.target)}`,
    MODES[plan.mode],
    ...stacks.map(escapeText),
  ].join(', ');
}

export function targetWords(target: string): string {
  if (target === 'cloud') return 'the real cloud';
  return target === 'emulator' ? 'the emulator' : escapeText(target);
}

function summaryLines(plan: Plan, options: HumanOptions): readonly string[] {
  const { summary } = plan;
  const recorded = plan.steps.filter(
    (step) => step.held === null && step.change === 'none' && step.record !== null,
  ).length;
  const main = [
    `${summary.create} to create`,
    `${summary.update} to change`,
    ...some(summary.move, 'to move'),
    ...some(summary.undelete, 'to undelete'),
    `${summary.delete} to delete`,
    ...some(summary.adopt, 'to adopt'),
    ...some(recorded, 'to record in the log only'),
  ];
  const rest = [
    ...some(summary.none - recorded, UNCHANGED[plan.command]),
    ...some(summary.read, 'to read'),
    ...some(summary.held, 'held'),
    ...some(summary.blocked, 'blocked'),
    ...some(summary.unknown, 'not read'),
    ...some(summary.skipped, 'skipped'),
    ...some(plan.undeclared.length, 'no longer declared'),
  ];
  const text = `Plan: ${main.join(', ')}${rest.length === 0 ? '' : `; ${rest.join(', ')}`}.`;
  return [painter(options.color)('bold', text), ...batchLines(plan, options), ...stoppingLines(plan, options)];
}

function stoppingLines(plan: Plan, options: HumanOptions): readonly string[] {
  const stopping = plan.steps.filter((step) => isPending(step) && stopsWorkloads(step));
  if (stopping.length === 0) return [];
  const names = escapeText([...new Set(stopping.map(({ step }) => step))].join(', '));
  return [painter(options.color)('warning', `${count(stopping.length, 'step')} can stop running workloads: ${names}`)];
}

const UNCHANGED = {
  plan: 'already as declared',
  apply: 'already as declared',
  adopt: 'left as they are',
  destroy: 'already gone',
} as const;

function some(number: number, words: string): readonly string[] {
  return number > 0 ? [`${number} ${words}`] : [];
}

function batchLines(plan: Plan, options: HumanOptions): readonly string[] {
  const shared = plan.batches.filter((batch) => batch.addresses.length > 1);
  if (shared.length === 0) return [];
  const steps = shared.reduce((sum, batch) => sum + batch.addresses.length, 0);
  const requests = shared.map((batch) => `${escapeText(batch.request)} (${batch.addresses.length})`).join('; ');
  const text = `Sent together: ${count(steps, 'step')} in ${count(shared.length, 'request')}: ${requests}`;
  return options.verbose ? wrap(text, options.width) : [truncate(text, options.width)];
}

const asDeclared = (path: string) => `Nothing to do: everything is as ${path} declares. No apply is needed.`;
const NOTHING: Readonly<Record<Plan['command'], (path: string) => string>> = {
  plan: asDeclared,
  apply: asDeclared,
  adopt: (path) => `Nothing to adopt: each resource in ${path} is either already owned as it is, or does not exist.`,
  destroy: (path) => `Nothing to destroy: the stack owns none of the resources in ${path}.`,
};

/** The closing lines: the command that applies the plan, or why there is none. */
function nextStepLines(plan: Plan, options: HumanOptions): readonly string[] {
  if (!hasChanges(plan) && plan.undeclared.length > 0)
    return ['An apply would leave the undeclared resources in place, and no step needs a change.'];
  if (!hasChanges(plan)) return [heldDestroyLine(plan) ?? NOTHING[plan.command](escapeText(playbookPaths(plan)))];
  if (plan.digest === null) return noDigestLines(plan);
  const digest = `Digest: ${plan.digest}`;
  if (!plan.steps.some(isPending)) return [digest, ...idleLines(plan)];
  const blocked =
    plan.summary.blocked > 0 ? ['Blocked steps and their dependants are left out; the rest can be applied.'] : [];
  return [digest, ...blocked, ...applyLines(plan, options)];
}

/** `destroy` skips held steps, so an empty plan does not mean that the stack owns nothing. */
function heldDestroyLine({ command, steps }: Plan): string | null {
  const reasons = steps.flatMap(({ change, diagnostics }) =>
    change === 'skipped' ? diagnostics.flatMap(({ detail }) => (detail.startsWith(HELD) ? [detail] : [])) : [],
  );
  if (command !== 'destroy' || reasons.length === 0) return null;
  const why = [...new Set(reasons.map((detail) => escapeText(detail.slice(HELD.length))))];
  const hint = why.includes('reconcile is report') ? '; pass --reconcile enforce, or set it in the playbook' : '';
  const are = reasons.length === 1 ? 'step is' : 'steps are';
  return `Nothing to destroy: ${reasons.length} ${are} held (${why.join('; ')})${hint}.`;
}

const HELD = 'held: ';

function idleLines(plan: Plan): readonly string[] {
  const held = plan.steps.filter(isHeldChange);
  const why = [...new Set(held.map((step) => escapeText(step.held ?? '')))].join('; ');
  const lines =
    held.length === 0 ? [] : [`An apply would change nothing: ${count(held.length, 'step')} held (${why}).`];
  return plan.summary.blocked === 0
    ? lines
    : [...lines, `An apply would change nothing: ${count(plan.summary.blocked, 'step')} blocked, see above.`];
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
    why?.code === 'ENDPOINT_NOT_ALLOWED' && why.hint !== null ? [escapeText(why.hint)] : [],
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

/** See `HumanOptions.applyCommand`. */
export function applyCommandOf(
  plan: Pick<Plan, 'command' | 'playbook' | 'target'>,
  options: HumanOptions,
): string | null {
  if (options.applyCommand !== undefined) return options.applyCommand;
  const verb = plan.command === 'plan' ? 'apply' : plan.command;
  const { path } = plan.playbook;
  const target = plan.target === 'emulator' ? ['--emulator'] : [];
  return shellCommand(['infra', verb, path.startsWith('-') ? `./${path}` : path, ...target]);
}

function applyLines(plan: Plan, options: HumanOptions): readonly string[] {
  const command = applyCommandOf(plan, options);
  if (command === null) return [];
  return [
    '',
    `To ${plan.command === 'plan' ? 'apply' : plan.command} exactly this:`,
    `  ${command} --confirm ${plan.digest ?? ''}`,
  ];
}
