// A report as the nightly job tracks it: its findings, the reads that each depends on, and the reads that failed.
import { type Diagnostic, isError } from '../diagnostics.ts';
import type { Gap } from '../documents/gaps.ts';
import type { DriftEntry, DriftReport, OrphansReport, UncoveredGrant } from '../documents/reports.ts';
import type { Author, Authored, FailedList, UnmanagedEntry } from '../documents/watching.ts';
import {
  type Finding,
  findingsOfEntry,
  findingsOfGrant,
  findingsOfOrphan,
  findingsOfUnmanaged,
  findingsOfViolation,
} from './findings.ts';
import { grantName } from './known.ts';

export interface TrackedFinding {
  readonly hash: string;
  readonly name?: string | undefined;
  readonly author?: Author | undefined;
  /** While one of these fails, nobody can tell whether the finding is gone. Unset: any read may be one of them. */
  readonly reads?: readonly string[] | undefined;
}

export interface FailedRead {
  /** Names the read in the same words each night. */
  readonly read: string;
  /** Null if people need not hear of it. */
  readonly why: string | null;
  /** It counts for the exit code. */
  readonly counts: boolean;
}

export interface Night {
  readonly findings: readonly TrackedFinding[];
  readonly failures: readonly FailedRead[];
}

/** The reads that stand for many. */
const [WHOLE_CHECK, ALL_GRANTS, ANY_STATE, RESULTS] = ['the check', 'grants', 'states', 'results'];
const INHERITED = 'the metadata that machines inherit';
const grantsRead = (resource: string) => `the grants on ${resource}`;
const metadataRead = (urn: string) => `the metadata of ${urn}`;
const listRead = ({ kind, place }: Pick<FailedList, 'kind' | 'place'>) =>
  place === null ? kind : `${kind} in ${place}`;

export function nightOfDrift(report: DriftReport, isStrict: boolean): Night {
  const { resources, grants = [], violations = [], gaps = [] } = report;
  const readsByUrn = new Map([
    ...grants.map((grant) => [grant.urn, readsOfGrant(grant)] as const),
    ...resources.map((entry) => [entry.urn, readsOfEntry(entry)] as const),
  ]);
  const readsOf = (urn: string) => readsByUrn.get(urn) ?? [urn];
  const findings = [
    ...resources.flatMap((one) => tracked(findingsOfEntry(one, isStrict), one.urn, readsOf(one.urn), one)),
    ...grants.flatMap(trackedGrant),
    ...violations.flatMap((one) => tracked(findingsOfViolation(one), `${one.policy} on ${one.urn}`, readsOf(one.urn))),
  ];
  const unread = resources.filter(({ drift }) => drift === 'unchecked');
  return nightOf(findings, [
    ...unread.map(({ urn, why }) => ({ read: urn, why: why ?? '', counts: true })),
    ...gaps.flatMap((gap) => failuresOfGap(gap, isStrict)),
    ...report.diagnostics.flatMap((one) => failuresOfDiagnostic(one, report.error === true)),
  ]);
}

export function nightOfOrphans({ orphans, grants, unmanaged, gaps = [], diagnostics }: OrphansReport): Night {
  const { resources = [], failedLists = [] } = unmanaged ?? {};
  const findings = [
    ...orphans.flatMap((one) => tracked(findingsOfOrphan(one), one.urn, [], one)),
    ...grants.flatMap(trackedGrant),
    ...resources.flatMap((one) => tracked(findingsOfUnmanaged(one), one.urn ?? one.name, readsOfUnmanaged(one), one)),
  ];
  const lists = failedLists.map((one) => ({ read: listRead(one), why: one.why, counts: one.kind === 'everything' }));
  const hasFailedSearch = lists.some(({ counts }) => counts);
  return nightOf(findings, [
    ...lists,
    ...gaps.flatMap((gap) => failuresOfGap(gap, false)),
    ...diagnostics.flatMap((one) => failuresOfDiagnostic(one, hasFailedSearch)),
  ]);
}

/** A finding that was seen although a read failed does not depend on that read. */
function nightOf(findings: readonly TrackedFinding[], failures: readonly FailedRead[]): Night {
  const failed = new Map(failures.map((one) => [one.read, one]));
  return {
    findings: findings.map((one) => ({ ...one, reads: one.reads?.filter((read) => !failed.has(read)) })),
    failures: [...failed.values()],
  };
}

function tracked(findings: readonly Finding[], name: string, reads: readonly string[], { changed_by }: Authored = {}) {
  return findings.map(
    ({ hash, path }): TrackedFinding => ({
      hash,
      name: path === undefined ? name : `${path} of ${name}`,
      author: changed_by?.[0],
      reads: [WHOLE_CHECK, ...reads],
    }),
  );
}

function trackedGrant(grant: UncoveredGrant): readonly TrackedFinding[] {
  return tracked(findingsOfGrant(grant), grantName(grant), readsOfGrant(grant), grant);
}

function readsOfEntry({ urn, terraform, drift, hasStaleResult, unmanaged_fields }: DriftEntry): readonly string[] {
  const further = [
    terraform?.state,
    hasStaleResult && RESULTS,
    drift === 'untracked' && ALL_GRANTS,
    unmanaged_fields.some(({ of }) => of !== undefined) && INHERITED,
  ];
  return [urn, metadataRead(urn), ...further.filter((read) => typeof read === 'string')];
}

function readsOfGrant({ resource, holder, terraform }: UncoveredGrant): readonly string[] {
  return [ALL_GRANTS, grantsRead(resource), terraform?.state ?? ANY_STATE, ...(holder === null ? [] : [holder])];
}

/** A kind is listed through the kinds that it lies in. */
function readsOfUnmanaged({ kind, home }: UnmanagedEntry): readonly string[] {
  const kinds = kind?.split('.').map((_, at, parts) => parts.slice(0, at + 1).join('.')) ?? [];
  return ['everything', 'assets', ...kinds].flatMap((one) =>
    [null, home ?? null].map((place) => listRead({ kind: one, place })),
  );
}

function failuresOfGap({ reason, names = [] }: Gap, isStrict: boolean): readonly FailedRead[] {
  const untold = (read: string) => ({ read, why: null, counts: false });
  const each = (why: string) => names.map((read) => ({ read, why, counts: true }));
  if (reason === 'unread_states') return [...each("The state can't be read."), untold(ANY_STATE)];
  if (reason === 'unlisted_stacks' && isStrict) return each('infra.yaml does not list this stack.');
  if (reason === 'skipped_states') return [...names, ANY_STATE].map(untold);
  if (reason === 'unread_metadata') return [{ read: INHERITED, why: "It can't be read.", counts: false }];
  if (reason === 'unread_results') return [untold(RESULTS)];
  return reason === 'unread_log' || reason === 'no_log' ? [untold(WHOLE_CHECK)] : [];
}

/** An error that no unread state or failed search explains may hide any finding. */
function failuresOfDiagnostic(problem: Diagnostic, areErrorsExplained: boolean): FailedRead | [] {
  const { code, urn, grantsOn, detail: why } = problem;
  const counts = isError(problem);
  if (grantsOn !== undefined) return { read: grantsRead(grantsOn), why, counts };
  if (code === 'GRANTS_UNCHECKED') return { read: ALL_GRANTS, why, counts };
  if (code === 'METADATA_UNCHECKED' && urn !== null) return { read: metadataRead(urn), why, counts };
  return counts && !areErrorsExplained ? { read: WHOLE_CHECK, why, counts } : [];
}
