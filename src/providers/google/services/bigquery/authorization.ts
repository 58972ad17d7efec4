// A view, routine or dataset that may read a dataset, as a step of its own. The view mostly queries the dataset's
// tables, so it exists only after the dataset, whose own step therefore can't name it in a new environment.

import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import {
  displayObject,
  isKnown,
  type JsonObject,
  listOf,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import type { Declared } from '../../../kit/build-change.ts';
import { type LinkProblem, problem, textField } from '../../../kit/inputs.ts';
import { apiAction } from '../../definition/api-action.ts';
import { type ResourceDefinition, resultShape } from '../../definition/define-resource.ts';
import { linkResource, policyEntry, policyProject } from '../../definition/policy-entry.ts';
import type { PolicyEdit } from '../../iam/policy.ts';
import { policyResource } from '../../iam/requests.ts';
import { ABSENT, found } from '../../read-kit/observations.ts';
import { relativeName } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { accessWrite, authorizedIn, authorizingEntry, HOST, isAuthorizedBy, isDataset } from './dataset-access.ts';

const TYPE = 'bigquery.datasets.authorizations';
const URN = 'google:bigquery:datasets.authorizations:';
const UPDATE = ['bigquery.datasets.update'];
const FIELDS = { resource: 'identity', reader: 'identity', role: 'identity' } as const;

const INPUT = [
  textField('resource', {
    required: true,
    normalize: (text) => (text.startsWith('projects/') ? HOST + text : policyResource(text)),
    rule: (name) => (isDataset(name) ? null : `"${name}" is not a dataset; expected projects/<id>/datasets/<id>.`),
  }),
  textField('reader', {
    required: true,
    normalize: relativeName,
    rule: (name) =>
      authorizingEntry({ reader: name }) === null
        ? `"${name}" is no view, routine or dataset; expected projects/<id>/datasets/<id>, or that with /tables/<id> or /routines/<id>.`
        : null,
  }),
  textField('role', { isStatic: true }),
];

export const kind: ResourceDefinition = {
  ...policyEntry('bigquery.datasets', observe),
  type: TYPE,
  service: 'bigquery',
  noun: 'dataset authorisation',
  notes:
    "Lets a view, a routine, or all views of another dataset read the dataset `resource`. Only a routine takes a `role`. The other entries of the dataset's `access` stay.",
  words: { subject: 'of {reader} on {resource}', verbs: ['add', 'remove'] },
  example: {
    resource: 'projects/acme-data/datasets/sales',
    reader: 'projects/acme-data/datasets/reports/tables/daily',
  },
  fields: FIELDS,
  result: resultShape(['resource', 'reader', 'role']),
  actions: (['ensure', 'delete'] as const).map((verb) =>
    apiAction(FIELDS, { name: `${TYPE}.${verb}`, kind: verb, input: INPUT, check: idleRole }),
  ),
  traits: { isElement: true },
  permissions: { create: UPDATE, update: UPDATE, delete: UPDATE, read: ['bigquery.datasets.get'] },
  grants: (fields) =>
    authorizedIn({ access: [authorizingEntry(fields)] }).map((grant) => ({
      ...grant,
      resource: textAt(fields, 'resource'),
      isPublic: false,
    })),
  order: {
    stage: 'resource',
    api: 'bigquery.googleapis.com',
    project: policyProject,
    parent: (desired) => textAt(desired, 'resource').replace(HOST, ''),
    policy: (desired) => textAt(desired, 'resource'),
    references: (desired) => [textAt(desired, 'reader')],
  },
  linkSteps: (desired, stepAt) => {
    const { resource: reader = null } = linkResource({ resource: desired['reader'] ?? null }, stepAt);
    const isNamed = typeof reader === 'string' && reader.startsWith(HOST);
    return linkResource({ ...desired, ...(isNamed && { reader: reader.replace(HOST, '') }) }, stepAt);
  },
  urn: (desired) => (isKnown(desired) ? URN + pathOf(displayObject(desired)) : null),
  fromForeign: (urn, desired) => (urn.startsWith(URN) ? { urn, desired } : null),
  requests,
  policyEdit,
};

function idleRole({ reader, role }: ValueObject): LinkProblem[] {
  if (role === undefined || typeof reader !== 'string' || reader.includes('/routines/')) return [];
  return [problem(['role'], 'BigQuery gives a role only to an authorised routine.', 'INVALID_VALUE', 'remove "role"')];
}

function pathOf({ resource, reader, role }: JsonObject): string {
  return [String(resource).replace(HOST, ''), 'authorizations', reader, role ?? []].flat().join('/');
}

function isIn({ access }: JsonObject, declared: JsonObject): boolean {
  return listOf(access).some((entry) => isAuthorizedBy(declared, entry));
}

function observe(policy: JsonObject, step: Declared): Observation {
  const declared = displayObject(step.desired);
  return isIn(policy, declared) ? found(step, declared, { actual: declared }) : ABSENT;
}

/** The plan shows only our entry. The writer sends the whole list. */
function requests({ change, desired }: ChangeContext): readonly ApiRequest[] {
  const declared = displayObject(desired);
  const access =
    change === 'delete'
      ? `(as read, without ${declared['reader']})`
      : ['(the other entries, as read)', authorizingEntry(declared) ?? textAt(declared, 'reader')];
  return [{ ...accessWrite(textAt(declared, 'resource'), {}), body: { access } }];
}

function policyEdit({ change, desired }: ChangeContext): PolicyEdit {
  const declared = displayObject(desired);
  const ours = change === 'delete' ? [] : [authorizingEntry(declared)];
  const othersIn = ({ access }: JsonObject) => listOf(access).filter((entry) => !isAuthorizedBy(declared, entry));
  return {
    field: 'access',
    apply: (policy) => ({ ...policy, access: [...othersIn(policy), ...ours] }),
    isDone: (policy) => isIn(policy, declared) === (change !== 'delete'),
    result: declared,
  };
}
