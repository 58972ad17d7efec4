// The further lists of a folder: the details that its lists lack, such as a function's versions, and its live grants.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { PlainGrant } from '../../../core/documents/authors-and-unmanaged.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { mapAt, textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reader-support.ts';
import {
  type FoundResource,
  type FurtherUsers,
  findingsIn,
  type LiveUser,
  uncheckedUsers,
} from '../../watcher-port.ts';
import { findKind, kindOf } from '../actions.ts';
import { parseChildId } from '../children/identity.ts';
import { allUses, type Live } from '../live-resource.ts';
import { grantKind, policiesOn, policiesOnFolder } from '../watching/uncovered-grants.ts';
import type { Reads } from '../yc/reads.ts';
import { isDeclarable, type Listed } from '../yc/undeclarable-reads.ts';
import { urnById } from './unmanaged-usage.ts';
import { databaseIdsIn, registryIdsIn } from './used-ids.ts';

interface Folder {
  readonly lives: readonly Listed[];
  readonly findings: readonly Listed[];
  /** By cloud id, the URN under which a stack or a state has a resource. */
  readonly owners: ReadonlyMap<string | null, string>;
}

/** Of the roles on a service account, these let their subject act as it. */
export const ACTS_AS = /^(iam\.)?(admin|editor)$|^iam\.serviceAccounts\.(user|tokenCreator|admin)$/;

const PROVIDER = 'yandex';

const isAccount = ({ kind }: { readonly kind: string | null }) => findKind(kind ?? '')?.isAccount === true;

export async function furtherUsers(reads: Reads, folder: Folder, due: readonly FoundResource[]): Promise<FurtherUsers> {
  const { lives, findings } = folder;
  const place = reads.yc.settings.folderId;
  const own = due.filter(({ home }) => home === place);
  if (findingsIn(PROVIDER, due).length === 0)
    return { users: [], covered: new Map(), failedLists: [], diagnostics: [] };
  const failures: { what: string; why: Diagnostic; usedKinds: readonly string[] | undefined }[] = [];
  const each = async <Item, Found>(
    items: readonly Item[],
    read: (item: Item) => Promise<readonly Found[]>,
    about: (item: Item) => { what: string; usedKinds: readonly string[] | undefined },
  ) => {
    const results = await Promise.all(items.map(async (item) => ({ item, list: await discovery(() => read(item)) })));
    for (const { item, list } of results) if (list.kind === 'failed') failures.push({ ...about(item), why: list.why });
    return results.flatMap(({ list }) => (list.kind === 'failed' ? [] : list.found));
  };
  const detailed = lives.filter(isDeclarable).filter(({ kind }) => kindOf(kind).details !== undefined);
  const accounts = own.some(isAccount) ? findings.filter(isAccount) : [];
  const accountKinds = [...new Set(accounts.map(({ kind }) => kind))];
  // The findings' own policies have been read for their dangers. An account may have its roles anywhere.
  const policies =
    accounts.length === 0 ? findings.flatMap(policiesOn) : [...policiesOnFolder(place), ...lives.flatMap(policiesOn)];
  const [wholes, grants] = await Promise.all([
    each(
      detailed,
      async (live) => [await reads.whole(kindOf(live.kind), live)],
      ({ kind }) => ({
        what: `the ${kindOf(kind).plural}`,
        usedKinds: kindOf(kind).uses.further?.concat(kindOf(kind).uses.imageFrom ?? []),
      }),
    ),
    each(
      policies,
      (policy) => grantsOn(policy, reads),
      () => ({ what: 'the grants', usedKinds: accountKinds }),
    ),
  ]);
  const names = new Map(lives.filter(isAccount).map(({ id, name }) => [subjectOf(id), `serviceAccount:${name}`]));
  const named = (grant: PlainGrant) => ({ ...grant, member: names.get(grant.member) ?? grant.member });
  const byMember = Map.groupBy([...grants, ...lives.filter(isDeclarable).flatMap(grantsInAcl)], ({ member }) => member);
  const byResource = Map.groupBy(grants, ({ resource }) => resource);
  const grantsOf = (live: Listed) => policiesOn(live).flatMap((policy) => byResource.get(policy) ?? []);
  // Nearly every folder has a deployer that may act as all its accounts, so a grant there holds none.
  const onFolder = policiesOnFolder(place).flatMap((policy) => byResource.get(policy) ?? []);
  const inheritedBy = (account: Listed) =>
    onFolder.filter((grant) => actsAs(grant, account)).map((grant) => ({ ...grant, isInherited: true }));
  const accessOf = (live: Listed) => ({
    roles: byMember.get(subjectOf(live.id)) ?? [],
    grants: [...grantsOf(live), ...(isAccount(live) ? inheritedBy(live) : [])].map(named),
  });
  const covered = findings.filter((live) => accounts.length > 0 || !isAccount(live));
  const told = failures.filter(({ usedKinds }) => usedKinds?.length !== 0);
  return {
    users: [
      ...wholes.map((live) => userOf(live, [...allUses(live), ...idsInFields(live)], folder)),
      ...accounts.flatMap((account) =>
        grantsOf(account).flatMap((grant) => (actsAs(grant, account) ? grantAsUser(grant, named(grant), account) : [])),
      ),
    ],
    covered: new Map(covered.map((live) => [urnById(live), accessOf(live)])),
    failedLists: told.map(({ usedKinds }) => ({ provider: PROVIDER, usedKinds })),
    diagnostics: uncheckedUsers(told),
  };
}

export const subjectOf = (id: string) => `serviceAccount:${id}`;

export async function grantsOn(resource: string, reads: Reads): Promise<readonly PlainGrant[]> {
  const parent = parseChildId(grantKind(), resource)?.parent;
  const items = parent === undefined ? [] : await reads.items(grantKind(), parent);
  return items.map(({ fields }) => ({ resource, role: textAt(fields, 'role'), member: textAt(fields, 'subject') }));
}

function grantsInAcl({ kind, id, fields }: Live): readonly PlainGrant[] {
  const roles = kindOf(kind).acl?.rolesIn(fields) ?? [];
  return roles.map(({ role, member }) => ({ resource: `${kind}/${id}`, role, member }));
}

/** The registry of its image, and its variables, each of which may be an id or a database's path. */
function idsInFields({ fields }: Live): readonly string[] {
  const variables = Object.values(mapAt(fields, 'environment')).filter((value) => typeof value === 'string');
  return [...registryIdsIn(textAt(fields, 'image')), ...variables, ...variables.flatMap(databaseIdsIn)];
}

/** The folder's resources as users of those in other folders, as far as its lists show that. */
export function usersOfOtherFolders(folder: Folder): readonly LiveUser[] {
  const own = new Set(folder.lives.map(({ id }) => id));
  return folder.lives.flatMap((live) => {
    const ids = (isDeclarable(live) ? allUses(live) : live.uses).filter((id) => !own.has(id));
    return ids.length === 0 ? [] : userOf(live, ids, folder);
  });
}

/** Only these ids are uses. The graph would also take the id in a longer name for one. */
function naming(ids: readonly string[]) {
  return { lastDesired: { used_ids: ids }, mayUse: ({ resourceId }: Identified) => ids.includes(resourceId ?? '') };
}

function userOf(live: Listed, ids: readonly string[], { owners }: Folder): LiveUser {
  const { lastDesired, mayUse } = naming(ids.filter((id) => id !== live.id));
  const resource = { urn: urnById(live), resourceType: live.kind, resourceId: live.id, lastDesired };
  return { resource, ownedAs: owners.get(live.id), name: live.name || live.id, mayUse };
}

function actsAs({ role, member }: PlainGrant, { id }: Listed): boolean {
  return member.startsWith(subjectOf('')) && member !== subjectOf(id) && ACTS_AS.test(role);
}

function grantAsUser({ resource, role, member }: PlainGrant, grant: PlainGrant, { id }: Listed): LiveUser {
  const { lastDesired, mayUse } = naming([id]);
  const resourceId = `${resource}/${role}/${member}`;
  const urn = `yandex:iam:grant:${resourceId}`;
  return { resource: { urn, resourceType: grantKind().kind, resourceId, lastDesired }, grant, mayUse };
}
