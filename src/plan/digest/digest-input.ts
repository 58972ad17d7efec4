// Converts a plan into the form that is hashed for its digest. A stored plan applies only while its digest stays the
// same. So no change in this folder may alter the result for an existing plan, and a new key must be left out wherever
// it is not set.

import { managedFields, withCleared } from '../../core/changes/diff.ts';
import { detailText } from '../../core/diagnostics.ts';
import type { DigestEntry, DigestInput } from '../../core/documents/plan.ts';
import { compareText } from '../../core/graph.ts';
import { reasonPhrase } from '../../core/steps/hold-reasons.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import { digestOf, displayObject, type JsonObject, omit } from '../../core/values/value.ts';
import { formerStacks } from '../declared/moved-between-stacks.ts';
import { storedTakeOver, type VerbOptions } from '../engine-ports.ts';
import { onlyRefreshesClaim } from '../facts/step-facts.ts';
import { emptiedFields } from '../intents/swaps.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { firmDependencies } from '../prepare/soft-dependencies.ts';
import type { PlannedOutput } from '../published-outputs.ts';
import type { PlannedStep, StepRun } from '../step-run.ts';
import { digestedExpressions, withoutExpressions } from './expressions.ts';
import { hashedText } from './frozen-phrases.ts';
import { redactForDigest } from './hash-secrets.ts';
import { inDigestOrder } from './order.ts';
import { digestedOutputs } from './outputs.ts';
import { asDigested } from './references.ts';

/**
 * The `plan_digest` of one delete or adopt step, which the user copies into the step's `confirm` under `infra exec`. It
 * does not cover the step's address, `dry_run`, `confirm` or `auth`, so a dry step and the step that confirms it have
 * the same digest. Null for any other step, for a blocked step, and if the resource was not read.
 */
export function ownDigest(run: PlannedStep): string | null {
  const { item, live, change } = run;
  if ((run.kind !== 'delete' && item.reconcile !== 'adopt') || run.observation === null || change === 'blocked')
    return null;
  return digestOf({
    action: item.step.action,
    urn: run.urn,
    change,
    present: run.present,
    id: live?.id ?? null,
    etag: live?.etag ?? null,
    state: live?.state ?? null,
    actual: live?.change.normalized ?? null,
    requests: run.requests.map((request) => request.logical),
    ...digestedAcceptance(run),
  });
}

function digestedAcceptance({ acceptance }: PlannedStep): JsonObject {
  if (acceptance === null) return {};
  const fields = acceptance.fields.map(({ path, actual }) => [path, redactForDigest(actual)]);
  return { accepts: acceptance.of, unmanaged_fields: Object.fromEntries(fields) };
}

export function digestInputOf(
  prepared: Prepared,
  steps: ReadonlyMap<string, StepRun>,
  outputs?: readonly PlannedOutput[],
): DigestInput {
  const { verb, target, stacks, options } = prepared;
  const planned = inDigestOrder([...steps.values()], sectionOf).map((run) =>
    digestEntry(asDigested(run, steps, options), options),
  );
  const skipped = prepared.skipped.map(({ step: { address }, why }) => ({
    address,
    why: `skipped: ${hashedText(reasonPhrase(why))}`,
  }));
  skipped.sort((a, b) => compareText(a.address, b.address));
  const files = options.editedFiles && { files: options.editedFiles };
  const deferred = prepared.playbook.deferred?.map(({ stack }) => stack) ?? [];
  return {
    verb: verb === 'plan' ? 'apply' : verb,
    target,
    stacks,
    steps: [...planned, ...skipped],
    ...digestedOutputs(outputs),
    ...files,
    ...(deferred.length > 0 && { deferred }),
  };
}

function sectionOf({ item }: PlannedStep): string {
  if (!item.isPruned) return 'declared';
  return item.verdict?.kind === 'kept' ? 'kept' : 'pruned';
}

export function digestEntry(run: PlannedStep, options: VerbOptions): DigestEntry {
  const { item, address, held } = run;
  if (held !== null) return { address, why: `held: ${hashedText(reasonPhrase(held))}` };
  const { allowSelfLockout, allowUsedServices, includeFound } = options;
  const [takeOver, movedFrom] = [storedTakeOver(options), formerStacks(run, options)];
  return {
    address,
    action: item.step.action,
    reconcile: item.reconcile,
    held,
    change: run.change,
    record: run.record === 'protect' && onlyRefreshesClaim(run) ? null : run.record,
    stack: item.stack,
    protect: item.step.protect,
    depends_on: firmDependencies(item),
    guard: item.step.guard,
    ...(run.kind === 'ensure' && item.step.until && { until: item.step.until.fingerprint }),
    flags: { allowSelfLockout, takeOver, includeFound, ...(allowUsedServices ? { allowUsedServices } : {}) },
    ...(movedFrom.length > 0 && { moved_from: movedFrom }),
    ...(item.verdict?.kind === 'shared' && item.verdict.offeredTo && { offered_to: item.verdict.offeredTo }),
    ...digestedResource(run),
    ...digestedExpressions(run),
    ...digestedAcceptance(run),
    ...(item.revert && { reverts: redactForDigest(item.revert.fields) }),
    ...(run.deletion === null ? {} : { replaces: digestedDeletion(run.deletion) }),
  };
}

/**
 * The digest's entry for the delete half of a replacement. The new resource may equal the old resource in every field.
 * So the entry names the run that recorded the old resource, which keeps one digest from confirming a second
 * replacement.
 */
function digestedDeletion({ ownership, urn, live, assessment, requests, diagnostics }: PlannedStep): JsonObject {
  const lost = diagnostics.find(({ code, inDigest }) => code === 'GRANTS_LOST' && !inDigest?.isSoft);
  return {
    recorded_by: ownership.entryOf(urn ?? '')?.lastExecutionId ?? null,
    etag: live?.etag ?? null,
    requests: redactForDigest(requests.map((request) => request.logical)),
    lost_grants: lost === undefined ? null : hashedText(lost.inDigest?.phrase ?? phrase('verbatim', detailText(lost))),
    ...digestedParts(assessment),
  };
}

function digestedResource(run: PlannedStep): JsonObject {
  const { item, kind, urn, change, present, desired, live, requests } = run;
  const logical = requests.map((request) => request.logical);
  if (kind === 'read') return { requests: logical };
  // A planner and an applier must get one digest, so it has no value that only one of them can read.
  const actual =
    live === null
      ? null
      : redactForDigest(
          managedFields(
            omit(withCleared(desired, live.change), [...(live.restrictedFields ?? []), ...coveredByParts(run)]),
            live.change.normalized,
            item.declaration.fields,
          ),
        );
  if (change === 'none') return { urn, present, fields: live?.asRecorded ? redactForDigest(live.asRecorded) : actual };
  return {
    urn,
    id: live?.id ?? null,
    present,
    state: live?.state ?? null,
    desired: redactForDigest(change === 'blocked' ? displayObject(withoutExpressions(desired)) : run.declared),
    actual,
    requests: redactForDigest(logical),
    ...(kind === 'delete' || change === 'adopt' ? { etag: live?.etag ?? null } : {}),
    ...digestedParts(run.assessment),
    ...digestedFollowers(run),
  };
}

/** `lost_parts` names the value that an update takes out of these fields, as far as a review depends on it. */
function coveredByParts(run: PlannedStep): readonly string[] {
  return run.change === 'update' && run.assessment.lostParts !== undefined ? emptiedFields(run) : [];
}

/** A probe's port already followed its container's in release 0.8.0, whose digests did not say so. */
const FOLLOWED_WITHOUT_DIGEST = /Probe\.\w+\.port$/;

/** The paths of the derived fields that an update moves along. Their values follow from sources that the entry has. */
function digestedFollowers({ change, live }: PlannedStep): JsonObject {
  const paths = change === 'update' ? (live?.change.followed ?? []).map(({ path }) => path) : [];
  const follows = paths.filter((path) => !FOLLOWED_WITHOUT_DIGEST.test(path));
  return follows.length === 0 ? {} : { follows };
}

function digestedParts({ lostParts }: PlannedStep['assessment']): JsonObject {
  return lostParts === undefined ? {} : { lost_parts: lostParts };
}
