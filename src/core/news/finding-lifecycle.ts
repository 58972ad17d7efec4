// The life of a finding, from the last report to tonight's. `--known` and the nightly jobs of `infra ci` both go by it.

import { namesDeletedMember } from '../changes/deleted-members.ts';
import type { Author, OrphanDanger, ResourceUser } from '../documents/authors-and-unmanaged.ts';
import type { ExecutionId } from '../log/facts.ts';
import { shortHash } from './findings.ts';

/** The sorts of finding that an entry of `drift` has. Together they are one unit of news. */
const OF_RESOURCE = ['modified', 'missing', 'untracked', 'not_managed', 'open_edit'] as const;
/** `unowned` is a live grant or resource that no stack or state has. `unapplied` is a step or an output of a plan. */
export const FINDING_SORTS = [...OF_RESOURCE, 'violation', 'orphan', 'unowned', 'unapplied'] as const;

/** A finding as one run leaves it for the next. Only `hash` is sure: a full issue keeps less. */
export interface TrackedFinding {
  readonly hash: string;
  readonly name?: string | undefined;
  /** Newest first. */
  readonly authors?: readonly Author[] | undefined;
  /** While one of these fails, nobody can tell whether the finding has ended. Unset: any read may be one of them. */
  readonly reads?: readonly string[] | undefined;
  readonly sort?: (typeof FINDING_SORTS)[number] | undefined;
  /** The resource's URN. For an orphan and anything unowned, a mark of its URN or id. */
  readonly subject?: string | undefined;
  /** A mark of its address in Terraform, of the place in which a search has found it, or of the stack that must apply it. */
  readonly place?: string | undefined;
  /** Set for a changed field. */
  readonly path?: string | undefined;
  /** For a path through lists: the member that names its element in each. */
  readonly namedBy?: readonly string[] | undefined;
  /** Marks of the live value, and of the expected one or the violated policy. Unset if the value is hidden. */
  readonly live?: string | undefined;
  readonly expected?: string | undefined;
  /** The run that wrote the resource's last fact. */
  readonly run?: ExecutionId | undefined;
  /** Of an unmanaged resource. Unset until they have all been read. */
  readonly dangers?: readonly OrphanDanger[] | undefined;
  /** Takes their place while a read of them fails. */
  readonly dangersSoFar?: readonly OrphanDanger[] | undefined;
  /** Of an unmanaged resource, for the nights that don't look for all of its users. */
  readonly users?: readonly ResourceUser[] | undefined;
  /** Of an orphan or an unmanaged resource in the file of `--known`. An issue does not store it. */
  readonly listedAs?: ListedResource | undefined;
  /** Of a change or a grant in the file of `--known`. An issue does not store it. */
  readonly isDangerous?: boolean | undefined;
}

export type ListedResource =
  | { readonly urn: string; readonly stack: string }
  | { readonly urn: string | null; readonly name: string; readonly kind: string | null };

export type KnownFindings = readonly TrackedFinding[];

export interface FoundTonight extends TrackedFinding {
  /** Since the last report, an apply has written this field, or has made the resource again. */
  readonly isRewritten?: boolean | undefined;
  /** A state is locked, and Terraform itself has made the last write, or has created the orphan. */
  readonly isOfRunningApply?: boolean | undefined;
  /** It is listed, but neither its start nor its end is news. */
  readonly isOfDeletedMember?: boolean | undefined;
  /** Of a deleted member's grant: its hash while the member existed. */
  readonly formerHash?: string | undefined;
}

export interface FailedRead {
  /** Names the read in the same words each night. */
  readonly read: string;
  /** Null if people need not hear of it. */
  readonly why: string | null;
  /** It counts for the exit code. */
  readonly counts: boolean;
}

/** The parts of a comment that are no findings. People hear of each once. */
export interface Untold {
  readonly failures: readonly FailedRead[];
  /** The URNs of the entries of `ignore` that can go. */
  readonly ignores: readonly string[];
}

/**
 * How an earlier finding has ended.
 * - `undone`: the live value is back.
 * - `kept`: the live value is unchanged. It was taken into a state, accepted or ignored.
 * - `unwatched`: the check no longer covers the resource.
 * - `superseded`: the field or the resource has another finding in its place.
 * - `uncounted`: the change is still listed, as a deploy or as harmless.
 * - `closed`: an open edit has reached the cloud, or was undone or accepted.
 * - `unknown`: the report does not tell.
 */
export type End = 'undone' | 'kept' | 'unwatched' | 'superseded' | 'uncounted' | 'closed' | 'unknown';

/** Only a proven undo ends in silence. A superseded finding goes on as another. */
export function endsToTell(lives: readonly Life[]): readonly Life[] {
  const untold: readonly State[] = ['new', 'lasting', 'waiting', 'unchecked', 'undone', 'superseded'];
  return lives.filter(({ state }) => !untold.includes(state));
}

export interface Night {
  readonly findings: readonly FoundTonight[];
  readonly failures: readonly FailedRead[];
  /** For an earlier finding that `findings` lacks, and that no failed read hides. */
  endOf(finding: TrackedFinding): End;
  /** Whether a failure hides an earlier finding, although none of its `reads` has failed. */
  isOutOfSight?(finding: TrackedFinding): boolean;
  /** For an earlier finding that had no room for its name. */
  nameOf(finding: TrackedFinding): string | undefined;
}

/** Tonight's findings are `new`, `lasting` or `waiting`. The other earlier ones are `unchecked`, or have ended. */
export type State = 'new' | 'lasting' | 'waiting' | 'unchecked' | End;

export interface Life {
  readonly state: State;
  readonly finding: FoundTonight;
  /** The same finding in the last report. A `new` one has it too, if only the rest of its resource has changed. */
  readonly earlier?: TrackedFinding | undefined;
}

/**
 * The state of each finding of tonight and of the last report. `mayWait` is asked with a finding's `waitMark`, and says
 * no once that finding has waited.
 */
export function livesOf(
  known: KnownFindings,
  night: Night,
  mayWait: (mark: string) => boolean = () => false,
): readonly Life[] {
  const byHash = new Map(known.map((one) => [one.hash, one]));
  const earlierOf = (one: FoundTonight) => (one.isRewritten ? undefined : byHash.get(one.hash));
  const found = new Set(night.findings.flatMap(({ hash, formerHash }) => [hash, formerHash]));
  const failed = new Set(night.failures.map(({ read }) => read));
  const isHidden = (one: TrackedFinding) =>
    (one.reads?.some((read) => failed.has(read)) ?? failed.size > 0) || night.isOutOfSight?.(one);
  const absent = known
    .filter(({ hash }) => !found.has(hash))
    .map((one) => ({ ...one, name: one.name ?? night.nameOf(one) }))
    .filter((one) => isOfResource(one) || !namesDeletedMember(one.name ?? ''))
    .map((finding): Life => ({ finding, state: isHidden(finding) ? 'unchecked' : night.endOf(finding) }));
  const ended = absent.filter(({ state }) => state !== 'unchecked' && state !== 'uncounted');

  const begun = night.findings.filter((one) => !one.isOfDeletedMember && addsTo(earlierOf(one), one));
  const changed = unitsOf([...begun, ...ended.map(({ finding }) => finding)]);
  const running = unitsOf(night.findings.filter(({ isOfRunningApply }) => isOfRunningApply));
  const told = Map.groupBy(known, unitOf);
  // The apply may store somebody else's change too, and then no later night would find it.
  const isUrgent = (one: FoundTonight) => !mayWait(waitMark(one)) || hasUntoldAuthor(one, told.get(unitOf(one)));
  const urgent = unitsOf(night.findings.filter((one) => running.has(unitOf(one)) && isUrgent(one)));
  const waits = (unit: string) => changed.has(unit) && running.has(unit) && !urgent.has(unit);
  const stateOf = (unit: string): State => {
    if (!changed.has(unit)) return 'lasting';
    return waits(unit) ? 'waiting' : 'new';
  };

  return [
    ...night.findings.map((one) => {
      const earlier = earlierOf(one);
      return { finding: withDangersSoFar(one, earlier), earlier, state: stateOf(unitOf(one)) };
    }),
    // While a resource waits, its earlier findings stay as they were, so that the next night sees the same difference.
    ...known.filter((one) => waits(unitOf(one))).map((finding): Life => ({ finding, state: 'unchecked' })),
    ...absent.filter(({ finding }) => !waits(unitOf(finding))),
  ];
}

/** Whether the finding is new, or has a danger that it lacked in the last report. */
function addsTo(earlier: TrackedFinding | undefined, finding: TrackedFinding): boolean {
  return earlier === undefined || newDangers(finding, earlier).length > 0;
}

export function dangersOf({ dangers, dangersSoFar }: TrackedFinding): readonly OrphanDanger[] | undefined {
  return dangers ?? dangersSoFar;
}

function newDangers(finding: TrackedFinding, earlier: TrackedFinding): readonly OrphanDanger[] {
  const [dangers = [], told] = [dangersOf(finding), dangersOf(earlier)];
  return told === undefined ? [] : dangers.filter(({ text }) => !told.some((one) => one.text === text));
}

/** An orphan whose dangers a full issue has dropped gets none until all have been read, so its first dangers are no news. */
function withDangersSoFar(finding: TrackedFinding, earlier: TrackedFinding | undefined): TrackedFinding {
  if (finding.dangersSoFar === undefined || earlier === undefined) return finding;
  return { ...finding, dangersSoFar: dangersOf(earlier)?.concat(newDangers(finding, earlier)) };
}

const CREATION = /\b(create|insert)\w*$/i;

/** Whether somebody other than Terraform has changed the resource since people last heard of it. */
function hasUntoldAuthor({ authors = [] }: TrackedFinding, told: KnownFindings = []): boolean {
  const changes = CREATION.test(authors.at(-1)?.method ?? '') ? authors.slice(0, -1) : authors;
  const toldTimes = told.flatMap((one) => one.authors ?? []).map(({ time }) => time);
  return changes.some(({ tool, time }) => tool !== 'Terraform' && toldTimes.every((other) => other < time));
}

/** A field that keeps changing has one mark until its state catches up, so it can't wait night after night. */
export function waitMark(finding: TrackedFinding): string {
  return shortHash('waiting', unitOf(finding), finding.path ?? null, finding.expected ?? null);
}

export function isOfResource({ sort }: TrackedFinding): boolean {
  return OF_RESOURCE.some((one) => one === sort);
}

function unitOf(finding: TrackedFinding): string {
  return (isOfResource(finding) && finding.subject) || finding.hash;
}

function unitsOf(findings: readonly TrackedFinding[]): ReadonlySet<string> {
  return new Set(findings.map(unitOf));
}

export function findingsIn(lives: readonly Life[], ...states: readonly State[]): readonly FoundTonight[] {
  return lives.filter(({ state }) => states.includes(state)).map(({ finding }) => finding);
}
