import type { ChangeContext } from '../../../../core/steps/action-spec.ts';
import { type JsonObject, jsonEquals, objectOf } from '../../../../core/values/value.ts';
import type { ApiRequest } from '../../transport/client.ts';
import type { BuiltKind } from '../model/kind-rules.ts';
import { guardsOf, type Live, pathOf, standardRequest } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';

export function olderKeys({ observation }: Pick<ChangeContext, 'observation'>): readonly string[] {
  return observation?.change.memory.keys?.older ?? [];
}

/** The update that has to come before the key's delete. Null if the key needs none. */
export function deactivation(resource: Resource, { name, body }: Live): ApiRequest | null {
  const values: JsonObject = resource.rules.secrets.issued?.beforeDelete ?? {};
  if (Object.entries(values).every(([field, value]) => jsonEquals(body[field], value))) return null;
  return standardRequest(resource, 'update', {
    path: pathOf(resource, name),
    name,
    body: { ...values, ...guardsOf(body) },
  });
}

export function plannedRequests(built: BuiltKind, resource: Resource, context: ChangeContext): readonly ApiRequest[] {
  const { change, observation } = context;
  if (observation === null) return built.requests(context);
  const deleting = (id: string): readonly ApiRequest[] => {
    const { etag: _etag, ...live } = id === observation.id ? objectOf(observation.resource) : {};
    const deletes = built.requests({ ...context, change: 'delete', observation: { ...observation, id } });
    return [deactivation(resource, { name: id, body: live }) ?? [], deletes].flat();
  };
  const older = olderKeys(context);
  if (change === 'delete') return [...older, observation.id ?? resource.name].flatMap(deleting);
  if (observation.issuing === undefined) return older.length > 0 ? older.flatMap(deleting) : built.requests(context);
  const create = built.requests({ ...context, change: 'create', observation: null });
  return [...create, ...observation.issuing.older.flatMap(deleting)];
}
