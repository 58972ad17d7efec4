import { driftVerdict, managedFields, withCleared } from '../core/changes/diff.ts';
import { diagnostic } from '../core/diagnostics.ts';
import { type DigestEntry, type DigestInput, hasPendingWrite, type PlanStep } from '../core/documents/plan.ts';
import { compareText } from '../core/graph.ts';
import { redact, redactForDigest } from '../core/secrets/redaction.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import { reasonText, type Skip } from '../core/steps/hold.ts';
import type { Step } from '../core/steps/step.ts';
import {
  digestOf,
  displayObject,
  isJsonObject,
  isKnown,
  isUnknown,
  type JsonObject,
  type Reference,
  resolveValue,
  type Value,
  type ValueObject,
} from '../core/values/value.ts';
import { type DangerContext, stepDangers } from './dangers/step-dangers.ts';
import { requestsOf } from './decide/observe.ts';
import type { VerbOptions } from './ports.ts';
import type { Prepared } from './prepare/prepare.ts';
import { followPath, resolveReferences } from './prepare/references.ts';
import { StepRun } from './step-run.ts';
import { digestedDependencies, inDigestOrder } from './undigested.ts';

// Two views of a StepRun: the step as a plan prints it, and as it enters a digest.

export function showStep(run: StepRun): PlanStep {
  const { item, desired, urn, live, observation } = run;
  const { step } = item;
  const recorded = run.kind === 'read' ? null : run.recorded;
  const isReport = item.reconcile === 'report' && observation !== null;
  const change = run.kind === 'ensure' ? live?.change : undefined;
  // No spread here: with this many keys V8 would build a dictionary, which slows large plans.
  const shown: { -readonly [Key in keyof PlanStep]: PlanStep[Key] } = {
    address: step.address,
    step: step.name,
    action: step.action,
    provider: step.provider,
    source: step.source,
    desc: step.desc,
    words: item.spec.words,
    backend: item.catalogue.backend,
    urn,
    stack: item.stack,
    reconcile: item.reconcile,
    change: run.change,
    present: run.present,
    record: run.record,
    depends_on: item.dependsOn,
    input: item.spec.generic ? displayObject(step.input) : (redact(displayObject(step.input)) as JsonObject),
    desired: run.kind === 'read' ? null : displayObject(desired),
    actual: live?.actual ?? null,
    recorded,
    diff: run.diff,
    leaves: change?.leaves,
    // Dropped fields go with the old resource.
    dropped: run.deletion === null ? change?.dropped : undefined,
    spellings: change?.memory.spellings,
    unknown: Object.keys(desired).filter((field) => !isKnown(desired[field] ?? null)),
    would_call: [...(run.deletion?.requests ?? []), ...run.requests].map((request) => request.call),
    converge: item.spec.converge,
    plan_digest: ownDigest(run),
    held: run.held && reasonText(run.held),
    hold: run.held,
    drift: isReport ? driftVerdict(recorded, observation, item.declaration.fields) : null,
    preflight: null,
    diagnostics: run.diagnostics,
    resource_id: live?.id ?? null,
    state: live?.state ?? null,
    kind: item.spec.resourceType,
    dangers: [],
  };
  shown.dangers = stepDangers(shown, dangerContextOf(run));
  return shown;
}

function dangerContextOf({ item: { catalogue, spec }, live, dependencies, kind, change }: StepRun): DangerContext {
  const traits = kind === 'delete' || change === 'replace' ? catalogue.traitsOf(spec.resourceType) : null;
  return {
    catalogue,
    change: live?.change ?? null,
    hasData: traits !== null && (traits.holdsData || traits.losesData || traits.takesContents),
    followsReplacement: dependencies.some((other) => other.change === 'replace'),
  };
}

export function showSkipped(step: Step, why: Skip, catalogues: Catalogues): PlanStep {
  const { address, source } = step;
  return {
    address,
    step: step.name,
    action: step.action,
    provider: step.provider,
    source,
    desc: step.desc,
    backend: catalogues.get(step.provider)?.backend ?? 'rest',
    urn: null,
    stack: null,
    reconcile: null,
    change: 'skipped',
    present: 'unknown',
    record: null,
    depends_on: [],
    input: {},
    desired: null,
    actual: null,
    recorded: null,
    diff: {},
    unknown: [],
    would_call: [],
    converge: '',
    plan_digest: null,
    held: null,
    hold: why.reason === 'held' ? why.hold : null,
    drift: null,
    preflight: null,
    diagnostics: [diagnostic('STEP_SKIPPED', reasonText(why), { address, source })],
    resource_id: null,
    state: null,
    kind: catalogues.get(step.provider)?.findAction(step.action, null)?.resourceType ?? null,
    dangers: [],
  };
}

/**
 * The `plan_digest` of a delete or an adoption, which the step's `confirm` repeats under `infra exec`. It leaves out
 * address, dry_run, confirm and auth, so that a dry step and the step that confirms it have the same one.
 */
export function ownDigest(run: StepRun): string | null {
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
  });
}

export function digestInputOf(prepared: Prepared, steps: ReadonlyMap<string, StepRun>): DigestInput {
  const { verb, target, stacks, options } = prepared;
  const planned = inDigestOrder([...steps.values()], sectionOf).map((run) =>
    digestEntry(asDigested(run, steps, options), options),
  );
  const skipped = prepared.skipped.map(({ step: { address }, why }) => ({
    address,
    why: `skipped: ${reasonText(why)}`,
  }));
  skipped.sort((a, b) => compareText(a.address, b.address));
  return { verb: verb === 'plan' ? 'apply' : verb, target, stacks, steps: [...planned, ...skipped] };
}

function sectionOf({ item }: StepRun): string {
  if (!item.isPruned) return 'declared';
  return item.verdict?.kind === 'kept' ? 'kept' : 'pruned';
}

/** Stored digests must stay valid across versions, so a new flag or key may enter only where it is set. */
export function digestEntry(run: StepRun, options: VerbOptions): DigestEntry {
  const { item, address, held } = run;
  if (held !== null) return { address, why: `held: ${reasonText(held)}` };
  const { allowSelfLockout, allowUsedServices, takeOver, includeFound } = options;
  return {
    address,
    action: item.step.action,
    reconcile: item.reconcile,
    held,
    change: run.change,
    record: run.record,
    stack: item.stack,
    protect: item.step.protect,
    depends_on: digestedDependencies(item),
    guard: item.step.guard,
    flags: { allowSelfLockout, takeOver, includeFound, ...(allowUsedServices ? { allowUsedServices } : {}) },
    ...digestedResource(run),
    ...(run.deletion === null ? {} : { replaces: digestedDeletion(run.deletion) }),
  };
}

/** The new resource may equal the old one in every field. The run that recorded it gives each replacement its own digest. */
function digestedDeletion({ ownership, urn, live, requests, diagnostics }: StepRun): JsonObject {
  return {
    recorded_by: ownership.entryOf(urn ?? '')?.lastExecutionId ?? null,
    etag: live?.etag ?? null,
    requests: redactForDigest(requests.map((request) => request.logical)),
    lost_grants: diagnostics.find(({ code }) => code === 'GRANTS_LOST')?.detail ?? null,
  };
}

function digestedResource({ item, kind, urn, change, present, desired, live, requests }: StepRun): JsonObject {
  const logical = requests.map((request) => request.logical);
  if (kind === 'read') return { requests: logical };
  const actual =
    live === null
      ? null
      : redactForDigest(
          managedFields(withCleared(desired, live.change), live.change.normalized, item.declaration.fields),
        );
  if (change === 'none') return { urn, present, fields: live?.asRecorded ? redactForDigest(live.asRecorded) : actual };
  return {
    urn,
    id: live?.id ?? null,
    present,
    state: live?.state ?? null,
    desired: redactForDigest(displayObject(desired)),
    actual,
    requests: redactForDigest(logical),
    ...(kind === 'delete' || change === 'adopt' ? { etag: live?.etag ?? null } : {}),
  };
}

/**
 * A value that is known beforehand from a step still to be written enters the digest as its reference, as in 0.1.0.
 * The value is confirmed all the same: it is in the entry of the step that declares it.
 * `wasPending` selects the references that an earlier plan kept, to compare with that plan.
 */
export function asDigested(
  run: StepRun,
  steps: ReadonlyMap<string, StepRun>,
  options: VerbOptions,
  wasPending: (ref: Reference) => boolean = () => false,
): StepRun {
  const { step, catalogue, declaration } = run.item;
  // The references of a blocked step may not resolve.
  if (step.digestedFields === undefined || (run.change === 'blocked' && !isKnown(step.input))) return run;
  const resultOf = (address: string) => steps.get(address)?.result;
  const lookup = (ref: Reference) =>
    wasPending(ref) ? undefined : followPath(resultOf(ref.address)?.data ?? null, ref.path);
  const isPending = (ref: Reference) =>
    wasPending(ref) || hasPendingWrite(steps.get(ref.address) ?? { change: 'none', held: null });
  const restore = (value: Value, written: Value = null): Value => {
    if (isUnknown(written)) return written.parts !== null && written.refs.every(isPending) ? written : value;
    if (Array.isArray(value) && Array.isArray(written))
      return value.map((item, index) => restore(item, written[index]));
    if (isUnknown(value) || !isJsonObject(value) || !isJsonObject(written)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, restore(item, written[key])]));
  };
  const isNew = run.live === null || run.change === 'replace';
  const changing = Object.entries(step.digestedFields).filter(([field]) => isNew || field in run.diff);
  const written = resolveValue(Object.fromEntries(changing), lookup, () => undefined);
  const restored = (value: Value) => restore(value, written) as ValueObject;
  const copy = Object.assign(new StepRun(run.item, run.ownership), run);
  copy.desired =
    catalogue.defer?.(declaration, run.desired, restored(resolveReferences(step, step.input, resultOf))) ??
    restored(run.desired);
  copy.requests = requestsOf(copy, options);
  return copy;
}
