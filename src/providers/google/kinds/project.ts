import { diffFields, droppedKeys } from '../../../core/diff.ts';
import type { ChangeContext, FieldRule } from '../../../core/resource.ts';
import { sameAsInput } from '../../../core/result-shape.ts';
import { display, type JsonObject, objectOf, textAt } from '../../../core/value.ts';
import { booleanField, textField } from '../../kit/inputs.ts';
import { type ApiRequest, type Foreign, type ResourceDefinition, resultShape, segment } from '../define-resource.ts';
import { findProject, onProjectRefused, PROJECT_RETENTION_DAYS } from '../hierarchy/find-project.ts';
import { inParent, projectUrn, PROJECT_URN as URN } from '../hierarchy/urns.ts';
import {
  labelsField,
  newProjectIdField,
  parentField,
  present,
  projectIdField,
  refuseWildcards,
  treeField,
  undeleteField,
} from '../inputs.ts';
import { type Listed, type ListedStep, labelsOf, type Omission, type Survey } from '../inventory/listing.ts';
import { isActive, stateOf } from '../observing.ts';
import { projectNameFormat } from '../validation.ts';

const PROJECT = resultShape(
  ['name', 'state', 'etag', 'displayName', 'createTime', 'updateTime', 'deleteTime', 'parent', 'projectId'],
  ['labels', 'tags', 'configuredCapabilities', 'projectNumber'],
);
const derivedResults = [{ path: 'resource.projectNumber', tailOf: 'resource.name' }];
const FIELDS: Readonly<Record<string, FieldRule>> = {
  project_id: 'identity',
  parent: 'movable',
  display_name: 'mutable',
  labels: 'merged',
};

export const kind: ResourceDefinition = {
  type: 'project',
  service: 'cloudresourcemanager',
  noun: 'project',
  example: { project_id: 'acme-logs', parent: 'folders/123', labels: { team: 'security' } },
  notes: 'Labels that others have set stay, unless `labels_authoritative` is true.',
  order: { stage: 'creation', project: (desired) => textAt(desired, 'project_id') },
  places: (desired) => ({ parent: desired['parent'], project_id: `projects/${textAt(desired, 'project_id')}` }),
  policyOf: (desired) => `projects/${textAt(desired, 'project_id')}`,
  fields: FIELDS,
  placeKey: 'parent',
  traits: { protectedByDefault: true, takesContents: true, isContainer: true, endsWithContainer: false },
  actions: [
    {
      name: 'cloudresourcemanager.projects.ensure',
      kind: 'ensure',
      converge: 'ensure_project',
      declaredResults: [
        // project_id may also hold the project's number.
        sameAsInput('resource.projectId', ['project_id', 'projectId'], /\D/),
        sameAsInput('resource.displayName', ['display_name', 'displayName']),
      ],
      result: PROJECT,
      derivedResults,
      input: [
        newProjectIdField,
        parentField,
        textField('display_name', { aliases: ['displayName'], format: projectNameFormat }),
        labelsField,
        booleanField('labels_authoritative'),
        undeleteField,
        treeField,
      ],
      declare: ({ project_id, parent, display_name, labels, labels_authoritative, undelete, organization }) => ({
        desired: present({ project_id, parent, display_name, labels }),
        options: present({ labels_authoritative, undelete, organization }),
        fields: labels_authoritative === true ? { ...FIELDS, labels: 'mutable' } : FIELDS,
      }),
    },
    {
      name: 'cloudresourcemanager.projects.delete',
      kind: 'delete',
      converge: 'destroy',
      result: PROJECT,
      derivedResults,
      input: [projectIdField],
      check: refuseWildcards(['project_id']),
      declare: ({ project_id }) => ({ desired: present({ project_id }), options: {} }),
    },
    {
      name: 'cloudresourcemanager.projects.describe',
      kind: 'read',
      converge: 'single',
      result: PROJECT,
      derivedResults,
      input: [projectIdField],
      declare: ({ project_id }) => ({ desired: present({ project_id }), options: {} }),
      request: ({ project_id }) => ({ service: 'crm', method: 'GET', path: `projects/${segment(project_id)}` }),
      read: (desired, reads) => reads.project(textAt(desired, 'project_id')),
    },
  ],
  urn: (desired) => projectUrn(textAt(desired, 'project_id')),
  beforeProject: URN,
  requests,
  fromForeign,
  containers: inParent,
  removal: (desired) => ({
    action: 'google.cloudresourcemanager.projects.delete',
    input: { project_id: textAt(desired, 'project_id') },
  }),
  permissions: {
    create: ['resourcemanager.projects.create'],
    update: ['resourcemanager.projects.update', 'resourcemanager.projects.move'],
    delete: ['resourcemanager.projects.delete'],
    read: ['resourcemanager.projects.get', 'resourcemanager.projects.list'],
  },
  retention: { days: PROJECT_RETENTION_DAYS, undelete: true },
  observe: findProject,
  listing: { name: 'project', list },
  onRefused: onProjectRefused,
  // `project_id` may be the project's number.
  answerProblem: ({ desired }, resource) =>
    [textAt(resource, 'projectId'), textAt(resource, 'name').slice('projects/'.length)].includes(
      textAt(desired, 'project_id'),
    )
      ? null
      : `The answer is about "${textAt(resource, 'projectId')}", not about ${textAt(desired, 'project_id')}.`,
};

function requests(context: ChangeContext): readonly ApiRequest[] {
  const { change, declaration, desired, observation } = context;
  const path = `projects/${segment(desired['project_id'])}`;
  if (change === 'create') return [{ service: 'crm', method: 'POST', path: 'projects', body: creation(context) }];
  if (change === 'delete') return [{ service: 'crm', method: 'DELETE', path }];
  const diff = diffFields(desired, observation?.actual ?? {}, declaration.fields);
  const patch = changedFields(context, Object.keys(diff), path);
  const move: ApiRequest = {
    service: 'crm',
    method: 'POST',
    path: `${path}:move`,
    body: { destinationParent: display(desired['parent'] ?? null) },
  };
  const undelete: ApiRequest = { service: 'crm', method: 'POST', path: `${path}:undelete`, body: {} };
  return [
    ...(patch === null ? [] : [patch]),
    ...('parent' in diff ? [move] : []),
    ...(change === 'undelete' ? [undelete] : []),
  ];
}

/** The display name defaults to the id, as in gcloud. */
function creation({ desired }: ChangeContext): JsonObject {
  const { project_id, parent, display_name, labels } = desired;
  const body = {
    projectId: display(project_id ?? null),
    displayName: display(display_name ?? project_id ?? null),
    parent: display(parent ?? null),
  };
  return labels === undefined ? body : { ...body, labels: display(labels) };
}

/** Patches only the fields that differ. Google replaces `labels` whole, so other people's labels are sent back too. */
function changedFields(
  { declaration, desired, observation }: ChangeContext,
  differing: readonly string[],
  path: string,
): ApiRequest | null {
  const fields = differing.filter((field) => field === 'display_name' || field === 'labels');
  if (fields.length === 0) return null;
  const name = fields.includes('display_name') ? { displayName: display(desired['display_name'] ?? null) } : {};
  const ours = objectOf(display(desired['labels'] ?? {}));
  const live = declaration.fields['labels'] === 'merged' ? objectOf(observation?.actual['labels']) : {};
  const dropped = droppedKeys(declaration.fields, 'labels');
  const theirs = Object.fromEntries(Object.entries(live).filter(([key]) => !dropped.includes(key)));
  const withLabels = fields.includes('labels');
  const updateMask = fields.map((field) => (field === 'labels' ? 'labels' : 'displayName')).join(',');
  return {
    service: 'crm',
    method: 'PATCH',
    path,
    query: { updateMask },
    body: { ...name, ...(withLabels ? { labels: { ...theirs, ...ours } } : {}) },
    logical: {
      service: 'crm',
      method: 'PATCH',
      path,
      updateMask,
      body: { ...name, ...(withLabels ? { labels: ours } : {}) },
    },
  };
}

function fromForeign(urn: string, desired: JsonObject): Foreign {
  if (!urn.startsWith(URN)) return null;
  const displayName = textAt(desired, 'display_name') || textAt(desired, 'displayName');
  const labels = objectOf(desired['labels']);
  return {
    urn: urn.toLowerCase(),
    desired: {
      project_id: textAt(desired, 'project_id') || textAt(desired, 'projectId') || urn.slice(URN.length),
      ...(textAt(desired, 'parent') === '' ? {} : { parent: textAt(desired, 'parent') }),
      ...(displayName === '' ? {} : { display_name: displayName }),
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
    },
  };
}

async function list({ projects }: Survey): Promise<Listed> {
  const resources = projects.map((project) => ({
    id: textAt(project, 'projectId'),
    name: textAt(project, 'displayName'),
    status: stateOf(project),
    labels: labelsOf(project),
  }));
  const steps = projects.map((project): ListedStep | Omission => {
    const id = textAt(project, 'projectId');
    if (!isActive(project)) return { why: 'projects pending deletion', what: id };
    return {
      key: `projects/${id}`,
      names: [`project ${id}`],
      home: `projects/${id}`,
      action: 'google.cloudresourcemanager.projects.ensure',
      input: fromForeign(projectUrn(id), project)?.desired ?? {},
      within: { parent: { key: textAt(project, 'parent'), by: 'result' } },
      droppable: ['display_name', 'labels'],
    };
  });
  return { resources, steps };
}
