import { type DriftReport, driftGaps, hasDrift } from '../../core/documents/reports.ts';
import { stackName } from '../../core/log/fold.ts';
import { overtakenClaims } from '../../ownership/claims.ts';
import { dependenciesOfOwned } from '../../ownership/dependencies.ts';
import { readSessions } from '../../ownership/readers.ts';
import { DEFAULT_OPTIONS } from '../../plan/ports.ts';
import { withUnallowedGrants } from '../../verbs/drift/authority.ts';
import { withGrantViolations } from '../../verbs/drift/violations.ts';
import { type DriftRequest, findDrift } from '../../verbs/drift.ts';
import { withDriftAuthors } from '../../verbs/watching/authors.ts';
import { withGrants, withoutGrants } from '../../verbs/watching/unmanaged.ts';
import { driftDocument } from '../../views/json/reports.ts';
import { withOwned } from '../../views/model/resources.ts';
import { driftView } from '../../views/model/verbs/drift.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../exit-codes.ts';
import { POLICY_FLAGS, REPORT_FLAGS, reworded, WATCH_FLAGS } from '../flags.ts';
import { completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { inStack } from '../playbooks/stacks.ts';
import type { Call, Method } from '../run/call.ts';
import { authorityAt } from '../run/log-target.ts';
import { otherPlaybooksPort } from '../run/playbook-run.ts';
import { openPolicies } from '../run/policies.ts';
import { requireSomeLog, withLogs } from '../wiring/logs.ts';
import { withReaders } from '../wiring/providers.ts';
import { withEphemeralStacks } from '../workspace/configuration.ts';
import { openWorkspace } from '../workspace/workspace.ts';

export const method: Method = {
  flags: [
    reworded('stack', "only this stack's resources"),
    reworded('targets', 'only this URN, or this address or step of the playbook (repeatable)'),
    'steps',
    reworded('excludes', 'not this URN, address or step (repeatable)'),
    'strict',
    ...WATCH_FLAGS,
    ...POLICY_FLAGS,
    ...REPORT_FLAGS,
  ],
  // Without --stack, drift checks every stack of the log.
  run: async (call) => drift(call.flags.stack === null ? call : await inStack(call)),
};

async function drift(call: Call): Promise<ExitCode> {
  const { host, flags, output } = call;
  const catalogues = await call.catalogues.loadAll();
  const loaded = call.operands.length === 0 ? null : await openPlaybook(call);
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
        if (!flags.who) output.stream({ type: 'drift_result', resource });
      },
    }),
  );
  if (stack !== null && found.resources.length === 0) await requireSomeLog(workspace, stack);
  const notices = [...(loaded ?? workspace.config).notices, ...opened.notices];
  const report = { ...found, diagnostics: [...notices, ...completeHints({ ...call, loaded }, found.diagnostics)] };
  for (const resource of flags.who ? report.resources : []) output.stream({ type: 'drift_result', resource });
  for (const grant of report.grants ?? []) output.stream({ type: 'grant_result', grant });
  for (const violation of report.violations ?? []) output.stream({ type: 'violation', violation });
  const summary = { ...report.summary, undeclared: report.undeclared.length };
  output.stream({ type: 'summary', summary, gaps: driftGaps(report), leftOut: report.leftOut });
  await output.result(report, {
    view: (options) =>
      withOwned(driftView(report, options, host.now()), state.model, () =>
        dependenciesOfOwned(catalogues, state.model),
      ),
    json: () => driftDocument(report),
  });
  return strongest([exitOfDiagnostics(report.diagnostics), hasDrift(report) ? EXIT.pending : EXIT.done]);
}

async function checkDrift({ flags }: Call, request: DriftRequest): Promise<DriftReport> {
  const sessions = readSessions();
  const compared = await withUnallowedGrants(request, await findDrift(request, sessions), sessions);
  const leaveOut = flags.leaveOut.length === 0 ? null : flags.leaveOut;
  const report = flags.grants ? await withGrants(request, compared, leaveOut) : withoutGrants(request, compared);
  const judged = await withGrantViolations(request, report);
  return flags.who ? withDriftAuthors(request, judged) : judged;
}
