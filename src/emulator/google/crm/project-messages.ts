import { type JsonObject, nonEmpty, ownEntry } from '../../json.ts';
import { invalidArgument } from '../wire/errors.ts';
import type { Decoded } from '../wire/request-decoder.ts';
import type { Call } from '../wire/route.ts';
import { numberOf, type Project } from '../world/state.ts';
import type { Collection } from './methods.ts';
import { checkParent } from './validation.ts';

export const PROJECT_V3 = {
  name: 'string',
  parent: 'string',
  projectId: 'string',
  state: 'string',
  displayName: 'string',
  createTime: 'string',
  updateTime: 'string',
  deleteTime: 'string',
  etag: 'string',
  labels: 'stringMap',
  tags: 'stringMap',
  configuredCapabilities: 'ignored',
} as const;

/** Version 1 splits the parent and calls the display name `name`. It has neither etag nor update time. */
export const PROJECT_V1 = {
  projectNumber: 'string',
  projectId: 'string',
  lifecycleState: 'string',
  name: 'string',
  createTime: 'string',
  labels: 'stringMap',
  parent: { type: 'string', id: 'string' },
  tags: 'stringMap',
  configuredCapabilities: 'ignored',
} as const;

export type ProjectV3 = Decoded<typeof PROJECT_V3>;
export type ProjectV1 = Decoded<typeof PROJECT_V1>;

export function projectJson(call: Call, project: Project): JsonObject {
  const { name, parent, projectId, state, displayName, createTime, updateTime, deleteTime, etag } = project;
  const labels = nonEmpty(project.labels);
  if (call.api.version === 'v3')
    return { name, parent, projectId, state, displayName, createTime, updateTime, deleteTime, etag, labels };
  return {
    projectNumber: numberOf(project),
    projectId,
    lifecycleState: state,
    name: displayName,
    labels,
    createTime,
    parent: parent === undefined ? undefined : resourceId(parent),
  };
}

/** `folders/1` as version 1 writes it. */
export function resourceId(name: string): { readonly type: string; readonly id: string } {
  const [collection = '', id = ''] = name.split('/');
  return { type: collection.replace(/s$/, ''), id };
}

export function parentName({ parent }: ProjectV1): string | undefined {
  if (parent === undefined) return undefined;
  if (parent.type !== 'organization' && parent.type !== 'folder') throw invalidArgument();
  return checkParent(`${parent.type}s/${parent.id ?? ''}`);
}

const valuesOf = (value: string | undefined) => (value === undefined ? [] : [value]);

export const PROJECTS: Collection<Project> = {
  name: 'projects',
  entries: (world) => world.state.projects,
  toJson: projectJson,
  searchFields: {
    displayName: ({ displayName }) => [displayName],
    name: ({ displayName }) => [displayName],
    parent: ({ parent }) => valuesOf(parent),
    'parent.type': ({ parent = '' }) => valuesOf(resourceId(parent).type || undefined),
    'parent.id': ({ parent = '' }) => valuesOf(resourceId(parent).id || undefined),
    id: ({ projectId }) => [projectId],
    projectId: ({ projectId }) => [projectId],
    projectNumber: (project) => [numberOf(project)],
    state: ({ state }) => [state],
    lifecycleState: ({ state }) => [state],
    labels: ({ labels }) => Object.keys(labels),
    'labels.*': ({ labels }, field) => valuesOf(ownEntry(labels, field.slice('labels.'.length))),
  },
};
