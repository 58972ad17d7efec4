import { advice, infra, sentence } from '../../core/command-hints.ts';
import { causeOf, DiagnosticError, detailText, diagnostic, failure, withLead } from '../../core/diagnostics.ts';
import { otherReleaseText } from '../../core/documents/stale-digest.ts';
import type { PlanToShare, SharedPlans } from '../../eventlog/shared/plans.ts';
import type { PlanResult } from '../../plan/engine-ports.ts';
import {
  loadPlan,
  loadSharedPlan,
  type PlanToStore,
  type StoredPlan,
  savePlan,
  sharePlan,
} from '../../plan/store/plan-store.ts';
import type { Call } from '../run/call.ts';
import { VERSION } from '../version.ts';
import { withLog } from '../wiring/logs.ts';
import type { Configuration } from '../workspace/configuration.ts';
import { infraFolder } from '../workspace/infra-folder.ts';
import { type LoadedPlaybook, type Workspace, workspaceOf } from '../workspace/workspace.ts';

const DAMAGED: ReadonlySet<string> = new Set(['FILE_UNREADABLE', 'LOG_INVALID']);

function isDamage(error: unknown): error is DiagnosticError {
  return error instanceof DiagnosticError && error.diagnostics.every(({ code }) => DAMAGED.has(code));
}

/** A run's two places for plans: `.infra`, and the shared log if there is one. */
interface PlanPlaces extends Pick<Call, 'host' | 'flags'> {
  readonly loaded: LoadedPlaybook;
  readonly sharedPlans: SharedPlans | null;
}

function toStore({ host, loaded: { options, source } }: PlanPlaces, result: PlanResult): PlanToStore {
  const savedAt = new Date(host.now()).toISOString();
  return { ...result, verb: result.plan.command, options, source, savedAt, plannedBy: VERSION };
}

/** The stored plan only explains a refusal here, so a damaged file counts as missing. */
export async function reviewedPlan(run: PlanPlaces, digest: string): Promise<StoredPlan | null> {
  const { folder } = run.loaded;
  await folder.check();
  const local = await loadPlan(folder.plans, digest, folder.folders).catch((error: unknown) => {
    if (isDamage(error)) return null;
    throw error;
  });
  // Copies of a plan differ only in their age.
  if (run.sharedPlans === null || (local !== null && run.flags.maxAgeMs === null)) return local;
  const shared = await loadSharedPlan(run.sharedPlans, digest, folder.folders, run.host.now());
  return shared !== null && (local === null || shared.savedAt > local.savedAt) ? shared : local;
}

/** Stores a plan beside the shared log, if the run has one. */
export async function keepSharedPlan(
  run: PlanPlaces,
  result: PlanResult,
  by: PlanToShare['by'],
  plannedAt?: string,
): Promise<void> {
  if (run.sharedPlans === null) return;
  const stored = { ...toStore(run, result), ...(plannedAt && { savedAt: plannedAt }) };
  await sharePlan(run.sharedPlans, stored, run.loaded.folder.folders, by);
}

/** Throws DiagnosticError (DIGEST_STALE) if the plan is not stored, or damaged. */
export async function planToApply(call: Call, config: Configuration, digest: string): Promise<StoredPlan> {
  const folder = infraFolder(call.host.cwd, config.file, call.flags.emulator);
  await folder.check();
  const stored = await loadPlan(folder.plans, digest, folder.folders).catch((error: unknown) => {
    throw isDamage(error) ? new DiagnosticError([damaged(digest, detailText(causeOf(error)))]) : error;
  });
  if (stored !== null) return stored;
  const workspace = workspaceOf(call.host, call.flags, config, false);
  if (workspace.eventlog.kind === 'shared') return sharedPlanToApply(call, workspace, digest);
  const detail = `No plan with the digest ${digest} is kept in ${folder.plans}. Nothing was sent.`;
  throw failure('DIGEST_STALE', detail, await missingPlanHint(call, config, digest));
}

function sharedPlanToApply(call: Call, workspace: Workspace, digest: string): Promise<StoredPlan> {
  const { plans, folders } = workspace.folder;
  return withLog(call, workspace, async (log) => {
    const stored = 'plans' in log ? await loadSharedPlan(log.plans, digest, folders, call.host.now()) : null;
    if (stored !== null) return stored;
    const detail = `No whole plan with the digest ${digest} is kept in ${plans} or beside ${log.url}. Nothing was sent.`;
    throw failure('DIGEST_STALE', detail, 'give the playbook as well, or plan again with --share');
  });
}

/** The files of a plan that another release made may be invalid for this one, and the refusal says that first. */
export function namingOtherRelease(error: unknown, { plannedBy }: StoredPlan): unknown {
  const ofRelease = otherReleaseText(plannedBy, VERSION);
  if (!(error instanceof DiagnosticError) || ofRelease === '') return error;
  const detail = `${ofRelease} Its files don't load. Nothing was sent.`;
  const stale = diagnostic('DIGEST_STALE', detail, { hint: 'correct the playbook, and plan again' });
  return new DiagnosticError([stale, ...error.diagnostics]);
}

/** Nobody typed the path that a stored plan leads to, so the error says where it comes from. */
export function asFileOfPlan(error: unknown, stored: StoredPlan): unknown {
  if (!(error instanceof DiagnosticError)) return error;
  const hint = "apply in a checkout that has the plan's files, or plan again";
  const found = error.diagnostics.map((one) => withLead('apply reads the files of its plan again:', { ...one, hint }));
  return namingOtherRelease(new DiagnosticError(found), stored);
}

function damaged(digest: string, why: string) {
  const detail = `${why} The stored plan of ${digest} was changed or damaged. Nothing was sent.`;
  return diagnostic('DIGEST_STALE', detail, { hint: 'give the playbook as well, or plan again' });
}

/** Stores a plan, so that `apply` needs only its digest. Throws DiagnosticError (OUTPUT_WRITE, UNSAFE_PATH). */
export async function keepPlan(run: PlanPlaces, result: PlanResult): Promise<void> {
  if (result.plan.digest === null) return;
  const { folder } = run.loaded;
  try {
    await folder.prepare();
    savePlan(folder.plans, toStore(run, result), folder.folders);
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
  const hint = advice`${infra('plan', '--no-save')} shows a plan without keeping it`;
  return failure('OUTPUT_WRITE', sentence`The plan can't be kept in ${plans}. ${why}`, hint);
}

async function missingPlanHint({ host, flags }: Call, config: Configuration, digest: string): Promise<string> {
  const other = infraFolder(host.cwd, config.file, !flags.emulator);
  if ((await loadPlan(other.plans, digest, other.folders).catch(() => null)) === null)
    return 'give the playbook as well, or plan again';
  return flags.emulator
    ? 'that plan was not made for the emulator: leave --emulator out'
    : 'that plan was made for the emulator: add --emulator';
}
