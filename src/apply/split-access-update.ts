// A member who moves out of a resource's list must gain first, but that gain may need the resource, or fail. The update
// is then sent in two parts: all but the movers' entries at its usual turn, and those when all other steps have ended.
import { departureFrom } from '../core/changes/changed-since-plan.ts';
import { type Diagnostic, diagnostic, shortList } from '../core/diagnostics.ts';
import { type Access, accessBeyond, accessText } from '../core/steps/member-access.ts';
import { type Json, jsonEquals, listOf } from '../core/values/value.ts';
import { accessListOf, accessOfEntries, revokedBy, withAppliedEntries } from '../plan/access/step-access.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import { type Execution, failedWith, finish, providerOf } from './execution-state.ts';
import { staysWithout, waitingMovers } from './revoke-after-grant.ts';

type BatchWriter = (execution: Execution, batch: readonly StepRun[]) => Promise<void>;

/**
 * Sends an access list's update without the revocations that must wait. If that succeeds, the step has an end, so that
 * its dependants go on. Only `writeLastPart` reports it.
 */
export async function writeFirstPart(execution: Execution, run: StepRun, write: BatchWriter): Promise<void> {
  const end = await writePart(execution, run, write).catch(failedWith);
  if (!isSuccess(end)) return finish(execution, run, end);
  run.end = end;
  run.awaitsLastPart = true;
}

/** Revokes the entries of the members who have their new access by now. If one still lacks it, the step is blocked. */
export async function writeLastPart(execution: Execution, run: StepRun, write: BatchWriter): Promise<void> {
  const first = run.end;
  if (first === null) throw new TypeError(`the first write of ${run.address} did not end`);
  const waiting = waitingMovers(run);
  const hasGains = waiting.length < run.movers.length;
  const last = hasGains ? await writePart(execution, run, write).catch(failedWith) : first;
  const end = last.outcome === 'noop' && first.outcome === 'changed' ? first : last;
  const staying = waiting.map(({ lost, missing }) => staysWithout(execution, run, missing, [lost]));
  const outcome = staying.length > 0 && isSuccess(end) ? 'blocked' : end.outcome;
  const done = outcome === 'blocked' && end.outcome === 'changed' ? [doneInPart(run)] : [];
  finish(execution, run, { ...end, outcome, diagnostics: [...end.diagnostics, ...staying, ...done] });
}

function doneInPart(run: StepRun): Diagnostic {
  const staying = waitingMovers(run).map(({ lost }) => lost);
  const revoked = accessBeyond(revokedBy(run), staying).map(accessText);
  const detail = `The rest of the update is done${revoked.length === 0 ? '' : `, and has revoked ${shortList(revoked)}`}.`;
  return run.locate(diagnostic('PARTLY_DONE', detail, { severity: 'warning' }));
}

function isSuccess({ outcome }: StepEnd): boolean {
  return outcome === 'changed' || outcome === 'noop';
}

/** Sends the update without the revocations that must wait. Like any late write, it does no more than the plan showed. */
async function writePart(execution: Execution, run: StepRun, write: BatchWriter): Promise<StepEnd> {
  const list = accessListOf(run.item) ?? '';
  const staying = waitingMovers(run).map(({ lost }) => lost);
  const part = partKeeping(execution, run, staying);
  const session = providerOf(run).openSession();
  const observe = () => session.observe({ ...part.target, readsAlone: true });
  const live = await observe();
  if (live.kind === 'present')
    part.sparedEntries = { list, entries: listOf(live.change.before[list]).filter(sparingTest(run, staying)) };

  // The list has changed by this run's own writes, and loses only planned entries. Any other change makes the step stale.
  const seen = await observe();
  const planned = { change: run.write, observation: run.live };
  if (seen.kind === 'present' && departureFrom(planned, seen, { hasMoved: ({ field }) => field === list }) === null)
    part.observation = seen;

  await write({ ...execution, freshSession: () => session, unready: new Set(), onEnd: () => undefined }, [part]);
  if (part.end === null) throw new TypeError(`a write of ${run.address} did not end`);
  run.result = part.result;
  run.intent = part.intent ?? run.intent;
  return part.end;
}

/** Returns a test for the live entries that are `staying`, or that the plan does not drop, such as a mover's new role. */
function sparingTest(run: StepRun, staying: readonly Access[]): (entry: Json) => boolean {
  const going = accessBeyond(revokedBy(run), staying);
  const reviewed = listOf(run.live?.change.before[accessListOf(run.item) ?? '']);
  return (entry) => {
    const access = accessOfEntries(run, [entry]);
    // An authorised view has no member.
    if (access.length === 0) return !reviewed.some((one) => jsonEquals(one, entry));
    return accessBeyond(access, going).length > 0;
  };
}

/** A copy of the step that still declares the `staying` entries. */
function partKeeping({ steps }: Execution, run: StepRun, staying: readonly Access[]): StepRun {
  const desired = run.desiredWith((address) => steps.get(address)?.result);
  const part = run.withValues(withAppliedEntries(run, desired, staying));
  part.isPartOfUpdate = true;
  part.end = null;
  const written = run.end?.fact;
  if (written != null) {
    part.ownership = run.ownership.withFacts([written]);
    part.history = run.history && { ...run.history, memory: written.memory };
    part.settlement = null;
  }
  return part;
}
