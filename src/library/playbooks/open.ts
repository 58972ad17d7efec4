import { dirname, resolve } from 'node:path';
import { type Diagnostic, DiagnosticError, diagnostic, failure, throwErrors } from '../../core/diagnostics.ts';
import { type GuardSpec, isOfNoetl, NO_GUARD } from '../../core/steps/step.ts';
import type { VerbOptions } from '../../plan/engine-ports.ts';
import type { StoredPlan } from '../../plan/store/plan-store.ts';
import { addInputFiles, unreadFileNotes, withReadableFiles } from '../../playbook/files/input-files.ts';
import { isHiddenSet, mapPaths, type Operands, setKey, whyOperandsAreNeeded } from '../../playbook/files/operands.ts';
import {
  isObjectPath,
  NO_SOURCE,
  type PlanSource,
  readNonEmptyFile,
  readPlaybookFiles,
} from '../../playbook/files/playbook-files.ts';
import { writtenTokens } from '../../playbook/secrets/tokens.ts';
import { type Flags, flagWords } from '../flags.ts';
import { missingPlaybookHint } from '../hints/missing-playbook.ts';
import { applyCommandFor, asPlanned } from '../hints/next-command.ts';
import type { Call, VerbName } from '../run/call.ts';
import type { ListedEnv } from '../run/secret-variables.ts';
import type { System } from '../system/system.ts';
import { allowedFoldersOf } from '../workspace/allowed-folders.ts';
import { type Configuration, readConfiguration, selectStack } from '../workspace/configuration.ts';
import { planFolders } from '../workspace/infra-folder.ts';
import { checkUnusedConfigs } from '../workspace/unused-configs.ts';
import { type LoadedPlaybook, localLogWarning, workspaceOf } from '../workspace/workspace.ts';
import { checkCredentialNames, knownTokens } from './credential-names.ts';
import { loadPlaybook, type PlaybookInputs } from './load-playbook.ts';
import { withForgottenStack } from './missing-stack-hint.ts';
import { withMovedSteps } from './moved-step-hint.ts';
import { overruledByPlaybook, overruledByStoredPlan } from './overridden-flags.ts';
import { ownStackOf, refuseOtherStacks, stackWorkloads } from './resolve-stack-flag.ts';
import { asFileOfPlan, namingOtherRelease, planToApply } from './stored-plan.ts';
import { workloadsOfOtherStacks } from './workloads-of-other-stacks.ts';

/**
 * Reads one playbook, or several for one plan. `variablesFor` lets a replay exchange the exposed variables.
 * Throws DiagnosticError with every error.
 */
export async function openPlaybook(
  call: Call,
  paths = call.playbooks,
  variablesFor = (own: ListedEnv) => own,
): Promise<LoadedPlaybook> {
  const { host, flags } = call;
  const files = await readPlaybookFiles(host.cwd, paths, call.playbookTexts);
  const [first, ...others] = files.map(({ path }) => path);
  if (first === undefined) throw failure('USAGE', 'No playbook is given.', await missingPlaybookHint(call));
  const read = await sharedConfiguration(call, first, others);
  await checkUnusedConfigs(call, read, files);
  // An untrusted playbook gets neither environment variables nor credentials.
  const granted = flags.untrusted ? { ...read, env: {}, credentials: {} } : read;
  const openIn = async (config: Configuration, stack: string | null): Promise<LoadedPlaybook> => {
    const source = { files, sets: flags.sets, workloads: await readWorkloads(call, config) };
    const loaded = await openSource(call, { config, source, options: { ...optionsOf(flags, config), stack } });
    const workloads = loaded.source.workloads.slice(source.workloads.length - flags.workloads.length);
    const typed = { ...loaded.source, workloads, ...(call.hasStackPlaybooks && { files: [] }) };
    return { ...loaded, typedSource: typed };
  };
  const config = { ...granted, ...variablesFor(granted) };
  const chosen = flags.stack ?? config.stack;
  const usual = await openIn(config, chosen).catch(async (error: unknown) => {
    const loadIn = (stack: string) => openIn(selectStack(config, stack), stack);
    throw chosen === null ? await withForgottenStack(error, config, loadIn) : error;
  });
  const own = flags.stack === null ? ownStackOf(usual) : null;
  const loaded = own === null ? usual : await openIn(selectStack(config, own), own);
  refuseOtherStacks(call, loaded);
  return { ...loaded, notices: [...loaded.notices, ...(await workloadsOfOtherStacks(call, loaded))] };
}

/** The stack's workload files, then those of `--workload`. */
export async function readWorkloads({ host, flags }: Call, config: Configuration): Promise<PlanSource['workloads']> {
  const paths = [...(await stackWorkloads(host.cwd, config)), ...flags.workloads];
  return Promise.all(paths.map(async (path) => ({ path, text: await readText(host, path) })));
}

/** A plan has one event log and one plan store, so its playbooks must have the same infra.yaml. */
async function sharedConfiguration(call: Call, first: string, others: readonly string[]) {
  const config = await readConfiguration(call, first);
  for (const path of others) {
    if (dirname(resolve(call.host.cwd, path)) === dirname(resolve(call.host.cwd, first))) continue;
    const { file } = await readConfiguration(call, path);
    if (file === config.file) continue;
    const detail = `${first} and ${path} have different infra.yaml files (${config.file ?? 'none'} and ${file ?? 'none'}), and a plan can use only one.`;
    throw failure('USAGE', detail, 'choose one with --config, or plan them separately');
  }
  return config;
}

/** Reads the files of a stored plan again, with the options of the plan. `openStacks` reads a plan of several stacks. */
export async function openStoredPlan(
  call: Call,
  digest: string,
  openStacks: (call: Call, inputs: PlaybookInputs, stored: StoredPlan) => Promise<LoadedPlaybook>,
): Promise<LoadedPlaybook> {
  const { flags } = call;
  refusePlaybookFlags(flags);
  const unselected = await readConfiguration(call);
  const stored = await planToApply(call, unselected, digest);
  const config = selectStack(unselected, stored.options.stack);
  const { verb } = stored;
  const typed = stored.options.stacks && { typedSource: NO_SOURCE };
  const planned = {
    ...asPlanned(call, { options: stored.options, config }),
    loaded: { source: stored.source, config, ...typed },
  };
  const confirmation = `${applyCommandFor(verb, planned, false)} --confirm ${digest}`;
  if (verb === 'adopt' || verb === 'destroy') {
    const detail = `The digest ${digest} belongs to infra ${verb}, and only that command can confirm it. Nothing was sent.`;
    throw failure('DIGEST_STALE', detail, confirmation);
  }
  const remembered = (set: string) => call.plannedSets?.findLast((one) => setKey(one) === setKey(set)) ?? set;
  const operands = {
    ...stored.source,
    sets: stored.source.sets.map((set) => (isHiddenSet(set) ? remembered(set) : set)),
  };
  const why = whyOperandsAreNeeded(operands, planFolders(call.host.cwd, config.file), call.playbookTexts);
  if (why !== null) {
    const hint = operands.files.some(({ path }) => isObjectPath(path))
      ? 'give apply the options of the plan'
      : confirmation;
    throw failure('CONFIRM_REQUIRED', `${why} Give the playbook and its values again.`, hint);
  }
  const source = await readAgain(call, operands).catch((error: unknown) => Promise.reject(asFileOfPlan(error, stored)));
  await checkUnusedConfigs(call, config, source.files);
  const options = {
    ...stored.options,
    guard: mergeGuards(stored.options.guard, callerGuard(flags, config)),
    prune: flags.prune ?? stored.options.prune,
    allowUsedServices: flags.allowUsedServices || stored.options.allowUsedServices,
    rollback: flags.rollback && stored.options.rollback,
  };
  const inputs = { config, source, options };
  const loaded = await (options.stacks === undefined
    ? openSource(call, inputs, stored)
    : openStacks(call, inputs, stored));
  return { ...loaded, notices: [...loaded.notices, ...overruledByStoredPlan(flags, stored.options)] };
}

async function readAgain({ host, playbookTexts }: Call, { files, sets, workloads }: Operands): Promise<PlanSource> {
  const read = async ({ path, stack }: Operands['files'][number]) => ({
    path,
    stack,
    fullPath: resolve(host.cwd, path),
    text: playbookTexts?.get(path) ?? (await readText(host, path)),
  });
  return { files: await Promise.all(files.map(read)), sets, workloads: await Promise.all(workloads.map(read)) };
}

export async function openSource(call: Call, inputs: PlaybookInputs, stored?: StoredPlan): Promise<LoadedPlaybook> {
  const { host, flags, command, catalogues } = call;
  const { config, options } = inputs;
  const mustWrite = command === 'apply' || (WRITES_WHEN_CONFIRMED.has(command) && flags.confirm !== null);
  const workspace = workspaceOf(host, { ...flags, emulator: options.emulator }, config, mustWrite);
  const tokenOf = await knownTokens(call, config.credentials);
  const { playbook, diagnostics, scope, workload, source } = await loadPlaybook(call, inputs, tokenOf).catch(
    async (error: unknown) => {
      if (!(error instanceof DiagnosticError)) throw error;
      const found = await withMovedSteps(error.diagnostics, host.cwd, config, inputs.source.files);
      const explained = found === error.diagnostics ? error : new DiagnosticError(found);
      throw stored === undefined ? explained : namingOtherRelease(explained, stored);
    },
  );
  const notices = [...config.notices, ...diagnostics];
  if (RUNS_STEPS.has(command)) {
    const usesNoCredential = options.emulator || command === 'validate';
    const credentials = usesNoCredential
      ? []
      : checkCredentialNames(playbook, Object.keys(config.credentials), config.envListing.file);
    throwErrors(credentials);
    if (stored === undefined) notices.push(...overruledByPlaybook(call, { playbook, options, config }));
    notices.push(...(options.offline ? offlineEmulatorNote(flags, options) : credentials));
  }
  const mayWrite = mustWrite || (command === 'exec' && playbook.steps.some((step) => step.dryRun === false));
  if (mayWrite && (command === 'exec' || isOfNoetl([playbook], { playbook: null })))
    notices.push(...localLogWarning(host, workspace, options.emulator));
  const tokens = writtenTokens(playbook.steps, tokenOf);
  const sets =
    source.sets.length === 0
      ? []
      : (await import('../../playbook/files/storable-sets.ts')).storableSets(source.sets, playbook, workload, tokens);
  const opensFiles = RUNS_STEPS.has(command) && command !== 'destroy' && !flags.untrusted;
  const allowedFolders = allowedFoldersOf(call, config);
  const access = { catalogues, files: source.files, allowedFolders, tokens };
  if (opensFiles) await addInputFiles(playbook, access);
  if (flags.untrusted) notices.push(...unreadFileNotes(playbook, catalogues));
  return {
    ...workspace,
    playbook,
    scope,
    usedEnv: [...scope.variables.environment.used],
    payloadEnv: [...scope.variables.environment.payloads],
    source: { ...mapPaths(source), sets },
    fullSource: source,
    options,
    mayWrite,
    notices,
    ...(!opensFiles && !flags.untrusted && { withInputFiles: (one) => withReadableFiles(one, access) }),
  };
}

/** Offline wins over --emulator. The note keeps the user from thinking that the emulator was read. */
function offlineEmulatorNote(flags: Flags, { emulator }: VerbOptions): readonly Diagnostic[] {
  if (!emulator) return [];
  const detail = `${flags.offline ? '--offline' : '--untrusted'}: nothing is read, not even from the emulator. --emulator only chooses its log and plans.`;
  return [diagnostic('EMULATOR_NOT_ASKED', detail)];
}

/** Commands that run the steps, and take their auth from the playbook. */
const RUNS_STEPS: ReadonlySet<VerbName> = new Set<VerbName>(['validate', 'plan', 'apply', 'exec', 'adopt', 'destroy']);
const WRITES_WHEN_CONFIRMED: ReadonlySet<VerbName> = new Set<VerbName>(['adopt', 'destroy']);

/** Messages show the path as given, so that they don't depend on the current folder. */
export async function readText({ cwd }: System, path: string): Promise<string> {
  return (await readNonEmptyFile(resolve(cwd, path), path)).text;
}

export function optionsOf(flags: Flags, config: Configuration): VerbOptions {
  return {
    stack: flags.stack ?? config.stack,
    reconcile: flags.reconcile,
    targets: flags.targets,
    excludes: flags.excludes,
    offline: flags.offline || flags.untrusted,
    emulator: flags.emulator,
    guard: callerGuard(flags, config),
    allowSelfLockout: flags.allowSelfLockout,
    allowUsedServices: flags.allowUsedServices,
    takeOver: [...new Set(flags.takeOver)],
    includeFound: flags.includeFound,
    prune: flags.prune,
    replaces: flags.replaces,
    ...(flags.revert && { revert: true }),
    rollback: flags.rollback,
    ...(flags.baseline && { baseline: true }),
  };
}

function callerGuard(flags: Flags, config: Configuration): GuardSpec | null {
  if (flags.guardOrg === null) return config.guard;
  const requireOrg = /^(?:organizations\/)?(\d{1,25})$/.exec(flags.guardOrg)?.[1];
  if (requireOrg !== undefined) return mergeGuards(config.guard, { ...NO_GUARD, requireOrg });
  const detail = `--guard-org ${flags.guardOrg}: an organisation is written 123456789012 or organizations/123456789012.`;
  throw failure('USAGE', detail);
}

/** Throws DiagnosticError if the guards pin different organisations. */
function mergeGuards(a: GuardSpec | null, b: GuardSpec | null): GuardSpec | null {
  if (a === null || b === null) return a ?? b;
  if (a.requireOrg !== null && b.requireOrg !== null && a.requireOrg !== b.requireOrg) {
    const detail = `The caller pins both organizations/${a.requireOrg} and organizations/${b.requireOrg}.`;
    throw failure('GUARD_CONTRADICTION', detail);
  }
  return { ...b, ...Object.fromEntries(Object.entries(a).filter(([, pinned]) => pinned !== null)) };
}

/** A stored plan already has its own values for these flags. */
function refusePlaybookFlags(flags: Flags): void {
  const names = ['sets', 'workloads', 'stack', 'reconcile', 'targets', 'excludes', 'replaces'] as const;
  const given = names.flatMap((name) => flagWords(flags, name)[0] ?? []);
  if (given.length > 0)
    throw failure('USAGE', `${given.join(', ')}: without a playbook the stored plan is applied as it was planned.`);
}
