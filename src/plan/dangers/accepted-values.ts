// An adoption changes nothing in the cloud, but afterwards `drift` takes the live values for right. So its plan says
// which drift it accepts, and what is dangerous about those values. Nothing here is part of the digest.
import { wordOrigins } from '../../core/advised-edits.ts';
import { dangerousValues, isStandingDanger } from '../../core/changes/baseline.ts';
import { type DescribedDanger, dangersBetween, dangersOfPastChange, described } from '../../core/changes/dangers.ts';
import { comparableSides, driftFrom } from '../../core/changes/diff.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { stackName } from '../../core/log/fold.ts';
import { omit } from '../../core/values/value.ts';
import { originOfValue } from '../advice/declare-live-value.ts';
import type { FileReaders } from '../engine-ports.ts';
import { changesToAccept, judgeOf } from '../facts/baselines.ts';
import { newestEntry } from '../facts/log-entries.ts';
import { unacceptedDifferences } from '../facts/unaccepted-values.ts';
import type { PlannedStep } from '../step-run.ts';
import { unmanagedDangers } from './step-dangers.ts';

const isAdopting = ({ change, held }: PlannedStep) => change === 'adopt' && held === null;

/**
 * Whether the adoption records the declared fields' live values. Ordinarily it does. `--baseline`, and an adoption of
 * undeclared changes alone, repeat the logged ones.
 */
const recordsDeclared = ({ acceptance }: PlannedStep) => (acceptance?.of ?? 'resource') === 'resource';

/** The note of an adoption whose resource has changed since the log's last record of it. */
export function acceptedDriftNote(run: PlannedStep): readonly Diagnostic[] {
  const { live, item } = run;
  const earlier = isAdopting(run) ? newestEntry(run) : null;
  if (live === null || earlier === null) return [];
  const declared = recordsDeclared(run) ? driftFrom(earlier.lastDesired, live, item.declaration.fields) : {};
  const undeclared = changesToAccept(run, earlier);
  const accepted = Object.keys(declared).flatMap((field) => acceptedPartsOf(run, field));
  const paths = new Set([...accepted, ...undeclared.map(({ path }) => path)]);
  if (paths.size === 0) return [];
  return [
    diagnostic(
      'DRIFT_ACCEPTED',
      `This accepts the drift of ${shortList([...paths])}, which drift then no longer reports.`,
    ),
  ];
}

/** The paths that an adoption accepts of a field: the whole field, or single values if others stay drift. */
function acceptedPartsOf(run: PlannedStep, field: string): readonly string[] {
  const sides = run.diff[field];
  const differences = sides ? differencesOf({ diff: { [field]: sides }, leaves: run.live?.change.leaves }) : [];
  const staying = unacceptedDifferences(run).map(({ path }) => path);
  const accepted = differences.map(({ path }) => path).filter((path) => !staying.includes(path));
  return accepted.length === differences.length ? [field] : accepted;
}

/** Warns of live values that the log can't hold, and that so stay drift, even if the step has nothing else to adopt. */
export function unacceptedDriftWarning(run: PlannedStep, readers?: FileReaders): readonly Diagnostic[] {
  if (run.item.reconcile !== 'adopt' || run.item.held !== null || run.held !== null || run.change === 'blocked')
    return [];
  const paths = unacceptedDifferences(run).map(({ path }) => path);
  if (paths.length === 0) return [];
  const detail = `The log can't hold the live value of ${shortList(paths)}, so that stays drift.`;
  const origins = paths.map((path) => originOfValue(run.item.step, stackName(run.item.stack), path, readers));
  const hint = `To keep it, declare the live value, then apply or adopt.${wordOrigins(origins)} "ignore" in infra.yaml ends the finding, but does not stop an apply from undoing the value.`;
  return [diagnostic('DRIFT_NOT_ACCEPTED', detail, { hint })];
}

/**
 * The dangers of the live values that an adoption records: the declared fields that differ, and all fields of a resource
 * that is new to the log, since an import declares whatever it finds. Undeclared fields that have changed since a baseline
 * are the step's `unmanaged_fields`.
 */
export function dangersOfAccepted(run: PlannedStep): readonly DescribedDanger[] {
  const { live, item } = run;
  if (!isAdopting(run) || live === null) return [];
  const { catalogue, spec } = item;
  // A field that stays drift as a whole is not accepted, and nor are its dangers.
  const staying = newestEntry(run) === null ? [] : unacceptedDifferences(run).map(({ path }) => path);
  const diff = omit(run.diff, staying);
  const [now, declared] = comparableSides({ ...live.change, diff });
  const differs = recordsDeclared(run) && Object.keys(diff).length > 0;
  const ofDiffering = differs ? dangersOfPastChange(catalogue, spec.resourceType, [declared, now]) : [];
  if (newestEntry(run) !== null) return ofDiffering;
  const ofDeclared = dangersBetween(catalogue, spec.resourceType, [{}, now]).filter(isStandingDanger).map(described);
  const undeclared = live.undeclared?.(run.declared);
  // Each resource of its kind has the cloud's default expiry, and a create does not warn of it either.
  const defaults = undeclared?.settings
    .filter((one) => undeclared.sourceOf?.(one) === 'create')
    .map(({ path }) => path);
  const ofUndeclared = unmanagedDangers(undeclared && dangerousValues(undeclared, judgeOf(run))).filter(
    ({ kind, path }) => kind !== 'data-expiry' || !defaults?.includes(path ?? ''),
  );
  return [...ofDiffering, ...ofDeclared, ...ofUndeclared].map(asFound);
}

/** Nobody is known to have changed a resource that is new to the log, so its field "is" what an edit "becomes". */
function asFound(danger: DescribedDanger): DescribedDanger {
  const { subject, text } = danger;
  return subject === undefined
    ? danger
    : { ...danger, text: text.replace(`${subject} becomes `, () => `${subject} is `) };
}
