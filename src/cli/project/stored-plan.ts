import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { loadPlan, type StoredPlan } from '../../plan/plan-store.ts';

const DAMAGED: ReadonlySet<string> = new Set(['FILE_UNREADABLE', 'LOG_INVALID']);

function isDamage(error: unknown): error is DiagnosticError {
  return error instanceof DiagnosticError && error.diagnostics.every(({ code }) => DAMAGED.has(code));
}

/** The stored plan only explains a refusal here, so a damaged file counts as missing. */
export async function planToCompare(folder: string, digest: string): Promise<StoredPlan | null> {
  try {
    return await loadPlan(folder, digest);
  } catch (error) {
    if (isDamage(error)) return null;
    throw error;
  }
}

/** Null if the plan is not stored. Throws DiagnosticError (DIGEST_STALE) if it is damaged. */
export async function planToApply(folder: string, digest: string): Promise<StoredPlan | null> {
  try {
    return await loadPlan(folder, digest);
  } catch (error) {
    if (!isDamage(error)) throw error;
    const [found] = error.diagnostics;
    throw new DiagnosticError([damaged(digest, found?.detail ?? '')]);
  }
}

/** The playbook was valid when the plan was stored, so an error now means that the file was changed. */
export function asDamagedPlan(error: unknown, digest: string): unknown {
  if (!(error instanceof DiagnosticError)) return error;
  const why = 'The playbook stored with this plan has errors.';
  return new DiagnosticError([damaged(digest, why), ...error.diagnostics]);
}

function damaged(digest: string, why: string) {
  const detail = `${why} The stored plan of ${digest} was changed or damaged. Nothing was sent.`;
  return diagnostic('DIGEST_STALE', detail, { hint: 'give the playbook as well, or plan again' });
}
