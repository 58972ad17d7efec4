import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memberAt } from '../../../../src/core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  memberOf,
  objectOf,
  textAt,
} from '../../../../src/core/values/value.ts';
import type { WorldState } from '../../../../src/emulator/google/world/state.ts';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { isDefault } from '../../../../src/providers/google/generic/model/defaults.ts';
import type { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { profileOf } from '../../../../src/providers/google/generic/model/profile.ts';
import { Resource } from '../../../../src/providers/google/generic/model/resource.ts';
import { ORG } from '../../../support/cloud/google.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { casesOf } from '../../../support/soak.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { type Edit, editsAt, type FixtureCloud, type Owned } from './edits.ts';

const DEEPEST = 4;
const GUIDE = readFileSync(join(ROOT, 'docs/guides/drift-limits.md'), 'utf8');
const PERIMETERS = 'accesscontextmanager.accessPolicies.servicePerimeters';
const OTHER_FOLDER = 'folders/900';
/** Google takes no condition on these. */
const BASIC_ROLE = /^roles\/(owner|editor|viewer)$/;

export async function openGoogleFixture(name: string): Promise<FixtureCloud> {
  const stateFile = join(temporaryFolder(), 'google.json');
  const seed = { folders: [{ id: '900', displayName: 'Elsewhere', parent: ORG }] };
  const cloud = await openRealisticCloud({ stateFile, seed, operationPolls: 0, knobs: { realistic: false } });
  cloud.useFixture(name);
  // One fixture has hundreds of alike projects, each in a file.
  const dataFiles = readdirSync(cloud.folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^data\/.*\.yaml$/.test(path),
  );
  for (const path of dataFiles.sort().slice(casesOf(60))) rmSync(join(cloud.folder, path));
  return {
    cloud,
    state: () => objectOf(cloud.emulator.snapshot()),
    // Without a revision, the emulator would parse the file again for every request.
    setState: (state) => writeFileSync(stateFile, JSON.stringify({ revision: randomUUID(), ...objectOf(state) })),
    editsOf: (owned, state) =>
      (WRITTEN_KINDS[owned.resource_type] ?? genericEdits)(owned, state as unknown as WorldState),
  };
}

type Editor = (owned: Owned, state: WorldState) => readonly Edit[];

/** The kinds that no API table describes. A grant, a link or an enabled API is changed by taking it away. */
const WRITTEN_KINDS: Readonly<Record<string, Editor>> = {
  folder: ({ resource_id: id }, { folders }) =>
    editsAt(['folders', Object.keys(folders).find((key) => folders[key]?.name === id) ?? ''], {
      displayName: `By hand ${id.slice(8)}`,
      parent: OTHER_FOLDER,
    }),
  project: ({ last_desired: desired }, state) => {
    const labels = [...Object.keys(objectOf(desired['labels'])), 'by-hand'].map((key) => [`labels.${key}`, 'by-hand']);
    return editsAt(projectOf(desired, state), {
      displayName: 'By hand',
      parent: OTHER_FOLDER,
      ...Object.fromEntries(labels),
    });
  },
  'billing-link': ({ last_desired: desired }, state) => editsAt(projectOf(desired, state), { billingAccountName: '' }),
  service: ({ last_desired: desired }, state) =>
    editsAt([...projectOf(desired, state), 'services', textAt(desired, 'service')], { state: 'DISABLED' }),
  binding: grantEdits,
  sharedVpcHosts: ({ last_desired: desired }) =>
    editsAt(computeProject(desired['project_id']), { xpnProjectStatus: 'UNSPECIFIED_XPN_PROJECT_STATUS' }),
  sharedVpcServiceProjects: ({ last_desired: desired }) =>
    editsAt(computeProject(desired['host_project']), { attached: [] }),
  auditConfigs: ({ last_desired: desired }) =>
    editsAt(['policies', textAt(desired, 'resource'), 'auditConfigs', '0'], {
      auditLogConfigs: [{ logType: 'DATA_READ' }],
    }),
  [`${PERIMETERS}.resources`]: ({ last_desired: desired }) => editsAt(perimeterStatus(desired), { resources: [] }),
  [`${PERIMETERS}.ingressPolicies`]: ({ last_desired: desired }) =>
    editsAt([...perimeterStatus(desired), 'ingressPolicies', '0'], {
      'ingressFrom.identities': ['user:other@acme.example'],
      'ingressTo.resources': ['*'],
    }),
  'secretmanager.secrets.versions': ({ resource_id: id }) =>
    editsAt(['resources', `//secretmanager/${id}`], { state: 'DISABLED' }),
  'servicenetworking.services.connections': ({ resource_id: id }) =>
    editsAt(['resources', `//servicenetworking/${id.replace(/[^/]+$/, (service) => service.replaceAll('.', '-'))}`], {
      reservedPeeringRanges: ['by-hand'],
    }),
};

function perimeterStatus(desired: JsonObject): readonly string[] {
  return ['resources', `//accesscontextmanager/${textAt(desired, 'perimeter')}`, 'status'];
}

function computeProject(id: Json | undefined): readonly string[] {
  return ['resources', `//compute/projects/${id}`];
}

function projectOf(desired: JsonObject, { projects }: WorldState): readonly string[] {
  return ['projects', Object.keys(projects).find((key) => projects[key]?.projectId === desired['project_id']) ?? ''];
}

function grantEdits({ last_desired: desired }: Owned, { policies, projectIds }: WorldState): readonly Edit[] {
  const [resource, member] = [textAt(desired, 'resource'), textAt(desired, 'member')];
  // The emulator's key has a short service name, and a bucket's own form of name.
  const short = resource.replace('.googleapis.com/', '/').replace('/projects/_/buckets/', '/b/');
  const key = projectIds[resource.replace(/^projects\//, '')] ?? short;
  return (policies[key]?.bindings ?? []).flatMap(({ role, members }, at) =>
    role === desired['role'] && members.includes(member)
      ? editsAt(['policies', key, 'bindings', String(at)], {
          [`members.${members.indexOf(member)}`]: 'user:other@acme.example',
          ...(!BASIC_ROLE.test(role) && { condition: { title: 'By hand', expression: 'true' } }),
        })
      : [],
  );
}

function genericEdits({ resource_type: type, resource_id: id, last_desired: desired }: Owned, state: WorldState) {
  const resources = objectOf(state.resources);
  const api = GENERIC_KINDS.named(type)?.api;
  const schema = api && Resource.find(api, desired)?.schema;
  const place = placeOf(id, resources);
  if (place === null || !schema) return [];
  const createOnly = listOf(desired['@create_only']).map(String);
  const pathOf = ({ keys }: Edit) => keys.filter((one) => one !== '0').join('.');
  return fieldEdits(schema, memberAt(resources, place) as Json)
    .filter((edit) => !createOnly.some((path) => pathOf(edit).startsWith(path)))
    .map(({ keys, value }) => ({
      keys: ['resources', ...place, ...keys],
      value,
      field: pathOf({ keys, value }),
      isUndeclared: memberAt(desired, keys) === undefined,
    }));
}

/** A part, such as a router's NAT, is an element of a list in its parent. */
export function placeOf(id: string, resources: JsonObject): readonly string[] | null {
  const keyOf = (name: string) => Object.keys(resources).find((one) => one.endsWith(`/${name}`));
  const [, parentId = '', list = '', name] = /^(.*)\/(\w+)\/([^/]+)$/.exec(id) ?? [];
  const [key, parent = ''] = [keyOf(id), keyOf(parentId)];
  if (key !== undefined) return [key];
  const at = listOf(memberOf(resources[parent], list)).findIndex((part) => memberOf(part, 'name') === name);
  return at < 0 ? null : [parent, list, String(at)];
}

/** The fields that a kind takes out of the baseline. */
export function ownExceptions({ fields = {} }: Pick<Field['rules'], 'fields'>) {
  return Object.entries(fields).flatMap(([paths, { moved }]) =>
    moved && !moved.explains && !moved.onlyIn ? paths.split(' ') : [],
  );
}

export function isNamedInGuide(path: string): boolean {
  return GUIDE.includes(`\`${path.replace(/.*\./, '')}\``);
}

/** The exceptions of docs/guides/drift-limits.md, and the fields that say which resource it is or whether it is deleted. */
function isExcepted(field: Field): boolean {
  const { path, rules } = field;
  const isNamesOnly =
    field.isWriteOnly ||
    /(^|\.)(env|args|commands?|entrypoint|\w*(Args|[aA]rguments|[vV]ariables|[hH]eaders?|[mM]etadata))$/.test(path);
  const { moved, outputOnly } = profileOf(field);
  const isMoved =
    outputOnly ||
    moved?.explains !== undefined ||
    (moved !== undefined && moved.onlyIn === undefined && isNamedInGuide(path)) ||
    field.isIn('serverRewritten') ||
    field.isIn('notSentBack');
  const isIdentity =
    /^(name|parent|id|selfLink\w*|projectNumber|deleted|state)$|(^|\.)(kind|etag|\w*[fF]ingerprint)$/.test(path);
  return field.isOutputOnly || isNamesOnly || isMoved || isIdentity || rules.lists.shared?.[path] !== undefined;
}

function otherValue(field: Field, live: Json | undefined): Json | undefined {
  if (field.type === 'boolean') return !(live ?? isDefault(true, field));
  if (field.type === 'integer' || field.type === 'number') return Number(live ?? 0) + 13;
  if (field.type === 'int64') return String(Number(live ?? 0) + 7);
  if (field.type === 'duration') return `${Number.parseFloat(String(live ?? 0)) + 7}s`;
  if (field.type === 'enum')
    return field.values.findLast(
      (value) => ![live, '', field.zero].includes(value) && !(live === undefined && isDefault(value, field)),
    );
  if (field.type === 'bytes') return btoa(`by-hand-${String(live).length}`);
  return field.type === 'text' ? `by-hand-${String(live).length}` : undefined;
}

/** One edit for each settable field, set or not, and for those of each list's first element. */
function fieldEdits(field: Field, live: Json | undefined, keys: readonly string[] = []): readonly Edit[] {
  if (keys.length > DEEPEST || (keys.length > 0 && isExcepted(field))) return [];
  if (field.type === 'object')
    return field.keys.flatMap((key) => fieldEdits(field.at(key), memberOf(live, key), [...keys, key]));
  if (field.type === 'map') return fieldEdits(field.at('by-hand'), undefined, [...keys, 'by-hand']);
  const [first] = Array.isArray(live) ? live : [];
  if (field.type === 'list' && isJsonObject(first)) return fieldEdits(field.item, first, [...keys, '0']);
  const value = otherValue(field.type === 'list' ? field.item : field, first ?? live);
  return value === undefined ? [] : [{ keys, value: field.type === 'list' ? [value] : value }];
}
