import { realpath } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type Diagnostic, DiagnosticError, diagnostic, failure, hasErrors } from '../../core/diagnostics.ts';
import { type GuardSpec, NO_GUARD } from '../../core/step.ts';
import {
  loadPlan,
  type PlanSource,
  type PlaybookFile,
  type StoredPlan,
  savePlan,
  storableSource,
} from '../../plan/plan-store.ts';
import type { PlanResult, VerbOptions } from '../../plan/ports.ts';
import { readPlaybookFile } from '../../playbook/files.ts';
import { writtenTokens } from '../../playbook/inline-tokens.ts';
import { shellCommand } from '../../views/shell.ts';
import { type Options, text } from '../command.ts';
import type { Host } from '../host/host.ts';
import { pathWords } from '../output/next-command.ts';
import type { WorkflowFlags } from '../workflow/flags.ts';
import type { Project, VerbName, WorkflowCall } from '../workflow/types.ts';
import { type Configuration, readConfiguration } from './configuration.ts';
import { checkCredentialNames, knownTokens } from './credentials.ts';
import { load } from './load-playbook.ts';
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
  const [first, ...others] = await readPlaybookFiles(host, [paths].flat());
  if (first === undefined) throw failure('USAGE', 'No playbook is given.');
  const workload = flags.workload === null ? null : await readText(host, flags.workload);
  const read = await sharedConfiguration(call, first, others);
  // An untrusted playbook gets neither environment variables nor credentials.
  const config = trust === 'trusted' ? read : { ...read, env: {}, credentials: {} };
  const source: PlanSource = { ...first, sets: flags.sets, workload, ...(others.length > 0 && { others }) };
  const options = optionsOf(flags, config, trust);
  return assemble(call, config, source, options);
}

/** A file that is given twice, under whatever path, counts once. */
export async function readPlaybookFiles(host: Host, paths: readonly string[]): Promise<readonly PlaybookFile[]> {
  const files = new Map<string, PlaybookFile>();
  for (const path of paths) {
    const fullPath = resolve(host.cwd, path);
    const key = paths.length === 1 ? fullPath : await realpath(fullPath).catch(() => fullPath);
    if (!files.has(key)) files.set(key, { path, fullPath, text: await readText(host, path) });
  }
  return [...files.values()];
}

/** A plan has one event log and one plan store, so its playbooks must have the same infra.yaml. */
async function sharedConfiguration(
  { host, flags }: WorkflowCall,
  first: PlaybookFile,
  others: readonly PlaybookFile[],
): Promise<Configuration> {
  const config = await readConfiguration({ host, file: flags.config, playbook: first.path });
  for (const { path } of others.filter(({ fullPath }) => dirname(fullPath) !== dirname(first.fullPath))) {
    const { file } = await readConfiguration({ host, file: flags.config, playbook: path });
    if (file === config.file) continue;
    const detail = `${first.path} and ${path} have different infra.yaml files (${config.file ?? 'none'} and ${file ?? 'none'}), and a plan can use only one.`;
    throw new DiagnosticError([
      diagnostic('USAGE', detail, { hint: 'choose one with --config, or plan them separately' }),
    ]);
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
  if (stored === null) throw await notStored(host, config, flags.emulator, digest);
  if (stored.verb === 'adopt' || stored.verb === 'destroy') throw otherVerb(stored, digest);
  if (stored.source.text === null) {
    const detail = 'The playbook of this plan holds a token, so it is not kept: give the playbook again.';
    throw new DiagnosticError([
      diagnostic('CONFIRM_REQUIRED', detail, {
        hint: shellCommand(['infra', 'apply', ...pathWords(stored.source), '--confirm', digest]),
      }),
    ]);
  }
  const guard = mergeGuards(stored.options.guard, callerGuard(flags, config));
  const prune = flags.prune ?? stored.options.prune;
  const allowUsedServices = flags.allowUsedServices || stored.options.allowUsedServices;
  return assemble(call, config, stored.source, { ...stored.options, guard, prune, allowUsedServices }, digest);
}

async function assemble(
  call: WorkflowCall,
  config: Configuration,
  source: PlanSource,
  options: VerbOptions,
  storedDigest: string | null = null,
): Promise<Project> {
  const { host, flags, command } = call;
  const confirms = isConfirmed(call.invocation.options);
  const mustWrite = command === 'apply' || (WRITES_WHEN_CONFIRMED.has(command) && confirms);
  const place = placeOf(host, { ...flags, emulator: options.emulator }, config, mustWrite);
  const tokenOf = await knownTokens(call, config.credentials);
  const {
    playbook,
    diagnostics,
    scope,
    source: loaded,
  } = await load(call, config, source, options, tokenOf).catch((error: unknown) => {
    throw storedDigest === null ? error : asDamagedPlan(error, storedDigest);
  });
  const named =
    NAMES_CREDENTIALS.has(command) && !options.emulator
      ? checkCredentialNames(playbook, Object.keys(config.credentials))
      : [];
  if (hasErrors(named)) throw new DiagnosticError(named);
  const mayWrite = mustWrite || (command === 'exec' && playbook.steps.some((step) => step.dryRun === false));
  const kept = mayWrite ? localLogWarning(host, place, options.emulator) : [];
  const unasked = NAMES_CREDENTIALS.has(command) ? offlineEmulatorNote(flags, options) : [];
  const notices = [...config.notices, ...diagnostics, ...(options.offline ? [] : named), ...unasked, ...kept];
  return {
    ...place,
    playbook,
    scope,
    source: storableSource(loaded, playbook, writtenTokens(playbook.steps, tokenOf)),
    options,
    mayWrite,
    notices,
  };
}

/** Offline wins over --emulator. The note keeps the user from thinking that the emulator was read. */
function offlineEmulatorNote(flags: WorkflowFlags, { emulator, offline }: VerbOptions): readonly Diagnostic[] {
  if (!emulator || !offline) return [];
  const detail = `${flags.offline ? '--offline' : '--untrusted'}: nothing is read, not even from the emulator. --emulator only chooses its log and plans.`;
  return [diagnostic('EMULATOR_NOT_ASKED', detail)];
}

/** Verbs that take their auth from the playbook. */
const NAMES_CREDENTIALS: ReadonlySet<VerbName> = new Set<VerbName>(['plan', 'apply', 'exec', 'adopt', 'destroy']);
const WRITES_WHEN_CONFIRMED: ReadonlySet<VerbName> = new Set<VerbName>(['adopt', 'destroy']);

function isConfirmed(options: Options): boolean {
  return text(options, 'confirm') !== undefined;
}

export async function readText({ cwd }: Host, path: string): Promise<string> {
  const full = resolve(cwd, path);
  const result = await readPlaybookFile(full);
  if (result.kind === 'text') return result.text;
  // The path as it was given: messages don't depend on where the project lies.
  throw new DiagnosticError([{ ...result.why, detail: result.why.detail.replace(full, path) }]);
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
  if (requireOrg === undefined)
    throw failure(
      'USAGE',
      `--guard-org ${flags.guardOrg}: an organisation is written 123456789012 or organizations/123456789012.`,
    );
  return mergeGuards(config.guard, { ...NO_GUARD, requireOrg });
}

/** Throws DiagnosticError if the guards pin different organisations. */
function mergeGuards(a: GuardSpec | null, b: GuardSpec | null): GuardSpec | null {
  if (a === null || b === null) return a ?? b;
  if (a.requireOrg !== null && b.requireOrg !== null && a.requireOrg !== b.requireOrg) {
    throw new DiagnosticError([
      diagnostic(
        'GUARD_CONTRADICTION',
        `The caller pins both organizations/${a.requireOrg} and organizations/${b.requireOrg}.`,
      ),
    ]);
  }
  return {
    requireOrg: a.requireOrg ?? b.requireOrg,
    requireOrgDisplayName: a.requireOrgDisplayName ?? b.requireOrgDisplayName,
    requireBillingAccount: a.requireBillingAccount ?? b.requireBillingAccount,
    requireCloudId: a.requireCloudId ?? b.requireCloudId,
    requireFolder: a.requireFolder ?? b.requireFolder,
  };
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
    await savePlan(folder.plans, {
      ...result,
      verb: result.plan.command,
      options,
      source,
      savedAt: new Date(now).toISOString(),
    });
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
  return new DiagnosticError([diagnostic('OUTPUT_WRITE', `The plan can't be kept in ${plans}. ${why}`, { hint })]);
}

/** A digest is bound to its verb. */
function otherVerb({ verb, source }: StoredPlan, digest: string): DiagnosticError {
  const detail = `The digest ${digest} belongs to infra ${verb}, and only that command can confirm it. Nothing was sent.`;
  const hint = shellCommand(['infra', verb, ...pathWords(source), '--confirm', digest]);
  return new DiagnosticError([diagnostic('DIGEST_STALE', detail, { hint })]);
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

async function notStored(
  host: Host,
  config: Configuration,
  emulator: boolean,
  digest: string,
): Promise<DiagnosticError> {
  const other = infraFolder(host.cwd, config.file, !emulator);
  const found = await loadPlan(other.plans, digest).catch(() => null);
  const hint =
    found === null
      ? 'give the playbook as well, or plan again'
      : emulator
        ? 'that plan was not made for the emulator: leave --emulator out'
        : 'that plan was made for the emulator: add --emulator';
  return new DiagnosticError([
    diagnostic(
      'DIGEST_STALE',
      `No plan with the digest ${digest} is kept in ${infraFolder(host.cwd, config.file, emulator).plans}. Nothing was sent.`,
      { hint },
    ),
  ]);
}
