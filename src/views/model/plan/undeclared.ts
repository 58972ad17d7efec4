import { type Plan, type PlanStep, type UndeclaredEntry, unprunedIn } from '../../../core/documents/plan.ts';
import { stackPrefix } from '../../../core/steps/address.ts';
import { isJsonObject } from '../../../core/values/value.ts';
import { shellCommand } from '../../shell.ts';
import { escapeText } from '../../text.ts';
import { fieldDetail } from '../details.ts';
import type { NextStep } from '../ending.ts';
import { urnDetails } from '../resource-names.ts';
import { urnResource } from '../resources.ts';
import { type Detail, entry, type Resource, type Section, wantsEverything } from '../view.ts';

export interface Pruning {
  /** The command that plans the deletion of the undeclared resources, if the report's ending offers it. */
  readonly pruneCommand?: string | null;
}

/** The section of a plan, an apply, a destroy or a drift report that lists what the playbook no longer declares. */
export function undeclaredSection(
  report: Pick<Plan, 'undeclared'> &
    Partial<Pick<Plan, 'steps'>> & {
      readonly command?: string;
      readonly prunesByDefault?: boolean;
      readonly stacks?: readonly string[] | undefined;
    },
  { names, pruneCommand }: Detail & Pruning,
): Section {
  const { undeclared, steps = [], stacks = [], command } = report;
  const labels = formerAddresses({ undeclared, stacks });
  // An authoritative step removes grants without `--prune`.
  const left = new Set(unprunedIn({ undeclared, steps }));
  const isPruning =
    steps.some(({ address, urn, words }) => address === urn && words?.noun !== 'grant') || left.size === 0;
  const operands = new Map(isPruning ? [] : [...left].flatMap((item) => otherOperand(item, labels, names)));
  const entries = undeclared.map((item) => {
    const operand = operands.get(item);
    const removal = isPruning || left.has(item) ? [] : ['its removal is a step above'];
    const [urn, words] = [escapeText(item.urn), names?.of(item.urn, item.stack)?.words];
    const step = words && labels.get(urn);
    const identity = words && step ? words : identityOf(item).map(escapeText);
    return entry(step || urn, {
      text: [identity, stateOf(item).map(escapeText), removal].flat().join(', '),
      details: [
        ...(step ? urnDetails(names, item.urn) : []),
        ...(operand === undefined
          ? []
          : [fieldDetail('to stop managing it', shellCommand(['infra', 'forget', operand]))]),
      ],
      status: 'doubtful',
      rule: 'undeclared',
      resource: item.urn,
      isProtected: item.protected,
      isRepeat: !left.has(item),
    });
  });
  const pruning =
    command === 'destroy' ? 'Destroy with --prune' : report.prunesByDefault ? 'Run a plan' : 'Plan with --prune';
  const owned = left.size === undeclared.length ? 'these' : 'those without a step';
  const forget = operands.size === 0 ? 'infra forget <step>' : 'infra forget';
  const note =
    isPruning || pruneCommand ? undefined : `The stack still owns ${owned}. ${wayOut([...left], pruning, forget)}`;
  return { layout: 'names', title: 'No longer declared', ink: 'warning', separator: ': ', entries, note };
}

/** The operand of `forget`, if the note advises that, and the step would not do: it may have a new resource too. */
function otherOperand(item: UndeclaredEntry, labels: ReadonlyMap<string, string>, names: Detail['names']) {
  if (names === undefined || item.adopted !== true || item.declared_by !== undefined) return [];
  const operand = names.operandOf(item.urn, 'forget', null);
  return [item.step, labels.get(escapeText(item.urn))].includes(operand) ? [] : [[item, operand] as const];
}

function wayOut(left: readonly UndeclaredEntry[], pruning: string, forget: string): string {
  const rest = left.filter(({ declared_by }) => declared_by === undefined);
  if (rest.length === left.length) return wayToEnd(left, pruning, forget);
  if (rest.length === 0) return `${pruning} to hand them over.`;
  const adopted = rest.some((item) => item.adopted) ? `${toLeaveOlder(forget)} ` : '';
  return `${adopted}${pruning} to hand over those that another stack declares, and to delete the rest.`;
}

const toLeaveOlder = (forget: string) => `To leave one that is older than the stack in the cloud, run ${forget}.`;

function wayToEnd(left: readonly UndeclaredEntry[], pruning: string, forget: string): string {
  const managed = left.filter(({ managed_by }) => managed_by !== undefined);
  const adopted = left.filter((item) => item.adopted);
  const kept = left.filter((item) => item.protected);
  if (adopted.length === 0 && kept.length === left.length)
    return `They are protected. ${pruning} to see how to delete each.`;
  if (adopted.length === 0)
    return `${pruning} to delete them${kept.length === 0 ? '' : ', except the protected ones'}.`;
  if (managed.length === left.length) return 'Other resources manage them, so stop managing them with infra forget.';
  if (adopted.length === left.length && managed.length === 0)
    return `To stop managing one and leave it in the cloud, run ${forget}. ${pruning} to see which it can delete.`;
  if (adopted.length > managed.length) return `${toLeaveOlder(forget)} ${pruning} to delete the rest.`;
  return `First run infra forget for those that other resources manage. ${pruning} to delete the rest.`;
}

/** See `View.labels`. A held resource is marked if its step now has another, so that no advice seems to be about that. */
export function formerAddresses({
  undeclared,
  stacks,
  steps = [],
}: Pick<Plan, 'undeclared' | 'stacks'> & Partial<Pick<Plan, 'steps'>>): ReadonlyMap<string, string> {
  const byAddress = new Map(undeclared.length === 0 ? [] : steps.map((step) => [step.address, step]));
  const labelOf = ({ urn, stack, step }: UndeclaredEntry) => {
    const [local, prefixed] = [step ?? '', stackPrefix(stack) + step];
    const isOld = byAddress.get(urn)?.held != null && (byAddress.has(local) || byAddress.has(prefixed));
    return `${stacks.length > 1 ? prefixed : local}${isOld ? ' (old)' : ''}`;
  };
  return new Map(undeclared.flatMap((item) => (item.step ? [[escapeText(item.urn), escapeText(labelOf(item))]] : [])));
}

/** The steps as a short report names them: a prune step has the address that once declared its resource. */
export function knownAs<Step extends PlanStep>(
  steps: readonly Step[],
  plan: Pick<Plan, 'undeclared' | 'stacks'>,
  detail: Detail,
): readonly Step[] {
  const labels = formerAddresses(plan);
  if (wantsEverything(detail) || labels.size === 0) return steps;
  const labelOf = (address: string) => labels.get(address) ?? address;
  return steps.map((step) => {
    const { address, hold } = step;
    const isKept = hold?.reason === 'retained' && hold.keeper !== undefined;
    return { ...step, address: labelOf(address), hold: isKept ? { ...hold, keeper: labelOf(hold.keeper) } : hold };
  });
}

/** Without those that `--prune` gave a step. */
export function undeclaredResources(plan: Pick<Plan, 'undeclared' | 'steps'>): readonly Resource[] {
  return unprunedIn(plan).map(({ urn, last_desired }) => urnResource(urn, last_desired));
}

/** It replaces the note below the list. */
export function pruneOffer({ pruneCommand: command }: Pruning): readonly NextStep[] {
  const label = 'To destroy the resources that are no longer declared too, review this plan:';
  return command ? [{ label, lines: [{ command }] }] : [];
}

/** The display name and the declaring step, which the URN does not show. */
function identityOf(item: UndeclaredEntry): readonly string[] {
  const { display_name, name } = isJsonObject(item.last_desired) ? item.last_desired : {};
  const called = display_name ?? name;
  return [
    ...(typeof called === 'string' && !item.urn.endsWith(called) ? [JSON.stringify(called)] : []),
    ...(item.step === null ? [] : [`from step ${item.step}`]),
  ];
}

function stateOf(item: UndeclaredEntry): readonly string[] {
  const { condition } = isJsonObject(item.last_desired) ? item.last_desired : {};
  return [
    ...(isJsonObject(condition) ? [`condition ${JSON.stringify(condition['title'] ?? '')}`] : []),
    ...(item.managed_by === undefined
      ? item.adopted
        ? ['older than this stack']
        : []
      : [`managed by ${item.managed_by}`]),
    ...(item.protected ? ['protected'] : []),
    ...(item.declared_by === undefined ? [] : [`declared by stack ${JSON.stringify(item.declared_by)}`]),
  ];
}
