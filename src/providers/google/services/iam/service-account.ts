import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import { refusedCharacter } from '../../../../core/text/characters.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { type JsonObject, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { protects } from '../../../kit/dangers.ts';
import { formatProblem, type LinkProblem } from '../../../kit/inputs.ts';
import { given } from '../../definition/field-facts.ts';
import { refine, usualPermissions } from '../../generic/model/kind-rules.ts';
import type { AccessEffect } from '../../iam/access-effect.ts';
import { sameMember } from '../../iam/members.ts';
import { type Reads, valueOr } from '../../read-kit/cached-reads.ts';
import { withLostRoles } from './account-roles.ts';

const emailOf = (desired: ValueObject) => lastId(textAt(desired, 'name'));

export const refinement = refine('iam.serviceAccounts', {
  example: { project: 'acme-ci', account_id: 'deployer', displayName: 'Deploys from CI' },
  traits: { mayBeUsedUnseen: true },
  naming: {
    aliases: { name: ['account_id', 'accountId'], project: ['project', 'project_id'] },
    fromName: { name: (name) => name, email: (name) => emailOf({ name }) },
  },
  input: {
    normalize: (input) => {
      const { display_name: displayName, ...others } = input;
      return displayName === undefined || 'displayName' in input ? input : { ...others, displayName };
    },
    check,
  },
  member: { prefix: 'serviceAccount:', path: 'resource.email' },
  changes: { knownInDepth: true },
  health: { waitUntilReadable: { reads: 3 } },
  update: { methods: { disabled: { true: 'disable', false: 'enable' } } },
  deletion: { alsoDeletes: 'its keys and its access: a new account with the same name is another identity' },
  replacement: {
    reservesName: false,
    contents: ['keys'],
    isNoLoss: ({ keyType }) => keyType === 'SYSTEM_MANAGED',
  },
  order: { aliases: (desired) => [emailOf(desired), `serviceAccount:${emailOf(desired)}`] },
  permissions: {
    ...usualPermissions('iam.serviceAccounts'),
    update: ['update', 'disable', 'enable'].map((verb) => `iam.serviceAccounts.${verb}`),
  },
  dangers: { disabled: protects() },
  accessEffect,
  extend: withLostRoles,
  fields: { accountId: { created: given(({ resource }) => /\/([^/@]+)@/.exec(String(resource['name']))?.[1]) } },
});

function check(desired: ValueObject): readonly LinkProblem[] {
  const [, project, , email] = textAt(desired, 'name').split('/');
  if (project === undefined || email === undefined) return [];
  const [id = '', host] = email.split('@');
  const expected = `${project.split(':').reverse().join('.')}.iam.gserviceaccount.com`;
  // A create takes only the id, so any other address would make a different account than the plan names.
  const misnamed = `A service account of ${project} is named projects/${project}/serviceAccounts/${id}@${expected}.`;
  if (host !== expected) return [formatProblem(['name'], { detail: misnamed })];
  const detail = `The account id "${id}" must have 6 to 30 lower-case letters, digits and hyphens, start with a letter and not end with a hyphen.${refusedCharacter(id, /[a-z0-9-]/)}`;
  return /^[a-z][a-z0-9-]{4,28}[a-z0-9]$/.test(id) ? [] : [formatProblem(['account_id'], { detail })];
}

function accessEffect({ desired, change }: AccessWrite, account: JsonObject): AccessEffect {
  if (change !== 'delete' && desired['disabled'] !== true) return {};
  // A delete step may name the account by its number, or its project by `-`.
  const [, project = '', , email] = (textAt(account, 'name') || textAt(desired, 'name')).split('/');
  return {
    endsMember: (member) => sameMember(member, `serviceAccount:${email}`),
    homes: (reads) => withAncestors(project, reads),
  };
}

/** The project and the containers above it, as far as they can be read. */
async function withAncestors(projectId: string, reads: Reads): Promise<readonly string[]> {
  const names = new Set([`projects/${projectId}`]);
  for (const name of names) {
    if (name.startsWith('organizations/')) break;
    const answer = await (name.startsWith('folders/') ? reads.folder(name) : reads.project(projectId));
    const parent = textAt(valueOr(answer, {}), 'parent');
    if (parent !== '') names.add(parent);
  }
  return [...names];
}
