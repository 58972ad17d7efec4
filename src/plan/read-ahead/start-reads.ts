// A step is planned after its dependencies, but most reads don't need their results. So the reads of owned resources
// start at once. Nothing here decides anything: the planner asks as ever, and may find its response on the way already.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { namesNobody } from '../../core/steps/authoritative-grants.ts';
import {
  isKnown,
  isUnknown,
  mapMembers,
  objectOf,
  once,
  referencesIn,
  type ValueObject,
} from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { lastRecordOf } from '../../ownership/identity/step-records.ts';
import type { AheadReader } from '../../providers/lifecycle-provider.ts';
import type { PlanContext } from '../context.ts';
import { type TargetContext, targetOf } from '../decide/read-resource.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { checkGuardOffline } from '../prepare/prepare.ts';
import { StepRun } from '../step-run.ts';
import type { AheadReaders } from './active-readers.ts';

/** So the first reads leave early, a signal is heard, and a step that needs no read ends before the next ones start. */
export const STEPS_IN_A_TURN = 200;

interface AheadContext extends TargetContext, Pick<PlanContext, 'ports' | 'open' | 'sessionOf' | 'planned'> {
  /** Whether the planner has got as far as this step, and so reads it by itself. */
  isReached(item: PreparedStep): boolean;
}

/** Starts the reads of these steps. It waits for no response. */
export async function readAhead(
  ahead: AheadReaders,
  context: AheadContext,
  items: readonly PreparedStep[],
): Promise<void> {
  if (!mayReadAhead(context, items)) return;
  const readerOf = async (item: PreparedStep) => {
    const opened = await context.open(item);
    return opened.kind === 'open' ? ahead.use(context.sessionOf(opened.provider), context.ports.clock.now()) : null;
  };
  const isCleared = guardsOf(context, items, readerOf);
  const read = async (item: PreparedStep) => {
    const run = context.isReached(item) ? null : asLogged(item, context.ownership);
    if (run === null || !(await isCleared(item))) return;
    const reader = await readerOf(item);
    const target = reader && (await withinGuard(context, run, reader));
    if (target) await reader.read(target);
  };
  for (const [index, item] of items.entries()) {
    // Whatever goes wrong here, the planner meets it too if it matters.
    read(item).catch(() => undefined);
    if ((index + 1) % STEPS_IN_A_TURN === 0) await nextTurn();
  }
}

/**
 * Ordinarily true. Not while a write is unresolved, whose resource must be read after its operation is polled, and not
 * for a recording, which has only the reads that its plan has used.
 */
function mayReadAhead({ ports, prepared, ownership, openIntents }: AheadContext, items: readonly PreparedStep[]) {
  if (prepared.options.offline || ports.isTaped || ownership.model.owned.size === 0) return false;
  const stacks = new Set([...openIntents.values()].map(({ intent }) => intent.stack));
  return !items.some(
    ({ stack, declaration }) => stacks.has(stackName(stack)) || openIntents.has(declaration.urn ?? ''),
  );
}

/** The step, with the logged values in place of unknown ones. Null unless the planner may read an owned resource for it. */
function asLogged(item: PreparedStep, ownership: Ownership): StepRun | null {
  const { spec, declaration, verdict, awaitedReads } = item;
  if (spec.kind === 'read' || verdict !== null || awaitedReads !== undefined || namesNobody(declaration)) return null;
  const owned = declaration.urn === null ? lastRecordOf(item, ownership) : ownership.entryOf(declaration.urn);
  if (owned == null) return null;
  const run = new StepRun(item, ownership);
  if (!isKnown(run.desired)) run.desired = withLogged(run.desired, owned);
  return run.urn !== null && ownership.entryOf(run.urn) !== null ? run : null;
}

function withLogged(desired: ValueObject, { lastDesired }: Owned): ValueObject {
  const logged = objectOf(lastDesired);
  return mapMembers(desired, (value, key) => (isKnown(value) ? value : (logged[key] ?? value)));
}

/** The step's target with its names resolved. Null if that fails, or if the guard refuses the values. */
async function withinGuard(context: AheadContext, run: StepRun, reader: AheadReader) {
  const target = targetOf(context, run, false);
  const resolved = await reader.resolve(target);
  const isRefused = resolved.kind === 'failed' || checkGuardOffline(run.item, resolved.desired).length > 0;
  return isRefused ? null : { ...target, desired: resolved.desired };
}

/** Whether the step's guard may still refuse a value that another step's result or a lookup will give. */
export function awaitsGuard({ step, declaration: { urn, desired, lookups } }: PreparedStep): boolean {
  if (step.guard === null) return false;
  return lookups !== undefined || (urn === null ? !isKnown(desired) : Object.values(desired).some(isUnknown));
}

/**
 * Returns a function that says whether a step may be read ahead: no guard refuses it, or a step that it depends on. The
 * function waits until that is known.
 */
function guardsOf(
  context: AheadContext,
  items: readonly PreparedStep[],
  readerOf: (item: PreparedStep) => Promise<AheadReader | null>,
): (item: PreparedStep) => Promise<boolean> | boolean {
  if (items.every(({ step }) => step.guard === null)) return () => true;
  const byAddress = new Map(items.map((item) => [item.step.address, item]));
  const isClearAt = async (address: string) => {
    const item = byAddress.get(address);
    // The wait comes first, so that a long chain does not fill the call stack.
    await null;
    return item === undefined ? (await context.planned(address))?.change !== 'blocked' : await isCleared(item);
  };
  const isCleared = once(async (item: PreparedStep): Promise<boolean> => {
    if ((await Promise.all(item.dependsOn.map(isClearAt))).includes(false)) return false;
    if (!awaitsGuard(item)) return true;
    const run = new StepRun(item, context.ownership);
    const referred = await Promise.all(referencesIn(run.desired).map(({ address }) => context.planned(address)));
    if (referred.includes(undefined)) return false;
    run.desired = run.desiredWith((address) => referred.find((other) => other?.address === address)?.result);
    const reader = await readerOf(item);
    return reader !== null && (await withinGuard(context, run, reader)) !== null;
  });
  return isCleared;
}
