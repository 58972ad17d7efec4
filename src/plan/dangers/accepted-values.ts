// An adoption changes nothing in the cloud, but afterwards `drift` takes the live values for right. So its plan says
// which drift it accepts, and what is dangerous about those values. Nothing here is part of the digest.
import { dangerousValues } from '../../core/changes/baseline.ts';
import { type DescribedDanger, dangersOfPastChange } from '../../core/changes/dangers.ts';
import { comparableSides, driftFrom } from '../../core/changes/diff.ts';
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { changesToAccept, judgeOf } from '../facts/baselines.ts';
import { newestEntry } from '../facts/log-entries.ts';
import type { PlannedStep } from '../step-run.ts';
import { unmanagedDangers } from './step-dangers.ts';

const isAdopting = ({ change, held }: PlannedStep) => change === 'adopt' && held === null;

/** `--baseline`, and an adoption of undeclared changes alone, repeat the logged values of the declared fields. */
const recordsDeclared = ({ acceptance }: PlannedStep) => (acceptance?.of ?? 'resource') === 'resource';

/** The note of an adoption whose resource has changed since the log's last record of it. */
export function acceptedDriftNote(run: PlannedStep): readonly Diagnostic[] {
  const { live, item } = run;
  const earlier = isAdopting(run) ? newestEntry(run) : null;
  if (live === null || earlier === null) return [];
  const declared = recordsDeclared(run) ? driftFrom(earlier.lastDesired, live, item.declaration.fields) : {};
  const undeclared = changesToAccept(run, earlier).filter(({ isNoChange }) => !isNoChange);
  const paths = new Set([...Object.keys(declared), ...undeclared.map(({ path }) => path)]);
  if (paths.size === 0) return [];
  return [
    diagnostic(
      'DRIFT_ACCEPTED',
      `This accepts the drift of ${shortList([...paths])}, which drift then no longer reports.`,
    ),
  ];
}

/**
 * The dangers of the live values that an adoption records although its step does not say so: the declared fields that
 * differ, and the undeclared ones of a resource that is new to the log. Those that have changed since a baseline are the
 * step's `unmanaged_fields`.
 */
export function dangersOfAccepted(run: PlannedStep): readonly DescribedDanger[] {
  const { live, item } = run;
  if (!isAdopting(run) || live === null) return [];
  const undeclared = newestEntry(run) === null ? live.undeclared?.(run.declared) : undefined;
  const ofUndeclared = undeclared ? unmanagedDangers(dangerousValues(undeclared, judgeOf(run))) : [];
  if (!recordsDeclared(run) || Object.keys(run.diff).length === 0) return ofUndeclared;
  const [now, declared] = comparableSides({ ...live.change, diff: run.diff });
  return [...dangersOfPastChange(item.catalogue, item.spec.resourceType, [declared, now]), ...ofUndeclared];
}
