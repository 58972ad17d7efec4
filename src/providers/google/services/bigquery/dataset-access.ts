// A BigQuery dataset has no IAM policy. Its grants are entries of its `access` list, which this file presents as one.
import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { AccessEffect } from '../../iam/access-effect.ts';
import { type Grant, grantKey, listedGrantsOf } from '../../iam/policy.ts';
import { isExportAccount } from '../../iam/service-agents.ts';
import { nameSegments } from '../../names.ts';
import type { ApiRequest } from '../../transport/client.ts';

const DATASET = /^\/\/bigquery\.googleapis\.com\/(projects\/([^/]+)\/datasets\/\w+)$/;
/** Any lower version hides conditions. */
const WITH_CONDITIONS = { accessPolicyVersion: '3' };

/** BigQuery accepts both names of these roles, and returns the older one. */
const BASIC_ROLES: ReadonlyMap<string, string> = new Map([
  ['OWNER', 'roles/bigquery.dataOwner'],
  ['WRITER', 'roles/bigquery.dataEditor'],
  ['READER', 'roles/bigquery.dataViewer'],
]);

/** The field of an entry for each prefix of a member. Any other member is an `iamMember`. */
const MEMBER_FIELDS: ReadonlyMap<string, string> = new Map([
  ['user', 'userByEmail'],
  ['serviceAccount', 'userByEmail'],
  ['group', 'groupByEmail'],
  ['domain', 'domain'],
]);

export function isDataset(resource: string): boolean {
  return DATASET.test(resource);
}

export function iamRole(role: string): string {
  return BASIC_ROLES.get(role) ?? role;
}

/** The member that each `specialGroup` stands for. */
function specialGroups(resource: string): ReadonlyMap<string, string> {
  const project = DATASET.exec(resource)?.[2];
  return new Map([
    ['projectOwners', `projectOwner:${project}`],
    ['projectWriters', `projectEditor:${project}`],
    ['projectReaders', `projectViewer:${project}`],
    ['allAuthenticatedUsers', 'allAuthenticatedUsers'],
  ]);
}

/** Whether the member is Terraform's name for a dataset's default member, such as `projectOwners`. */
export function isDefaultGroup(member: string): boolean {
  return specialGroups('').get(member)?.includes(':') === true;
}

/** On a dataset, `projectOwners` and the like stand for `projectOwner:<project>`. Any other member stays as it is. */
export function memberOn(resource: string, member: string): string {
  return (isDataset(resource) && specialGroups(resource).get(member)) || member;
}

function memberOf(entry: JsonObject, resource: string): string {
  const email = textAt(entry, 'userByEmail');
  if (email.endsWith('.gserviceaccount.com')) return `serviceAccount:${email}`;
  for (const [prefix, field] of MEMBER_FIELDS) if (entry[field]) return `${prefix}:${entry[field]}`;
  return specialGroups(resource).get(textAt(entry, 'specialGroup')) ?? textAt(entry, 'iamMember');
}

/** Null for an entry that authorises a view, a routine or a dataset. */
export function grantOfEntry(element: Json, resource: string): Grant | null {
  const entry = objectOf(element);
  const member = memberOf(entry, resource);
  return member === '' ? null : { role: iamRole(textAt(entry, 'role')), member, condition: conditionOf(entry) };
}

/** The views, routines and datasets that may read the dataset, each as a member such as `view:acme.reports.sales`. */
export function authorizedIn({ access }: JsonObject) {
  return listOf(access).flatMap((element) => {
    const entry = objectOf(element);
    const type = ['view', 'routine', 'dataset'].find((key) => entry[key] != null);
    if (type === undefined) return [];
    const named = objectOf(entry[type]);
    const ids = type === 'dataset' ? objectOf(named['dataset']) : named;
    const name = ['projectId', 'datasetId', 'tableId', 'routineId'].flatMap((key) => textAt(ids, key) || []);
    return { role: 'authorized', member: `${type}:${name.join('.')}`, condition: null };
  });
}

export const HOST = '//bigquery.googleapis.com/';
const READER = /^projects\/([^/]+)\/datasets\/(\w+)(?:\/tables\/([^/]+)|\/routines\/(\w+))?$/;

/** The entry of an authorisation step. Null if its `reader` is no view, routine or dataset. */
export function authorizingEntry({ reader, role }: JsonObject): JsonObject | null {
  const [, projectId, datasetId = '', tableId, routineId] = READER.exec(String(reader)) ?? [];
  if (projectId === undefined) return null;
  const dataset = { projectId, datasetId };
  if (tableId !== undefined) return { view: { ...dataset, tableId } };
  if (routineId !== undefined) return { routine: { ...dataset, routineId }, ...(role !== undefined && { role }) };
  return { dataset: { dataset, targetTypes: ['VIEWS'] } };
}

export function isAuthorizedBy(step: JsonObject, entry: Json): boolean {
  const [ours, theirs] = [authorizingEntry(step), entry].map((one) => authorizedIn({ access: [one] })[0]?.member);
  return ours !== undefined && ours === theirs && textAt(step, 'role') === textAt(objectOf(entry), 'role');
}

/** Tests whether an entry of the dataset is that of one of these grants and authorisations. */
export function entriesOfSteps(resource: string, steps: readonly JsonObject[]): (entry: Json) => boolean {
  const keys = new Set(
    steps.flatMap(({ member = '', ...grant }) => grantsOfBinding({ ...grant, members: [member] })).map(grantKey),
  );
  const authorizations = steps.filter((step) => 'reader' in step);
  return (entry) => keys.has(keyOf(entry, resource) ?? '') || authorizations.some((one) => isAuthorizedBy(one, entry));
}

/** A declared `access` leaves alone the entries of other steps, and those that Google has added for an export. */
export function grantedEntries(name: string, steps: readonly JsonObject[], live: JsonObject) {
  const resource = HOST + name;
  const own = steps.filter((step) => step['resource'] === resource);
  const isOfStep = entriesOfSteps(resource, own);
  const isOfExport = (entry: Json) => isExportAccount(memberOf(objectOf(entry), resource));
  if (own.length === 0 && !listOf(live['access']).some(isOfExport)) return undefined;
  return { access: (entry: Json) => isOfStep(entry) || isOfExport(entry) };
}

/**
 * BigQuery takes the etag only in a header. A get needs the version to show conditions, and a list does not take it.
 * BigQuery refuses to update a dataset that has a condition without the version, also if the update removes the last.
 */
export function guardingAccess(request: ApiRequest): ApiRequest {
  const { access, etag } = objectOf(request.body);
  const editsLiveDataset = typeof etag === 'string';
  const hasConditions = listOf(access).some((entry) => conditionOf(objectOf(entry)) !== null);
  const needsVersion =
    request.method === 'GET' ? /\/datasets\/[^/]+$/.test(request.path) : hasConditions || editsLiveDataset;
  return {
    ...request,
    ...(needsVersion && { query: { ...WITH_CONDITIONS, ...request.query } }),
    ...(editsLiveDataset && { ifMatch: etag }),
  };
}

function keyOf(entry: Json, resource: string): string | null {
  const grant = grantOfEntry(entry, resource);
  return grant && grantKey(grant);
}

function conditionOf({ condition }: JsonObject): JsonObject | null {
  return condition == null ? null : objectOf(condition);
}

function entryOf({ role, member, condition }: Grant, resource: string): JsonObject {
  const granted = { role, ...(condition && { condition }) };
  const [prefix = ''] = member.split(':');
  const field = MEMBER_FIELDS.get(prefix);
  if (field !== undefined) return { ...granted, [field]: member.slice(prefix.length + 1) };
  const [specialGroup] = [...specialGroups(resource)].find(([, one]) => one === member) ?? [];
  return specialGroup === undefined ? { ...granted, iamMember: member } : { ...granted, specialGroup };
}

export function accessRead(resource: string): ApiRequest {
  const path = `bigquery/v2/${nameSegments(DATASET.exec(resource)?.[1] ?? '')}`;
  return { service: 'bigquery.googleapis.com', method: 'GET', path, query: WITH_CONDITIONS };
}

/** The policy keeps `access`, so that `accessWrite` can send other people's entries back as they came. */
export function policyOfDataset({ access = [], etag = '' }: JsonObject, resource: string): JsonObject {
  const grants = listOf(access).flatMap((entry) => grantOfEntry(entry, resource) ?? []);
  return { etag, access, bindings: grants.map(({ member, ...binding }) => ({ ...binding, members: [member] })) };
}

/** An update of the dataset's `access` adds and removes grants. */
export function accessEffect({ desired, change, live }: AccessWrite): AccessEffect {
  const policy = `//bigquery.googleapis.com/${textAt(desired, 'name')}`;
  if (change === 'delete') return { endsPolicies: [policy] };
  if (change !== 'update' || live?.change.diff['access'] === undefined) return {};
  const grantsOf = (fields: JsonObject) => listedGrantsOf(policyOfDataset(fields, policy));
  const [before, after] = [grantsOf(live.change.before), grantsOf(live.change.after)];
  return { policy, adds: without(after, before), removes: without(before, after) };
}

function without(grants: readonly Grant[], others: readonly Grant[]): readonly Grant[] {
  const keys = new Set(others.map(grantKey));
  return grants.filter((grant) => !keys.has(grantKey(grant)));
}

export function accessWrite(resource: string, policy: JsonObject): ApiRequest {
  const { bindings } = policy;
  // In a plan, `bindings` may be a sentence that describes a removal.
  const access = typeof bindings === 'string' ? bindings : entriesOf(policy, resource);
  const etag = textAt(policy, 'etag');
  return { ...accessRead(resource), method: 'PATCH', body: { access }, ...(etag === '' ? {} : { ifMatch: etag }) };
}

function entriesOf({ bindings, access }: JsonObject, resource: string): readonly Json[] {
  const grants = listOf(bindings).map(objectOf).flatMap(grantsOfBinding);
  const wanted = new Set([null, ...grants.map(grantKey)]);
  const live = new Set(listOf(access).map((entry) => keyOf(entry, resource)));
  const added = grants.filter((grant) => !live.has(grantKey(grant)));
  return [
    ...listOf(access).filter((entry) => wanted.has(keyOf(entry, resource))),
    ...added.map((grant) => entryOf(grant, resource)),
  ];
}

function grantsOfBinding(binding: JsonObject): Grant[] {
  const shared = { role: textAt(binding, 'role'), condition: conditionOf(binding) };
  return listOf(binding['members']).map((member) => ({ ...shared, member: String(member) }));
}
