import { infra } from '../core/advice.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { FORMAT_VERSION, VERDICTS } from '../core/documents/enums.ts';
import { gapsOf } from '../core/documents/gaps.ts';
import { countEach } from '../core/documents/plan.ts';
import type { DriftReport } from '../core/documents/reports.ts';
import { groupBy } from '../core/graph.ts';
import { secretsGap } from '../core/secrets/uncompared.ts';
import { contestedWarning } from '../ownership/claims.ts';
import { readSessions } from '../ownership/readers.ts';
import { stacksOfPlaybooks } from '../plan/declarations.ts';
import { unansweredClaims, withUnanswered } from '../plan/deletion/unanswered-claims.ts';
import { findUndeclared, withNewStacks } from '../plan/deletion/undeclared.ts';
import { earlierRequest } from '../plan/intents/messages.ts';
import { type Check, checkSubject } from './drift/check.ts';
import { reviewManaged } from './drift/managed.ts';
import { countOmissions } from './drift/omissions.ts';
import type { DriftRequest } from './drift/request.ts';
import { checkResults, mayHaveOldAddress } from './drift/results.ts';
import { outputEntries } from './drift/stale.ts';
import { findSubjects, isOfStack } from './drift/subjects.ts';
import { logGaps, stackNotice } from './watching/owned.ts';

/**
 * The most checks at once, since each holds memory while it waits. A lane is a run of neighbours, so all APIs are read
 * side by side although the resources are sorted.
 */
const LANES = 1000;

/** `infra drift`: compares the owned resources in the log with the live ones. It writes nothing. */
export async function findDrift(request: DriftRequest, sessions = readSessions()): Promise<DriftReport> {
  const { state, stack, options } = request;
  const subjects = await findSubjects(request, sessions);
  const { selected, total, ownership, playbooks, located } = subjects;
  const results = await checkResults(request, subjects, sessions);
  const stale = groupBy(results.stale, ({ urn }) => urn);
  const peers = selected.flatMap(({ declaration }) => declaration ?? []);
  const running: Promise<Check>[] = [];
  const laneSize = Math.ceil(selected.length / LANES);
  for (const [at, subject] of selected.entries()) {
    const earlier = () => Promise.all(running.slice(0, at));
    const check = () => checkSubject(request, subject, { ownership, peers, stale, earlier });
    const before = at % laneSize === 0 ? undefined : running.at(-1);
    running.push(before?.then(check) ?? check());
  }
  const checks = await Promise.all(running);
  const resolved = new Map([...located, ...checks.flatMap((check) => (check.resolved ? [check.resolved] : []))]);
  const left = await findUndeclared(request, ownership, { playbooks, resolved, options });
  const stacks = stacksOfPlaybooks(playbooks, options);
  const run = { ports: request, ownership, stackRows: state.stackRows, target: request.target, stacks };
  const undeclared = await withNewStacks(run, left, left.selected);
  const unanswered = await unansweredClaims(request, ownership, { playbooks, resolved, options });
  const managed = await reviewManaged(ownership, checks, undeclared.selected);

  const outputs = outputEntries(request, results.stale);
  for (const entry of outputs) request.onResult(entry);
  const resources = [...checks.flatMap(({ entry }) => entry ?? []), ...outputs];
  const verdicts = resources.map(({ ignored, drift }) => (ignored === null ? drift : 'ignored'));
  const live = new Map(checks.map(({ entry, resource }) => [entry?.urn, resource]));
  const doubtful = selected.filter(
    ({ owned, declaredBy }) => owned && !declaredBy && mayHaveOldAddress(owned, (urn) => live.get(urn) ?? null),
  );
  const unread_results = results.unread + doubtful.length;
  const { gaps, leftOut } = countOmissions(
    checks.flatMap(({ omissions }) => omissions),
    request.now,
  );
  return {
    format_version: FORMAT_VERSION,
    command: 'drift',
    target: request.target,
    stack,
    resources,
    undeclared: undeclared.entries.filter((entry) => isOfStack(request, entry)),
    violations: request.policies && checks.flatMap(({ violations }) => violations),
    summary: {
      ...countEach([...VERDICTS, 'ignored'], verdicts),
      no_baseline: checks.filter(({ lacksBaseline }) => lacksBaseline).length,
    },
    gaps: [
      ...gapsOf({ unselected_resources: total - selected.length }),
      ...secretsGap(checks.flatMap(({ uncomparedSecrets }) => uncomparedSecrets)),
      ...gapsOf({ unread_results }),
      ...gaps,
      ...managed.gaps,
      ...logGaps(state),
    ],
    leftOut,
    diagnostics: [
      ...state.diagnostics,
      ...openRequests(request, resources),
      ...withUnanswered(undeclared.diagnostics, unanswered),
      ...resources.flatMap(({ urn }) => contestedWarning(state, ownership, urn)),
      ...(request.storedOf === undefined ? managed.diagnostics : []),
      ...stackNotice(state.model, total > 0 ? null : stack),
      ...checks.flatMap(({ entry, remarks }) => (entry === null ? [] : remarks)),
    ],
  };
}

/** An interrupted create may have left a resource that no stack owns, so that no entry shows it. */
function openRequests({ state, stack }: DriftRequest, entries: DriftReport['resources']): readonly Diagnostic[] {
  const open = state.openIntents.filter(
    ({ intent, isRunning }) => !isRunning && intent.stack === (stack ?? intent.stack),
  );
  const checked = new Set(open.length === 0 ? [] : entries.map(({ urn }) => urn));
  return open
    .filter(({ intent }) => intent.operation === 'create' && !checked.has(intent.urn))
    .map((one) => {
      const { urn, stack: own } = one.intent;
      const detail = `${earlierRequest(one, urn)}. It may exist, and was not checked.`;
      return diagnostic('OPEN_INTENT', detail, { urn, severity: 'warning', hint: infra('recover', '--stack', own) });
    });
}
