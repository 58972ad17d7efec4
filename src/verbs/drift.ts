import { infra, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import type { DriftReport } from '../core/documents/reports.ts';
import { isAuthoritative } from '../core/steps/authoritative-grants.ts';
import { contestedWarning } from '../ownership/claims.ts';
import { readSessions } from '../ownership/cloud-readers.ts';
import { unansweredClaims, withUnanswered } from '../plan/declared/claims-without-playbook.ts';
import { stacksOfPlaybooks } from '../plan/declared/in-playbook.ts';
import { prunesWithoutFlag } from '../plan/declared/leftovers.ts';
import { findUndeclared, withNewStacks } from '../plan/declared/undeclared-resources.ts';
import { logGapIn } from '../plan/deletion/incomplete-log.ts';
import { earlierRequest } from '../plan/intents/messages.ts';
import { checkSubjects } from './drift/check.ts';
import { reviewManaged } from './drift/managed-by-other-resource.ts';
import { hasChange, playbookSteps } from './drift/playbook-steps.ts';
import { reportOf } from './drift/report.ts';
import type { DriftRequest } from './drift/request.ts';
import { findSubjects, isOfStack } from './drift/resources-to-check.ts';
import { outputEntries } from './drift/stale-outputs.ts';
import { checkResults, mayHaveOldAddress } from './drift/stale-results.ts';
import { logGaps, stackNotice } from './watching/owned-report-parts.ts';

/** `infra drift`: compares the owned resources in the log with the live ones. It writes nothing. */
export async function findDrift(
  request: DriftRequest,
  sessions = readSessions(),
  finding = findSubjects(request, sessions),
): Promise<DriftReport> {
  const { state, stack, options } = request;
  const subjects = await finding;
  const { selected, total, ownership, playbooks, located } = subjects;
  const checkingResults = checkResults(request, subjects, sessions);
  const stale = checkingResults.then((found) => found.stale);
  const [results, checks] = await Promise.all([checkingResults, checkSubjects(request, subjects, stale)]);
  const resolved = new Map([...located, ...checks.flatMap((check) => (check.resolved ? [check.resolved] : []))]);
  const left = await findUndeclared(request, ownership, { playbooks, resolved, options });
  const stacks = stacksOfPlaybooks(playbooks, options);
  const run = { ports: request, ownership, stackRows: state.stackRows, target: request.target, stacks };
  const undeclared = await withNewStacks(run, left, left.selected);
  const unanswered = await unansweredClaims(request, ownership, { playbooks, resolved, options });
  const managed = await reviewManaged(ownership, checks, undeclared.selected);

  const outputs = outputEntries(request, results.stale);
  for (const entry of outputs) request.onResult?.(entry);
  const resources = [...checks.flatMap(({ entry }) => entry ?? []), ...outputs];
  const live = new Map(checks.map(({ entry, resource }) => [entry?.urn, resource]));
  const doubtful = selected.filter(
    ({ owned, declaredBy }) => owned && !declaredBy && mayHaveOldAddress(owned, (urn) => live.get(urn) ?? null),
  );
  const unreadResults = [
    ...results.unread,
    ...doubtful.map((one) => [`the addresses in ${one.owned?.step ?? one.urn}`]),
  ];
  const unchecked = { unselected_resources: total - selected.length, unreadResults };
  const report = reportOf(request, checks, resources, unchecked);
  return {
    ...report,
    uncomparedSecrets: checks.flatMap(({ entry, uncomparedSecrets }) =>
      entry === null ? [] : uncomparedSecrets.map((one) => ({ ...one, urn: entry.urn, stack: entry.stack })),
    ),
    playbookSteps: mayNeedCommands(request, resources)
      ? await playbookSteps(request, subjects, resources, sessions)
      : [],
    undeclared: undeclared.entries.filter((entry) => isOfStack(request, entry)),
    prunesByDefault: prunesWithoutFlag(
      { ...run, model: ownership.model, playbooks, options, errors: left.errors },
      left.selected,
    ),
    gaps: [...report.gaps, ...managed.gaps, ...logGaps(state)],
    diagnostics: [
      ...state.diagnostics,
      ...openRequests(request, resources),
      ...withUnanswered(undeclared.diagnostics, unanswered),
      ...resources.flatMap(({ urn }) => contestedWarning(state, ownership, urn)),
      ...managed.diagnostics,
      ...stackNotice(state.model, total > 0 ? null : stack),
      ...report.diagnostics,
    ],
  };
}

/** Whether the report may advise commands that name the playbook's steps, even for another stack's finding. */
function mayNeedCommands({ playbook, stacks }: DriftRequest, entries: DriftReport['resources']): boolean {
  return hasChange(entries) || stacks !== undefined || playbook?.steps.some(isAuthoritative) === true;
}

/**
 * Warns of each interrupted request that may explain an entry's drift, or may have made a resource without an entry.
 */
function openRequests({ state, stack }: DriftRequest, entries: DriftReport['resources']): readonly Diagnostic[] {
  const open = state.openIntents.filter(
    ({ intent, isRunning }) => !isRunning && intent.stack === (stack ?? intent.stack),
  );
  const checked = new Map(open.length === 0 ? [] : entries.map(({ urn, drift }) => [urn, drift]));
  // The outcome may be among the rows that could not be read.
  const isWhole = logGapIn(state.diagnostics) === null;
  const differs = (urn: string) => isWhole && ['untracked', 'modified', 'missing'].includes(checked.get(urn) ?? '');
  return open
    .filter(({ intent }) => differs(intent.urn) || (intent.operation === 'create' && !checked.has(intent.urn)))
    .map((one) => {
      const { urn, stack: own } = one.intent;
      const effect = differs(urn) ? 'The log lacks the outcome.' : 'It may exist, and was not checked.';
      const detail = sentence`${earlierRequest(one, urn)}. ${effect}`;
      return diagnostic('OPEN_INTENT', detail, { urn, severity: 'warning', hint: infra('recover', '--stack', own) });
    });
}
