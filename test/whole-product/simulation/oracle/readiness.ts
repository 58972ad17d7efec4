// Rules 2 and 3: whether a step is in effect, by the clouds' own state.
import { liveForm } from '../kinds/kind.ts';
import type { Declared } from '../playbooks.ts';
import { isSame, valueAt } from '../values.ts';
import { type Exchange, isAccess, labelOf, type Thing, type Things } from '../world/things.ts';
import { followsItsContainer, type Ledger } from './ledger.ts';
import { lagsBehindDelete } from './reports.ts';
import {
  appliedFrom,
  Breach,
  type Confirmed,
  declaredLabel,
  hasCode,
  isCreateOnly,
  liveValueOf,
  stepsOf,
  thingsLabelled,
  withPredecessors,
} from './seen.ts';
import { breach, stepFor, type Write } from './writes.ts';

/** Each `until` waits for this label to be `yes`. Somebody in the console sets it. */
export const GATE = 'labels.open';

type Obstacle = 'missing' | 'outdated' | 'closed' | 'never run' | 'failed' | 'in progress';

/** Its fields alone don't say that it works. */
function canBeUnready({ kind, step }: Declared): boolean {
  return kind.showsState === true || step['until'] !== undefined;
}

/** Whether a declared field has its value in none of these states of the thing. */
function isOutdated({ kind, step }: Declared, states: readonly Thing[]): boolean {
  return kind.mutableFields.some((field) => {
    const wanted = liveForm(field, valueAt(step, `input.${field.input}`));
    const hasIt = (thing: Thing) => isSame(liveValueOf(thing, field), wanted);
    return wanted !== undefined && !isCreateOnly(step, field.input) && !states.some(hasIt);
  });
}

function obstacleOf(
  declared: Declared,
  thing: Thing,
  { after, inProgress }: Pick<Exchange, 'after' | 'inProgress'>,
): Obstacle | null {
  const { kind, step, name } = declared;
  if (step['until'] !== undefined && valueAt(thing.fields, GATE) !== 'yes') return 'closed';
  if (!kind.showsState) return null;
  const token = valueAt(step, 'input.runExecutionToken');
  const decisive = token === undefined ? thing : after.get(`${thing.key}/executions/${name}-${token}`);
  if (decisive === undefined) return 'never run';
  const { failedCount, status, terminalCondition } = decisive.fields;
  if (failedCount || status === 'ERROR' || valueAt(terminalCondition, 'state') === 'CONDITION_FAILED') return 'failed';
  return inProgress.includes(decisive.key) ? 'in progress' : null;
}

export function hasFailed(declared: Declared, thing: Thing, things: Things): boolean {
  return obstacleOf(declared, thing, { after: things, inProgress: [] }) === 'failed';
}

/**
 * Why the step was at no moment in effect, from the run's last write of it up to `end`. Null if it was: somebody may
 * break a resource after `infra` has seen it ready. A step that only reports promises nothing.
 */
export function lastingObstacle(ledger: Ledger, run: Confirmed, declared: Declared, end?: Exchange): Obstacle | null {
  if (declared.step['reconcile'] === 'report') return null;
  const label = declaredLabel(declared);
  const moments = run.exchanges.slice(0, end && run.exchanges.indexOf(end));
  const worlds = [...new Set(moments.map(({ after }) => after))];
  // A thing that the run renames has had another label.
  const keys = new Set(worlds.flatMap((things) => thingsLabelled(things, label)).map(({ key }) => key));
  const states = worlds.flatMap((things) => [...things.values()].filter(({ key }) => keys.has(key)));
  if (states.length > 0 && isOutdated(declared, states)) return 'outdated';
  const lastWrite = moments.findLastIndex((exchange) => writes(exchange, label));
  const obstacles = moments.slice(Math.max(0, lastWrite)).flatMap((moment) => {
    const things = thingsLabelled(moment.after, label);
    return things.length === 0 ? ['missing' as const] : things.map((thing) => obstacleOf(declared, thing, moment));
  });
  const obstacle = obstacles.includes(null) ? null : (obstacles.at(-1) ?? null);
  // An apply that resumes a digest has planned anew, so only its own report has that plan.
  const unchanged = [run.shown.document, run.document]
    .flatMap(stepsOf)
    .filter(({ address, change }) => address === declared.address && change === 'none');
  const isUnseen = obstacle === 'missing' && unchanged.some((step) => lagsBehindDelete(ledger, 'reported steps', step));
  return isUnseen ? null : obstacle;
}

/** The request must name the thing: the fake `yc` shows the effects of earlier reads only at its next write. */
function writes({ by, isWrite, request, before, after }: Exchange, label: string): boolean {
  if (by !== 'infra' || !isWrite || before === after) return false;
  const isNamed = ({ name, key }: Thing) => request.includes(name) || request.includes(key.replace(/.*\//, ''));
  if (![before, after].some((things) => thingsLabelled(things, label).some(isNamed))) return false;
  const [was, is] = [before, after].map((things) => thingsLabelled(things, label).map(({ fields }) => fields));
  return JSON.stringify(was) !== JSON.stringify(is);
}

/** After exit 0, each step is in effect, or the report names it. */
export function judgeInEffect(ledger: Ledger, run: Confirmed): void {
  if (run.argv[0] !== 'apply' || run.exitCode !== 0) return;
  for (const declared of appliedFrom(run).declared.filter(canBeUnready)) {
    const step = stepsOf(run.document).find(({ address }) => address === declared.address);
    if (step?.outcome !== 'changed' && step?.outcome !== 'noop') continue;
    ledger.tally.count('steps that must be in effect');
    const obstacle = lastingObstacle(ledger, run, declared);
    if (obstacle === null) continue;
    if (!hasCode(step, 'NOT_READY', 'ACTION_NEEDED', 'FAILED_STATE', 'STATE_UNKNOWN'))
      throw new Breach(3, 'exit 0 passes over a step that is not in effect', `${step.address}: ${obstacle}`);
    ledger.tally.count('steps that exit 0 named as not in effect');
  }
}

/** No step is written while one that it needs is in progress, has failed, or has a false `until`. */
export function judgeOrder(write: Write, thing: Thing): void {
  const { ledger, run, exchange } = write;
  const { declared } = run.shown;
  const written = declared.find((one) => declaredLabel(one) === labelOf(thing));
  if (
    written === undefined ||
    followsItsContainer(thing, exchange) ||
    !writes(exchange, labelOf(thing)) ||
    !stepFor(write, thing, 'create', 'update', 'replace')
  )
    return;
  const dependsOn = (written.step['depends_on'] ?? []) as string[];
  const isNeeded = (one: Declared) => dependsOn.includes(one.address) || written.needs.includes(declaredLabel(one));
  for (const needed of declared.filter(canBeUnready).filter(isNeeded)) {
    ledger.tally.count('writes that needed another step');
    const obstacle = lastingObstacle(ledger, run, needed, exchange);
    if (obstacle !== null)
      throw breach(write, 3, 'a step went ahead of one that it needs', thing, `(${needed.address}: ${obstacle})`);
  }
}

/** Removal comes last, unless it revokes access, or a step of the plan comes after it. */
export function judgePhase(write: Write, thing: Thing): void {
  const { ledger, run, exchange } = write;
  const removal = stepFor(write, thing, 'delete');
  if (run.argv[0] !== 'apply' || removal === undefined || isAccess(thing)) return;
  const planned = stepsOf(run.shown.document);
  const selected = planned.filter(({ change, held }) => held === null && change !== 'skipped' && change !== 'delete');
  if (withPredecessors(selected, planned).has(removal)) return;
  ledger.tally.count('removals of the second phase');
  for (const declared of run.shown.declared.filter(({ kind }) => kind.type !== null)) {
    const isSelected = selected.some(({ address }) => address === declared.address);
    const obstacle = isSelected ? lastingObstacle(ledger, run, declared, exchange) : null;
    if (obstacle === null) continue;
    if (!declared.kind.rotates && !ledger.kindOf(thing)?.rotates)
      throw breach(write, 2, 'a removal went ahead of a step', thing, `(${declared.address}: ${obstacle})`);
    ledger.tally.excuse('removals of the second phase', 'a key or version that rotates');
  }
}
