import type { Json, JsonObject } from '../../json.ts';
import { denied, grantToCreator, requirePermission, requireProject } from '../access.ts';
import { policyRoutes } from '../iam/routes.ts';
import { startOperation } from '../operations.ts';
import type { RpcStatus } from '../options.ts';
import { PROJECT_SECONDS } from '../realistic/delays.ts';
import { ApiError, fieldIssue, invalidArgument, precondition } from '../wire/errors.ts';
import { PAGING } from '../wire/paging.ts';
import { type Call, route } from '../wire/route.ts';
import { isActive, type Project } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { violation } from './hierarchy.ts';
import { checkLiens } from './liens.ts';
import {
  type ChangeMethod,
  crmApi,
  LIST_PARAMETERS,
  listChildren,
  search,
  setFields,
  setLifecycle,
  startChange,
  typedMessage,
} from './methods.ts';
import {
  PROJECT_V1,
  PROJECT_V3,
  PROJECTS,
  type ProjectV1,
  type ProjectV3,
  parentName,
  projectJson,
  resourceId,
} from './project-messages.ts';
import {
  checkLabels,
  checkParent,
  checkProjectId,
  checkProjectName,
  checkResourceEtag,
  parseUpdateMask,
} from './validation.ts';

const CREATE = 'resourcemanager.projects.create';
const QUOTA_EXCEEDED: RpcStatus = {
  code: 8,
  message: 'The project cannot be created because you have exceeded your allotted project quota.',
};

function getProject(call: Call): Json {
  // Old project ids include a domain, so a read accepts more forms than a create does.
  if (call.api.version === 'v3' && !/^[a-z0-9][a-z0-9.:-]*$/.test(call.id)) throw invalidArgument();
  return projectJson(call, requireProject(call, 'get'));
}

const listV3 = (call: Call) => listChildren(call, PROJECTS, (parent) => call.world.childProjects(parent));
const searchV3 = (call: Call) => search(call, PROJECTS, ['search'], 'OR');
const listV1 = (call: Call) => search(call, PROJECTS, ['v1'], 'AND');

function getAncestry(call: Call): Json {
  const project = requireProject(call, 'get');
  const [, ...above] = call.world.lineage(project.name);
  return { ancestor: [`projects/${project.projectId}`, ...above].map((name) => ({ resourceId: resourceId(name) })) };
}

function projectResponse(call: Call, project: Project): JsonObject {
  return typedMessage(call.api.version, 'Project', projectJson(call, project));
}

function createV3(call: Call<ProjectV3>): Json {
  const draft = acceptDraft(call, call.body.displayName, call.body.parent);
  return startCreate(call, draft, typedMessage('v3', 'CreateProjectMetadata', { createTime: call.world.now() }));
}

function createV1(call: Call<ProjectV1>): Json {
  const draft = acceptDraft(call, call.body.name, parentName(call.body));
  return startCreate(call, draft, typedMessage('v1', 'ProjectCreationStatus'));
}

type Draft = Pick<Project, 'projectId' | 'parent' | 'displayName' | 'labels'>;

/** The checks that a create passes before its operation starts. */
function acceptDraft(call: Call<ProjectV1 | ProjectV3>, sentName?: string, sentParent?: string): Draft {
  const { world } = call;
  const { projectId = '', labels = {} } = call.body;
  const displayName = sentName ?? projectId;
  checkProjectId(projectId);
  checkProjectName(displayName);
  checkLabels(labels);
  const parent = sentParent ? checkParent(sentParent) : ownOrganization(call);
  if (parent !== undefined) {
    requirePermission(call, parent, CREATE);
    if (world.isDeleted(parent)) throw denied(call, parent, CREATE);
  }
  if (Object.hasOwn(world.state.projectIds, projectId))
    throw new ApiError('ALREADY_EXISTS', 'Requested entity already exists');
  return { projectId, parent, displayName, labels };
}

/** The default parent of a new project: the caller's organisation. */
function ownOrganization(call: Call): string | undefined {
  const organizations = Object.keys(call.world.state.organizations);
  return organizations.length === 1 ? organizations[0] : undefined;
}

function startCreate(call: Call, draft: Draft, metadata: JsonObject): Json {
  const { world } = call;
  return startOperation(call, {
    name: `operations/cp.${world.nextOperationNumber()}`,
    pendingMetadata: { ...metadata, gettable: true },
    doneMetadata: { ...metadata, gettable: true, ready: true },
    quietStart: true,
    seconds: PROJECT_SECONDS,
    apply: () => {
      const quota = world.knobs.projectQuota;
      if (quota !== undefined && Object.keys(world.state.projects).length >= quota) return { error: QUOTA_EXCEEDED };
      const project = insertProject(world, draft);
      grantToCreator(call, project.name, ['roles/owner']);
      return { response: projectResponse(call, project) };
    },
  });
}

function insertProject(world: World, draft: Draft): Project {
  const time = world.now();
  const project: Project = {
    name: `projects/${world.nextNumber()}`,
    ...draft,
    state: 'ACTIVE',
    createTime: time,
    updateTime: time,
    etag: '',
    billingAccountName: '',
    services: {},
  };
  world.state.projects[project.name] = project;
  world.put('projectIds', project.projectId, project.name);
  world.stamp(project);
  project.updateTime = time;
  return project;
}

/** Version 3 returns an operation, and version 1 with an empty message. */
function changeProject(call: Call, method: ChangeMethod, project: Project, change: () => void): Json {
  if (call.api.version === 'v1') {
    change();
    return {};
  }
  return startChange(call, method, () => {
    change();
    return projectResponse(call, project);
  });
}

/** Updates the fields in the mask, clearing those not sent. Without a mask, updates the fields sent. */
function updateV3(call: Call<ProjectV3>): Json {
  const project = requireProject(call, 'update');
  const mask = parseUpdateMask(call.query.updateMask, ['displayName', 'labels']);
  const { displayName = '', labels = {}, etag } = call.body;
  const fields: Partial<Project> = {};
  if (mask === undefined ? displayName !== '' : mask.has('displayName')) {
    checkProjectName(displayName);
    fields.displayName = displayName;
  }
  if (mask === undefined ? Object.keys(labels).length > 0 : mask.has('labels')) {
    checkLabels(labels);
    fields.labels = labels;
  }
  if (!isActive(project)) throw precondition();
  checkResourceEtag(etag, project.etag);
  return changeProject(call, 'UpdateProject', project, () => setFields(call.world, project, fields));
}

/** Replaces the name and all labels. Another parent moves the project. */
function updateV1(call: Call<ProjectV1>): Json {
  const project = requireProject(call, 'update');
  const { name: displayName = project.displayName, labels = {} } = call.body;
  checkProjectName(displayName);
  checkLabels(labels);
  const parent = parentName(call.body) ?? project.parent;
  if (!isActive(project)) throw precondition();
  if (parent !== undefined && parent !== project.parent) checkMove(call, project, parent);
  setFields(call.world, project, { displayName, labels, parent });
  return projectJson(call, project);
}

function moveProject(call: Call<{ readonly destinationParent?: string }>): Json {
  const project = requireProject(call, 'move');
  if (!isActive(project)) throw precondition();
  const parent = checkParent(call.body.destinationParent);
  checkMove(call, project, parent);
  return changeProject(call, 'MoveProject', project, () => setFields(call.world, project, { parent }));
}

function checkMove(call: Call, project: Project, destination: string): void {
  if (project.parent === undefined) requirePermission(call, project.name, 'resourcemanager.projects.setIamPolicy');
  else requirePermission(call, project.parent, 'resourcemanager.projects.move');
  requirePermission(call, destination, 'resourcemanager.projects.move');
  if (call.world.isDeleted(destination)) throw violation('PARENT_DELETED_VIOLATION', destination);
}

/** Also unlinks billing. A second deletion changes nothing. */
function deleteProject(call: Call): Json {
  const project = requireProject(call, 'delete');
  if (isActive(project)) checkLiens(call.world, project);
  return changeProject(call, 'DeleteProject', project, () => {
    if (isActive(project)) project.billingAccountName = '';
    setLifecycle(call.world, project, 'DELETE_REQUESTED');
  });
}

/** Does not restore the billing link. */
function undeleteProject(call: Call): Json {
  const { world } = call;
  const project = requireProject(call, 'undelete');
  const { parent } = project;
  if (isActive(project)) throw precondition();
  if (parent !== undefined && world.isDeleted(parent)) throw violation('PARENT_DELETED_VIOLATION', parent);
  if (parent !== undefined && !world.exists(parent)) throw fieldIssue('parent', 'parent does not exist');
  return changeProject(call, 'UndeleteProject', project, () => setLifecycle(world, project, 'ACTIVE'));
}

const V3_BODY = { body: PROJECT_V3, bodyField: 'project' };
const V1_BODY = { body: PROJECT_V1, bodyField: 'project' };
const COMMON_ROUTES = [
  route('GetProject', 'GET projects/{id}', getProject),
  route('DeleteProject', 'DELETE projects/{id}', deleteProject),
  route('UndeleteProject', 'POST projects/{id}:undelete', undeleteProject, { body: {} }),
  ...policyRoutes('projects'),
];

export const PROJECT_APIS = [
  crmApi('v3', 'Projects', [
    ...COMMON_ROUTES,
    route('ListProjects', 'GET projects', listV3, { query: LIST_PARAMETERS }),
    route('SearchProjects', 'GET projects:search', searchV3, { query: ['query', ...PAGING] }),
    route('CreateProject', 'POST projects', createV3, V3_BODY),
    route('UpdateProject', 'PATCH projects/{id}', updateV3, { query: ['updateMask'], ...V3_BODY }),
    route('MoveProject', 'POST projects/{id}:move', moveProject, { body: { destinationParent: 'string' } }),
  ]),
  // gcloud and older clients use version 1.
  crmApi('v1', 'Projects', [
    ...COMMON_ROUTES,
    route('ListProjects', 'GET projects', listV1, { query: ['filter', ...PAGING] }),
    route('CreateProject', 'POST projects', createV1, V1_BODY),
    route('UpdateProject', 'PUT projects/{id}', updateV1, V1_BODY),
    route('GetAncestry', 'POST projects/{id}:getAncestry', getAncestry, { body: {} }),
  ]),
];
