import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { advice, infra, sentence } from '../../core/command-hints.ts';
import { causeOf, type Diagnostic, DiagnosticError, detailText, diagnostic, failure } from '../../core/diagnostics.ts';
import { otherReleaseText } from '../../core/documents/stale-digest.ts';
import type { PlanToShare, SharedPlans } from '../../eventlog/shared/plans.ts';
import type { PlanResult } from '../../plan/engine-ports.ts';
import { loadPlan, loadSharedPlan, type StoredPlan, savePlan, sharePlan } from '../../plan/store/plan-store.ts';
import { isInside } from '../../playbook/files/globs.ts';
import type { PlaybookFile } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';
import { VERSION } from '../version.ts';
import { withLog } from '../wiring/logs.ts';
import { allowedFoldersOf } from '../workspace/allowed-folders.ts';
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

/** The stored plan only explains a refusal here, so a damaged file counts as missing. */
export async function reviewedPlan(run: PlanPlaces, digest: string): Promise<StoredPlan | null> {
  const { folder } = run.loaded;
  await folder.check();
  const local = await loadPlan(folder.plans, digest).catch((error: unknown) => {
    if (isDamage(error)) return null;
    throw error;
  });
  // Copies of a plan differ only in their age.
  if (run.sharedPlans === null || (local !== null && run.flags.maxAgeMs === null)) return local;
  const shared = await loadSharedPlan(run.sharedPlans, dirname(folder.root), digest, run.host.now());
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
  const { folder, options, source } = run.loaded;
  const savedAt = plannedAt ?? new Date(run.host.now()).toISOString();
  const stored = { ...result, verb: result.plan.command, options, source, savedAt, plannedBy: VERSION };
  await sharePlan(run.sharedPlans, dirname(folder.root), stored, by);
}

/** Throws DiagnosticError (DIGEST_STALE) if the plan is not stored, or damaged. */
export async function planToApply(call: Call, config: Configuration, digest: string): Promise<StoredPlan> {
  const folder = infraFolder(call.host.cwd, config.file, call.flags.emulator);
  await folder.check();
  const stored = await loadPlan(folder.plans, digest).catch((error: unknown) => {
    throw isDamage(error) ? new DiagnosticError([damaged(digest, detailText(causeOf(error)))]) : error;
  });
  if (stored !== null) return inThisCheckout(stored, call.host.cwd, dirname(folder.root));
  const workspace = workspaceOf(call.host, call.flags, config, false);
  if (workspace.eventlog.kind === 'shared') return sharedPlanToApply(call, workspace, digest);
  const detail = `No plan with the digest ${digest} is kept in ${folder.plans}. Nothing was sent.`;
  throw failure('DIGEST_STALE', detail, await missingPlanHint(call, config, digest));
}

/**
 * A project may have been moved or checked out again, together with its `.infra`, which is in `root`. Under their former
 * paths, the plan's playbooks would count as others than those of infra.yaml, and would find none of their files.
 */
function inThisCheckout(stored: StoredPlan, cwd: string, root: string): StoredPlan {
  const moved = (file: PlaybookFile): PlaybookFile => {
    const here = resolve(cwd, file.path);
    return isInside(file.fullPath, root) || !existsSync(here) ? file : { ...file, fullPath: here };
  };
  return { ...stored, source: { ...stored.source, files: stored.source.files.map(moved) } };
}

function sharedPlanToApply(call: Call, workspace: Workspace, digest: string): Promise<StoredPlan> {
  const { root, plans } = workspace.folder;
  return withLog(call, workspace, async (log) => {
    const stored = 'plans' in log ? await loadSharedPlan(log.plans, dirname(root), digest, call.host.now()) : null;
    if (stored !== null) return stored;
    const detail = `No whole plan with the digest ${digest} is kept in ${plans} or beside ${log.url}. Nothing was sent.`;
    throw failure('DIGEST_STALE', detail, 'give the playbook as well, or plan again with --share');
  });
}

const MOST_NAMED = 10;

/** Null if the files on disk are as the plan stored them. */
export async function changedPlaybookWarning({ host, flags, loaded }: PlanPlaces): Promise<Diagnostic | null> {
  const { changedFiles } = await import('../../playbook/files/changed-files.ts');
  const allowedFolders = allowedFoldersOf({ host, flags }, loaded.config);
  const changes = await changedFiles(loaded.fullSource, { cwd: host.cwd, allowedFolders });
  if (changes.length === 0) return null;
  const more = changes.length > MOST_NAMED ? [`${changes.length - MOST_NAMED} more files differ.`] : [];
  const detail = [...changes.slice(0, MOST_NAMED), ...more, 'This digest applies the files as they were planned.'];
  const hint = 'plan again to apply the files as they are now';
  return diagnostic('PLAYBOOK_CHANGED', detail.join(' '), { hint });
}

/** The playbook was valid when the plan was stored, so an error now means that the file or infra itself has changed. */
export function asStalePlan(error: unknown, { plan, plannedBy }: StoredPlan): unknown {
  if (!(error instanceof DiagnosticError)) return error;
  // The files of a fileset are not stored.
  if (error.diagnostics.some(({ code }) => code === 'FILESET_UNREADABLE')) return error;
  const why = 'The playbook stored with this plan has errors.';
  const ofRelease = otherReleaseText(plannedBy, VERSION);
  const hint = 'correct the playbook, and plan again';
  const stale =
    ofRelease === ''
      ? damaged(plan.digest ?? '', why)
      : diagnostic('DIGEST_STALE', `${ofRelease} ${why} Nothing was sent.`, { hint });
  return new DiagnosticError([stale, ...error.diagnostics]);
}

function damaged(digest: string, why: string) {
  const detail = `${why} The stored plan of ${digest} was changed or damaged. Nothing was sent.`;
  return diagnostic('DIGEST_STALE', detail, { hint: 'give the playbook as well, or plan again' });
}

/** Stores a plan, so that `apply` needs only its digest. Throws DiagnosticError (OUTPUT_WRITE, UNSAFE_PATH). */
export async function keepPlan(
  { folder, options, source }: LoadedPlaybook,
  result: PlanResult,
  now: number,
): Promise<void> {
  if (result.plan.digest === null) return;
  try {
    await folder.prepare();
    const savedAt = new Date(now).toISOString();
    savePlan(folder.plans, { ...result, verb: result.plan.command, options, source, savedAt, plannedBy: VERSION });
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
  if ((await loadPlan(other.plans, digest).catch(() => null)) === null)
    return 'give the playbook as well, or plan again';
  return flags.emulator
    ? 'that plan was not made for the emulator: leave --emulator out'
    : 'that plan was made for the emulator: add --emulator';
}
