// For `drift`: which entries of a dataset's `access` each of Terraform's types stands for.
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { Attributes } from '../../definition/terraform-attributes.ts';
import type { ListWriter, ParentListRule } from '../../definition/terraform-rules.ts';
import { isExportAccount, isServiceAgent } from '../../iam/service-agents.ts';
import { authorizedIn, authorizingEntry, grantOfEntry, HOST, iamRole, memberOn } from './dataset-access.ts';
import { entryStep, hasDefaultAccess } from './terraform-access.ts';

const EVERY_ROLE = '*';
const DEFAULT_ROLES: Readonly<Record<string, string>> = {
  projectOwners: 'OWNER',
  projectWriters: 'WRITER',
  projectReaders: 'READER',
};

export const ACCESS_LIST: ParentListRule = {
  parents: ['bigquery_dataset'],
  path: 'access',
  keyOf,
  // A binding or a policy reports its extra members itself.
  groupsOf: (entry, dataset) => {
    const grant = grantOfEntry(entry, HOST + dataset);
    return grant === null ? [] : [EVERY_ROLE, roleKey({ ...grant })];
  },
  isDefault,
  ofParent: (dataset) => ({ isInline: !hasDefaultAccess(dataset) }),
  writers: {
    bigquery_dataset_iam_policy: writer(() => EVERY_ROLE),
    bigquery_dataset_iam_binding: writer(roleKey),
    bigquery_dataset_iam_member: writer(memberKey),
    bigquery_dataset_access: writer((part, dataset) => {
      const { input } = entryStep(new Attributes(part));
      return 'reader' in input ? keyOf(authorizingEntry(input), dataset) : memberKey(input, dataset);
    }),
  },
};

function writer(keyOfPart: (part: JsonObject, dataset: string) => string): ListWriter {
  return {
    keysOf(part) {
      const parent = new Attributes(part).fill('projects/{project}/datasets/{dataset_id}');
      return { parent, keys: [keyOfPart(part, parent)] };
    },
  };
}

function keyOf(entry: Json, dataset: string): string {
  const grant = grantOfEntry(entry, HOST + dataset);
  return grant === null ? (authorizedIn({ access: [entry] })[0]?.member ?? '') : memberKey({ ...grant }, dataset);
}

/** A state has the condition as a list of one block. */
function roleKey({ role, condition }: JsonObject): string {
  const { title, expression } = objectOf(listOf(condition)[0] ?? condition);
  return iamRole(String(role)) + (expression ? ` if ${title || expression}` : '');
}

function memberKey(grant: JsonObject, dataset: string): string {
  const member = memberOn(HOST + dataset, textAt(grant, 'member')).replace(/^(user|serviceAccount|iamMember):/, '');
  return `${member.includes('@') ? member.toLowerCase() : member} ${roleKey(grant)}`;
}

/** BigQuery makes a dataset's creator an owner, and no read names the creator. A sole service account is taken for it. */
function isDefault(entry: Json, copy: readonly Json[]): boolean {
  const { role, member = '' } = grantOfEntry(entry, '') ?? {};
  if (role === iamRole(DEFAULT_ROLES[textAt(objectOf(entry), 'specialGroup')] ?? '')) return true;
  if (isServiceAgent(member) || isExportAccount(member)) return true;
  if (role !== iamRole('OWNER') || !member.startsWith('serviceAccount:')) return false;
  const owners = copy
    .map((one) => grantOfEntry(one, ''))
    .filter((one) => one?.role === role && one.member.startsWith('serviceAccount:') && !isServiceAgent(one.member));
  return owners.length === 1 && owners[0]?.member === member;
}
