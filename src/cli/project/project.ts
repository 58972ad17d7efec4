import { dirname, resolve } from 'node:path';
import { type Diagnostic, DiagnosticError, diagnostic, failure, throwErrors } from '../../core/diagnostics.ts';
import { type GuardSpec, NO_GUARD } from '../../core/step.ts';
import { loadPlan, type StoredPlan, savePlan } from '../../plan/plan-store.ts';
import type { PlanResult, VerbOptions } from '../../plan/ports.ts';
import { hasTexts, readNonEmptyFile, readPlaybookFiles, storableSource } from '../../playbook/files.ts';
import { writtenTokens } from '../../playbook/secrets.ts';
import { shellCommand } from '../../views/shell.ts';
import { text } from '../command.ts';
import type { Host } from '../host/host.ts';
import { pathWords } from '../output/next-command.ts';
import type { WorkflowFlags } from '../workflow/flags.ts';
import type { Project, VerbName, WorkflowCall } from '../workflow/types.ts';
import { type Configuration, readConfiguration } from './configuration.ts';
import { checkCredentialNames, knownTokens } from './credentials.ts';
import { loadPlaybook, type ProjectInputs } from './load-playbook.ts';
import { infraFolder, localLogWarning, placeOf } from './place.ts';
import { asDamagedPlan, planToApply, planToCompare } from './stored-plan.ts';

/** See `--untrusted`. */
export type Trust = 'trusted' | 'untrusted';

/** Reads one playbook, or several for one plan. Throws DiagnosticError with every error. */
export async function openPlaybook(
  call: WorkflowCall,
  paths: string | readonly string[],
  trust: Trust,
): Promise<Project> {
  const { host, flags } = call;
  const files = await readPlaybookFiles(host.cwd, [paths].flat());
  const [first, ...others] = files.map(({ path }) => path);
  if (first === undefined) throw failure('USAGE', 'No playbook is given.');
  const workload = flags.workload === null ? null : await readText(host, flags.workload);
  const read = await sharedConfiguration(call, first, others);
  // An untrusted playbook gets neither environment variables nor credentials.
  const config = trust === 'trusted' ? read : { ...read, env: {}, credentials: {} };
  const source = { files, sets: flags.sets, workload };
  return openProject(call, { config, source, options: optionsOf(flags, config, trust) });
}

/** A plan has one event log and one plan store, so its playbooks must have the same infra.yaml. */
async function sharedConfiguration({ host, flags }: WorkflowCall, first: string, others: readonly string[]) {
  const config = await readConfiguration({ host, file: flags.config, playbook: first });
  for (const path of others) {
    if (dirname(resolve(host.cwd, path)) === dirname(resolve(host.cwd, first))) continue;
    const { file } = await readConfiguration({ host, file: flags.config, playbook: path });
    if (file === config.file) continue;
    const detail = `${first} and ${path} have different infra.yaml files (${config.file ?? 'none'} and ${file ?? 'none'}), and a plan can use only one.`;
    throw failure('USAGE', detail, 'choose one with --config, or plan them separately');
  }
  return config;
}

/** Reads the playbook of a stored plan, with the options that it was planned with. */
export async function openStoredPlan(call: WorkflowCall, digest: string): Promise<Project> {
  const { host, flags } = call;
  refusePlaybookFlags(flags);
  const config = await readConfiguration({ host, file: flags.config, playbook: null });
  const folder = infraFolder(host.cwd, config.file, flags.emulator);
  await folder.check();
  const stored = await planToApply(folder.plans, digest);
  if (stored === null) {
    const detail = `No plan with the digest ${digest} is kept in ${folder.plans}. Nothing was sent.`;
    throw failure('DIGEST_STALE', detail, await missingPlanHint(call, config, digest));
  }
  const { verb, source } = stored;
  const confirmWith = (name: string) => shellCommand(['infra', name, ...pathWords(source), '--confirm', digest]);
  if (verb === 'adopt' || verb === 'destroy') {
    const detail = `The digest ${digest} belongs to infra ${verb}, and only that command can confirm it. Nothing was sent.`;
    throw failure('DIGEST_STALE', detail, confirmWith(verb));
  }
  if (!hasTexts(source)) {
    const detail = 'The playbook of this plan holds a token, so it is not kept: give the playbook again.';
    throw failure('CONFIRM_REQUIRED', detail, confirmWith('apply'));
  }
  const guard = mergeGuards(stored.options.guard, callerGuard(flags, config));
  const prune = flags.prune ?? stored.options.prune;
  const allowUsedServices = flags.allowUsedServices || stored.options.allowUsedServices;
  return openProject(call, { config, source, options: { ...stored.options, guard, prune, allowUsedServices } }, digest);
}

async function openProject(call: WorkflowCall, inputs: ProjectInputs, storedDigest?: string): Promise<Project> {
  const { host, flags, command } = call;
  const { config, options } = inputs;
  const isConfirmed = text(call.invocation.options, 'confirm') !== undefined;
  const mustWrite = command === 'apply' || (WRITES_WHEN_CONFIRMED.has(command) && isConfirmed);
  const place = placeOf(host, { ...flags, emulator: options.emulator }, config, mustWrite);
  const tokenOf = await knownTokens(call, config.credentials);
  const { playbook, diagnostics, scope, source } = await loadPlaybook(call, inputs, tokenOf).catch((error: unknown) => {
    throw storedDigest === undefined ? error : asDamagedPlan(error, storedDigest);
  });
  const notices = [...config.notices, ...diagnostics];
  if (NAMES_CREDENTIALS.has(command)) {
    const credentials = options.emulator ? [] : checkCredentialNames(playbook, Object.keys(config.credentials));
    throwErrors(credentials);
    notices.push(...(options.offline ? offlineEmulatorNote(flags, options) : credentials));
  }
  const mayWrite = mustWrite || (command === 'exec' && playbook.steps.some((step) => step.dryRun === false));
  if (mayWrite) notices.push(...localLogWarning(host, place, options.emulator));
  const storable = storableSource(source, playbook, writtenTokens(playbook.steps, tokenOf));
  return { ...place, playbook, scope, source: storable, options, mayWrite, notices };
}

/** Offline wins over --emulator. The note keeps the user from thinking that the emulator was read. */
function offlineEmulatorNote(flags: WorkflowFlags, { emulator }: VerbOptions): readonly Diagnostic[] {
  if (!emulator) return [];
  const detail = `${flags.offline ? '--offline' : '--untrusted'}: nothing is read, not even from the emulator. --emulator only chooses its log and plans.`;
  return [diagnostic('EMULATOR_NOT_ASKED', detail)];
}

/** Verbs that take their auth from the playbook. */
const NAMES_CREDENTIALS: ReadonlySet<VerbName> = new Set<VerbName>(['plan', 'apply', 'exec', 'adopt', 'destroy']);
const WRITES_WHEN_CONFIRMED: ReadonlySet<VerbName> = new Set<VerbName>(['adopt', 'destroy']);

/** Messages show the path as given, so that they don't depend on the current folder. */
export async function readText({ cwd }: Host, path: string): Promise<string> {
  return (await readNonEmptyFile(resolve(cwd, path), path)).text;
}

function optionsOf(flags: WorkflowFlags, config: Configuration, trust: Trust): VerbOptions {
  return {
    stack: flags.stack ?? config.stack,
    reconcile: flags.reconcile,
    targets: flags.targets,
    excludes: flags.excludes,
    offline: flags.offline || trust === 'untrusted',
    emulator: flags.emulator,
    guard: callerGuard(flags, config),
    allowSelfLockout: flags.allowSelfLockout,
    allowUsedServices: flags.allowUsedServices,
    takeOver: flags.takeOver,
    includeFound: flags.includeFound,
    prune: flags.prune,
    rollback: flags.rollback,
  };
}

function callerGuard(flags: WorkflowFlags, config: Configuration): GuardSpec | null {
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

/** The reviewed plan of a digest, where the store has it. */
export async function reviewedPlan({ folder }: Project, digest: string): Promise<StoredPlan | null> {
  await folder.check();
  return planToCompare(folder.plans, digest);
}

/** Stores a plan, so that `apply` needs only its digest. Throws DiagnosticError (OUTPUT_WRITE, UNSAFE_PATH). */
export async function keepPlan({ folder, options, source }: Project, result: PlanResult, now: number): Promise<void> {
  if (result.plan.digest === null) return;
  try {
    await folder.prepare();
    const savedAt = new Date(now).toISOString();
    await savePlan(folder.plans, { ...result, verb: result.plan.command, options, source, savedAt });
  } catch (error) {
    throw planWriteError(error, folder.plans);
  }
}

/** `folder.prepare` reports LOG_WRITE, but here the plan could not be written. */
function planWriteError(error: unknown, plans: string): unknown {
  const known = error instanceof DiagnosticError ? error.diagnostics : [];
  if (error instanceof DiagnosticError && known.every(({ code }) => code !== 'LOG_WRITE')) return error;
  if (!(error instanceof Error && (known.length > 0 || 'code' in error))) return error;
  const why = known[0]?.detail ?? `${error.message}.`;
  const hint = 'infra plan --no-save shows a plan without keeping it';
  return failure('OUTPUT_WRITE', `The plan can't be kept in ${plans}. ${why}`, hint);
}

/** A stored plan already has its own values for these flags. */
function refusePlaybookFlags(flags: WorkflowFlags): void {
  const given = [
    flags.sets.length > 0 && '--set',
    flags.workload !== null && '--workload',
    flags.stack !== null && '--stack',
    flags.reconcile !== null && '--reconcile',
    flags.targets.length > 0 && '--target',
    flags.excludes.length > 0 && '--exclude',
  ].filter((name): name is string => name !== false);
  if (given.length > 0)
    throw failure('USAGE', `${given.join(', ')}: without a playbook the stored plan is applied as it was planned.`);
}

async function missingPlanHint({ host, flags }: WorkflowCall, config: Configuration, digest: string): Promise<string> {
  const other = infraFolder(host.cwd, config.file, !flags.emulator);
  if ((await loadPlan(other.plans, digest).catch(() => null)) === null)
    return 'give the playbook as well, or plan again';
  return flags.emulator
    ? 'that plan was not made for the emulator: leave --emulator out'
    : 'that plan was made for the emulator: add --emulator';
}
