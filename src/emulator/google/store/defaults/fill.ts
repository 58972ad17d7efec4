import { isList, isObject, type Json, type JsonObject, ownEntry } from '../../../json.ts';
import { valueAt } from '../fields.ts';
import { type StoreRequest, stored } from '../request.ts';
import { COMPUTE_DEFAULTS } from './compute.ts';
import { GKE_DEFAULTS } from './container.ts';
import type { Default, Defaults, ServiceDefaults } from './rows.ts';
import { CLOUD_RUN_DEFAULTS } from './run.ts';
import { SMALL_SERVICES } from './small-services.ts';
import { CLOUD_SQL_DEFAULTS } from './sqladmin.ts';

const DEFAULTS: Readonly<Record<string, ServiceDefaults>> = {
  compute: COMPUTE_DEFAULTS,
  container: GKE_DEFAULTS,
  run: CLOUD_RUN_DEFAULTS,
  sqladmin: CLOUD_SQL_DEFAULTS,
  ...SMALL_SERVICES,
};

export function defaultsOf({ service, collection }: StoreRequest): Defaults | undefined {
  return ownEntry(ownEntry(DEFAULTS, service) ?? {}, collection);
}

/**
 * Gives each empty field its default.
 *
 * A stored resource may lack a default, if it comes from a seed or a saved state. It goes on without that one, since
 * an unrelated update would otherwise look like somebody's edit of the field.
 */
export function withDefaults(fields: JsonObject, request: StoreRequest): JsonObject {
  const live = stored(request);
  return Object.entries(defaultsOf(request) ?? {}).reduce((resource, [path, value]) => {
    const filled = (one: JsonObject) => withRow(one, { path, value, live, request });
    return live !== undefined && filled(live) !== live ? resource : filled(resource);
  }, fields);
}

interface Row {
  readonly path: string;
  readonly value: Default;
  readonly live: JsonObject | undefined;
  readonly request: StoreRequest;
}

/** Returns the same object if the row adds nothing. */
function withRow(resource: JsonObject, { path, value, live, request }: Row): JsonObject {
  const before = valueAt(live, path.replaceAll('?', ''));
  const valueIn = (holder: JsonObject) =>
    typeof value === 'function' ? value({ holder, resource, request, isCreate: live === undefined, before }) : value;
  return filledAt(resource, path.split('.'), valueIn);
}

type ValueIn = (holder: JsonObject) => Json | undefined;

function filledAt(holder: JsonObject, [step = '', ...rest]: readonly string[], valueIn: ValueIn): JsonObject {
  const key = step.replace(/\?$|\[]$/, '');
  const member = holder[key];
  const put = (value: Json | undefined) => (value === undefined ? holder : { ...holder, [key]: value });
  if (rest.length === 0) return member == null ? put(valueIn(holder)) : holder;
  const inner = member ?? (key === step ? {} : null);
  const fill = (one: Json) => (isObject(one) ? filledAt(one, rest, valueIn) : one);
  if (step.endsWith('[]')) {
    const elements = isList(inner) ? inner : [];
    const filled = elements.map(fill);
    return filled.some((element, at) => element !== elements[at]) ? put(filled) : holder;
  }
  const filled = fill(inner);
  return filled === inner ? holder : put(filled);
}
