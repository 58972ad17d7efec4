import { distinctHints, joinHints } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { FORMAT_VERSION } from '../core/documents/enums.ts';
import { hasPendingWrite, type Plan, type PlannedBatch, type PlanVerb, summarize } from '../core/documents/plan.ts';
import type { LeftoversRow } from '../core/log/stack-rows.ts';
import { outputsReadBy, uncheckedIn } from '../core/steps/needed-outputs.ts';
import type { Output } from '../core/steps/step.ts';
import { isOfNoetl, playbooksIn } from '../core/steps/step.ts';
import { digestOf, referencesIn } from '../core/values/value.ts';
import { placeNames } from '../ownership/place-names.ts';
import type { PlanContext } from './context.ts';
import { dropWarningsForLiveValues } from './decide/live-value-warnings.ts';
import { wayToRead } from './decide/read-resource.ts';
import { leftoversRows } from './declared/leftovers.ts';
import { digestInputOf } from './digest/digest-input.ts';
import type { PlanResult } from './engine-ports.ts';
import { orderOf } from './graph/edges.ts';
import type { PlanDraft } from './plan-draft.ts';
import { showOutputs } from './prepare/outputs.ts';
import type { Prepared } from './prepare/prepare.ts';
import { outputsInLog, type PlannedOutput, planOutputs, showOutputChange } from './published-outputs.ts';
import { shownDiagnostics, showSkipped } from './show-step.ts';
import type { StepRun } from './step-run.ts';

/** A plan, together with the planned steps and the read sessions that `apply` needs to carry it out. */
export interface PlanRun extends PlanResult, Pick<PlanContext, 'sessionOf'> {
  /** The planned steps by address. Each step comes after its dependencies. */
  readonly steps: ReadonlyMap<string, StepRun>;
  /** The URNs of the grants that an authoritative step would remove, but that `--exclude` leaves out of the plan. */
  readonly excluded: readonly string[];
  /** The changes of published outputs. Undefined if no stack of the plan publishes any. */
  readonly outputs: readonly PlannedOutput[] | undefined;
  /** The rows that the apply writes before its first request. */
  readonly leftovers: readonly LeftoversRow[];
}

/**
 * Makes the plan and its digest from a draft that has been through all the passes. It changes no step. Throws
 * DiagnosticError (CYCLE) if the steps can't all run.
 */
export function finishPlan(draft: PlanDraft, verb: PlanVerb): PlanRun {
  const { context, runs, shown, authorities, excluded } = draft;
  const { ports, prepared, sessionOf } = context;
  const { replay } = ports;
  const { target, stacks, playbook, skipped } = prepared;
  const byAddress = new Map(runs.map((run) => [run.address, run]));
  const published = planOutputs(context, byAddress);
  const hasDigest = !runs.some(isUndecided) && (verb === 'destroy' || uncheckedIn(playbook) === 0);
  // `plan` stores no plan that lacks a digest, so it can skip this work. The commands that write need the entries even
  // then, to compare them with the reviewed plan.
  const digestInput = digestInputOf(prepared, hasDigest || verb !== 'plan' ? byAddress : new Map(), published);
  const order = orderOf(runs.map(({ item }) => item));
  const inOrder = draft.isReordered ? order.flatMap((address) => byAddress.get(address) ?? []) : runs;
  const steps = [
    ...inOrder.flatMap((run) => {
      const step = shown.get(run);
      // A pass may warn of a step that has been shown.
      return step ? { ...step, diagnostics: shownDiagnostics(run, ports.fileReaders) } : [];
    }),
    ...skipped.map(({ step, why }) => showSkipped(step, why, ports.catalogues)),
  ];
  const { outputs, known, unknowns, warnings } = showOutputs(prepared, byAddress);
  const outputsRead = outputsReadBy(playbook);
  const plan: Plan = {
    format_version: FORMAT_VERSION,
    command: verb,
    mode: modeOf(runs),
    target,
    digest: hasDigest ? digestOf(digestInput) : null,
    stack: stacks.length === 1 ? (stacks[0] ?? null) : null,
    stacks,
    playbook: { path: playbook.path, name: playbook.name, sha256: playbook.sha256 },
    playbooks: playbooksIn(playbook).map(({ path, name, sha256 }) => ({ path, name, sha256 })),
    summary: summarize(steps),
    steps,
    undeclared: draft.undeclared?.entries ?? context.undeclared ?? [],
    batches: batchesOf(runs),
    outputs,
    unchanged_outputs: unchangedOutputs(known, byAddress),
    place_names: placeNames(
      context.ownership.model.owned.values(),
      runs.map(({ provider }) => provider),
    ),
    ...(unknowns.length > 0 && { unknown_outputs: unknowns }),
    ...(published && { output_changes: published.map(showOutputChange) }),
    ...(outputsRead.length > 0 && { outputs_read: outputsRead }),
    ...(authorities && { kept: authorities.kept }),
    ...(playbook.selectedStacks && { deferred: playbook.deferred ?? [] }),
    ...(replay && { replay, mode: 'offline', target: replay.target, digest: null }),
    diagnostics: [
      ...dropWarningsForLiveValues(prepared.diagnostics, byAddress),
      ...draft.diagnostics,
      ...warnings,
      ...outputsInLog(published),
      ...missingCredentials(prepared, runs),
      ...undecidedNote(runs),
      ...rollbackNotes(prepared, runs),
    ],
  };
  const leftovers = leftoversRows(context, draft.undeclared?.all ?? [], runs);
  return { plan, digestInput, sessionOf, steps: byAddress, excluded, outputs: published, leftovers };
}

/**
 * A key that is equal for steps whose writes can go into one request, such as grants in one IAM policy: they have the
 * same `batchKey`, auth and endpoint. For a step without a `batchKey`, it is the step's address.
 */
export function batchOf({ item: { declaration, step } }: StepRun): string {
  if (declaration.batchKey === null) return step.address;
  return JSON.stringify([declaration.batchKey, step.auth, step.endpoint]);
}

/**
 * Lists the requests that carry the writes of several steps, such as one IAM policy update for many grants, each with
 * the addresses of its steps.
 */
function batchesOf(runs: readonly StepRun[]): readonly PlannedBatch[] {
  const limitOf = ({ item, write }: StepRun) => item.catalogue.batchLimit(item.declaration, write);
  const batches: PlannedBatch[] = [];
  for (const group of Map.groupBy(runs.filter(hasPendingWrite), (run) => `${limitOf(run)} ${batchOf(run)}`).values()) {
    const [first] = group;
    if (first === undefined) continue;
    const limit = limitOf(first);
    for (let start = 0; start < group.length; start += limit) {
      const addresses = group.slice(start, start + limit).map(({ address }) => address);
      if (addresses.length > 1) batches.push({ request: first.item.declaration.batchKey ?? '', addresses });
    }
  }
  return batches;
}

function modeOf(runs: readonly StepRun[]): Plan['mode'] {
  const live = runs.filter(({ provider }) => provider !== null).length;
  if (live === 0) return 'offline';
  return live === runs.length ? 'live' : 'mixed';
}

/**
 * Whether the step is not held and its change is `unknown`, because its resource could not be read, as in an offline
 * plan. A blocked step does not count. A plan with an undecided step has no digest.
 */
export function isUndecided({ change, held }: StepRun): boolean {
  return change === 'unknown' && held === null;
}

/**
 * Without this error, a script would take the offline plan for a live one. The steps' own diagnostics have the cause.
 * NoETL plans without credentials, so its playbooks may too.
 */
function missingCredentials({ playbook }: Prepared, runs: readonly StepRun[]): readonly Diagnostic[] {
  const { length } = runs.filter(({ lacksCredential, item }) => lacksCredential && !isOfNoetl([playbook], item));
  if (length === 0) return [];
  const steps = length === 1 ? '1 step that may write lacks its' : `${length} steps that may write lack their`;
  const hint = 'Provide it, or plan with --offline.';
  return [diagnostic('AUTHENTICATION', `${steps} credential.`, { hint, retryable: false })];
}

function undecidedNote(runs: readonly StepRun[]): readonly Diagnostic[] {
  const undecided = runs.filter(isUndecided);
  if (undecided.length === 0) return [];
  const found = undecided
    .filter(({ diagnostics }) => diagnostics.length > 0)
    .map((run) => wayToRead(run.diagnostics[0] ?? null));
  const ways = found.length === 0 ? [wayToRead(null)] : distinctHints(found);
  const detail = `${undecided.length} step${undecided.length === 1 ? ' was' : 's were'} planned without reading the cloud, so this plan has no digest and can't be applied.`;
  return [diagnostic('UNDECIDED', detail, { hint: joinHints([...ways, 'Then plan again.'], ' ') })];
}

/**
 * One note for each stack whose new resources a failed apply would delete again, so that the reviewer knows of the
 * rollback beforehand. Only creates through a provider that can roll back (`recovery`) count. Empty under
 * `--no-rollback`.
 */
function rollbackNotes({ options }: Prepared, runs: readonly StepRun[]): readonly Diagnostic[] {
  if (!options.rollback) return [];
  const creates = runs.filter((run) => run.provider?.recovery && run.change === 'create' && run.held === null);
  return [...new Set(creates.map(({ stack }) => stack))].sort().map((stack) => {
    const detail = `If a write of stack ${stack} fails, the resources that the run created in it are deleted again, newest first.`;
    return diagnostic('ROLLBACK_ON_FAILURE', detail, { hint: '--no-rollback keeps them' });
  });
}

/**
 * The `known` outputs that read only resources which stay. An update leaves a result known only if it can't change it.
 * An output that reads no step is new in each run that creates something. `withEditedOutputs` finds the edited ones.
 */
function unchangedOutputs(known: readonly Output[], runs: ReadonlyMap<string, StepRun>): readonly string[] {
  const stays = (run?: StepRun) => run?.kind === 'ensure' && ['none', 'update', 'blocked'].includes(run.change);
  const declaring = [...runs.values()].filter(({ kind }) => kind === 'ensure');
  const isBuilt = declaring.length > 0 && declaring.every(stays);
  const isUnchanged = ({ value }: Output) => {
    const references = referencesIn(value);
    return references.length === 0 ? isBuilt : references.every(({ address }) => stays(runs.get(address)));
  };
  return known.filter(isUnchanged).map(({ name }) => name);
}
