// A plan's view of the undeclared fields that have changed since the baseline. It needs no read beyond the step's own.

import { changesSince, type UndeclaredFields } from '../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../core/changes/change.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import { unwatchedValues } from '../../core/changes/open-edits.ts';
import { advice, infra, PLAYBOOK } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Baseline } from '../../core/log/facts.ts';
import { isRelated } from '../../core/value-paths.ts';
import { displayObject } from '../../core/values/value.ts';
import { namesakeOf } from '../../ownership/identity/resource-index.ts';
import type { PlanContext } from '../context.ts';
import { judgeOf } from '../facts/baselines.ts';
import { newestEntry, otherClaims } from '../facts/log-entries.ts';
import { isIgnoredField } from '../ignore-entries.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { DecidedStep } from '../step-run.ts';

export interface UndeclaredDrift {
  readonly baseline: Baseline;
  /** The live fields that the step does not declare. */
  readonly now: UndeclaredFields;
  /** The differences from the baseline that no step or `ignore` accounts for. Never empty. */
  readonly open: readonly UnmanagedField[];
  /** The paths of the other changes. */
  readonly others: readonly string[];
}

/** Null if the step's resource has no such change, or if the run is neither a plan nor an apply. */
export function undeclaredDriftOf({ prepared, ports }: PlanContext, run: DecidedStep): UndeclaredDrift | null {
  const { live, item } = run;
  const isKept = run.kind === 'ensure' && item.reconcile !== 'adopt' && run.change !== 'replace';
  if (!isConverging(prepared) || !isKept || live?.undeclared === undefined || live.softDeleted) return null;
  const entry = newestEntry(run);
  const baseline = entry?.memory?.baseline;
  if (entry === null || baseline === undefined || namesakeOf(entry, live) !== null) return null;
  const { undeclared } = live;
  const changesIn = (fields: UndeclaredFields, since = baseline) => changesSince(since, fields, judgeOf(run));
  const reported = changesIn(undeclared(unwatchedValues(entry)));
  if (reported.length === 0) return null;

  const now = undeclared(displayObject(run.desired));
  // Another stack that claims the resource may declare the field, or may have accepted its value.
  const ofOthers = otherClaims(run).map(({ memory, lastDesired }) =>
    changesIn(undeclared(lastDesired), memory?.baseline),
  );
  const byDeclaration = [changesIn(now), ...ofOthers];
  const written = differencesOf({ diff: run.diff, leaves: live.change.leaves });
  const ignores = { ignores: ports.ignores ?? [], now: ports.clock.now() };
  const isOpen = ({ path }: UnmanagedField) =>
    byDeclaration.every((changes) => changes.some((change) => change.path === path)) &&
    !written.some((difference) => isRelated(difference.path, path)) &&
    ![entry.urn, run.urn ?? ''].some((urn) => isIgnoredField(ignores, urn, path));
  const open = reported.filter(isOpen);
  const others = reported.filter((field) => !open.includes(field)).map(({ path }) => path);
  return open.length === 0 ? null : { baseline, now, open, others };
}

/** One warning for each dangerous change that the step leaves in place. `wasTried`: by `--revert`. */
export function dangerousDrift(run: DecidedStep, drift: UndeclaredDrift, wasTried: boolean): readonly Diagnostic[] {
  const reverted = run.item.revert?.fields ?? {};
  const [undo, accept] = [
    infra('plan', PLAYBOOK, '--revert', '--target', run.address),
    infra('adopt', PLAYBOOK, '--target', run.address),
  ];
  const hint = wasTried
    ? advice`To accept it: ${accept}`
    : advice`Undo it with \`${undo}\`, or accept it with \`${accept}\`.`;
  return drift.open.flatMap(({ path, danger, why, isOfPresence }) => {
    if (danger === null || isOfPresence || Object.hasOwn(reverted, path)) return [];
    const detail = `${path} is not declared, and has changed since the last apply (${danger}): ${why}.`;
    return diagnostic('DANGEROUS_DRIFT', detail, { hint });
  });
}
