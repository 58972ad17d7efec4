// Several of Terraform's types write a dataset's `access`, and the dataset's own state shows the entries of all.

import { lastId } from '../../../../core/text/last-part.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import {
  Attributes,
  blockOf,
  parsed,
  type TranslatedStep,
  Untranslatable,
  unlessUntranslatable,
  WHY,
  whole,
} from '../../definition/terraform-attributes.ts';
import { answered, gone } from '../../definition/terraform-live-reads.ts';
import type { PolicyShare, TerraformRules, WrittenType } from '../../definition/terraform-rules.ts';
import { readPolicy } from '../../iam/requests.ts';
import { entriesOfSteps, grantOfEntry, HOST, iamRole, isDefaultGroup, memberOn } from './dataset-access.ts';

const DATASET = 'projects/{project_id}/datasets/{dataset_id}';

/** The field of an entry for each attribute that names a member. */
const MEMBERS = {
  user_by_email: 'userByEmail',
  group_by_email: 'groupByEmail',
  domain: 'domain',
  special_group: 'specialGroup',
  iam_member: 'iamMember',
};

/** The name of the resource that each block authorises. */
const READERS = { view: `${DATASET}/tables/{table_id}`, routine: `${DATASET}/routines/{routine_id}`, dataset: DATASET };

/** `google_bigquery_dataset_access` is one entry: a grant, or an authorised view, routine or dataset. */
export const ACCESS_ENTRY: WrittenType = {
  steps: (attributes) => [entryStep(attributes)],
  async refresh(stored, reads) {
    const { input } = entryStep(stored.with(stored.values));
    const policy = answered(await readPolicy(textAt(input, 'resource'), reads));
    return listOf(policy['access']).some(entriesOfSteps(textAt(input, 'resource'), [input])) ? {} : gone();
  },
  keys: {
    condition: 'input.condition',
    ...Object.fromEntries(Object.keys(MEMBERS).map((key) => [key, 'input.member'])),
    ...Object.fromEntries(Object.keys(READERS).map((key) => [key, 'input.reader'])),
  },
  notes: ['A view, routine or dataset takes google.bigquery.datasets.authorizations.ensure, and its name as reader.'],
};

export function entryStep(attributes: Attributes): TranslatedStep {
  const resource = HOST + attributes.fill('projects/{project}/datasets/{dataset_id}');
  const [key, field] = Object.entries(MEMBERS).find(([one]) => attributes.has(one)) ?? [];
  if (key === undefined || field === undefined) return authorizationStep(resource, attributes);
  const grant = grantOfEntry({ role: attributes.need('role'), [field]: attributes.need(key) }, resource);
  if (grant === null) throw new Untranslatable(WHY.invalid, `${key} names no member`);
  // A grant never loses its condition: without all of it, the resource is left out.
  const block = blockOf(whole(attributes.take('condition'), 'condition'));
  const texts = ['title', 'description', 'expression'].flatMap((one) => (block?.[one] ? [[one, block[one]]] : []));
  const input = { resource, role: grant.role, member: grant.member };
  return { action: 'iam.bindings.ensure', input: block ? { ...input, condition: Object.fromEntries(texts) } : input };
}

function authorizationStep(resource: string, attributes: Attributes): TranslatedStep {
  const [key, name] = Object.entries(READERS).find(([one]) => attributes.has(one)) ?? [];
  if (key === undefined || name === undefined) throw new Untranslatable(WHY.incomplete, 'it has no member');
  const block = blockOf(whole(attributes.take(key), key)) ?? {};
  if (key === 'dataset' && String(block['target_types']) !== 'VIEWS')
    throw new Untranslatable(WHY.noField, 'dataset.target_types');
  const reader = new Attributes(blockOf(block['dataset']) ?? block).fill(name);
  const role = attributes.has('role') && { role: attributes.need('role') };
  return { action: 'bigquery.datasets.authorizations.ensure', input: { resource, reader, ...role } };
}

/** The resources of the state that write the dataset's `access`, apart from the dataset itself. */
function writersOf({ values: own }: Instance, instances: readonly Instance[]): Instance[] {
  return instances
    .filter(({ type, isData }) => /^google_bigquery_dataset_(iam_|access$)/.test(type) && !isData)
    .filter(({ values }) => lastId(textAt(values, 'dataset_id')) === own['dataset_id'])
    .filter(({ values }) => !values['project'] || values['project'] === own['project']);
}

/**
 * Terraform enforces `access` only if the configuration has it, and a state has the list either way. It was left to
 * others if other resources write it, or if it still has BigQuery's default entries.
 */
export function hasSharedAccess(dataset: Instance, instances: readonly Instance[]): boolean {
  return hasDefaultAccess(dataset.values) || writersOf(dataset, instances).length > 0;
}

export function hasDefaultAccess({ access }: JsonObject): boolean {
  const groups = objectsIn(access).map((entry) => textAt(entry, 'special_group'));
  return new Set(groups.filter(isDefaultGroup)).size === 3;
}

/**
 * A dataset's `access` also shows the entries of other resources, and those that a policy or binding has revoked since
 * it was read. Its owners stay if no other is left: it needs one.
 */
export function withOwnAccess(input: JsonObject, instances: readonly Instance[], dataset: Instance): JsonObject {
  const resource = HOST + input['name'];
  const writers = writersOf(dataset, instances);
  const granting = writers.filter(({ type }) => type.includes('_iam_'));
  const ofEntries = entryInputsOf(writers);
  const granted = grantedBy(granting, resource);
  const isOwner = (entry: Json) => grantOfEntry(entry, resource)?.role === iamRole('OWNER');
  const isOfIam = (entry: Json) => {
    const { role, member } = grantOfEntry(entry, resource) ?? {};
    const decidesRole = ({ type, values }: Instance) =>
      type.endsWith('_policy') || (type.endsWith('_binding') && iamRole(textAt(values, 'role')) === role);
    return role !== undefined && (granting.some(decidesRole) || granted.includes(`${role} ${member}`.toLowerCase()));
  };
  const isOfEntryStep = entriesOfSteps(resource, ofEntries);
  const isOfOthers = (entry: Json) => isOfIam(entry) || isOfEntryStep(entry);
  const entries = listOf(input['access']);
  const keepsOwners = entries.filter(isOwner).every(isOfOthers);
  const access = entries.filter((entry) => !isOfOthers(entry) || (keepsOwners && isOwner(entry)));
  return access.length === 0 ? input : { ...input, access };
}

function entryInputsOf(writers: readonly Instance[]): JsonObject[] {
  return writers
    .filter(({ type }) => !type.includes('_iam_'))
    .flatMap(({ values }) => unlessUntranslatable(() => [entryStep(new Attributes(values)).input]) ?? []);
}

/** Each grant of these `_iam_` resources as its role and member, in lower case. */
function grantedBy(granting: readonly Instance[], resource: string): string[] {
  return granting
    .flatMap(({ values }) => listOf(objectOf(parsed(textAt(values, 'policy_data')))['bindings'] ?? [values]))
    .map(objectOf)
    .flatMap(({ role, member = '', members = [member] }) =>
      listOf(members).map((one) => `${iamRole(String(role))} ${memberOn(resource, String(one))}`.toLowerCase()),
    );
}

export const POLICY_SHARES: NonNullable<TerraformRules['policyShares']> = {
  bigquery_dataset: inlineAccess,
  bigquery_dataset_access: (entry) => ({
    holder: 'bigquery_dataset',
    bindings: entryInputsOf([entry]).filter((input) => 'member' in input),
    removes: 'nothing',
  }),
};

/** The configuration has `access` blocks if the default entries are gone, and no other resource explains the list. */
function inlineAccess(dataset: Instance, instances: readonly Instance[]): PolicyShare | null {
  if (hasDefaultAccess(dataset.values)) return null;
  const resource = HOST + new Attributes(dataset.values).fill('projects/{project}/datasets/{dataset_id}');
  const writers = writersOf(dataset, instances);
  const granted = grantedBy(writers, resource);
  const isOfEntryStep = entriesOfSteps(resource, entryInputsOf(writers));
  const bindings = objectsIn(dataset.values['access']).flatMap((block) => {
    const members = Object.entries(MEMBERS).flatMap(([key, field]) => (block[key] ? [[field, block[key]]] : []));
    const entry = { role: textAt(block, 'role'), ...Object.fromEntries(members) };
    const grant = grantOfEntry(entry, resource);
    if (grant === null || isOfEntryStep(entry) || granted.includes(`${grant.role} ${grant.member}`.toLowerCase()))
      return [];
    return { role: grant.role, member: grant.member, condition: block['condition'] ?? null };
  });
  return bindings.length === 0 ? null : { holder: 'bigquery_dataset', bindings, removes: 'other grants' };
}
