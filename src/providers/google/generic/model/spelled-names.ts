import { isMap, textAt, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { projectOf, relativeName } from '../../tables/names.ts';

// Many fields refer to a resource by something other than its name. In the templates below, `{project}`, `{region}`
// and `{zone}` are those of the resource that refers. A name that no step declares has no effect.

const TABLE = ['projects/$1/datasets/$2', 'projects/$1/datasets/$2/tables/$3'];

/** Spellings that mean the same in every field. */
const BY_TEXT: readonly (readonly [RegExp, ...string[]])[] = [
  [/^(?:zones|regions|locations)\/.+/, 'projects/{project}/$&'],
  [/^((?:zones|regions)\/[^/]+)\/instanceGroups\/(.+)/, 'projects/{project}/$1/instanceGroupManagers/$2'],
  [/^(projects\/.+\/)?instanceGroups\/(.+)/, '$1instanceGroupManagers/$2'],
  [/^(projects\/.+\/secrets\/[^/]+)(?:\/versions\/.+)?/, '$1'],
  [/^projects\/\d+\/(secrets\/[^/]+).*/, 'projects/{project}/$1'],
  [/^(projects\/.+)\/cryptoKeyVersions\/\d+/, '$1'],
  [/^projects\/[^/]+\/serviceAccounts\/(.+)/, '$1'],
  // A method's URL, as a Scheduler job calls it.
  [/^(projects\/.+)(?::run|\/executions)$/, '$1'],
  // A Cloud SQL connection name, also inside a socket's path or a database URL.
  [/(?<![\w-])([a-z][\w-]+):[a-z]+-[a-z]+\d+:([a-z][\w-]*)/, 'projects/$1/instances/$2'],
  [/^(?:bq:\/\/)?([a-z][\w-]+)[.:](\w+)(?:\.([\w-]+))?$/, ...TABLE],
  [/^gs:\/\/([^/]+)\/(.*)/, 'b/$1', 'b/$1/o/$2'],
  [/^([a-z\d-]+)-[a-z]+\.pkg\.dev\/([^/]+)\/([^/]+)/, 'projects/$2/locations/$1/repositories/$3'],
];

/** Fields that take a bare id, by the end of their path. */
const BY_FIELD: readonly (readonly [RegExp, string])[] = [
  [/\.(network|authorizedNetwork|privateNetwork)$/, 'global/networks'],
  [/\.(subnetwork|subnet\.name)$/, 'regions/{region}/subnetworks'],
  [/\.(allocatedIpRange|reservedIpRange)$/, 'global/addresses'],
  [/\.IPAddress$/, 'global/addresses'],
  [/\.IPAddress$/, 'regions/{region}/addresses'],
  [/\.(vpcAccess\.connector|vpcConnector)$/, 'locations/{region}/connectors'],
  [/\.cloudRun\.service$/, 'locations/{region}/services'],
  [/\.cloudFunction\.function$/, 'locations/{region}/functions'],
  [/\.gke\.cluster$/, 'locations/{zone}/clusters'],
  [/\.secret$/, 'secrets'],
  [/\.(topic|topicName|pubsubTopic)$/, 'topics'],
  [/\.masterInstanceName$/, 'instances'],
  [/\.(datasetId|destinationDatasetId)$/, 'datasets'],
];

/** Objects that name a resource by several members. */
const BY_MEMBERS: Readonly<Record<string, string>> = {
  tableId: 'projects/{project}/datasets/{datasetId}/tables/{tableId}',
  routineId: 'projects/{project}/datasets/{datasetId}/routines/{routineId}',
  object: 'b/{bucket}/o/{object}',
};

const QUERY = /\.(query|definitionBody)$/;
const TABLE_IN_QUERY = /(?<![\w-])(?:([a-z][\w-]+)[.:])?(\w+)\.([\w-]+)/g;

type NameParts = Readonly<Record<string, string>>;

/** The relative names that the fields of the resource `name` spell in another way. */
export function spelledNames(fields: ValueObject, name: string): string[] {
  const zone = /\/(?:zones|regions|locations)\/([^/]+)/.exec(name)?.[1] ?? '';
  return namesIn(fields, '', { project: projectOf(name), zone });
}

function namesIn(value: Value, path: string, outer: NameParts): string[] {
  if (typeof value === 'string') return templatesOf(value, path).map((template) => filled(template, outer));
  if (Array.isArray(value)) return value.flatMap((item) => namesIn(item, path, outer));
  if (!isMap(value)) return [];
  const place = placeOf(value, outer);
  const whole = Object.entries(BY_MEMBERS).filter(([member]) => member in value);
  return [
    ...whole.map(([, template]) => filled(template, { ...value, ...place })),
    ...Object.entries(value).flatMap(([key, item]) => namesIn(item, `${path}.${key}`, place)),
  ];
}

/** An object may name the project or region of the ids in it. */
function placeOf(object: ValueObject, outer: NameParts): NameParts {
  const projectId = textAt(object, 'projectId');
  const zone = textAt(object, 'region') || textAt(object, 'location') || textAt(outer, 'zone');
  const project = /^[a-z]/.test(projectId) ? projectId : textAt(outer, 'project');
  return { project, zone, region: zone.replace(/-[a-z]$/, '') };
}

function templatesOf(text: string, path: string): string[] {
  if (QUERY.test(path))
    return [...text.replaceAll('`', '').matchAll(TABLE_IN_QUERY)].flatMap(([, project = '{project}', dataset, id]) =>
      ['tables', 'routines'].map((collection) => `projects/${project}/datasets/${dataset}/${collection}/${id}`),
    );
  const [, project = '{project}', id] = /^(?:([\w-]+):)?([\w-]+)$/.exec(text) ?? [];
  const collections = id === undefined ? [] : BY_FIELD.filter(([field]) => field.test(path));
  if (collections.length > 0) return collections.map(([, collection]) => `projects/${project}/${collection}/${id}`);
  const name = relativeName(text);
  return BY_TEXT.flatMap(([pattern, ...templates]) => {
    const found = pattern.exec(name)?.[0];
    return found === undefined ? [] : templates.map((template) => found.replace(pattern, template));
  });
}

function filled(template: string, values: ValueObject): string {
  return template.replace(/\{(\w+)\}/g, (_, key: string) => textAt(values, key));
}
