import type { FieldHistory } from '../../../../core/changes/change.ts';
import { droppedKeys } from '../../../../core/changes/diff.ts';
import type { EditEvidence } from '../../../../core/changes/edit-evidence.ts';
import type { InputEdit } from '../../../../core/changes/edits-since-apply.ts';
import { advice, onRealCloud, sentence } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { pollUntil } from '../../../../core/poll-until.ts';
import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import type { ChangeContext, FieldRule, Observation, PresentObservation } from '../../../../core/steps/action-spec.ts';
import { sameAsInput } from '../../../../core/steps/result-shape.ts';
import { type Assessment, NO_OBJECTION, obstructed, type Write } from '../../../../core/steps/write-assessment.ts';
import { refusedCharacter } from '../../../../core/text/characters.ts';
import {
  displayObject,
  isMap,
  isUnknown,
  type JsonObject,
  mapMembers,
  objectOf,
  omit,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { diffToWrite, undeclaredAmong } from '../../../kit/build-change.ts';
import {
  booleanField,
  type FormatProblem,
  formatProblem,
  type InputPath,
  mapField,
  problem,
  type Reading,
  scalar,
  textField,
} from '../../../kit/inputs.ts';
import type { Target } from '../../../read-records.ts';
import type { WriteResult } from '../../../write-records.ts';
import { type Foreign, type Refusal, type ResourceDefinition, resultShape } from '../../definition/define-resource.ts';
import { isGeneratedLabel } from '../../definition/generated-labels.ts';
import {
  asOption,
  identityField,
  parentField,
  parentFormat,
  parentReference,
  projectIdField,
  projectIdFormat,
  projectIdIn,
  refuseWildcards,
  treeField,
  undeleteField,
} from '../../definition/inputs.ts';
import {
  type Listed,
  type ListedStep,
  labelsOf,
  NeededReadFailed,
  type Omission,
  type Survey,
} from '../../definition/listing.ts';
import { likelyProjectResult } from '../../definition/project-results.ts';
import type { AccessEffect } from '../../iam/access-effect.ts';
import { PROJECT_URN, projectUrn, segment } from '../../names.ts';
import { type Answer, isProject, NOT_EMPTY, type Reads, valueOr } from '../../read-kit/cached-reads.ts';
import {
  ABSENT,
  CLASH_LOOKS_MS,
  CONTAINER_RETENTION,
  foundContainer,
  invisible,
  isActive,
  isInsidePending,
  purgeTimeOf,
  stateOf,
  stillCreating,
} from '../../read-kit/observations.ts';
import { asWhole } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { failed } from '../../write-kit/results.ts';

const RESULT = resultShape(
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

const RESERVED_WORDS = ['google', 'ssl', 'null', 'undefined'];
/** A function, so that its Unicode classes are not compiled at every start. */
const labelCharacter = () => /[\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]/u;
const MAX_LABELS = 64;
/** Google sets them when Firebase is added. Firebase's console lists only the projects that have the first. */
const FIREBASE_LABELS = { firebase: '', 'firebase-core': '' };

export const kind: ResourceDefinition = {
  type: 'project',
  service: 'cloudresourcemanager',
  noun: 'project',
  example: { project_id: 'acme-logs', parent: 'folders/123', labels: { team: 'security' } },
  notes:
    'Without `parent`, an existing project stays where it is, and a new one gets no folder. Labels that others have set stay, unless `labels_authoritative` is true.',
  fields: FIELDS,
  accessEffect,
  result: RESULT,
  actions: [
    {
      name: 'cloudresourcemanager.projects.ensure',
      hasFullName: () => true,
      kind: 'ensure',
      converge: 'ensure_project',
      declaredResults: [
        // project_id may also hold the project's number.
        sameAsInput('resource.projectId', ['project_id', 'projectId'], /\D/),
        sameAsInput('resource.displayName', ['display_name', 'displayName']),
      ],
      derivedResults,
      likelyResult: likelyProjectResult,
      input: [
        identityField('project_id', { aliases: ['projectId'], format: newIdFormat }),
        // An empty string is refused: a variable without a value must not make a project outside its folder.
        { ...parentField, required: false, mayBeEmpty: true },
        textField('display_name', { aliases: ['displayName'], format: nameFormat }),
        mapField('labels', readLabels),
        asOption(booleanField('labels_authoritative')),
        undeleteField,
        treeField,
      ],
      fields: (options) => (options['labels_authoritative'] === true ? { ...FIELDS, labels: 'mutable' } : FIELDS),
    },
    {
      name: 'cloudresourcemanager.projects.delete',
      kind: 'delete',
      derivedResults,
      input: [projectIdField],
      check: refuseWildcards(['project_id']),
    },
    {
      name: 'cloudresourcemanager.projects.describe',
      hasFullName: () => true,
      kind: 'read',
      derivedResults,
      likelyResult: likelyProjectResult,
      input: [projectIdField],
      request: (desired) => ({ service: 'crm', method: 'GET', path: `projects/${segment(projectIdIn(desired))}` }),
      read: (desired, reads) => reads.project(projectIdIn(desired)),
    },
  ],
  lateFormats: { parent: parentFormat, display_name: nameFormat, 'labels.*': labelFormat },
  normalize: ({ parent, display_name, labels }) => ({
    ...(typeof parent === 'string' && { parent: parentReference(parent) }),
    ...(display_name !== undefined && { display_name: scalar(display_name) ?? display_name }),
    ...(isMap(labels) && { labels: withTextValues(labels) }),
  }),
  order: {
    stage: 'creation',
    shownBy: 'cloudresourcemanager.projects',
    project: projectIdIn,
    aliases: (desired) => [asWhole(projectIdIn(desired))],
  },
  traits: {
    protectedByDefault: true,
    ignoresConsent: true,
    isProjectOrFolder: true,
    takesContents: true,
    isContainer: true,
    endsWithContainer: false,
  },
  retention: CONTAINER_RETENTION,
  coversMethods: { move: 'parent', undelete: 'undelete' },
  permissions: {
    create: ['resourcemanager.projects.create'],
    update: ['resourcemanager.projects.update', 'resourcemanager.projects.move'],
    delete: ['resourcemanager.projects.delete'],
    read: ['resourcemanager.projects.get', 'resourcemanager.projects.list'],
  },
  urn: (desired) => projectUrn(projectIdIn(desired)),
  beforeProject: PROJECT_URN,
  placeKey: 'parent',
  places: (desired) => ({ parent: desired['parent'], project_id: `projects/${projectIdIn(desired)}` }),
  policyOf: (desired) => `projects/${projectIdIn(desired)}`,
  fromForeign,
  // No stack owns an organisation.
  containers: (_urn, { parent }) => (String(parent).startsWith('folders/') ? [String(parent)] : []),
  removal: (desired) => ({ input: { project_id: projectIdIn(desired) } }),
  listing: { name: 'project', list },
  observe,
  assess,
  requests,
  undeclaredIn,
  onRefused,
  answerProblem: ({ desired }, resource) =>
    isProject(resource, projectIdIn(desired))
      ? null
      : `The response is about "${textAt(resource, 'projectId')}", not about ${projectIdIn(desired)}.`,
};

/** Why Google creates no project with this id, although an existing project may have it. */
function whyNotCreatable(id: string): string | null {
  if (/^[0-9]+$/.test(id)) return 'it is a number';
  if (id.includes(':')) return 'it has a domain';
  if (/^[0-9]/.test(id)) return 'it starts with a digit';
  const word = RESERVED_WORDS.find((reserved) => id.includes(reserved));
  return word === undefined ? null : `it contains "${word}", a reserved word`;
}

function newIdFormat(id: string): FormatProblem | null {
  const why = whyNotCreatable(id);
  const detail = `The project "${id}" must exist already. A new project can't have this id: ${why}.`;
  return projectIdFormat(id) ?? (why === null ? null : { detail, isDoubt: true });
}

function nameFormat(name: string): FormatProblem | null {
  const detail = `The project's display name "${name}" must have 4 to 30 letters, digits, spaces, hyphens, quotes or exclamation points.${refusedCharacter(name, /[A-Za-z0-9\-'" !]/)}`;
  return /^[A-Za-z0-9\-'" !]{4,30}$/.test(name) ? null : { detail };
}

function withTextValues(labels: ValueObject): ValueObject {
  return mapMembers(labels, (value) => scalar(value) ?? value);
}

function readLabels(written: ValueObject, path: InputPath): Reading {
  const labels = withTextValues(written);
  const problems = Object.entries(labels).flatMap(([key, value]) => {
    if (isUnknown(value)) return [];
    const hint = "Write '' for an empty value, or add | default('') to the template.";
    if (value === null) return problem([...path, key], `The label "${key}" has no value.`, 'INVALID_VALUE', hint);
    if (typeof value !== 'string') return problem([...path, key], `The label "${key}" must be a string.`);
    const wrong = labelFormat(value, key);
    return wrong === null ? [] : formatProblem([...path, key], wrong);
  });
  const count = Object.keys(labels).length;
  const detail = `A project has at most ${MAX_LABELS} labels; ${count} are given.`;
  return { value: labels, problems: count > MAX_LABELS ? [formatProblem(path, { detail }), ...problems] : problems };
}

/** Letters are lower case, or from a script without case. */
function labelFormat(value: string, key: string): FormatProblem | null {
  // Compiling the patterns of Unicode classes takes milliseconds.
  if (/^[a-z][a-z0-9_-]{0,62}$/.test(key) && /^[a-z0-9_-]{0,63}$/.test(value)) return null;
  const characters = 'lower-case letters, digits, hyphens and underscores';
  if (!/^[\p{Ll}\p{Lo}][\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]{0,62}$/u.test(key))
    return {
      detail: `The label key "${key}" must have 1 to 63 ${characters}, and start with a letter.${refusedCharacter(key, labelCharacter())}`,
    };
  if (/^[\p{Ll}\p{Lo}\p{Lm}\p{M}\p{N}_-]{0,63}$/u.test(value)) return null;
  return {
    detail: `The value "${value}" of the label "${key}" must have at most 63 ${characters}.${refusedCharacter(value, labelCharacter())}`,
  };
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const id = textAt(target.desired, 'project_id');
  const answer = await read(id, target, reads);
  if (answer.kind === 'failed') return invisible(answer, target, `The project ${id}`);
  return target.purpose === 'delete' && !isActive(answer.value) ? ABSENT : foundProject(target, answer.value);
}

async function assess(write: Write, target: Target, reads: Reads): Promise<Assessment> {
  if (write.kind === 'delete') return assessDelete(objectOf(write.live.resource), target, reads);
  const id = textAt(target.desired, 'project_id');
  const why = write.kind === 'create' ? whyNotCreatable(id) : null;
  if (why === null) return NO_OBJECTION;
  const detail = `No project "${id}" is visible, and a new project can't have this id: ${why}.`;
  const hint = 'Choose another project_id. If the project exists, ask for access to it.';
  return obstructed(diagnostic('INVALID_VALUE', detail, { hint }));
}

/** Tries the parent's list first, which thousands of steps may share. */
async function read(id: string, target: Target, reads: Reads): Promise<Answer<JsonObject>> {
  const { parent } = target.desired;
  if (typeof parent !== 'string' || target.readsAlone || isInsidePending(target)) return reads.project(id);
  const siblings = valueOr(await reads.projectsIn(parent), []);
  const index = reads.cached(`siblings ${parent}`, () => new Map(siblings.map((one) => [one['projectId'], one])));
  const listed = index.get(id);
  return listed === undefined ? reads.project(id) : { kind: 'ok', value: listed };
}

function foundProject(target: Target, resource: JsonObject): PresentObservation {
  const { projectId = '', parent = '', displayName = '', labels = {} } = resource;
  const actual = { project_id: projectId, parent, display_name: displayName, labels };
  const removal = displayName === projectId ? undefined : removalOfName(target);
  // A new project without a display name gets its id.
  const clears = removal === 'cleared' ? { display_name: projectId } : undefined;
  const seen = foundContainer(
    clears ? { ...target, desired: { ...target.desired, ...clears } } : target,
    resource,
    actual,
  );
  const roleOf = ({ field }: InputEdit) => (field === 'display_name' ? 'kept' : undefined);
  return Object.assign(
    seen,
    { undeclared: undeclaredIn(resource) },
    clears && { change: { ...seen.change, clears } },
    removal === 'held' && { evidence: (): EditEvidence => ({ live: actual, roleOf }) },
  );
}

/** How the run treats a display name that has left the step since the last apply. Undefined if it stays, or none has. */
function removalOfName({ history, recorded, desired }: Target): FieldHistory['removals'] {
  const hasLeft = 'display_name' in objectOf(recorded) && !('display_name' in desired);
  return hasLeft && history?.isOurs ? history.removals : undefined;
}

function undeclaredIn({ parent = '', displayName = '', labels = {} }: JsonObject): ReturnType<typeof undeclaredAmong> {
  const generated = Object.keys(objectOf(labels)).filter(isGeneratedLabel);
  const find = undeclaredAmong({ parent, display_name: displayName, labels: omit(objectOf(labels), generated) });
  // They count as declared. Left out of the live labels, they would seem removed since a baseline that has them.
  return (desired) =>
    find({ ...objectOf(desired), labels: { ...FIREBASE_LABELS, ...objectOf(objectOf(desired)['labels']) } });
}

/** A lien blocks the delete. A billing link gets a note, because the delete removes it. */
async function assessDelete(resource: JsonObject, target: Target, reads: Reads): Promise<Assessment> {
  const { address } = target.declaration;
  const id = textAt(resource, 'projectId');
  const [liens, billing] = await Promise.all([liensOn(resource, address, reads), reads.billingInfo(id)]);
  const account = textAt(valueOr(billing, {}), 'billingAccountName');
  if (account === '') return obstructed(...liens);
  const detail = `The project is linked to ${account}; the deletion cuts that link and an undelete does not bring it back.`;
  return {
    obstacles: [...liens, diagnostic('BILLING_LINKED', detail, { address })],
    warnings: [diagnostic('STOPS_WORKLOADS', `Deleting ${id} stops all its services and machines.`, { address })],
  };
}

async function liensOn(project: JsonObject, address: string, reads: Reads): Promise<readonly Diagnostic[]> {
  const query = { parent: textAt(project, 'name'), pageSize: '100' };
  const liens = await reads.list({ service: 'crm', method: 'GET', path: 'liens', query }, 'liens', { name: NOT_EMPTY });
  if (liens.kind === 'failed')
    return [
      diagnostic('LIEN', sentence`The project's liens can't be read: ${liens.why.detail}`, {
        address,
        severity: 'warning',
      }),
    ];
  return liens.value.map((lien) => {
    const detail = `${lien['name']} of "${textAt(lien, 'origin')}" keeps the project from being deleted: ${textAt(lien, 'reason')}`;
    const id = textAt(lien, 'name').replace('liens/', '');
    const hint = advice`Remove it first: ${onRealCloud(`gcloud alpha resource-manager liens delete ${id}`)}`;
    return diagnostic('LIEN', detail, { address, hint, blocker: { resourceId: textAt(lien, 'name') } });
  });
}

function requests(step: ChangeContext): readonly ApiRequest[] {
  const context = { ...step, desired: { ...step.desired, ...step.observation?.change.clears } };
  const { change, desired } = context;
  const { project_id: projectId = null, parent = null, display_name, labels } = displayObject(desired);
  const service = 'crm';
  const path = `projects/${segment(String(projectId))}`;
  // The display name defaults to the id, as in gcloud.
  const body = {
    projectId,
    displayName: display_name ?? projectId,
    ...(parent !== null && { parent }),
    ...(labels !== undefined && { labels }),
  };
  if (change === 'create') return [{ service, method: 'POST', path: 'projects', body }];
  if (change === 'delete') return [{ service, method: 'DELETE', path }];
  const diff = diffToWrite(context);
  const patched = Object.keys(diff).filter((field) => field === 'display_name' || field === 'labels');
  const writes = patched.length === 0 ? [] : [patch(path, patched, context)];
  if ('parent' in diff)
    writes.push({ service, method: 'POST', path: `${path}:move`, body: { destinationParent: parent } });
  if (change === 'undelete') writes.push({ service, method: 'POST', path: `${path}:undelete`, body: {} });
  return writes;
}

/** Google replaces `labels` whole, so other people's labels are sent back too. They stay out of the digest. */
function patch(
  path: string,
  fields: readonly string[],
  { declaration, desired, observation }: ChangeContext,
): ApiRequest {
  const { display_name: displayName = null, labels } = displayObject(desired);
  const bodyWith = (others: JsonObject) => ({
    ...(fields.includes('display_name') && { displayName }),
    ...(fields.includes('labels') && { labels: { ...others, ...objectOf(labels) } }),
  });
  const live = declaration.fields['labels'] === 'merged' ? objectOf(observation?.actual['labels']) : {};
  const body = bodyWith(omit(live, droppedKeys(declaration.fields, 'labels')));
  const updateMask = fields.join(',').replace('display_name', 'displayName');
  const call = { service: 'crm', method: 'PATCH', path } as const;
  return { ...call, query: { updateMask }, body, logical: { ...call, updateMask, body: bodyWith({}) } };
}

/** Reads the project after "already exists": it is ours, in another parent, pending deletion, or someone else's. */
async function onRefused({ operation, failure, reads, looks }: Refusal): Promise<WriteResult | null> {
  const { change, desired, repeat } = operation;
  const isTaken = failure.status === 409 && failure.canonical !== 'ABORTED';
  if (change !== 'create' || !(isTaken || (repeat && failure.status === 403))) return null;
  const id = projectIdIn(desired);
  const read = () => reads().project(id);
  let seen = await read();
  if (repeat && seen.kind !== 'ok') seen = await pollUntil(looks(CLASH_LOOKS_MS), read, ({ kind }) => kind === 'ok');
  if (seen.kind === 'failed' && repeat) return stillCreating(operation, id);
  const isInPlace = (project: JsonObject) => desired['parent'] === undefined || project['parent'] === desired['parent'];
  if (seen.kind === 'ok' && isActive(seen.value) && isInPlace(seen.value))
    return { kind: 'done', id: textAt(seen.value, 'name'), resource: seen.value, warnings: [] };
  return failed(operation, whyTaken(seen, desired));
}

function whyTaken(seen: Answer<JsonObject>, { project_id: id, parent }: ValueObject): Diagnostic {
  if (seen.kind === 'failed') {
    const detail = `The id ${id} is taken: someone else has it, or it was deleted within 30 days. Ids are unique for ever.`;
    return diagnostic('PROJECT_ID_TAKEN', detail, { hint: 'Choose another project_id.' });
  }
  const [liveParent, purgeTime] = [textAt(seen.value, 'parent'), purgeTimeOf(seen.value)];
  if (isActive(seen.value)) {
    const detail = `${id} exists already, in ${liveParent || 'no parent'} and not in ${parent}; the next plan shows the move.`;
    return diagnostic('ALREADY_EXISTS', detail, { hint: 'Plan again.' });
  }
  const detail = `${id}${liveParent ? ` in ${liveParent}` : ''} is pending deletion${purgeTime === null ? '' : ` and is gone for good after ${purgeTime}`}.`;
  return diagnostic('PENDING_DELETION', detail, { hint: 'Set undelete: true to restore it.' });
}

function fromForeign(urn: string, desired: JsonObject): Foreign {
  if (!urn.startsWith(PROJECT_URN)) return null;
  const displayName = textAt(desired, 'display_name') || textAt(desired, 'displayName');
  const labels = objectOf(desired['labels']);
  return {
    urn: urn.toLowerCase(),
    desired: {
      project_id: textAt(desired, 'project_id') || textAt(desired, 'projectId') || urn.slice(PROJECT_URN.length),
      ...(textAt(desired, 'parent') === '' ? {} : { parent: textAt(desired, 'parent') }),
      ...(displayName === '' ? {} : { display_name: displayName }),
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
    },
  };
}

async function list({ projects, refusedProject }: Survey): Promise<Listed> {
  if (refusedProject !== undefined) throw new NeededReadFailed(refusedProject, 'The project');
  const resources = projects.map((project) => ({
    id: textAt(project, 'projectId'),
    name: textAt(project, 'displayName'),
    status: stateOf(project),
    labels: labelsOf(project),
  }));
  const steps = projects.map((project): ListedStep | Omission => {
    const id = textAt(project, 'projectId');
    if (!isActive(project)) return { why: 'projects pending deletion', what: id };
    const labels = omit(labelsOf(project), Object.keys(labelsOf(project)).filter(isGeneratedLabel));
    return {
      key: `projects/${id}`,
      names: [`project ${id}`],
      given: { projectNumber: textAt(project, 'name').replace('projects/', '') },
      home: `projects/${id}`,
      action: 'google.cloudresourcemanager.projects.ensure',
      input: fromForeign(projectUrn(id), { ...project, labels })?.desired ?? {},
      within: { parent: { key: textAt(project, 'parent'), by: 'result' } },
      droppable: ['display_name', 'labels'],
    };
  });
  return { resources, steps };
}

/** A project takes its service accounts along. */
function accessEffect({ change }: AccessWrite, project: JsonObject): AccessEffect {
  if (change !== 'delete') return {};
  const id = textAt(project, 'projectId');
  return {
    endsPolicies: [`projects/${id}`, textAt(project, 'name')],
    endsMember: (member) => member.startsWith('serviceAccount:') && member.endsWith(`@${id}.iam.gserviceaccount.com`),
  };
}
