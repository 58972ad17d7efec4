import { CLOUD_NAMES, DEFAULT_CLOUD } from '../../core/cloud-names.ts';
import { advice, infra } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { type OrphansReport, orphansGaps } from '../../core/documents/reports.ts';
import { type Gap, namedGap } from '../../core/documents/unchecked-reasons.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { forStack, type OwnershipModel } from '../../core/log/fold.ts';
import { markKnownOrphans } from '../../core/news/known-findings.ts';
import { jsonEquals } from '../../core/values/value.ts';
import { DEFAULT_OPTIONS } from '../../plan/engine-ports.ts';
import { withPipelineIgnores } from '../../playbook/config/pipeline-access.ts';
import { entryOfStack, orderOfStacks } from '../../playbook/config/stacks.ts';
import { type FoundOrphans, findOrphans, type OrphansRequest } from '../../verbs/orphans.ts';
import { withOrphanAuthors } from '../../verbs/watching/authors.ts';
import { withOneEnableCommand } from '../../verbs/watching/disabled-apis.ts';
import { findOrphanedGrants } from '../../verbs/watching/grants.ts';
import { joinOrphans } from '../../verbs/watching/join-reports.ts';
import { pricedOrphans } from '../../verbs/watching/orphan-prices.ts';
import { refuseUnknown, unlistedStacks } from '../../verbs/watching/owned-report-parts.ts';
import { withSpentIgnoresOnce } from '../../verbs/watching/spent-ignores.ts';
import { shownNames, withoutSecrets } from '../../verbs/watching/state-secrets.ts';
import {
  besideGrants,
  type FoundUnmanaged,
  findUnmanaged,
  type UnmanagedRequest,
} from '../../verbs/watching/unmanaged.ts';
import type { WrittenRemoval } from '../../views/model/verbs/orphans.ts';
import { type Flags, hasSeveralStacks, leftOutMembers } from '../flags.ts';
import { completeHints } from '../hints/next-command.ts';
import { openEachStack } from '../playbooks/load-joined-stacks.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { withPlaybooksToRead } from '../playbooks/optional-playbooks.ts';
import { mayNeedOtherPlaybook, requireComplete } from '../playbooks/other-playbooks.ts';
import { inStack } from '../playbooks/resolve-stack-flag.ts';
import { type Call, keepingResult, streamCounts } from '../run/call.ts';
import { ownedAtOtherTargets } from '../run/log-target.ts';
import { type OwnedResources, ownedResources } from '../run/owned-resources.ts';
import { refuseExisting } from '../system/output-files.ts';
import { looksLikeStates } from '../terraform/excluded-states.ts';
import { priceCatalogues } from '../wiring/catalogues.ts';
import { withLogs } from '../wiring/logs.ts';
import { type Readers, withReaders } from '../wiring/providers.ts';
import { CLOUDS } from '../wiring/registry.ts';
import { authorityOf, signsIn } from '../workspace/built-in-credentials.ts';
import {
  type Configuration,
  configuredPaths,
  readConfiguration,
  stackNames,
  withEphemeralStacks,
} from '../workspace/configuration.ts';
import { type LoadedPlaybook, openWorkspace } from '../workspace/workspace.ts';
import { bucketsInUse } from './orphans/buckets-in-use.ts';
import { withImportCommands } from './orphans/import-commands.ts';
import { listedSteps } from './orphans/listed-steps.ts';
import { namingAll, orphanCommands } from './orphans/next-commands.ts';
import { isLocked, sparingDeclared, writeRemoval } from './orphans/plan-destroy.ts';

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
  if (withPlaybooks !== null) return keepingResult((keep) => listOrphans(withPlaybooks, flags, keep));
  const found = await (await import('./orphans/without-playbook.ts')).searchOnly(call, await scopeNamed(flags));
  streamReport(call, found.report);
  return found;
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
async function listOrphans(
  call: Call,
  typed: Flags,
  keep: (result: OrphansResult) => OrphansResult,
): Promise<OrphansResult> {
  const { flags } = call;
  const catalogues = await call.catalogues.loadAll();
  const { playbooks, byStack } = await openByStack(call);
  const loaded = sharedWorkspace(playbooks);
  const authority = authorityOf(call, loaded, playbooks);
  const run = { ...call, loaded };
  const file = flags.planDestroy;
  if (file !== null) await refuseExisting(call.host.cwd, file, '--plan-destroy');
  const { stacks } = loaded.options;
  const knownWords = new Set<string>();
  return withLogs(call, loaded, async ({ log }) => {
    const state = withEphemeralStacks(await log.read(authority.target), loaded.config);
    const canSignIn = (provider: string) =>
      flags.emulator || [...byStack.keys()].some((stack) => signsIn(authority.authOf(stack, provider), provider));
    const terraform = flags.fromTerraform.length === 0 ? null : await claimsBeside(call, loaded, canSignIn);
    const selection = { targets: flags.targets, excludes: terraform?.excludes ?? flags.excludes };
    const check = async (readers: Readers, [stack, own]: [string, readonly LoadedPlaybook[]], index: number) => {
      const access = { ...authority, state, catalogues: terraform?.catalogues ?? catalogues, readers };
      const request: StackCheck = {
        ...access,
        ...selection,
        ...(stacks && { stacks, knownWords }),
        ignores: await withPipelineIgnores(loaded.config, 'orphans'),
        ...(terraform?.secrets.length && { shown: shownNames(terraform.secrets) }),
        prices: priceCatalogues,
        now: call.host.now(),
        from: await scopeNamed(flags),
        foreign: terraform?.byProvider,
        foreignModel: terraform?.model,
        canSignIn,
        owners: async () => ({
          ...(await listedSteps(run, byStack, state)),
          catalogues: access.catalogues,
          log: state,
          inStates: terraform?.users() ?? [],
          buckets: bucketsInUse(flags, loaded),
        }),
        stack,
        playbooks: own.map(({ playbook }) => playbook),
        forCleanUp: file !== null,
        isListedStack: (name) => entryOfStack(loaded.config.project?.stacks ?? new Map(), name) !== null,
        isStackGiven: flags.stack !== null,
        options: { ...DEFAULT_OPTIONS, emulator: flags.emulator, stack: loaded.options.stack },
      };
      // One search for unmanaged resources, and one for grants, covers all the stacks.
      const found = await checkOrphans(
        index === 0 ? call : { ...call, flags: { ...flags, unmanaged: false, grants: false } },
        request,
        terraform,
      );
      const elsewhere = await ownedAtOtherTargets(log, state, { stack, target: authority.target });
      return { ...found, report: { ...found.report, diagnostics: [...found.report.diagnostics, ...elsewhere] } };
    };
    const secrets = terraform?.secrets ?? [];
    const { checked, cleanUp, removal } = await withReaders(call, loaded, playbooks, async (readers) => {
      const [found, ...others] = await Promise.all([...byStack].map((one, index) => check(readers, one, index)));
      if (found === undefined) throw new TypeError('orphans has checked no stack');
      if (stacks) refuseUnknown(selection, (word) => knownWords.has(word));
      const rest = others.map(({ report }) => report);
      const joined = stacks ? joinOrphans(stacks.toSorted(), found.report, rest) : found.report;
      const unlisted = flags.all ? unlistedStacks(state.model, stacks ?? []) : [];
      const checked = {
        ...(await withImportCommands(run, joined, state.model, [...byStack.keys()])),
        orphans: await pricedOrphans({ prices: priceCatalogues, state }, joined.orphans, found.cloudSearches),
        ignoreLength: loaded.config.project?.ignoreLength,
        commands: orphanCommands({ ...call, loaded: namingAll(loaded, playbooks) }, joined, byStack, state.model),
        ...(terraform && { states: terraform.states, hasLockedState: terraform.isLocked }),
        gaps: [
          ...unlisted,
          ...otherStacks(typed, loaded.config, byStack),
          ...(terraform?.gaps ?? []),
          ...(joined.gaps ?? []),
        ],
      };
      if (file === null) return { checked };
      const cleanUp = await sparingDeclared(run, found, state);
      const named = found.uses && {
        uses: found.uses,
        targets: flags.targets.filter((urn) => !flags.excludes.includes(urn)),
        isLogLocked: await isLocked(log, state),
        ignores: loaded.config.ignore,
        now: call.host.now(),
      };
      const request = { file, authority, stack: found.report.stack, report: checked, own: cleanUp.own, named, secrets };
      return { checked, cleanUp, removal: await writeRemoval(run, { ...request, readers }) };
    });
    const remarks = completeHints(
      run,
      withOneEnableCommand([checked, cleanUp, removal].flatMap((part) => part?.diagnostics ?? [])),
    );
    const diagnostics = [...playbooks.flatMap(({ notices }) => notices), ...(terraform?.skipped ?? []), ...remarks];
    const report = withoutSecrets({ ...checked, diagnostics }, secrets);
    streamReport(call, report);
    return keep({ report, removal: removal?.written ?? null, owned: ownedResources(catalogues, state.model) });
  }).catch((error: unknown) => {
    throw new DiagnosticError(completeHints(run, diagnosticsOf(error)));
  });
}

/** The stacks that `--all` would add to a run whose caller has chosen none. */
function otherStacks(typed: Flags, { project }: Configuration, checked: ReadonlyMap<string, unknown>): readonly Gap[] {
  if (typed.stack !== null || hasSeveralStacks(typed) || project === null) return [];
  return namedGap(
    'other_stacks',
    orderOfStacks(project.stacks).filter((stack) => !checked.has(stack)),
  );
}

async function claimsBeside(call: Call, loaded: LoadedPlaybook, canSignIn: (provider: string) => boolean) {
  const { readClaims } = await import('../terraform/owned-by-states.ts');
  return withReaders(call, loaded, [loaded], (readers) => readClaims(call, loaded, readers, canSignIn));
}

/** All the playbooks, and those of each stack to check. */
async function openByStack(call: Call) {
  if (hasSeveralStacks(call.flags)) {
    const { loaded, each } = await openEachStack(call);
    return { playbooks: [loaded], byStack: new Map([...each].map(([stack, own]) => [stack, [own]])) };
  }
  const playbooks = await openEach(call);
  return { playbooks, byStack: new Map([[call.flags.stack ?? onlyStackOf(playbooks), playbooks]]) };
}

type StackCheck = Omit<OrphansRequest, 'grants'> & UnmanagedRequest;

async function checkOrphans(
  { flags, listener, known }: Call,
  request: StackCheck,
  states: { readonly model: OwnershipModel | undefined; readonly secrets: readonly string[] } | null,
): Promise<FoundOrphans & Pick<FoundUnmanaged, 'uses' | 'cloudSearches'>> {
  const namedForDelete = request.forCleanUp ? request.targets : [];
  const search = flags.unmanaged ? await findUnmanaged({ ...request, known, namedForDelete }) : null;
  const leaveOut = leftOutMembers(flags);
  const grants: OrphansRequest['grants'] = (all) => {
    const mine = (request.stacks ?? [request.stack]).flatMap((stack) => [...forStack(all, stack).owned.values()]);
    return findOrphanedGrants(
      request,
      { mine, all, leaveOut, leftOutPolicies: search?.leftOutPolicies },
      states?.model,
    );
  };
  const found = await findOrphans({
    ...request,
    namedOrphans:
      search === null ? undefined : request.targets.filter((urn) => request.forCleanUp && search.uses?.has(urn)),
    followsFindings: known !== undefined,
    grants: flags.grants ? grants : null,
  });
  const diagnostics = withSpentIgnoresOnce([...found.report.diagnostics, ...(search?.diagnostics ?? [])]);
  const gaps = [...(found.report.gaps ?? []), ...(search?.gaps ?? [])];
  const sighted = [found.report, search].flatMap((part) => part?.sighted ?? []);
  const { unmanaged, inquiries = new Map() } = search ? besideGrants(search, found.report.grants) : {};
  const whole = { ...found.report, unmanaged, sighted, gaps, diagnostics };
  const report = known ? markKnownOrphans(whole, known, withoutSecrets(whole, states?.secrets ?? [])) : whole;
  const authored = flags.who && (await withOrphanAuthors(request, report, inquiries, listener.awaitAuthors));
  const { uses = null, cloudSearches = [] } = search ?? {};
  return { ...found, uses, cloudSearches, report: { ...report, ...authored, stack: whole.stack } };
}

/** The scope of `--from`, in the cloud that recognises it. */
async function scopeNamed({ from: scope }: Flags): Promise<UnmanagedRequest['from']> {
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

/** Opens the given playbooks, or those of infra.yaml. Each must load, or its resources would look orphaned. */
async function openEach(call: Call): Promise<readonly LoadedPlaybook[]> {
  const listing = call.playbooks.length > 0 ? null : (await openWorkspace(call)).config;
  const paths = listing === null ? call.playbooks : await configuredPaths(call.host.cwd, listing);
  const config = listing?.file ?? null;
  const playbooks: LoadedPlaybook[] = [];
  const problems: Diagnostic[] = [];
  for (const path of paths) {
    try {
      const loaded = await openUnder(call, [path], config);
      if (paths.length > 1) requireComplete(call, loaded);
      playbooks.push(loaded);
    } catch (error) {
      problems.push(...diagnosticsOf(error));
    }
  }
  if (paths.length > 1 && problems.some(mayNeedOtherPlaybook)) return [await openUnder(call, paths, config)];
  if (problems.length > 0) throw new DiagnosticError(problems);
  return playbooks;
}

/** A playbook without an infra.yaml of its own gets the one that lists it. */
async function openUnder(call: Call, paths: readonly string[], config: string | null): Promise<LoadedPlaybook> {
  if (config === null || (await readConfiguration(call, paths[0])).file !== null) return openPlaybook(call, paths);
  return await openPlaybook({ ...call, flags: { ...call.flags, config } }, paths);
}

/** The first playbook. Throws DiagnosticError (USAGE) unless all have its event log. */
function sharedWorkspace([first, ...others]: readonly LoadedPlaybook[]): LoadedPlaybook {
  if (first === undefined) {
    const hint = advice`${infra('orphans', { placeholder: '<playbook...>' })}, or playbooks: [...] in infra.yaml`;
    throw failure('USAGE', 'No playbook is given, and playbooks: of infra.yaml matches no file.', hint);
  }
  const other = others.find(({ eventlog }) => !jsonEquals(eventlog, first.eventlog));
  if (other === undefined) return first;
  const detail = `${first.playbook.path} and ${other.playbook.path} belong to different event logs.`;
  throw failure('USAGE', detail, 'give --eventlog or --config, or the playbooks of one folder');
}

/** The stack of infra.yaml, else the only one that the playbooks name, else `<unscoped>`. */
function onlyStackOf(playbooks: readonly LoadedPlaybook[]): string {
  const running = playbooks.flatMap(({ playbook }) => playbook.steps.filter(({ skip }) => skip === null));
  const steps = running.length > 0 ? running : playbooks.flatMap(({ playbook }) => playbook.defaults ?? []);
  const configured = playbooks.flatMap(({ config }) => config.stack ?? []);
  const stacks = [...new Set(configured.length > 0 ? configured : steps.flatMap(({ stack }) => stack ?? []))].sort();
  if (stacks.length <= 1) return stacks[0] ?? UNSCOPED;
  const detail = `The playbooks name several stacks (${stacks.join(', ')}), but orphans checks one at a time.`;
  throw failure('USAGE', detail, `--stack ${stacks[0]}, then again for each other stack`);
}
