import { type DriftReport, driftGaps } from '../../core/documents/reports.ts';
import { stackName } from '../../core/log/fold.ts';
import { overtakenClaims } from '../../ownership/claims.ts';
import { readSessions } from '../../ownership/readers.ts';
import { DEFAULT_OPTIONS } from '../../plan/ports.ts';
import { withUnallowedGrants } from '../../verbs/drift/authority.ts';
import { withGrantViolations } from '../../verbs/drift/violations.ts';
import { type DriftRequest, findDrift } from '../../verbs/drift.ts';
import { withDriftAuthors } from '../../verbs/watching/authors.ts';
import { withGrants, withoutGrants } from '../../verbs/watching/unmanaged.ts';
import { completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { inStack } from '../playbooks/stacks.ts';
import type { Call } from '../run/call.ts';
import { authorityAt } from '../run/log-target.ts';
import { type OwnedResources, ownedResources } from '../run/owned-resources.ts';
import { otherPlaybooksPort } from '../run/playbook-run.ts';
import { openPolicies } from '../run/policies.ts';
import { requireSomeLog, withLogs } from '../wiring/logs.ts';
import { withReaders } from '../wiring/providers.ts';
import { withEphemeralStacks } from '../workspace/configuration.ts';
import { openWorkspace } from '../workspace/workspace.ts';

interface DriftResult {
  readonly report: DriftReport;
  readonly owned: OwnedResources;
}

export async function drift(given: Call): Promise<DriftResult> {
  // Without --stack, drift checks every stack of the log.
  const call = given.flags.stack === null ? given : await inStack(given);
  const { host, flags, listener } = call;
  const catalogues = await call.catalogues.loadAll();
  const loaded = call.playbooks.length === 0 ? null : await openPlaybook(call);
  const workspace = loaded ?? (await openWorkspace(call));
  const { stack } = flags;
  const { authOf, target, state, overtaken } = await withLogs(call, workspace, async ({ log, parts }) => {
    const authority = await authorityAt(call, workspace, loaded, log);
    return { ...authority, overtaken: stack === null ? [] : await overtakenClaims(parts, { ...authority, stack }) };
  });
  const steps = [...(loaded?.playbook.steps ?? []), { stack: loaded?.options.stack ?? null }];
  const stacks =
    stack === null ? [...state.model.owned.values(), ...steps].map((one) => stackName(one.stack)) : [stack];
  const opened = await openPolicies(call, workspace.config, [...new Set(stacks)]);
  const found = await withReaders(call, workspace, loaded === null ? [] : [loaded], (readers) =>
    checkDrift(call, {
      ...otherPlaybooksPort(call, loaded),
      state: withEphemeralStacks(state, workspace.config),
      catalogues,
      readers,
      target,
      stack,
      overtaken,
      targets: flags.targets,
      excludes: flags.excludes,
      playbook: loaded?.playbook ?? null,
      options: loaded?.options ?? { ...DEFAULT_OPTIONS, emulator: flags.emulator },
      authOf,
      policies: opened.policies,
      strict: flags.strict,
      ignores: workspace.config.ignore,
      now: host.now(),
      onResult: (resource) => {
        if (!flags.who) listener.stream({ type: 'drift_result', resource });
      },
    }),
  );
  if (stack !== null && found.resources.length === 0) await requireSomeLog(workspace, stack);
  const notices = [...(loaded ?? workspace.config).notices, ...opened.notices];
  const report = { ...found, diagnostics: [...notices, ...completeHints({ ...call, loaded }, found.diagnostics)] };
  for (const resource of flags.who ? report.resources : []) listener.stream({ type: 'drift_result', resource });
  for (const grant of report.grants ?? []) listener.stream({ type: 'grant_result', grant });
  for (const violation of report.violations ?? []) listener.stream({ type: 'violation', violation });
  const summary = { ...report.summary, undeclared: report.undeclared.length };
  listener.stream({ type: 'summary', summary, gaps: driftGaps(report), leftOut: report.leftOut });
  return { report, owned: ownedResources(catalogues, state.model) };
}

async function checkDrift({ flags }: Call, request: DriftRequest): Promise<DriftReport> {
  const sessions = readSessions();
  const compared = await withUnallowedGrants(request, await findDrift(request, sessions), sessions);
  const leaveOut = flags.leaveOut.length === 0 ? null : flags.leaveOut;
  const report = flags.grants ? await withGrants(request, compared, leaveOut) : withoutGrants(request, compared);
  const judged = await withGrantViolations(request, report);
  return flags.who ? withDriftAuthors(request, judged) : judged;
}
