// The service accounts whose roles on a folder reach the service of one of its resources.

import { detailText } from '../../../core/diagnostics.ts';
import type { Reach } from '../../../core/documents/clean-up-cautions.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { discovery } from '../../kit/reader-support.ts';
import { kindOf, LISTED_KINDS } from '../actions.ts';
import type { KindDefinition } from '../kind-types.ts';
import { policiesOnFolder } from '../watching/uncovered-grants.ts';
import type { Reads } from '../yc/reads.ts';
import { ACTS_AS, grantsOn, subjectOf } from './further-users.ts';

const BASIC_ROLES = ['admin', 'editor', 'viewer'];

export async function findReach({ resourceType, resourceId }: Identified, reads: Reads): Promise<Reach> {
  const [home = ''] = policiesOnFolder(reads.yc.settings.folderId);
  const policy = await discovery(() => grantsOn(home, reads));
  if (policy.kind === 'failed') return { kind: 'unread', why: detailText(policy.why) };
  const grants = policy.found
    .filter(({ member }) => member.startsWith(subjectOf('')) && member !== subjectOf(resourceId ?? ''))
    .filter(({ role }) => reaches(role, kindOf(resourceType)));
  const names = grants.length === 0 ? undefined : await accountNames(reads);
  return {
    kind: 'read',
    home: `folder ${reads.yc.settings.folderId}`,
    grants: grants.map(({ role, member }) => ({ role, member: names?.get(member) ?? member })),
  };
}

function reaches(role: string, { isAccount, roles }: KindDefinition): boolean {
  if (isAccount) return ACTS_AS.test(role);
  return BASIC_ROLES.includes(role) || roles.prefixes.some((one) => role.startsWith(`${one}.`));
}

/** By subject. An account that the list lacks is shown by its id alone. */
async function accountNames(reads: Reads): Promise<ReadonlyMap<string, string>> {
  const kind = LISTED_KINDS.find(({ isAccount }) => isAccount);
  const listed = kind && (await discovery(async () => (await reads.list(kind)).found));
  const accounts = listed?.kind === 'complete' ? listed.found : [];
  return new Map(accounts.map(({ id, name }) => [subjectOf(id), `${name} (${id})`]));
}
