import { dangerNames } from '../../core/changes/dangers.ts';
import { hintText } from '../../core/command-hints.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { AccessReport } from '../../core/documents/access-report.ts';
import type { Authored, Known, SearchCoverage, UnmanagedEntry } from '../../core/documents/authors-and-unmanaged.ts';
import { storedDanger } from '../../core/documents/authors-and-unmanaged.ts';
import type { Inventory, LeftOut, ProviderResource } from '../../core/documents/inventory.ts';
import {
  type DoctorReport,
  type DriftEntry,
  type DriftReport,
  driftGaps,
  type GraphReport,
  type HistoryEntry,
  type HistoryReport,
  type OrphanEntry,
  type OrphansReport,
  type OwnedEntry,
  type OwnedReport,
  orphansGaps,
  type RecoverEntry,
  type RecoverReport,
  type ShowReport,
  type UncoveredGrant,
  type ValidateReport,
} from '../../core/documents/reports.ts';
import type { Printed } from '../../core/documents/schemas/parts.ts';
import type { drifted, grant, orphan, Report, request, unmanaged } from '../../core/documents/schemas/reports.ts';
import { findingWarnings } from '../../core/news/known-findings.ts';
import type { Forgotten, ForgottenWhole } from '../model/verbs/forget.ts';
import type { ImportReport } from '../model/verbs/import.ts';
import type { CopiedLog, VerifyReport } from '../model/verbs/log.ts';
import type { Outputs } from '../model/verbs/output.ts';
import { envelope } from './diagnostic.ts';
import { fieldDetails, notChecked, unmanagedFields } from './plan.ts';
import { priceKeys, priceSumKeys } from './prices.ts';

// The JSON of commands without a plan. Each key is named here, so that no internal field is printed and the order
// stays.

export function driftDocument(report: DriftReport): Report<'drift'> {
  const { target, stack, undeclared } = report;
  const diagnostics = [...report.diagnostics, ...findingWarnings(report)];
  const { in_sync, missing, modified, untracked, not_managed, unchecked, ignored, no_baseline } = report.summary;
  const counts = { in_sync, missing, modified, untracked, not_managed, unchecked, ignored };
  const summary = { ...counts, undeclared: undeclared.length, no_baseline };
  const resources = report.resources.map(driftEntryDocument);
  return {
    ...envelope('drift', { target, stack, resources, summary }, diagnostics),
    undeclared,
    ...(report.grants && { grants: report.grants.map(grantDocument) }),
    ...(report.violations && { violations: report.violations }),
    ...notChecked(driftGaps(report)),
    ...leftOutKeys(report.leftOut ?? []),
    ...(report.stacks && { stacks: report.stacks }),
    ...(report.states && { states: report.states }),
    ...(report.error && { error: report.error }),
    ...priceSumKeys(report.resources),
  };
}

export function driftEntryDocument(entry: DriftEntry): Printed<typeof drifted> {
  const { urn, stack, drift, fields, diff, desired, actual, why, ignored, ignored_fields, purge_time } = entry;
  const marked = <Field extends { readonly path: string }>(field: Field) =>
    entry.knownPaths?.includes(field.path) ? { ...field, known: true as const } : field;
  const details = fieldDetails(entry);
  const run = entry.last_execution_id;
  return {
    urn,
    stack,
    drift,
    fields,
    diff,
    desired,
    actual,
    why,
    ignored,
    ignored_fields,
    purge_time,
    ...details,
    ...(entry.knownPaths && { leaves: details.leaves.map(marked) }),
    unmanaged_fields: unmanagedFields(entry.unmanaged_fields).map(marked),
    ...((drift === 'missing' || drift === 'modified') && run !== undefined && { last_execution_id: run }),
    ...(entry.deployedPaths && { deployed_fields: entry.deployedPaths }),
    ...(entry.open_edits && { open_edits: entry.open_edits }),
    ...(entry.terraform && { terraform: entry.terraform }),
    ...findingKeys(entry),
    ...priceKeys(entry),
  };
}

function findingKeys({ changed_by: authors, known }: Authored & Known): Authored & Known {
  const changed_by = authors?.map(({ who, via, time, method, tool }) => ({ who, via, time, method, tool })) ?? null;
  return { ...(authors !== undefined && { changed_by }), ...(known && { known }) };
}

export function grantDocument(found: UncoveredGrant): Printed<typeof grant> {
  const { resource, role, member, condition, membership, terraform } = found;
  return {
    resource,
    role,
    member,
    condition,
    ...(membership && { group: membership.group }),
    ...(terraform && { terraform }),
    ...findingKeys(found),
  };
}

export function unmanagedDocument(entry: UnmanagedEntry): Printed<typeof unmanaged> {
  const { urn, name, kind, created_at = null, summary = null, labels = {}, dangers = [] } = entry;
  const used_by = entry.used_by?.map(({ urn, stack, address }) => ({ urn, stack, address })) ?? null;
  const ofDangers = dangers.length > 0 && { dangers: dangerNames(dangers), danger_details: dangers.map(storedDanger) };
  return {
    urn,
    name,
    kind,
    created_at,
    summary,
    labels,
    used_by,
    ...ofDangers,
    ...priceKeys(entry),
    ...findingKeys(entry),
  };
}

export function searchedKeys(search: SearchCoverage) {
  const keys = { not_searched: search.notSearched };
  if (!('managed' in search)) return keys;
  return { managed: search.managed, ...leftOutKeys(search.leftOut), ...keys };
}

export function leftOutKeys(leftOut: readonly LeftOut[]) {
  return { left_out: leftOut.map(({ why, what }) => ({ reason: why, count: what.length })) };
}

export function orphansDocument(report: OrphansReport): Report<'orphans'> {
  const { target, stack, diagnostics } = report;
  const orphans = report.orphans.map(orphanDocument);
  const conflicts = report.conflicts.map(({ urn, stacks }) => ({ urn, stacks }));
  const aliases = report.aliases.map(({ resource_id, urns }) => ({ resource_id, urns }));
  const grants = report.grants.map(grantDocument);
  const { unmanaged } = report;
  const searched = unmanaged && {
    unmanaged: unmanaged.resources.map(unmanagedDocument),
    unread_dangers: unmanaged.resources.flatMap(({ name, hasUnreadDangers }) => (hasUnreadDangers ? name : [])),
    ...searchedKeys(unmanaged),
  };
  const keys = { target, stack, orphans, conflicts, aliases, grants, ...searched };
  return {
    ...envelope('orphans', keys, diagnostics),
    ...notChecked(orphansGaps(report)),
    ...(report.states && { states: report.states }),
    ...(report.stacks && { stacks: report.stacks }),
    ...priceSumKeys([...report.orphans, ...(unmanaged?.resources ?? [])]),
  };
}

export function orphanDocument(entry: OrphanEntry): Printed<typeof orphan> {
  const { urn, stack, resource_type, last_desired, last_execution_id, since } = entry;
  return {
    urn,
    stack,
    resource_type,
    last_desired,
    last_execution_id,
    since,
    protected: entry.protected,
    ...findingKeys(entry),
    ...priceKeys(entry),
  };
}

export function ownedDocument({ target, stack, at, owned, tombstoned, diagnostics }: OwnedReport): Report<'log owned'> {
  return envelope('log owned', { target, stack, at, owned: owned.map(ownedEntryDocument), tombstoned }, diagnostics);
}

function ownedEntryDocument(entry: OwnedEntry): OwnedEntry {
  const { urn, stack, resource_type, ...rest } = orphanDocument(entry);
  const { provider, resource_id, step, stacks } = entry;
  return { urn, stack, resource_type, provider, resource_id, ...rest, step, stacks };
}

export function validateDocument({
  playbooks,
  stacks,
  steps,
  unchecked,
  diagnostics,
}: ValidateReport): Report<'validate'> {
  return envelope('validate', { valid: true, playbooks, stacks, steps, unchecked }, diagnostics);
}

export function showDocument({ target, stack, resources, diagnostics }: ShowReport): Report<'show'> {
  return envelope('show', { target, stack, resources }, diagnostics);
}

export function historyDocument({ stack, since, until, runs, diagnostics }: HistoryReport): Report<'history'> {
  return envelope('history', { stack, since, until, runs }, diagnostics);
}

export function verifyDocument({
  ok,
  rows,
  unsealed,
  firstBad,
  head,
  headFound,
  diagnostics,
}: VerifyReport): Report<'log verify'> {
  const first_bad = firstBad && { line: firstBad.line, sequence: firstBad.sequence, why: firstBad.why };
  return envelope('log verify', { ok, rows, unsealed, first_bad, head, head_found: headFound }, diagnostics);
}

export function rowsDocument(entries: readonly HistoryEntry[], diagnostics: readonly Diagnostic[]): Report<'log show'> {
  return envelope('log show', { rows: entries.map(({ json }) => json) }, diagnostics);
}

export function copiedDocument({ from, to, rows, copied, head, diagnostics }: CopiedLog): Report<'log copy'> {
  return envelope('log copy', { from, to, rows, copied, head }, diagnostics);
}

/** The schema of `why` has `urn` and `history` in every document, also in a member's. */
export function whyDocument(
  report: AccessReport | { subject: string; entries: readonly HistoryEntry[]; diagnostics: readonly Diagnostic[] },
): Report<'why'> {
  if ('subject' in report) {
    const { subject: urn, entries } = report;
    const commits = new Map(entries.flatMap(({ commit }) => (commit ? [[commit.execution_id, commit]] : [])));
    const history = entries.map(({ json }) => json);
    return envelope(
      'why',
      { urn, history, ...(commits.size > 0 && { commits: [...commits.values()] }) },
      report.diagnostics,
    );
  }
  const { member, target, roles, memberships, searched, unsearchedGroups: unsearched_groups, diagnostics } = report;
  const body = { urn: member, history: [], member, target, roles, memberships, searched, unsearched_groups };
  return envelope('why', { ...body, ...notChecked(report.gaps) }, diagnostics);
}

/** `provider_fact` is null in a preview. */
export function forgetStackDocument(
  { target, digest, stack, urns, facts, head }: ForgottenWhole,
  notices: readonly Diagnostic[],
): Report<'forget'> {
  const outcome = { forgotten: facts.length > 0, provider_fact: null, provider_facts: facts, head };
  return envelope('forget', { target, digest, urn: null, urns, stack, ...outcome }, notices);
}

export function forgetDocument(
  { target, digest, owned, fact, head }: Forgotten,
  notices: readonly Diagnostic[],
): Report<'forget'> {
  const resource = {
    urn: owned.urn,
    stack: owned.stack,
    resource_type: owned.resourceType,
    resource_id: owned.resourceId,
    last_desired: owned.lastDesired,
    last_execution_id: owned.lastExecutionId,
  };
  const outcome = { forgotten: fact !== null, provider_fact: fact, head };
  return envelope('forget', { target, digest, ...resource, ...outcome }, notices);
}

export function recoverDocument({ target, head, diagnostics, ...report }: RecoverReport): Report<'recover'> {
  const resolved = report.resolved.map(requestDocument);
  const unresolved = report.unresolved.map(requestDocument);
  const rolled_back = report.rolled_back.map(requestDocument);
  const abandoned = report.abandoned.map(requestDocument);
  return envelope('recover', { target, resolved, unresolved, rolled_back, abandoned, head }, diagnostics);
}

function requestDocument({
  urn,
  address,
  operation_id,
  verdict,
  resource_id,
  hint,
}: RecoverEntry): Printed<typeof request> {
  return { urn, address, operation_id, verdict, resource_id, hint: hint && hintText(hint) };
}

export function inventoryDocument(
  { resources, notSearched = [] }: Inventory,
  diagnostics: readonly Diagnostic[],
): Report<'inventory'> {
  const keys = { resources: resources.map(resourceDocument), ...searchedKeys({ notSearched }) };
  return envelope('inventory', keys, diagnostics);
}

function resourceDocument(resource: ProviderResource): ProviderResource {
  const { provider_id, scope_id, kind, id, name, status, zone_id, labels, public_addresses } = resource;
  return { provider_id, scope_id, kind, id, name, status, zone_id, labels, public_addresses };
}

export function doctorDocument(report: DoctorReport): Report<'doctor'> {
  const checks = report.checks.map(({ name, status, detail }) => ({ name, status, detail: hintText(detail) }));
  return envelope('doctor', { checks }, report.diagnostics);
}

export function graphDocument({ playbooks, steps, stacks, diagnostics }: GraphReport): Report<'graph'> {
  const documents = steps.map(({ address, step, action, provider, urn, stack, depends_on, after, source }) => {
    const { file, line, column } = source;
    return { address, step, action, provider, urn, stack, depends_on, after, source: { file, line, column } };
  });
  return envelope(
    'graph',
    { playbooks: playbooks.map((path) => ({ path })), steps: documents, ...(stacks && { stacks }) },
    diagnostics,
  );
}

export function outputDocument({ outputs, diagnostics }: Outputs): Report<'output'> {
  return envelope('output', { outputs }, diagnostics);
}

export function importDocument(report: ImportReport): Report<'import'> {
  const { provider, scope, text: playbook, steps, warnings } = report;
  const left_out = report.leftOut.map(({ why, what }) => ({ why, what }));
  return envelope('import', { provider, scope, playbook, steps, left_out, ...originKeys(report) }, warnings);
}

function originKeys({ terraform, notSearched = [] }: ImportReport) {
  if (terraform === undefined) return searchedKeys({ notSearched });
  const { resources, held, partial, removed, unmanaged, plan } = terraform;
  const { partial: _partial, ...others } = resources;
  const standings = partial.length === 0 ? { resources: others, held } : { resources, held, partial };
  if (plan === null) return { ...standings, removed, unmanaged };
  const { steps, differing, gaps } = plan;
  const counts = { steps, as_declared: steps - differing.length, differing };
  return { ...standings, removed, unmanaged, plan: counts, ...notChecked(gaps) };
}
