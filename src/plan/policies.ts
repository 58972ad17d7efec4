// Checks a step against the user's policies. Each step is checked when it is planned, and again just before its write.

import type { Change } from '../core/changes/change.ts';
import { dangerNames, dangersBetween } from '../core/changes/dangers.ts';
import { type Diagnostic, detailText, problemKey } from '../core/diagnostics.ts';
import { distinctBy } from '../core/distinct.ts';
import { type ChangeKind, goesWithContainer, hasPendingWrite, type PlanStep } from '../core/documents/plan.ts';
import {
  findingDiagnostic,
  isPolicyError,
  type Method,
  type Policies,
  type PolicyFinding,
  type PolicySubject,
} from '../core/policies/findings.ts';
import { mapLeaves } from '../core/value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../core/values/redaction-marks.ts';
import { displayObject, isKnown, type Json, type JsonObject, objectOf, pick } from '../core/values/value.ts';
import { emptiedFields, withoutRestoredAccess } from './intents/swaps.ts';
import { liftsProtection, showStep } from './show-step.ts';
import type { StepRun } from './step-run.ts';

const METHODS: Readonly<Record<ChangeKind, readonly Method[]>> = {
  create: ['CREATE'],
  update: ['UPDATE'],
  move: ['UPDATE'],
  undelete: ['CREATE', 'UPDATE'],
  replace: ['CREATE'],
  delete: ['DELETE'],
  unknown: ['CREATE', 'UPDATE'],
  adopt: ['CREATE', 'UPDATE'],
  none: [],
  read: [],
  blocked: [],
  skipped: [],
};

/**
 * Checks a planned step against the user's `policies`, and returns the findings as diagnostics. A read step, an
 * unchanged step and a blocked step have none. For a held step or an adoption, errors become warnings. A lifted
 * protection is the exception to both. Unlike `judgeStep` it is asynchronous, because a plan judges many steps in a row
 * with no request in between, and must still notice Ctrl-C.
 */
export async function judgePlanned(policies: Policies, run: StepRun): Promise<readonly Diagnostic[]> {
  const findings: PolicyFinding[] = [];
  for (const subject of subjectsOf(run)) findings.push(...(await policies.judgeInTurns(subject)));
  return distinct([...asDiagnostics(findings, run, run.held !== null), ...judgeLiftedProtection(policies, run)]);
}

/**
 * Judges a `protect: false` that the step records without a write. Only the policies on dangers see it, so that the
 * resource's older violations block nothing.
 */
export function judgeLiftedProtection(policies: Policies | undefined, run: StepRun): readonly Diagnostic[] {
  if (policies === undefined || hasPendingWrite(run) || !liftsProtection(run)) return [];
  const change = run.change === 'adopt' ? 'adopt' : 'update';
  const lifting = { change, methods: METHODS.update, isOnlyDanger: true, dangers: () => ['protection-off'] };
  return policies.judge({ ...subjectOf(run), ...lifting, openingSecret: () => undefined }).map(findingDiagnostic);
}

export function judgeStep(policies: Policies | undefined, run: StepRun, isHeld: boolean): readonly Diagnostic[] {
  if (policies === undefined) return [];
  const findings = subjectsOf(run).flatMap((subject) => policies.judge(subject));
  return asDiagnostics(findings, run, isHeld);
}

/**
 * Turns policy findings into diagnostics. Errors become warnings if the step writes nothing to the cloud, because it is
 * held or only adopts.
 */
function asDiagnostics(findings: readonly PolicyFinding[], run: StepRun, isHeld: boolean): readonly Diagnostic[] {
  const found = distinct(findings.map(findingDiagnostic));
  if (!isHeld && run.change !== 'adopt') return found;
  return found.map((one) => (isPolicyError(one) ? { ...one, severity: 'warning' } : one));
}

/**
 * Checks the policies again just before the step's write, when all its values are known. Returns the errors that forbid
 * the write, and adds any new warnings to the step.
 */
export function forbiddenWrite(policies: Policies | undefined, run: StepRun): readonly Diagnostic[] {
  // Skip the delete half of a replacement: the replaced step was judged for both the delete and the create.
  if (run.item.declaration.replacedBy !== undefined) return [];
  const found = judgeStep(policies, run, false);
  const isNew = (one: Diagnostic) => !run.diagnostics.some((known) => problemKey(known) === problemKey(one));
  for (const one of found) if (one.severity === 'warning' && isNew(one)) run.note(one);
  return found.filter(isPolicyError).map((one) => run.locate(one));
}

/** The planned step for the apply's report, with the warnings that `forbiddenWrite` has added since. */
export function withPolicyWarnings(shown: PlanStep, { diagnostics }: StepRun): PlanStep {
  const isNew = (one: Diagnostic) => !shown.diagnostics.some((known) => problemKey(known) === problemKey(one));
  const late = diagnostics.filter((one) => one.code.startsWith('POLICY_') && isNew(one));
  return late.length === 0 ? shown : { ...shown, diagnostics: [...shown.diagnostics, ...late] };
}

/**
 * The policy error, if any, that forbids a rollback to delete a resource that a failed or interrupted run has created.
 */
export function forbiddenRollback(
  policies: Policies | undefined,
  created: Omit<PolicySubject, 'change' | 'methods' | 'isUnread' | 'dangers'>,
  losesData: boolean,
): Diagnostic | undefined {
  const dangers = () => [losesData ? 'data-loss' : 'deletion'];
  const subject = { ...created, change: 'delete', methods: METHODS.delete, isUnread: false, dangers };
  return policies?.judge(subject).map(findingDiagnostic).find(isPolicyError);
}

function subjectsOf(run: StepRun): readonly PolicySubject[] {
  if (run.kind === 'read') return [];
  if (run.kind === 'delete') return subjectsOfDelete(run);
  if (METHODS[run.change].length === 0) return [];
  const subject = subjectOf(run);
  if (run.deletion === null) return [subject];
  return [{ ...subject, methods: METHODS.delete }, subject];
}

function subjectsOfDelete(run: StepRun): readonly PolicySubject[] {
  const { change, item, present, observation } = run;
  if (item.verdict?.kind === 'kept' || item.verdict?.kind === 'unowned') return [];
  const isOffline = run.provider === null && item.verdict === null && observation === null;
  const isDeleted =
    change === 'delete' ||
    isOffline ||
    goesWithContainer({ change, present, record: run.record, reconcile: item.reconcile });
  if (!isDeleted) return [];
  // If the resource was not read, the policy sees its last applied values. The contents of a deleted container are not
  // read either, but their values count as complete.
  const desired = run.live === null ? { ...objectOf(run.recorded), ...run.desired } : run.desired;
  return [{ ...subjectOf(run), desired, change: 'delete', methods: METHODS.delete, isUnread: isOffline }];
}

function subjectOf(run: StepRun): PolicySubject {
  const { item, desired, live, address, stack, change } = run;
  const { declaration, catalogue, spec } = item;
  // Creating a grant updates the IAM policy of its resource. So rules for both CREATE and UPDATE apply to it.
  const methods = spec.isGrant === true && change === 'create' ? METHODS.unknown : METHODS[change];
  const urn = run.urn ?? address;
  const dangers = () => {
    // If a value was unknown when the resource was read, the diff had only a placeholder for it. So compute the dangers
    // again with the values known now.
    const isLate = live !== null && run.kind === 'ensure' && !isKnown(declaration.desired);
    const late = isLate
      ? dangersBetween(catalogue, spec.resourceType, [liveSide(run, live.change), displayObject(desired)])
      : [];
    return dangerNames([...showStep(run).dangers, ...withoutRestoredAccess(run, late)]);
  };
  const resource = { declaration, desired, live, address, stack, urn };
  const isUnread = change === 'unknown';
  return { ...resource, change, methods, isUnread, dangers, openingSecret: () => openingSecretOf(run) };
}

/** A step may declare only one of the fields that a swap empties, but its dangers depend on all of them. */
function liveSide(run: StepRun, { before, normalized }: Change): JsonObject {
  const fields = emptiedFields(run);
  return { ...pick(before, fields), ...normalized };
}

/** The values with which a range of addresses or a switch lets the public in. */
const OPEN_VALUES = ['0.0.0.0/0', true];

/**
 * The path of a new secret whose value could open the resource to the public. Dangers are found without reading
 * secrets, so this tries open values in the place of each.
 */
function openingSecretOf({ item: { catalogue, spec }, kind, desired, live, change }: StepRun): string | undefined {
  const fields = displayObject(desired);
  if (kind !== 'ensure' || !holdsHidden(fields)) return undefined;
  const isNewIn = (field: string | undefined) =>
    live === null ||
    change === 'replace' ||
    live.change.leaves.some((leaf) => leaf.field === field && holdsHidden(leaf.desired));
  const openPathsWith = (value: Json) => {
    const tried = mapLeaves(fields, (leaf, [field]) => (isHidden(leaf) && isNewIn(field) ? value : leaf));
    const dangers = catalogue.dangersOf(spec.resourceType, {}, objectOf(tried));
    return dangers.flatMap((danger) => (danger.kind === 'public-access' ? (danger.path ?? []) : []));
  };
  const openAnyway = openPathsWith(REDACTED);
  return OPEN_VALUES.flatMap(openPathsWith).find((path) => !openAnyway.includes(path));
}

function distinct(found: readonly Diagnostic[]): readonly Diagnostic[] {
  if (found.length < 2 || new Set(found.map(detailText)).size === found.length) return found;
  return distinctBy(found, problemKey);
}
