import { hintOf } from '../../core/advice.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { EventLog } from '../../eventlog/event-log.ts';
import { guardHint } from '../../ownership/retention.ts';
import type { StepRun } from '../step-run.ts';

/** The error for a planned delete that would delete the event log too, such as the delete of the log's bucket. */
export async function whyTakesLogAlong(run: StepRun, log: EventLog): Promise<readonly Diagnostic[]> {
  if (run.change !== 'delete' || run.held !== null || run.urn === null || log.isStoredIn === undefined) return [];
  const contents = contentsOf(run).map(({ urn }) => ({ urn, id: null }));
  for (const resource of [...contents, { urn: run.urn, id: run.live?.id ?? null }]) {
    if (!(await log.isStoredIn(resource))) continue;
    const hint = 'Move the log first with log copy, and point --eventlog at the copy.';
    return [diagnostic('BLOCKED', `deleting it would delete the event log ${log.url}.`, { hint })];
  }
  return [];
}

export function logGapIn(diagnostics: readonly Diagnostic[]): Diagnostic | null {
  return diagnostics.find(({ hidesFacts }) => hidesFacts) ?? null;
}

export function refusedByLogGap(gap: Diagnostic): Diagnostic {
  const detail = `infra deletes nothing while part of the event log is unreadable. That part may protect a resource, or give it to another stack. ${gap.detail}`;
  return diagnostic('BLOCKED', detail, { hint: hintOf(gap) ?? 'Repair or remove the broken lines, then plan again.' });
}

/**
 * Says why a delete step must be held as protected, or returns null. A resource is protected by `protect: true` in the
 * step or the log, and by the cloud's own deletion protection. It is also protected if its delete would take along an
 * owned resource that has the cloud's protection, or a data store that has `protect: true`. A kind's default protection
 * does not count here: that applies only to `destroy` and `--prune`.
 */
export function whyProtected(run: StepRun): string | null {
  const { urn, ownership, item, live } = run;
  const isStated = (name: string) => ownership.model.protection.get(name) === true;
  const urns = urn === null ? [] : [urn, ...ownership.ownedAs(urn).map((owned) => owned.urn)];
  if (item.step.protect === true || urns.some(isStated))
    return 'a fact or the step says protect: true. Set protect: false on its ensure step and apply that first.';
  const guard = ownership.guardOf(item.spec, live?.resource);
  if (guard !== null) return guardHint(guard);
  const data = contentsOf(run).find(
    (owned) => ownership.guardOf(owned) !== null || (ownership.holdsData(owned) && isStated(owned.urn)),
  );
  return data === undefined ? null : `it contains ${data.urn}, which is protected. Release that resource first.`;
}

/**
 * The resources of any stack that the cloud deletes together with this step's resource, such as the buckets of a
 * project or the disks that go with a machine. Only resources that the log owns are listed, and none that is known to
 * be gone already.
 */
export function contentsOf({ urn, live, ownership, dependencies, item: { spec, gone } }: StepRun) {
  const inside = [urn ?? '', live?.id ?? ''].flatMap((name) => ownership.deletedWith(name));
  const all = new Set([...inside, ...ownership.takenAlongBy(spec, live?.resource)]);
  const absent = dependencies.filter(({ kind, present }) => kind === 'delete' && present === false);
  const keys = new Set([...(gone ?? []), ...absent.map((other) => ownership.keyOf(other.urn ?? ''))]);
  return [...all].filter((owned) => !keys.has(ownership.keyOf(owned.urn)));
}
