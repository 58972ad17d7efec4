// The unapplied changes of a drift report, as the nightly job tracks them.
import type { DriftReport } from '../documents/reports.ts';
import { type Unapplied, type UnappliedChange, type Unplanned, unplannedName } from '../documents/unapplied.ts';
import { type End, type FoundTonight, isOfResource, type Night, type TrackedFinding } from './finding-lifecycle.ts';
import { sightMark } from './how-findings-end.ts';

const NOT_ASKED: Unapplied = { stacks: [], changes: [], ignored: [], unplanned: [] };

const planRead = (part: Pick<Unplanned, 'stack' | 'address'>) => `the plan of ${unplannedName(part)}`;

/** `wholeCheck` is the read that every finding depends on. */
export function withUnappliedFindings(night: Night, wholeCheck: string, report: DriftReport): Night {
  const { stacks, changes, ignored, unplanned } = report.unapplied ?? NOT_ASKED;
  const failures = unplanned.map((one) => ({ read: planRead(one), why: one.why, counts: one.why !== null }));
  const planned = new Set(stacks.map(sightMark));
  const endOf = ({ hash, place = '' }: TrackedFinding): End => {
    if (!planned.has(place)) return 'unwatched';
    // It was applied, reverted, or edited again.
    return ignored.includes(hash) ? 'kept' : 'undone';
  };
  const checked = new Set(report.resources.map(({ urn }) => urn));
  // A finding of `drift` does not name its stack. Any that tonight's check has not met may be of the missing one.
  const isOutOfSight = (finding: TrackedFinding) =>
    isOfResource(finding)
      ? !checked.has(finding.subject ?? '')
      : finding.sort !== 'unapplied' && night.endOf(finding) === 'unknown';
  return {
    ...(unplanned.some(({ isUnloaded }) => isUnloaded) && { isOutOfSight }),
    findings: [...night.findings, ...changes.map((change) => tracked(change, wholeCheck))],
    failures: [...night.failures, ...failures],
    endOf: (finding) => (finding.sort === 'unapplied' ? endOf(finding) : night.endOf(finding)),
    nameOf: (finding) => (finding.sort === 'unapplied' ? undefined : night.nameOf(finding)),
  };
}

function tracked({ hash, stack, address, step }: UnappliedChange, wholeCheck: string): FoundTonight {
  const parts = [
    { stack: null, address: null },
    { stack, address: null },
    { stack, address },
  ];
  return {
    hash,
    name: `the unapplied ${step === null ? 'output' : 'change of'} ${unplannedName({ stack, address })}`,
    sort: 'unapplied',
    place: sightMark(stack),
    reads: [wholeCheck, ...parts.map(planRead)],
  };
}
