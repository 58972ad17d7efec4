import { sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Hold } from '../../core/steps/hold-reasons.ts';
import { phraseSentence } from '../../core/steps/reason-phrases.ts';
import { displayObject } from '../../core/values/value.ts';
import type { EventLog } from '../../eventlog/event-log.ts';
import { type ResourceKey, soleAccessOf } from '../../ownership/identity/resource-index.ts';
import type { CandidateStep } from '../../ownership/protection/deletion-candidates.ts';
import { type LiveResources, liveFields, readOwned } from '../../ownership/protection/live-protection.ts';
import { codeOf } from '../../ownership/protection/retention-reason.ts';
import { enclosing } from '../../ownership/uses/containment.ts';
import { useGraph } from '../../ownership/uses/use-graph.ts';
import { wayPast } from '../advice/past-protection.ts';
import type { PlanContext } from '../context.ts';
import { declaredAlong } from '../declared/in-cascading-deletes.ts';
import { declaredElsewhere } from '../declared/in-own-stack.ts';
import { entriesOfStep } from '../facts/log-entries.ts';
import type { StepRun } from '../step-run.ts';
import { planDeletions } from './deletion-planner.ts';

/** The error for a planned delete that would delete the event log too, such as the delete of the log's bucket. */
export async function whyTakesLogAlong(run: StepRun, log: EventLog): Promise<readonly Diagnostic[]> {
  if (run.change !== 'delete' || run.held !== null || run.urn === null || log.isStoredIn === undefined) return [];
  const contents = contentsOf(run).map(({ urn }) => ({ urn, id: null }));
  for (const resource of [...contents, { urn: run.urn, id: run.live?.id ?? null }]) {
    if (!(await log.isStoredIn(resource))) continue;
    const hint = 'Move the log first with log copy, and point --eventlog at the copy.';
    return [blockedBy('log_storage', `deleting it would delete the event log ${log.url}.`, { hint })];
  }
  return [];
}

/**
 * The hold of a delete step, with its warning, or null. Each delete is judged so after its read, also one that `destroy`
 * or `--prune` has chosen, because the live resource may have changed since.
 */
export async function whyDeleteIsHeld(context: PlanContext, run: StepRun): Promise<HeldDelete | null> {
  const { ownership, address, item } = run;
  const owned = asClaimed(run);
  const isWritten = isWrittenDelete(context, run);
  const { step, live } = await protectionOfDelete(context, run, isWritten);
  const candidates = [{ owned, name: address, step }];
  const { outcomes } = await planDeletions({
    way: 'delete step',
    ownership,
    graph: useGraph(context),
    candidates,
    staying: isWritten
      ? {
          elsewhere: await declaredElsewhere(context),
          declaredAlong: await declaredAlong(context, { candidates, live }),
        }
      : {},
    live,
    absent: absentBefore(run),
  });
  const outcome = outcomes.get(address);
  if (outcome?.kind !== 'keep') return null;
  const { kind, why } = outcome.reason;
  const { hint = null, remedy } = wayPast(context, outcome.reason, { way: 'delete step', owned, item }) ?? {};
  if (kind === 'declared' || kind === 'holder') {
    const warning = diagnostic(codeOf(outcome.reason), sentence`It stays: ${phraseSentence(why)}.`, {
      severity: 'warning',
      hint,
    });
    return { held: { reason: 'retained', why }, warning };
  }
  const warning = diagnostic('PROTECTED', hint ?? sentence`It stays: ${phraseSentence(why)}.`, { severity: 'warning' });
  return { held: { reason: 'protected', remedy }, warning };
}

/** Whether a playbook has this delete as a step. The others come from a prune, a destroy or a replacement. */
export function isWrittenDelete({ prepared }: PlanContext, { item }: StepRun): boolean {
  return !item.isPruned && prepared.verb !== 'destroy' && item.declaration.replacedBy === undefined;
}

interface HeldDelete {
  readonly held: Hold;
  readonly warning: Diagnostic;
}

/**
 * The delete step's resource as a log entry of its stack, without values. The rules of deletion take entries, and a
 * delete step needs no claim.
 */
export function asClaimed({ item: { spec, playbook }, urn, stack, address, liveId }: StepRun): Owned {
  const { provider, service, resourceType } = spec;
  const claim = { stack, playbook, step: address, origin: null, began: 'changed', credential: null } as const;
  const resource = { urn: urn ?? address, provider, service, resourceType, resourceId: liveId, lastDesired: {} };
  return { ...resource, ...claim, lastExecutionId: '' };
}

/**
 * The resources of any stack that the cloud deletes together with this step's resource, such as the buckets of a
 * project or the disks that go with a machine. Only resources that the log owns are listed, and none that is known to
 * be gone already.
 */
export function contentsOf(run: StepRun): readonly Owned[] {
  const { urn, live, ownership, item } = run;
  const inside = [urn ?? '', live?.id ?? ''].flatMap((name) => ownership.deletedWith(item.spec, name));
  const all = new Set([...inside, ...ownership.takenAlongBy(item.spec, live?.resource)]);
  const absent = absentBefore(run);
  return [...all].filter((owned) => !absent.has(ownership.keyOf(owned.urn)));
}

/** The resources that the reads before this step have shown to be gone. */
function absentBefore({ ownership, dependencies, item: { gone = new Set() } }: StepRun): ReadonlySet<ResourceKey> {
  const absent = dependencies.filter(({ kind, present }) => kind === 'delete' && present === false);
  return absent.length === 0 ? gone : new Set([...gone, ...absent.map((other) => ownership.keyOf(other.urn ?? ''))]);
}

/**
 * What the rules of protection must know about a step that deletes. If a playbook has the step (`isWritten`), this reads
 * its containers, whose deletion protection somebody may have turned on by hand. The other ways have read them already.
 */
export async function protectionOfDelete(
  { open, sessionOf }: PlanContext,
  run: StepRun,
  isWritten: boolean,
): Promise<{ readonly step: CandidateStep; readonly live: LiveResources }> {
  const { ownership, item } = run;
  const declared = { ...item.spec, urn: run.urn ?? run.address, lastDesired: displayObject(run.desired) };
  // No container keeps a step from revoking a grant. A prune has judged already whether a workload needs a login.
  const isRevocation = item.spec.isGrant || (item.isPruned && soleAccessOf(ownership, run.owned ?? declared));
  const forms = isRevocation || item.leavesGuardedParent ? [] : [declared, ...entriesOfStep(run)];
  const around = [...new Set(forms.flatMap((one) => enclosing(ownership, one)))];
  const live = new Map(run.live === null ? [] : [[ownership.keyOf(declared.urn), run.live.resource]]);
  for (const owned of around.filter((one) => isWritten && ownership.hasTrait(one, 'canBeGuarded'))) {
    const seen = await readOwned(ownership, { owned, open: () => open(item) }, sessionOf);
    if (seen?.kind === 'present') live.set(ownership.keyOf(owned.urn), liveFields(seen));
  }
  const { protect, hasOwnRelease } = item.step;
  return { step: { protect, hasOwnRelease, enclosing: around }, live };
}
