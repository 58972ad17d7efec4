import { isJsonObject, type Json, type JsonObject, listOf, textAt } from '../../../core/values/value.ts';
import { memberOrNull, objectsIn } from './json.ts';

/** A `.tfstate` of version 4 in the layout of `terraform show -json`. */
export function asShown({ resources, outputs = {} }: JsonObject): JsonObject {
  const modules = objectsIn(resources).map((resource) => ({
    address: resource['module'] || null,
    resources: objectsIn(resource['instances']).map((instance) => shownInstance(resource, instance)),
  }));
  return { values: { outputs, root_module: { child_modules: modules } } };
}

function shownInstance(resource: JsonObject, instance: JsonObject): JsonObject {
  const { mode = null, type = null, name = null } = resource;
  const { index_key: index = null, attributes = {}, dependencies = [], deposed = null } = instance;
  const block = [textAt(resource, 'module'), mode === 'data' && mode, type, name].filter(Boolean).join('.');
  return {
    address: index === null ? block : `${block}[${JSON.stringify(index)}]`,
    mode,
    type,
    name,
    index,
    values: attributes,
    sensitive_values: listOf(instance['sensitive_attributes']).map(listOf).reduce<Json>(withMark, null),
    depends_on: dependencies,
    deposed_key: deposed,
    tainted: instance['status'] === 'tainted',
  };
}

/** A path into a set names the element by its whole value. That marks the set. */
function withMark(mask: Json, [step, ...rest]: readonly Json[]): Json {
  const key = memberOrNull(step, 'value', 'value') ?? memberOrNull(step, 'value');
  if (mask === true || typeof key === 'object') return true;
  return { ...(isJsonObject(mask) && mask), [String(key)]: withMark(memberOrNull(mask, String(key)), rest) };
}
