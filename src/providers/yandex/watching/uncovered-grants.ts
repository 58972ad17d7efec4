// `--grants`: the access bindings that no stack owns.

import type { FoundGrants, UncoveredGrant } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import type { Owned } from '../../../core/log/fold.ts';
import { grantName } from '../../../core/news/nightly-report.ts';
import { matchesPattern } from '../../../core/text/pattern.ts';
import { textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reader-support.ts';
import { type GrantsQuery, LEFT_OUT_MEMBERS, leftOutGrants, uncheckedGrants } from '../../watcher-port.ts';
import { CHILD_KINDS, findKind } from '../actions.ts';
import type { ChildKind } from '../children/child.ts';
import { childId, parentsOf, parseChildId } from '../children/identity.ts';
import { readParent } from '../children/parents.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { administersAccess, isEverybody } from '../grants.ts';
import { isId } from '../inputs/formats.ts';
import type { KindDefinition, Parent } from '../kind-types.ts';
import type { Reads } from '../yc/reads.ts';
import { NO_FOLDER } from '../yc/settings.ts';

const URN = 'yandex:iam:grant:';

interface Policy {
  readonly parent: Parent;
  readonly stack: string;
  /** The URN of the resource, if the stack owns it. */
  readonly holder: string | null;
  /** The stack has a grant on this resource. */
  readonly isRequired: boolean;
  /** A folder that is read only because it holds a resource. */
  readonly isHome?: boolean;
}

export function grantKind(): ChildKind {
  const found = CHILD_KINDS.find(({ isGrant }) => isGrant);
  if (found === undefined) throw new TypeError('there is no kind for grants');
  return found;
}

export async function findUncoveredGrants(reads: Reads, query: GrantsQuery): Promise<FoundGrants> {
  const { mine, all, leaveOut, leftOutPolicies = [], ofOtherReaders = [], alreadyRead, isOnlyPublic } = query;
  const named = policiesOf(mine, leftOutPolicies);
  const others = new Set([...named, ...policiesOf(ofOtherReaders, [])].map(({ parent }) => nameOf(parent)));
  const homes = homePolicy(mine, reads.yc.settings.folderId).filter(({ parent }) => !others.has(nameOf(parent)));
  const due = [...named, ...(isOnlyPublic ? [] : homes)].filter(
    ({ parent }) => alreadyRead?.has(nameOf(parent)) !== true,
  );
  const covered = new Set([...all.owned.values()].map(({ resourceId }) => resourceId));
  const isLeftOut = (member: string) => leaveOut?.some((pattern) => matchesPattern(pattern, member)) ?? false;
  const results = await Promise.all(due.map((policy) => liveGrants(policy, reads, covered)));
  const isUnsearched = (owned: Owned) => findKind(owned.resourceType)?.child === undefined && asParent(owned) === null;
  const unowned = results.flatMap(({ grants }) => grants);
  const isAskedFor = ({ isPublic }: UncoveredGrant) => isPublic || !isOnlyPublic;
  return {
    ...leftOutGrants(unowned.filter(isAskedFor), ({ member }) => (isLeftOut(member) ? LEFT_OUT_MEMBERS : null)),
    unjudged: unowned.filter((grant) => !isAskedFor(grant)).flatMap((grant) => [grant.urn, grantName(grant)]),
    sighted: results.flatMap(({ sighted = [] }) => sighted),
    searched: results.flatMap(({ searched = [] }) => searched),
    diagnostics: results.flatMap(({ diagnostics }) => diagnostics),
    unsearched: mine.filter(isUnsearched).length,
    unsearchedBuckets: mine.flatMap(
      ({ resourceType, resourceId }) => (findKind(resourceType)?.acl && resourceId) || [],
    ),
  };
}

/** Null unless a grant step can name the resource. The id comes from a log, so it is checked. */
function asParent({ resourceType, resourceId }: Pick<Owned, 'resourceType' | 'resourceId'>): Parent | null {
  const place = parentsOf(grantKind()).find(({ kind }) => kind.kind === resourceType);
  return place === undefined || resourceId === null || !isId(resourceId) ? null : { ...place, id: resourceId };
}

function nameOf({ kind, id }: Parent): string {
  return `${kind.kind}/${id}`;
}

/** The name of the resource's policy, if it takes grants. */
export function policiesOn({ kind, id }: { readonly kind: string; readonly id: string }): readonly string[] {
  const parent = asParent({ resourceType: kind, resourceId: id });
  return parent === null ? [] : [nameOf(parent)];
}

export function policiesOnFolder(id: string): readonly string[] {
  return parentsOf(grantKind()).flatMap(({ kind }) => (isFolder(kind) ? policiesOn({ kind: kind.kind, id }) : []));
}

/** The policies of the owned resources, of the resources that the stack grants on, and of those that are `named`. */
function policiesOf(mine: readonly Owned[], named: readonly string[]): readonly Policy[] {
  const policies = new Map<string, Policy>();
  for (const name of named) {
    const parent = parseChildId(grantKind(), name)?.parent;
    if (parent) policies.set(name, { parent, stack: UNSCOPED, holder: null, isRequired: true });
  }
  for (const owned of mine) {
    const isGrant = findKind(owned.resourceType)?.isGrant === true;
    const parent = isGrant ? parseChildId(grantKind(), owned.resourceId)?.parent : asParent(owned);
    if (!parent) continue;
    const known = policies.get(nameOf(parent)) ?? { parent, stack: owned.stack, holder: null, isRequired: false };
    policies.set(
      nameOf(parent),
      isGrant ? { ...known, isRequired: true } : { ...known, holder: owned.urn, stack: owned.stack },
    );
  }
  return [...policies].sort(([a], [b]) => compareText(a, b)).map(([, policy]) => policy);
}

/** The reader's folder, if it holds one of these resources. */
function homePolicy(mine: readonly Owned[], folderId: string): readonly Policy[] {
  const held = mine.find((owned) => !liesAboveFolders(owned));
  const place = parentsOf(grantKind()).find(({ kind }) => isFolder(kind));
  if (held === undefined || place === undefined || folderId === NO_FOLDER || !isId(folderId)) return [];
  return [{ parent: { ...place, id: folderId }, stack: held.stack, holder: null, isRequired: false, isHome: true }];
}

/** No other kind lies directly in the cloud. */
const isFolder = ({ scope }: KindDefinition) => scope === 'cloud';

/** A folder, or a grant on a folder or the cloud. Its step's folder only says which cloud is meant. */
function liesAboveFolders({ resourceType, resourceId }: Owned): boolean {
  const own = findKind(resourceType);
  const kind = own?.isGrant ? parseChildId(grantKind(), resourceId)?.parent.kind : own;
  return kind ? isFolder(kind) || kind.kind === CLOUD_KIND.kind : false;
}

async function liveGrants(policy: Policy, reads: Reads, covered: ReadonlySet<string | null>): Promise<FoundGrants> {
  const { parent, stack, holder, isRequired, isHome = false } = policy;
  const resource = nameOf(parent);
  // `drift` reports a resource that is gone.
  const read = await discovery(async () =>
    (await readParent(parent, reads)) === null ? null : await reads.items(grantKind(), parent),
  );
  if (read.kind === 'failed') return uncheckedGrants(resource, holder, read.why, isRequired);
  const live = read.found ?? [];
  const urnOf = (key: string) => URN + childId(parent, key);
  const grants = live
    .filter(({ key }) => !covered.has(childId(parent, key)))
    .sort((a, b) => compareText(a.key, b.key))
    .map(({ key, fields }): UncoveredGrant => {
      const [role, member] = [textAt(fields, 'role'), textAt(fields, 'subject')];
      const urn = urnOf(key);
      const settings = { folder_id: reads.yc.settings.folderId };
      const reach = { isPublic: isEverybody(member), administers: administersAccess(role) };
      return { resource, role, member, condition: null, urn, stack, holder, settings, ...reach };
    });
  const sighted = live.map(({ key }) => urnOf(key));
  const isKnown = (urn: string) => sighted.includes(urn) || covered.has(urn.slice(URN.length));
  const isGone = (urn: string) => read.found !== null && urn.startsWith(urnOf('')) && !isKnown(urn);
  const names = live.map(({ fields }) =>
    grantName({ resource, role: textAt(fields, 'role'), member: textAt(fields, 'subject') }),
  );
  return { grants, sighted: [...sighted, ...names], searched: [{ name: resource, isHome, isGone }], diagnostics: [] };
}
