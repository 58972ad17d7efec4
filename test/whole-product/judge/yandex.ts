import { type JsonObject, objectAt } from '../../../src/emulator/json.ts';
import type { FakeYcState, Stored } from '../../../src/emulator/yc/world/state.ts';
import { grantOf, partOf, type Resource, stringsOf, valuesOf } from './resource.ts';

/** The lists of a resource whose elements have steps of their own. */
const PARTS = ['records', 'database', 'user'];

export function yandexResources({ folders, resources, services, grants }: FakeYcState): Resource[] {
  const basic = Object.entries(resources).flatMap(([kind, table]) =>
    Object.values(table)
      // A default security group comes and goes with its network, and a node with its group.
      .filter((row) => row.deletedReads === undefined && !row.isDefault && row.madeFor === undefined)
      .map((row) => resourceOf(kind, row, [row.folderId])),
  );
  const all = [
    ...Object.values(folders).map((folder) => resourceOf('folder', { ...folder }, [])),
    ...basic,
    ...Object.entries(services).flatMap(([kind, table]) => Object.values(table).flatMap((one) => ofStored(kind, one))),
    ...Object.entries(grants).flatMap(([key, bindings]) =>
      bindings.map(({ role, subject }) => grantOf({ key, containers: [] }, role, subject)),
    ),
  ];
  const isDeleted = (key: string) => (folders[key]?.status ?? 'ACTIVE') !== 'ACTIVE';
  return all.filter(({ key, containers }) => ![key, ...containers].some(isDeleted));
}

function resourceOf(kind: string, row: JsonObject, containers: readonly string[]): Resource {
  const { id, name, url, http_invoke_url, address, reserved } = row;
  // A URN has the logical id in place of the name.
  const logicalId = objectAt(row, 'labels')?.['infra-resource'];
  return {
    key: String(id),
    kind,
    words: stringsOf(name, id, logicalId),
    names: stringsOf(id, url, http_invoke_url, reserved === true && address),
    values: valuesOf(row),
    containers,
  };
}

function ofStored(kind: string, { id, folderId, row, parts, madeFor }: Stored): Resource[] {
  if (madeFor !== undefined) return [];
  const deployed = parts['deployments']?.at(-1) ?? parts['spec']?.[0];
  const resource = resourceOf(kind, { ...row, id, deployed }, [folderId]);
  const contents = PARTS.flatMap((list) =>
    (parts[list] ?? []).map((part) => ({
      ...partOf(resource, `${kind} ${list}`, String(part['name']).replace(/\.$/, '')),
      key: stringsOf(id, list, part['name'], part['type']).join(' '),
      values: valuesOf(part),
    })),
  );
  const versions = (parts['versions'] ?? [])
    .filter(({ status }) => status === 'ACTIVE')
    .map((version) => resourceOf('lockbox version', { id: version['id'] }, [id, folderId]));
  return [resource, ...contents, ...versions];
}
