import { sentence } from '../core/command-hints.ts';
import { type Diagnostic, detailText, diagnostic, shortList } from '../core/diagnostics.ts';
import type {
  Author,
  FailedList,
  OrphanAccess,
  PlainGrant,
  UnmanagedEntry,
  UnmanagedReport,
} from '../core/documents/authors-and-unmanaged.ts';
import type { Reach } from '../core/documents/clean-up-cautions.ts';
import type { UnmanagedQuery } from '../core/documents/inventory.ts';
import type { FoundGrants, Sighted, UncoveredGrant } from '../core/documents/reports.ts';
import type { Owned, OwnershipModel } from '../core/log/fold.ts';
import type { Identified } from '../core/steps/action-spec.ts';
import type { LiveGrant } from '../core/steps/authoritative-grants.ts';
import { isJsonObject, type JsonObject, textAt } from '../core/values/value.ts';

/** The resource or grant whose change history is asked for. */
export type AuditTarget =
  /** `inheritsFrom` has the cloud ids of other resources whose changed fields the finding shows. */
  | ({
      readonly about: 'resource';
      readonly inheritsFrom?: readonly string[];
      /** The fields that differ. */
      readonly paths?: readonly string[];
    } & Identified)
  | { readonly about: 'grant'; readonly resource: string; readonly role: string; readonly member: string }
  | {
      readonly about: 'unmanaged';
      readonly type: string;
      readonly id: string;
      readonly scope: string;
      /** Milliseconds since the epoch, if the resource says so. */
      readonly createdAt?: number | undefined;
    };

export interface AuthorQuestion {
  readonly finding: AuditTarget;
  /** Only later changes count, in milliseconds since the epoch. Null: all. */
  readonly since: number | null;
  /** Whether a change at this time counts. Default: every change after `since` does. */
  readonly counts?: (time: number) => boolean;
}

/** The changes in any order, or why those of `place` can't be read. */
export type AuthorAnswer =
  | { readonly kind: 'read'; readonly authors: readonly Author[] }
  /** With `hasNoHistory`, the cloud keeps no history there, so no role would help. */
  | { readonly kind: 'unread'; readonly place: string; readonly why: Diagnostic; readonly hasNoHistory?: boolean };

/** An unmanaged resource as the graph of uses and the rules of deleting take it. Its values may be secret. */
export interface Usage {
  /** As a fact would have it, under a URN that no other resource has. */
  readonly resource: Identified;
  /** The values that a delete step needs to find it. */
  readonly identity: JsonObject;
  readonly live: JsonObject;
  /** A name that leads to the newest of its project's resources that share it. */
  readonly familyName?: string | undefined;
  /** The losses of its delete, in words. */
  readonly alsoDeletes?: string | undefined;
  /** The resources outside it that its delete takes along. */
  readonly along: readonly Identified[];
  /** The users that the cloud itself names. */
  readonly listedUsers: readonly { readonly id: string; readonly urn: string }[];
  /** It is a project, folder or organisation. */
  readonly isHome: boolean;
  readonly canBeUsed: boolean;
  readonly cloudKnowsUsers: boolean;
  /** It has a user, or may have one, that the search's lists don't show. */
  readonly hasUnseenUsers: boolean;
  /** The label that Terraform's provider puts on its resources, if this one has it. */
  readonly terraformLabel: string | null;
  /** Set where only the search can ask this, because the resource has no declaration to open a reader for. */
  readonly findReach?: () => Promise<Reach>;
}

/** An unmanaged resource, with the sources of its authors and its dangers. */
export interface FoundResource extends UnmanagedEntry {
  readonly finding: AuditTarget;
  /** Its live fields, without secrets. Null if they could not be read. */
  fields(): JsonObject | null;
  /** The fields that its price depends on, if `fields` lacks some. */
  billedFields?(): JsonObject | null;
  readonly isUnread?: boolean | undefined;
  /** Null if infra has no kind for it. */
  usage(): Usage | null;
  /** The resources that have no finding of their own, because they go with this one: a machine's boot disk. */
  readonly parts: readonly FoundResource[];
  /** For `GrantsQuery.leftOutPolicies`. Empty if it takes no grants. */
  readonly policies: readonly string[];
}

/** A live resource that is no finding, or a live grant, as a user of the findings. Its values may be secret. */
export interface LiveUser {
  readonly resource: Identified;
  /** The URN under which a stack or a state has it. */
  readonly ownedAs?: string | undefined;
  readonly name?: string | undefined;
  /** Set for a grant. */
  readonly grant?: PlainGrant | undefined;
  /** The URN of the resource that it goes with: its manager, or the holder of a grant. */
  readonly goesWith?: string | undefined;
  /** It stands for a workload outside the cloud's resources, such as a pipeline. */
  readonly isOutside?: boolean | undefined;
  /** Whether it may be a user of a resource that it names. Its container or manager is only named. */
  mayUse(used: Identified): boolean;
}

/** The results of the further lists. */
export interface FurtherUsers {
  readonly users: readonly LiveUser[];
  /** By the URN in their usage, the findings for which the lists were sent, with their grants. */
  readonly covered: ReadonlyMap<string, Omit<OrphanAccess, 'keys'>>;
  readonly failedLists: readonly (Pick<FailedList, 'usedKinds'> & { readonly provider: string })[];
  readonly diagnostics: readonly Diagnostic[];
}

export interface UnmanagedSearch extends Omit<UnmanagedReport, 'resources' | 'idleVolumes'>, Sighted {
  readonly resources: readonly FoundResource[];
  /** The resources that infra.yaml ignores. They count as users. */
  readonly ignored?: readonly FoundResource[];
  /** The further users that the search has read anyway. */
  readonly liveUsers?: readonly LiveUser[];
  /** Each sends the further lists of its projects or folders, if one of these findings lies in its cloud. */
  readonly furtherLists?: readonly ((due: readonly FoundResource[]) => Promise<FurtherUsers>)[];
  /** The unattached volumes of living clusters. They are among `leftOut`, and only their price is told. */
  readonly idleVolumes?: readonly FoundResource[];
  /** The owned resources that a list has shown whole, each under its owner's URN. */
  readonly listedOwned?: readonly { readonly urn: string; billedFields(): JsonObject }[];
  /** The searched projects, whose numbers a user may have in place of their ids. */
  readonly homes?: readonly Identified[];
  /** The left-out resources whose grants `--grants` checks all the same, such as a default account. */
  readonly leftOutPolicies?: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Where to search: in a named scope, or in the projects or folders that hold these resources, and in further `homes`. */
export type SearchPlace =
  { readonly scope: string } | { readonly around: readonly Identified[]; readonly homes?: readonly string[] };

export interface GrantsQuery {
  /** These resources are checked, with the resources of the grants among them, and their projects or Yandex folders. */
  readonly mine: readonly Owned[];
  /** The run's resources that other readers check meanwhile. One of them may be the folder that holds `mine`. */
  readonly ofOtherReaders?: readonly Owned[];
  /** The policies that an earlier search of the run has read. */
  readonly alreadyRead?: ReadonlySet<string>;
  /** These are checked too. They come from a search for unmanaged resources. */
  readonly leftOutPolicies?: readonly string[] | undefined;
  /** The ownership of all stacks: a grant that any of them owns is no finding. */
  readonly all: OwnershipModel;
  /** Patterns of members whose grants are left out. Null: the cloud's own agents. */
  readonly leaveOut: readonly string[] | null;
  /** Only grants to everybody are findings, and no project or folder is read for holding `mine`. */
  readonly isOnlyPublic?: boolean;
  /** The grants that the cloud itself manages are findings too. */
  readonly includesKept?: boolean;
  /** Milliseconds since the epoch, for grants that expire. Default: the system's time. */
  readonly now?: number;
}

/** The reads of `--who`, `--unmanaged` and the searches for grants. A cloud's failure is a result, not an exception. */
export interface Watcher {
  /** The role that lets a caller see who changed a resource. */
  readonly historyRole: string;
  /** Returns the results in the order of the questions. Calls `onAnswer` whenever it has one more. */
  findAuthors(questions: readonly AuthorQuestion[], onAnswer: () => void): Promise<readonly AuthorAnswer[]>;
  findUnmanaged(place: SearchPlace, query: UnmanagedQuery): Promise<UnmanagedSearch>;
  /** With a few reads: the warnings of disabled APIs that a search around these resources would give. */
  trySearch?(around: readonly Identified[]): Promise<readonly Diagnostic[]>;
  /** An unreadable policy is reported, and the others are still checked. */
  findGrants(query: GrantsQuery): Promise<FoundGrants>;
  /** For a clean-up. `home` is the resource's project or folder, if a search has told it. */
  findReach(resource: Identified, home: string | undefined): Promise<Reach>;
}

/** A user may lie in any project or folder of the finding's cloud. */
export function findingsIn(provider: string, all: readonly FoundResource[]): readonly FoundResource[] {
  return all.filter(({ urn }) => urn?.startsWith(`${provider}:`));
}

export const IGNORED = 'resources that infra.yaml ignores';

export const BOOT_DISKS = 'boot disks that go with their unmanaged machine';

export const LEFT_OUT_MEMBERS = 'grants that --leave-out names';

export function uncoveredGrant(
  { urn, desired, isPublic, administers, membership }: LiveGrant,
  stack: string,
  holder: string | null,
): UncoveredGrant {
  const [resource, role, member] = [textAt(desired, 'resource'), textAt(desired, 'role'), textAt(desired, 'member')];
  const condition = isJsonObject(desired['condition']) ? desired['condition'] : null;
  return {
    resource,
    role,
    member,
    condition,
    urn,
    stack,
    isPublic,
    administers,
    holder,
    ...(membership && { membership }),
  };
}

/** Splits unrecorded grants into the findings, and those that have a reason to be left out. */
export function leftOutGrants(all: readonly UncoveredGrant[], reasonOf: (grant: UncoveredGrant) => string | null) {
  const groups = Map.groupBy(all, reasonOf);
  const leftOut = [...groups].flatMap(([why, own]) => (why === null ? [] : { why, what: own.map(({ urn }) => urn) }));
  return { grants: groups.get(null) ?? [], leftOut };
}

/** The search of a scope that can't be read. `place` is the `home` of its resources, if they have only one. */
export function failedSearch(scope: string, why: Diagnostic, place: string | null = null): UnmanagedSearch {
  const diagnostics = [{ ...why, severity: 'error' as const }];
  const failedLists = [{ kind: 'everything', place, why: detailText(why), hasDiagnostic: true }];
  return { resources: [], managed: 0, leftOut: [], notSearched: [scope], failedLists, diagnostics };
}

/** An error where the stack manages access. Elsewhere the caller may well lack the permission. `urn` is null unless the resource is owned. */
export function uncheckedGrants(
  resource: string,
  urn: string | null,
  why: Diagnostic,
  isRequired: boolean,
): FoundGrants {
  const detail = sentence`The grants on ${resource} are unchecked: ${why.detail}`;
  const warning = diagnostic('GRANTS_UNCHECKED', detail, { urn, hint: why.hint });
  const problem: Diagnostic = isRequired ? { ...why, severity: 'error', detail, urn: urn ?? why.urn } : warning;
  const isDenied = why.code === 'PERMISSION_DENIED' || why.code === 'NOT_VISIBLE';
  return { grants: [], diagnostics: [{ ...problem, unread: { grantsOn: resource, isDenied } }] };
}

/** One missing role is usually the cause for all, so only the first of the `causes` is quoted. */
export function uncheckedUsers(
  causes: readonly { readonly what: string; readonly why: Diagnostic }[],
): readonly Diagnostic[] {
  const unread = shortList([...new Set(causes.map(({ what }) => what))]);
  return causes.slice(0, 1).map(({ why }) => {
    const detail = sentence`infra can't tell which findings ${unread} use: ${why.detail}`;
    return diagnostic('ORPHAN_USERS_UNCHECKED', detail, { hint: why.hint });
  });
}

export function joinSearches(searches: readonly UnmanagedSearch[]): UnmanagedSearch {
  const leftOut = Map.groupBy(
    searches.flatMap((one) => one.leftOut),
    ({ why }) => why,
  );
  return {
    resources: searches.flatMap(({ resources }) => resources),
    ignored: searches.flatMap(({ ignored = [] }) => ignored),
    idleVolumes: searches.flatMap(({ idleVolumes = [] }) => idleVolumes),
    liveUsers: searches.flatMap(({ liveUsers = [] }) => liveUsers),
    furtherLists: searches.flatMap(({ furtherLists = [] }) => furtherLists),
    listedOwned: searches.flatMap(({ listedOwned = [] }) => listedOwned),
    homes: searches.flatMap(({ homes = [] }) => homes),
    managed: searches.reduce((sum, { managed }) => sum + managed, 0),
    leftOut: [...leftOut].map(([why, groups]) => ({ why, what: groups.flatMap(({ what }) => what) })),
    leftOutPolicies: searches.flatMap(({ leftOutPolicies = [] }) => leftOutPolicies),
    sighted: searches.flatMap(({ sighted = [] }) => sighted),
    notSearched: [...new Set(searches.flatMap(({ notSearched }) => notSearched))],
    failedLists: searches.flatMap(({ failedLists = [] }) => failedLists),
    diagnostics: searches.flatMap(({ diagnostics }) => diagnostics),
  };
}
