import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import { AUTHORITATIVE } from '../../../../core/steps/authoritative-grants.ts';
import { type JsonObject, mapAt, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { admitsIf } from '../../../kit/access-widening.ts';
import { type Completion, ignoreCase, refine } from '../../generic/model/kind-rules.ts';
import type { AccessEffect } from '../../iam/access-effect.ts';
import { sameMember } from '../../iam/members.ts';
import { type Reads, valueOr } from '../../read-kit/cached-reads.ts';
import { takingAuthority } from './authoritative-members.ts';

const ADDRESS = 'resource.groupKey.id';
const SECURITY_LABEL = 'cloudidentity.googleapis.com/groups.security';

/** The group's email address; '' if the fields lack it, or it is unknown. */
const addressOfGroup = (fields: ValueObject) => textAt(mapAt(fields, 'groupKey'), 'id');

function groupAsMember(fields: ValueObject): string | null {
  return addressOfGroup(fields) === '' ? null : `group:${addressOfGroup(fields).toLowerCase()}`;
}

/** The names under which other steps' `uses` refer to the group with this address. */
export function groupNames(address: string): readonly string[] {
  return address === '' ? [] : [`groups/${address}`, `groups/${address.toLowerCase()}`];
}

/** Roles in Google Workspace or in the group decide who may change it. */
export const NO_PERMISSIONS = { create: [], update: [], delete: [], read: [] };

/** Google wants to be told whether the caller becomes the owner. No step declares that membership. */
const withoutOwner: Completion = (request) => ({
  ...request,
  query: { initialGroupConfig: 'EMPTY', ...request.query },
});

export const refinement = refine('cloudidentity.groups', {
  shortForm: { labelTest: () => (key) => key.includes('/') },
  example: {
    parent: 'customers/C01234567',
    groupKey: { id: 'admins@acme.example' },
    displayName: 'Administrators',
    labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
  },
  permissions: NO_PERMISSIONS,
  words: { nameKeys: ['groupKey.id', 'displayName', 'name'] },
  naming: { uniqueBy: ['groupKey.id', 'groupKey.namespace'] },
  member: {
    prefix: 'group:',
    path: ADDRESS,
    declared: { path: ADDRESS, inputs: ['groupKey'], read: (input) => addressOfGroup(input) || undefined },
  },
  input: { extraKeys: [AUTHORITATIVE] },
  requests: {
    additions: { initialGroupConfig: 'so the caller does not become its owner' },
    complete: { create: withoutOwner },
  },
  changes: { knownInDepth: true, fixed: ['groupKey'] },
  compare: { same: { 'groupKey.id': ignoreCase } },
  // Google binds a grant to the group's id, so a new group with the same address has no access.
  // It holds no data, but a new group could not take its place.
  traits: { protectedByDefault: true, ignoresConsent: true, groupAsMember },
  deletion: { alsoDeletes: 'its memberships, and the access of every grant to it' },
  import: { listedIn: ['customers/*'], listOptions: { view: 'FULL' } },
  order: { aliases: (desired) => groupNames(addressOfGroup(desired)) },
  effects: [
    {
      sort: 'irreversible',
      fields: ['labels'],
      consequence: "makes it a security group, which can't be undone",
      holdsFor: ({ path, actual }) => path.includes(SECURITY_LABEL) && actual === null,
    },
  ],
  dangers: { 'dynamicGroupMetadata.queries.query': admitsIf },
  accessEffect,
  extend: ({ actions }) => ({
    actions: takingAuthority(actions),
    notes:
      '`authoritative: true` has no effect in `defaults.input`, or on a dynamic group. If you delete a group, a new group with the same address has none of its roles.',
  }),
});

function accessEffect({ change }: AccessWrite, group: JsonObject): AccessEffect {
  const own = groupAsMember(group);
  return change !== 'delete' || own === null ? {} : endOfGroup(own);
}

/** `group` is the group as a member. */
export function endOfGroup(group: string): AccessEffect {
  return { endsMember: (member) => sameMember(member, group), homes: visibleOrganizations };
}

async function visibleOrganizations(reads: Reads): Promise<readonly string[]> {
  const found = await reads.list({ service: 'crm', method: 'GET', path: 'organizations:search' }, 'organizations');
  return valueOr(found, []).map((organization) => textAt(organization, 'name'));
}
