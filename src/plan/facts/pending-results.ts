// Notes in a source's facts the secret results that their users have yet to get. See core/log/pending-results.ts.

import type { ProviderFact } from '../../core/log/facts.ts';
import { memberAt, pathKeys } from '../../core/value-paths.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { type Json, jsonEquals } from '../../core/values/value.ts';
import type { WriteResult } from '../../providers/write-records.ts';
import { resultAt } from '../prepare/references.ts';
import type { DecidedStep } from '../step-run.ts';

type ChangeTest = (path: string) => boolean;

/** The fact with the notes that are still pending, and with a new one for each result that `isChanged`. */
export function withPendingResults(run: DecidedStep, fact: ProviderFact, isChanged?: ChangeTest): ProviderFact {
  const results = run.ownership.model.secretResults?.();
  if (!results?.size || run.kind !== 'ensure') return fact;
  const id = run.liveId ?? run.owned?.resourceId ?? run.deletedId ?? '';
  const pending = [...(results.get(id) ?? [])].flatMap(([path, { changes: logged, sent }]) => {
    const changes = isChanged?.(path) ? logged + 1 : logged;
    return changes > sent ? { id, path, changes } : [];
  });
  return pending.length === 0 ? fact : { ...fact, memory: { ...fact.memory, pending_results: pending } };
}

/** Before a write, and after one that did not finish: each result that the plan does not know may change. */
export function mayChange(run: DecidedStep): ChangeTest {
  return (path) => run.change !== 'update' || resultAt(run.result, path) === undefined;
}

/** Compares in memory the results before and after a write. */
export function isChangedBy(run: DecidedStep, result: WriteResult): ChangeTest {
  if (result.kind !== 'done' && result.kind !== 'noop') return mayChange(run);
  const at = (resource: Json | undefined, keys: readonly string[]) => memberAt({ resource: resource ?? null }, keys);
  return (path) => {
    const keys = pathKeys(path);
    const [before, after] = [at(run.live?.resource, keys), at(result.resource, keys)];
    if (!jsonEquals(before, after)) return true;
    // Two hidden values look the same. And a resource that is not ready may still get new ones.
    if (holdsHidden(after)) return keys.length < 2 || (keys[1] ?? '') in run.diff;
    return result.readiness?.kind === 'in_progress' && mayChange(run)(path);
  };
}
