import type { Json } from '../../json.ts';
import { denied, requireProject } from '../access.ts';
import { ApiError, fieldIssue, help, invalidArgument, precondition, preconditionFailure } from '../wire/errors.ts';
import { byName, PAGING, pageAnswer } from '../wire/paging.ts';
import type { Decoded } from '../wire/request-decoder.ts';
import { type Call, route } from '../wire/route.ts';
import { type Lien, numberOf, type Project } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { crmApi } from './methods.ts';

const LONGEST_TEXT = 200;
const DELETE = 'resourcemanager.projects.delete';

const LIEN = {
  name: 'string',
  parent: 'string',
  restrictions: ['string'],
  reason: 'string',
  origin: 'string',
  createTime: 'string',
} as const;

function liensOf(world: World, project: Project): readonly Lien[] {
  return Object.values(world.state.liens).filter((lien) => lien.parent === project.name);
}

/** Throws if a lien blocks the project's deletion. */
export function checkLiens(world: World, project: Project): void {
  const liens = liensOf(world, project).filter((lien) => lien.restrictions.includes(DELETE));
  if (liens.length === 0) return;
  const failures = liens.map(({ name, origin }) => {
    const text = `A lien to prevent deletion was placed on the project by [${origin}]. Remove the lien to allow deletion.`;
    return preconditionFailure('LIEN', name, text);
  });
  const link = help('Understanding liens', 'https://cloud.google.com/resource-manager/docs/project-liens');
  throw precondition([...failures, link]);
}

function requireParent(call: Call, verb: string, parent = ''): Project {
  if (!/^projects\/[^/]+$/.test(parent)) throw invalidArgument('parent must be of the form projects/{project}.');
  return requireProject(call, verb, parent);
}

/** A lien has the permissions of its project. */
function requireLien(call: Call, verb: string): Lien {
  const lien = call.world.state.liens[call.name];
  if (lien === undefined) throw new ApiError('NOT_FOUND', `Lien ${call.name} not found.`);
  requireParent(call, verb, lien.parent);
  return lien;
}

function createLien(call: Call<Decoded<typeof LIEN>>): Json {
  const { world } = call;
  const { parent, restrictions = [], reason = '', origin = '' } = call.body;
  const project = requireParent(call, 'updateLiens', parent);
  if (restrictions.length === 0) throw fieldIssue('restrictions', 'at least one restriction is required');
  if (restrictions.some((restriction) => restriction !== DELETE))
    throw fieldIssue('restrictions', `only ${DELETE} is supported`);
  if (reason.length > LONGEST_TEXT || origin.length > LONGEST_TEXT)
    throw fieldIssue('reason', `at most ${LONGEST_TEXT} characters`);
  const name = `liens/p${numberOf(project)}-l${world.nextUuid().replaceAll('-', '').slice(0, 20)}`;
  const lien: Lien = { name, parent: project.name, restrictions, reason, origin, createTime: world.now() };
  world.put('liens', name, lien);
  return lien;
}

function listLiens(call: Call): Json {
  const { parent = '' } = call.query;
  if (/^(folders|organizations)\//.test(parent)) throw denied(call, parent, 'resourcemanager.projects.get');
  const project = requireParent(call, 'get', parent);
  const items = liensOf(call.world, project);
  return pageAnswer(call, 'liens', { items, keyOf: byName, scope: [project.name] }, (lien) => lien);
}

function deleteLien(call: Call): Json {
  call.world.remove('liens', requireLien(call, 'updateLiens').name);
  return {};
}

const ROUTES = [
  route('CreateLien', 'POST liens', createLien, { body: LIEN, bodyField: 'lien' }),
  route('ListLiens', 'GET liens', listLiens, { query: ['parent', ...PAGING] }),
  route('GetLien', 'GET liens/{id}', (call) => requireLien(call, 'get')),
  route('DeleteLien', 'DELETE liens/{id}', deleteLien),
];

export const LIEN_APIS = [crmApi('v3', 'Liens', ROUTES), crmApi('v1', 'Liens', ROUTES)];
