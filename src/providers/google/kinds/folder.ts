import { diffFields } from '../../../core/diff.ts';
import type { ChangeContext, FieldRule, Placed } from '../../../core/resource.ts';
import { sameAsInput } from '../../../core/result-shape.ts';
import { display, type JsonObject, objectOf, textAt } from '../../../core/value.ts';
import { textField } from '../../kit/inputs.ts';
import {
  type ApiRequest,
  type Foreign,
  listOf,
  nameSegments,
  type ResourceDefinition,
  resultShape,
} from '../define-resource.ts';
import { FOLDER_RETENTION_DAYS, findFolder } from '../hierarchy/find-folder.ts';
import { onFolderRefused } from '../hierarchy/folder-clash.ts';
import { displayPath } from '../hierarchy/folder-path.ts';
import { FOLDER_URN, folderTail, folderUrn, inParent } from '../hierarchy/urns.ts';
import { parentField, present, refuseWildcards, treeField, undeleteField, wasField } from '../inputs.ts';
import type { Listed, ListedStep, Omission, Survey } from '../inventory/listing.ts';
import { stateOf } from '../observing.ts';
import { listAnswer } from '../reads.ts';
import { folderNameFormat } from '../validation.ts';

const PAGE_SIZE = '300';
const FOLDER = resultShape(
  ['name', 'state', 'etag', 'displayName', 'createTime', 'updateTime', 'deleteTime', 'parent', 'managementProject'],
  ['tags', 'configuredCapabilities'],
);
const FIELDS: Readonly<Record<string, FieldRule>> = { parent: 'movable', display_name: 'mutable' };

const nameField = textField('display_name', {
  aliases: ['displayName'],
  required: true,
  isStatic: true,
  format: folderNameFormat,
});

export const kind: ResourceDefinition = {
  type: 'folder',
  service: 'cloudresourcemanager',
  noun: 'folder',
  example: { parent: 'organizations/123456789012', display_name: 'media', was: { display_name: 'films' } },
  notes:
    'A folder is known by its parent and display name, so a new name is a new folder. To rename or move one, give its former `display_name`, `parent` or both under `was`. Once that is applied, `was` can go.',
  order: { stage: 'hierarchy' },
  places: ({ parent }) => ({ parent }),
  policyOf: (_desired, resourceId) => resourceId,
  nesting: { urnInside: (outer, desired) => folderUrn(folderTail(outer), textAt(desired, 'display_name')), mayHold },
  fields: FIELDS,
  placeKey: 'parent',
  traits: { protectedByDefault: true, takesContents: false, isContainer: true, endsWithContainer: false },
  actions: [
    {
      name: 'cloudresourcemanager.folders.ensure',
      kind: 'ensure',
      converge: 'ensure_folder',
      declaredResults: [sameAsInput('resource.displayName', ['display_name', 'displayName'])],
      result: FOLDER,
      input: [parentField, nameField, treeField, wasField, undeleteField],
      declare: ({ parent, display_name, organization, was, undelete }) => ({
        desired: present({ parent, display_name }),
        options: present({ organization, was, undelete }),
      }),
    },
    {
      name: 'cloudresourcemanager.folders.delete',
      kind: 'delete',
      converge: 'destroy',
      result: FOLDER,
      input: [parentField, nameField, treeField],
      check: refuseWildcards(['parent', 'display_name']),
      declare: ({ parent, display_name, organization }) => ({
        desired: present({ parent, display_name }),
        options: present({ organization }),
      }),
    },
    {
      name: 'cloudresourcemanager.folders.list',
      kind: 'read',
      converge: 'single',
      result: listOf('folders', FOLDER),
      input: [parentField, treeField],
      declare: ({ parent, organization }) => ({ desired: present({ parent }), options: present({ organization }) }),
      request: ({ parent }) => ({
        service: 'crm',
        method: 'GET',
        path: 'folders',
        query: { parent: String(display(parent ?? null)), pageSize: PAGE_SIZE },
      }),
      read: async ({ parent }, reads) => listAnswer('folders', await reads.foldersIn(String(parent))),
    },
  ],
  urn: (desired) =>
    typeof desired['parent'] === 'string' ? folderUrn(desired['parent'], textAt(desired, 'display_name')) : null,
  requests,
  fromForeign,
  containers: inOuterFolder,
  removal: (desired) => ({
    action: 'google.cloudresourcemanager.folders.delete',
    input: { parent: textAt(desired, 'parent'), display_name: textAt(desired, 'display_name') },
  }),
  permissions: {
    create: ['resourcemanager.folders.create'],
    update: ['resourcemanager.folders.update', 'resourcemanager.folders.move'],
    delete: ['resourcemanager.folders.delete'],
    read: ['resourcemanager.folders.get', 'resourcemanager.folders.list'],
  },
  retention: { days: FOLDER_RETENTION_DAYS, undelete: true },
  observe: findFolder,
  listing: { name: 'folder', list },
  onRefused: onFolderRefused,
  passesWhenFresh: ['FOLDER_NOT_EMPTY'],
};

function requests({ change, declaration, desired, observation }: ChangeContext): readonly ApiRequest[] {
  const name = nameSegments(observation?.id ?? 'folders/<resolved>');
  const parent = display(desired['parent'] ?? null);
  const displayName = display(desired['display_name'] ?? null);
  if (change === 'create') return [{ service: 'crm', method: 'POST', path: 'folders', body: { parent, displayName } }];
  if (change === 'delete') return [{ service: 'crm', method: 'DELETE', path: name }];
  const diff = diffFields(desired, observation?.actual ?? {}, declaration.fields);
  const rename: ApiRequest = {
    service: 'crm',
    method: 'PATCH',
    path: name,
    query: { updateMask: 'displayName' },
    body: { displayName },
  };
  const move: ApiRequest = {
    service: 'crm',
    method: 'POST',
    path: `${name}:move`,
    body: { destinationParent: parent },
  };
  const undelete: ApiRequest = { service: 'crm', method: 'POST', path: `${name}:undelete`, body: {} };
  const changes = [...('display_name' in diff ? [rename] : []), ...('parent' in diff ? [move] : [])];
  return [
    ...(observation?.first === 'parent' ? changes.reverse() : changes),
    ...(change === 'undelete' ? [undelete] : []),
  ];
}

/** The URN names the parent folder, by its id or by its own parent and name. */
function inOuterFolder(urn: string, desired: JsonObject): readonly string[] {
  const tail = folderTail(urn);
  const outer = tail.slice(0, tail.lastIndexOf('/'));
  const isId = outer.split('/').length <= 2;
  return isId ? inParent(urn, { parent: outer }) : [`${FOLDER_URN}${outer}`, ...inParent(urn, desired)];
}

function fromForeign(urn: string, desired: JsonObject): Foreign {
  if (!urn.startsWith(FOLDER_URN)) return null;
  const tail = folderTail(urn);
  const cut = tail.lastIndexOf('/');
  const parent = textAt(desired, 'parent') || tail.slice(0, cut);
  const displayName = textAt(desired, 'display_name') || textAt(desired, 'displayName') || tail.slice(cut + 1);
  return { urn, desired: { parent, display_name: displayName } };
}

/** Whether a folder or project may be inside this folder. Yes, unless the facts show another parent. */
function mayHold(outer: Placed & { readonly resourceId: string | null }, inner: Placed): boolean {
  if (inner.urn.startsWith(`${outer.urn}/`)) return true;
  const parent = textAt(objectOf(inner.lastDesired), 'parent');
  if (/^organizations\/\d+$/.test(parent)) return false;
  if (/^folders\/\d+$/.test(parent)) return outer.resourceId === null;
  const names = displayPath(parent) ?? (parent.includes('/') ? parent.split('/') : null);
  return names === null || names.at(-1) === outer.urn.split('/').at(-1);
}

async function list({ folders, names }: Survey): Promise<Listed> {
  const all = folders.map((folder) => ({
    id: textAt(folder, 'name'),
    name: textAt(folder, 'displayName'),
    parent: textAt(folder, 'parent'),
    status: stateOf(folder),
  }));
  const counts = new Map<string, number>();
  for (const { parent, name } of all) counts.set(`${parent}/${name}`, (counts.get(`${parent}/${name}`) ?? 0) + 1);
  const steps = all.map(({ id, name, parent }): ListedStep | Omission => {
    if (counts.get(`${parent}/${name}`) !== 1)
      return { why: 'folders that share their name with a sibling', what: `${id} "${name}"` };
    return {
      key: id,
      names: names.folder(id),
      home: null,
      action: 'google.cloudresourcemanager.folders.ensure',
      input: { parent, display_name: name },
      within: { parent: { key: parent, by: 'result' } },
      droppable: [],
    };
  });
  return { resources: all, steps };
}
