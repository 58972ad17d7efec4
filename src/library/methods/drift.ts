import type { Advice } from '../../core/command-hints.ts';
import { DiagnosticError } from '../../core/diagnostics.ts';
import { type DriftEntry, type DriftReport, driftGaps } from '../../core/documents/reports.ts';
import { stackName } from '../../core/log/fold.ts';
import { driftWithoutKnown } from '../../core/news/known-findings.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import { objectOf } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { overtakenClaims } from '../../ownership/claims.ts';
import { isTargeted } from '../../ownership/identity/target-selection.ts';
import { stacksOfPlaybooks } from '../../plan/declared/in-playbook.ts';
import { DEFAULT_OPTIONS } from '../../plan/engine-ports.ts';
import { createCommand, nextCommands, stacksToUndo } from '../../verbs/drift/next-commands.ts';
import { hasFindings, runDrift } from '../../verbs/drift/run.ts';
import type { WaysOut } from '../../views/model/watching/drift-steps.ts';
import { SILENT_LISTENER } from '../caller.ts';
import { hasSeveralStacks } from '../flags.ts';
import { completeCommands } from '../hints/next-command.ts';
import { fileReadersOf } from '../playbooks/file-readers.ts';
import { publishedNeeds } from '../playbooks/needed-outputs.ts';
import { openSource } from '../playbooks/open.ts';
import type { Call } from '../run/call.ts';
import { authorityAt, loggedResources } from '../run/log-target.ts';
import { type OwnedResources, ownedResources } from '../run/owned-resources.ts';
import { listedStacksPort, listingsPort, otherPlaybooksPort } from '../run/playbook-run.ts';
import { openPolicies } from '../run/policies.ts';
import type { DeclaredStep } from '../run/step-names.ts';
import { watchOptions } from '../run/watch-options.ts';
import { requireSomeLog, withLogs } from '../wiring/logs.ts';
import { withReaders } from '../wiring/providers.ts';
import { authorityOf } from '../workspace/built-in-credentials.ts';
import { listsPlaybooks, selectStack, withEphemeralStacks } from '../workspace/configuration.ts';
import { hasLogOnStdin, type LoadedPlaybook, openWorkspace, type Workspace } from '../workspace/workspace.ts';
import { openToCheck } from './drift/open-to-check.ts';
import { withAllSecrets } from './drift/other-stacks.ts';

interface DriftResult {
  readonly report: DriftReport;
  readonly owned: OwnedResources;
  /** There is drift, or `--strict` has met a stack that infra.yaml does not list. */
  readonly hasFindings: boolean;
  /** The commands that undo and accept the changes that a part of the report lists, if it has any. */
  waysOut(listed: DriftReport): WaysOut | null;
}

export async function drift(given: Call): Promise<DriftResult> {
  if (given.flags.fromTerraform.length > 0) return besideTerraform(given);
  const checked = await checkStacks(given);
  const { call, loaded, workspace, owned, stacks, unloaded, unstreamed } = checked;
  const compared = await withAllSecrets(checked, (selection) => checkSilently(given, selection));
  streamRest(call, compared, unstreamed);
  const { flags } = call;
  const report = given.findsUnapplied
    ? await (await import('./drift/unapplied.ts')).withUnapplied({ ...call, loaded }, workspace, compared, unloaded)
    : compared;
  const hasNews = hasFindings(flags.known === null ? report : driftWithoutKnown(report), flags.strict);
  const isListed = listedIn(workspace, flags);
  const unread = stacksToUndo(report).filter((stack) => !stacks.has(stack) && isListed(stack));
  const run = {
    whole: report,
    owned,
    stacks,
    rechecked: await recheck(given, printsCommands(call) && !hasLogOnStdin(workspace) ? unread : []),
    isTargeted: isTargeted(flags),
    isOfStacks: hasSeveralStacks(flags),
    isListed,
  };
  const typed = (commands: readonly Advice[]) => commands.map((one) => completeCommands({ ...call, loaded }, one));
  const waysOut = (listed: DriftReport) => {
    const next = nextCommands(listed, run);
    const create = next === null ? createCommand(listed) : null;
    if (create !== null) return { create: completeCommands({ ...call, loaded }, create) };
    return next && { ...next, undo: typed(next.undo), accept: typed(next.accept), recheck: typed(next.recheck) };
  };
  return { report, owned, waysOut, hasFindings: hasNews };
}

/** JSON has no commands. The nightly job, which sets `known`, puts them into its issue. */
function printsCommands({ listener, flags, known }: Call): boolean {
  const isOnlyJson = (flags.format === 'json' || flags.format === 'ndjson') && flags.out.length === 0;
  return listener.names !== undefined && (!isOnlyJson || known !== undefined);
}

/** Checks stacks of infra.yaml with their own playbooks, which an undo must know. One that fails is left out. */
async function recheck(given: Call, stacks: readonly string[]): Promise<ReadonlyMap<string, DriftReport>> {
  const reports = new Map<string, DriftReport>();
  for (const stack of stacks) {
    const report = await checkSilently(given, { stacks: [stack] });
    if (report !== null) reports.set(stack, report);
  }
  return reports;
}

/** Returns a test for the stacks whose playbooks a printed --stack finds. If the run's own has not, no other will. */
function listedIn({ config }: Workspace, flags: Call['flags']): (stack: string) => boolean {
  return (stack) => stack !== flags.stack && listsPlaybooks(selectStack(config, stack));
}

/** A further check, of the `selection` alone and with the playbooks of infra.yaml. Null if it fails. */
async function checkSilently(given: Call, selection: Partial<Call['flags']>): Promise<DriftReport | null> {
  const plain = {
    stack: null,
    sets: [],
    workloads: [],
    targets: [],
    excludes: [],
    known: null,
    who: false,
    grants: false,
  };
  const flags = { ...given.flags, ...plain, ...selection };
  try {
    return (await checkStacks({ ...given, playbooks: [], known: undefined, listener: SILENT_LISTENER, flags })).report;
  } catch (error) {
    if (error instanceof DiagnosticError) return null;
    throw error;
  }
}

/** The result's `stacks` are those whose playbooks were read. */
async function checkStacks(given: Call) {
  const isOfStacks = hasSeveralStacks(given.flags);
  const { call, loaded, each, unloaded, lenders } = await openToCheck(given);
  const { catalogues, flags, listener, known } = call;
  const signsIn = loaded ?? [...lenders.values()].flat()[0] ?? null;
  const workspace = signsIn ?? (await openWorkspace(call));
  const authorityFor = (stack: string | null, own: LoadedPlaybook | null) => {
    const playbooks = own === null || own === loaded ? lenders.get(stack ?? '') : [own];
    return playbooks && authorityOf(call, workspace, playbooks);
  };
  const { target, state, checks, written } = await withLogs(call, workspace, async ({ log, parts }) => {
    const authority = await authorityAt(call, workspace, signsIn, log);
    await catalogues.loadFor(loggedResources(authority.state));
    const checks = [...each].map(async ([stack, own]) => ({
      ...otherPlaybooksPort(call, own),
      ...listingsPort(own),
      ...(own && { ...listedStacksPort(call, own), fileReaders: fileReadersOf(call, own) }),
      stack,
      playbook: own?.playbook ?? null,
      withInputFiles: own?.withInputFiles,
      withPublishedNeeds: async () => own && withPublishedNeeds(call, own, authority.state),
      options: own?.options ?? { ...DEFAULT_OPTIONS, emulator: flags.emulator },
      authOf: (authorityFor(stack, own) ?? authority).authOf,
      overtaken: stack === null ? [] : await overtakenClaims(parts, { ...authority, stack }),
    }));
    const written =
      known &&
      (await (await import('../../verbs/drift/written-since-finding.ts')).writtenSince(known, parts, authority));
    return { ...authority, checks: await Promise.all(checks), written };
  });
  const named = [...each.keys()].filter((stack) => stack !== null);
  const steps = [...(loaded?.playbook.steps ?? []), { stack: loaded?.options.stack ?? null }];
  const stacks =
    named.length > 0 ? named : [...state.model.owned.values(), ...steps].map((one) => stackName(one.stack));
  const opened = await openPolicies(call, workspace.config, [...new Set(stacks)]);
  const isStreamedLast = flags.who || known !== undefined;
  const isNightlyJob = known !== undefined && flags.known === null;
  const found = await withReaders(call, workspace, [loaded ?? [], ...lenders.values()].flat(), async (readers) =>
    runDrift({
      ...(await watchOptions({ ...call, loaded }, workspace)),
      ...(isOfStacks && { stacks, unloadedStacks: [...unloaded.keys()] }),
      toCheck: checks,
      excludes: flags.excludes,
      state: withEphemeralStacks(state, workspace.config),
      written,
      catalogues,
      readers,
      target,
      hidesFreeText: isNightlyJob,
      isListed: listedIn(workspace, flags),
      policies: opened.policies,
      onResult: (resource) => {
        if (!isStreamedLast) listener.stream({ type: 'drift_result', resource });
      },
    }),
  );
  if (named.length > 0 && found.resources.length === 0)
    await requireSomeLog(workspace, `nothing of stack ${named.join(', ')} can be checked`);
  const notices = [...(loaded ?? workspace.config).notices, ...opened.notices];
  const report = { ...found, diagnostics: [...notices, ...found.diagnostics] };
  listener.names?.addSteps(report.resources.flatMap(declaredStep));
  const ofPlaybook = loaded ? stacksOfPlaybooks([loaded.playbook], loaded.options) : [];
  return {
    call,
    loaded,
    workspace,
    report,
    unloaded,
    unstreamed: isStreamedLast ? report.resources : [],
    owned: ownedResources(catalogues, state.model),
    stacks: new Set(isOfStacks ? named.filter((stack) => !lenders.has(stack)) : ofPlaybook),
  };
}

function declaredStep({ step, urn, stack, desired, actual }: DriftEntry): readonly DeclaredStep[] {
  const values = { input: {}, desired: objectOf(desired), actual: objectOf(actual), resource_id: null };
  return step === undefined ? [] : [{ ...step, ...values, urn, stack }];
}

async function besideTerraform(call: Call): Promise<DriftResult> {
  const { report, owned } = await (await import('./drift/terraform.ts')).driftFromTerraform(call);
  streamRest(call, report, report.resources);
  return { report, owned, waysOut: () => null, hasFindings: hasFindings(driftWithoutKnown(report), call.flags.strict) };
}

/** `resources` are the entries that were not streamed while they were read. */
function streamRest({ listener }: Call, report: DriftReport, resources: readonly DriftEntry[]): void {
  for (const resource of resources) listener.stream({ type: 'drift_result', resource });
  for (const grant of report.grants ?? []) listener.stream({ type: 'grant_result', grant });
  for (const violation of report.violations ?? []) listener.stream({ type: 'violation', violation });
  const summary = { ...report.summary, undeclared: report.undeclared.length };
  listener.stream({ type: 'summary', summary, gaps: driftGaps(report), leftOut: report.leftOut });
}

async function withPublishedNeeds(call: Call, loaded: LoadedPlaybook, log: LogState) {
  const { config, fullSource: source } = loaded;
  const { stacks, ...options } = loaded.options;
  const addressPrefix = stackPrefix(stacks && config.selected?.name);
  try {
    return await openSource(call, { config, source, options, addressPrefix, needed: publishedNeeds(config, log) });
  } catch (error) {
    if (error instanceof DiagnosticError) return null;
    throw error;
  }
}
