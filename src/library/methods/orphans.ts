import { CLOUD_NAMES, DEFAULT_CLOUD } from '../../core/cloud-names.ts';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { type OrphansReport, orphansGaps } from '../../core/documents/reports.ts';
import type { EventLog, LogState } from '../../eventlog/event-log.ts';
import { DEFAULT_OPTIONS } from '../../plan/engine-ports.ts';
import { entryOfStack, orderOfStacks } from '../../playbook/config/stacks.ts';
import type { CleanUpOptions } from '../../verbs/orphans/removal.ts';
import { type OrphansRun, runOrphans } from '../../verbs/orphans/run.ts';
import type { WrittenRemoval } from '../../views/model/verbs/orphans.ts';
import { type Flags, hasSeveralStacks } from '../flags.ts';
import { completeHints } from '../hints/next-command.ts';
import { fileReadersOf } from '../playbooks/file-readers.ts';
import { withPlaybooksToRead } from '../playbooks/optional-playbooks.ts';
import { inStack } from '../playbooks/resolve-stack-flag.ts';
import { type Call, keepingResult, streamCounts } from '../run/call.ts';
import { ownedAtOtherTargets } from '../run/log-target.ts';
import { type OwnedResources, ownedResources } from '../run/owned-resources.ts';
import { listedStacksPort } from '../run/playbook-run.ts';
import { watchOptions } from '../run/watch-options.ts';
import { refuseExisting } from '../system/output-files.ts';
import { looksLikeStates } from '../terraform/excluded-states.ts';
import { withLogs } from '../wiring/logs.ts';
import { withReaders } from '../wiring/providers.ts';
import { CLOUDS } from '../wiring/registry.ts';
import { readConfiguration, stackNames, withEphemeralStacks } from '../workspace/configuration.ts';
import { withNextCommands } from './orphans/next-commands.ts';
import { type OpenedCall, openStacks, openWithoutPlaybook } from './orphans/open.ts';
import { ownersOf } from './orphans/owners.ts';
import { writeRemoval } from './orphans/plan-destroy.ts';

interface OrphansResult {
  readonly report: OrphansReport;
  /** The playbook that `--plan-destroy` wrote. Null without that flag. */
  readonly removal: WrittenRemoval | null;
  readonly owned: OwnedResources;
}

export async function orphans(call: Call): Promise<OrphansResult> {
  const { flags } = call;
  if (flags.fromTerraform.length > 0 && !flags.unmanaged)
    throw failure('USAGE', "Terraform's states only tell which live resources are unmanaged.", 'add --unmanaged');
  const withPlaybooks = await playbooksOf(call);
  const catalogues = await call.catalogues.loadAll();
  const run = await (withPlaybooks === null ? openWithoutPlaybook(call) : openStacks(withPlaybooks));
  if (flags.planDestroy !== null) await refuseExisting(call.host.cwd, flags.planDestroy, '--plan-destroy');
  return keepingResult<OrphansResult>((keep) =>
    withLogs(run, run.workspace, async ({ log }) => {
      const logged = await log.read(run.authority.target);
      const state = run.loaded ? withEphemeralStacks(logged, run.loaded.config) : logged;
      const found = await listOrphans(run, flags, log, state);
      streamReport(call, found.report);
      return keep({ ...found, owned: ownedResources(catalogues, state.model) });
    }).catch((error: unknown) => {
      throw new DiagnosticError(completeHints(run, diagnosticsOf(error)));
    }),
  );
}

/** The call with its playbooks. Null for a search that needs none: one of a scope, or beside Terraform. */
async function playbooksOf(call: Call): Promise<Call | null> {
  const { unmanaged, from, fromTerraform, planDestroy, targets, credential, emulator } = call.flags;
  // A clean-up deletes, so its playbooks are never those that the log leads to.
  const find = () => (planDestroy === null ? withPlaybooksToRead : inStack)(call);
  const hasStates = fromTerraform.length > 0;
  if (!unmanaged || (from === null && !hasStates) || asksForStack(call)) return find();
  if (hasStates && planDestroy === null && targets.length === 0) return null;
  const config = await readConfiguration(call);
  const isListed = config.playbooks.length + stackNames(config).length > 0;
  // A clean-up must know all that the listed playbooks declare.
  if (planDestroy !== null) return isListed ? find() : null;
  if (targets.length > 0) return find();
  const found = await find().catch((error: unknown) => {
    if (error instanceof DiagnosticError && (credential !== null || emulator)) return null;
    throw error;
  });
  return isListed || found?.playbooks.length ? found : null;
}

function asksForStack(call: Call): boolean {
  const { playbooks, flags } = call;
  const excludesSteps = !flags.excludes.every((word) => looksLikeStates(word, call));
  return playbooks.length > 0 || hasSeveralStacks(flags) || flags.stack !== null || excludesSteps;
}

/** `typed` are the caller's flags. Those of `call` may have gained the default stack. */
async function listOrphans(call: OpenedCall, typed: Flags, log: EventLog, state: LogState) {
  const { flags, workspace, loaded, opened, byStack, stack, authority } = call;
  const file = flags.planDestroy;
  const cleanUp = file === null ? null : await cleanUpOptions(call, log, state);
  return withReaders(call, workspace, opened, async (readers) => {
    const terraform =
      flags.fromTerraform.length === 0
        ? null
        : await (await import('../terraform/owned-by-states.ts')).readClaims(call, workspace, readers, call.canSignIn);
    const { catalogues = call.catalogues, excludes = flags.excludes } = terraform ?? {};
    call.checkUsage?.(excludes);
    const { report, removal } = await runOrphans({
      ...(await watchOptions(call, workspace)),
      ...authority,
      state,
      catalogues,
      readers,
      canSignIn: call.canSignIn,
      stack,
      stacks: loaded?.options.stacks,
      toCheck: [...byStack].map(([stack, own]) => ({
        stack,
        playbooks: own.map(({ playbook }) => playbook),
        isListedStack: (name) => entryOfStack(workspace.config.project?.stacks ?? new Map(), name) !== null,
        isStackGiven: flags.stack !== null,
        options: { ...DEFAULT_OPTIONS, emulator: flags.emulator, stack: loaded?.options.stack ?? null },
        ownedElsewhere: () => ownedAtOtherTargets(log, state, { stack, target: authority.target }),
      })),
      otherStacks: otherStacks(typed, call),
      excludes,
      terraform,
      searches: flags.unmanaged,
      from: await scopeNamed(flags),
      owners: async () => ({ ...(await ownersOf(call, state)), catalogues, inStates: terraform?.users() ?? [] }),
      cleanUp,
      notices: call.noticesOn(log.url),
      withCommands: (found) => withNextCommands(call, found, state),
    });
    if (file === null || removal === null) return { report, removal: null };
    return { report, removal: await writeRemoval(call, { ...removal, ...authority, file, stack }) };
  });
}

async function cleanUpOptions(call: OpenedCall, log: EventLog, { openIntents }: LogState): Promise<CleanUpOptions> {
  const { flags, catalogues, loaded, stack, authority } = call;
  const isLocked = async () => (await log.isLocked?.()) === true;
  // An apply may end during the search, and one may start.
  const wasLocked = flags.unmanaged && (openIntents.some(({ isRunning }) => isRunning) || (await isLocked()));
  return {
    ...(loaded && { ...listedStacksPort(call, loaded), fileReaders: fileReadersOf(call, loaded) }),
    catalogues,
    targets: flags.targets.filter((urn) => !flags.excludes.includes(urn)),
    includeFound: flags.includeFound,
    endpointOf: (provider) => (flags.emulator ? null : authority.authOf(stack, provider).endpoint),
    isLogLocked: async () => wasLocked || isLocked(),
  };
}

/** The stacks that `--all` would add to a run with playbooks, if its caller has chosen none. */
function otherStacks(typed: Flags, { loaded, byStack }: OpenedCall): readonly string[] {
  const project = loaded?.config.project;
  if (typed.stack !== null || hasSeveralStacks(typed) || !project) return [];
  return orderOfStacks(project.stacks).filter((stack) => !byStack.has(stack));
}

/** The scope of `--from`, in the cloud that recognises it. */
async function scopeNamed({ from: scope }: Flags): Promise<OrphansRun['from']> {
  if (scope === null) return null;
  for (const provider of CLOUD_NAMES) {
    const scopes = await CLOUDS[provider].scopes();
    if (scopes.recognises(scope)) return { provider, scope, settings: scopes.settingsFor(scope, null) ?? {} };
  }
  return { provider: DEFAULT_CLOUD, scope, settings: {} };
}

function streamReport({ listener }: Call, report: OrphansReport): void {
  const { orphans, conflicts, aliases, grants } = report;
  for (const orphan of orphans) listener.stream({ type: 'orphan_result', orphan });
  const unmanaged = report.unmanaged?.resources;
  for (const grant of grants) listener.stream({ type: 'grant_result', grant });
  for (const resource of unmanaged ?? []) listener.stream({ type: 'unmanaged_result', resource });
  const coverage = { gaps: orphansGaps(report), searched: report.unmanaged };
  streamCounts(listener, { orphans, conflicts, aliases, grants, ...(unmanaged && { unmanaged }) }, coverage);
}
