// A filter or query names a metric by its type, and an uptime check by its id. Google refuses one that it can't find.

import { eachLeaf } from '../../../../core/value-paths.ts';
import { displayObject, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { projectOf } from '../../tables/names.ts';

const LOG_METRIC = 'logging.googleapis.com/user/';
const QUERY_FIELD = /(^f|F)ilter$|^query$/;
const METRIC_TYPE = /\b[a-z]+\.googleapis\.com\/[\w./%+-]*\w/g;
const PROMQL_NAME = /\b[a-z]+_googleapis_com:\w+/g;
const CHECK_ID = /check_id"?\s*==?\s*["']([\w-]+)/g;
const OBJECTIVE = /projects\/[^/]+\/services\/[^/]+\/serviceLevelObjectives\/[\w.-]+/g;

export function metricTypesIn(text: string): readonly string[] {
  return text.match(METRIC_TYPE) ?? [];
}

/** The type of a log-based metric or of a descriptor, by its resource's name. */
export function metricTypeOf(name: string): string {
  const [, collection, id = ''] = /^projects\/[^/]+\/(metrics|metricDescriptors)\/(.+)/.exec(name) ?? [];
  return (collection === 'metrics' ? LOG_METRIC : '') + id.replaceAll('%2F', '/');
}

export function promqlName(type: string): string {
  return type.replace('/', ':').replace(/[^\w:]/g, '_');
}

/** The names by which `namedInQueries` finds a metric's step. */
export function metricAliases(desired: ValueObject): readonly string[] {
  const name = textAt(desired, 'name');
  const type = metricTypeOf(name);
  return type === '' ? [] : [type, promqlName(type)].map((one) => descriptorName(projectOf(name), one));
}

/** The metrics, uptime checks and objectives that the resource's filters and queries name in its own project. */
export function namedInQueries(desired: ValueObject): readonly string[] {
  const shown = displayObject(desired);
  const project = projectOf(textAt(shown, 'name') || textAt(shown, 'parent'));
  const queries: string[] = [];
  eachLeaf(shown, (leaf, keys) => {
    if (typeof leaf === 'string' && QUERY_FIELD.test(String(keys.at(-1)))) queries.push(leaf);
  });
  const text = queries.join('\n');
  // PromQL adds a suffix to the name of a distribution.
  const inPromql = (text.match(PROMQL_NAME) ?? []).flatMap((one) => [one, one.replace(/_(bucket|count|sum)$/, '')]);
  return [
    ...[...metricTypesIn(text), ...inPromql].map((type) => descriptorName(project, type)),
    ...[...text.matchAll(CHECK_ID)].map(([, id]) => `projects/${project}/uptimeCheckConfigs/${id}`),
    ...(text.match(OBJECTIVE) ?? []),
  ];
}

function descriptorName(project: string, type: string): string {
  return `projects/${project}/metricDescriptors/${type}`;
}
