// What both clouds have, in a form that does not depend on the way there: without ids, times, counters and history.
import {
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  mapMembers,
  objectOf,
} from '../../../../src/core/values/value.ts';
import type { Moment } from '../../interruptions/support/workplace.ts';

export interface Difference {
  /** `stays: //pubsub/projects/acme-shop/topics/events: labels.team = web`, or `lacks: ...` */
  readonly line: string;
  /** The words by which a report may name the resource. */
  readonly names: readonly string[];
}

const BOOKKEEPING = new RegExp(
  `^(${[
    String.raw`etag|\w*[fF]ingerprint|\w*[gG]eneration|settingsVersion|revision|latest\w+Revision`,
    'uid|uniqueId|oauth2ClientId|macAddress|serverCaCert|masterAuth|mediaLink|build',
    String.raw`\w+Time(stamp)?(?<!expir\w+|startTime)|time[A-Z]\w+ed|updated|(created|modified|updated)_?[aA]t|\w*[mM]icros|(creation|mutation)Record`,
    'text_value|public_key|password_sha256',
    'operation|searchLag|lagStatus|infra-(spec|operation|creation)',
  ].join('|')})$`,
);
/** Records of the past, and the parts that come and go with a cluster or a database server. */
const NOT_DECLARED =
  /\/(operations|revisions|changes|executions)\/|\/payload$|\/instanceGroup\w*\/gke-|\/users\/postgres$/;
/** An API that was disabled equals one that was never enabled. */
const AS_UNSET = /^services\..*state = DISABLED$/;
const DELETED = /^(deleted = true|state = DELETED)$/;
const PICKED =
  /\d{4}-\d\d-\d\dT[\d:.]+Z|[\da-f]{8}-[\da-f-]{27}|\b[\da-f]{32}\b|\brc1\w?-\w+|\bYCAJE\w+|\b[a-z\d]{20}\b|\b\d{12,}\b/g;
const SEQUENCE = /(^|\.)(args|command|fields|disks|networkInterfaces|containers)$/;

/** A zero has a line too, because it may mean something else than no value. exceptions.ts says where it does not. */
function linesOf(value: Json, path: string): string[] {
  if (isJsonObject(value))
    return Object.entries(value).flatMap(([key, item]) =>
      BOOKKEEPING.test(key) ? [] : linesOf(item, `${path}.${key}`),
    );
  if (!Array.isArray(value)) return value === null ? [] : [`${path} = ${value === '' ? '""' : value}`];
  return value.flatMap((item: Json, at) => {
    const { displayName, name = displayName, key = name, role, members, condition = null } = objectOf(item);
    if (SEQUENCE.test(path)) return linesOf(item, `${path}[${at}]`);
    if (members !== undefined)
      return listOf(members).map((one) => `${path}[${role} ${one} ${JSON.stringify(condition)}]`);
    if (typeof key === 'string') return linesOf(item, `${path}[${displayName ?? key}]`);
    const content = linesOf(isJsonObject(item) ? { ...item, id: null } : item, '');
    return `${path}[${content.sort().join(', ')}]`;
  });
}

interface Stored {
  readonly key: string;
  readonly value: Json;
  /** The ids that the cloud has picked for it. `title` stands for them. */
  readonly ids: readonly string[];
  readonly title: string;
}

function onGoogle({ google }: Moment): Stored[] {
  const { projects, folders, policies, resources }: JsonObject = JSON.parse(JSON.stringify(google));
  const entries = [projects, folders, resources].flatMap((table) => Object.entries(objectOf(table)));
  const stored = entries.flatMap(([key, value]): Stored[] => {
    const { projectId, displayName, shortName, address } = objectOf(value);
    const last = key.split('/').at(-1) ?? '';
    const title =
      /^\d{6,}$|^[\da-f-]{36}$/.test(last) || key.includes('/uptimeCheckConfigs/')
        ? (projectId ?? displayName ?? shortName)
        : undefined;
    const ids = title === undefined ? listOf(key.includes('/addresses/') ? [address ?? ''] : []) : [last];
    return NOT_DECLARED.test(key)
      ? []
      : [{ key, value, ids: ids.map(String).filter(Boolean), title: String(title ?? last) }];
  });
  const ofPolicies = Object.entries(objectOf(policies)).map(([key, value]) => ({
    key: `the policy of ${key}`,
    value,
    ids: [],
    title: key.split('/').at(-1) ?? '',
  }));
  return [...stored, ...ofPolicies];
}

function onYandex({ yandex }: Moment): Stored[] {
  const { resources, services, grants }: JsonObject = JSON.parse(JSON.stringify(yandex));
  // Of a container's or a function's history, only the newest entry is in effect.
  const newest = (rows: Json, part: string) =>
    /^(revisions|versions|deployments)$/.test(part) ? (listOf(rows).at(-1) ?? null) : rows;
  const stored = Object.entries({ ...objectOf(resources), ...objectOf(services) }).flatMap(([kind, table]) =>
    Object.entries(objectOf(table)).flatMap(([id, found]): Stored[] => {
      const { row, name = objectOf(row)['name'], address, parts, madeFor } = objectOf(found);
      const value = { ...objectOf(found), parts: mapMembers(objectOf(parts), newest) };
      const ids = kind === 'address' && typeof address === 'string' ? [id, address] : [id];
      // A group's machines come and go.
      return madeFor !== undefined && kind === 'instance'
        ? []
        : [{ key: `${kind} ${id}`, value, ids, title: String(name ?? kind) }];
    }),
  );
  const ofGrants = Object.entries(objectOf(grants)).map(([id, bindings]) => ({
    key: `the grants on ${id}`,
    value: { bindings },
    ids: [],
    title: id,
  }));
  return [...stored, ...ofGrants];
}

/** Each resource's lines, and its names. */
function resourcesIn(moment: Moment) {
  const all = [...onGoogle(moment), ...onYandex(moment)];
  const titles = new Map(all.flatMap(({ ids, title }) => ids.map((id) => [id, `<${title}>`] as const)));
  const named = (line: string) =>
    line.replace(/[\w-]+(\.\d+){0,3}/g, (word) => titles.get(word) ?? word).replace(PICKED, '#');
  const resources = new Map<string, { readonly lines: readonly string[]; readonly names: readonly string[] }>();
  for (const { key, value, ids, title } of all) {
    const { lines = [], names = [] } = resources.get(named(key)) ?? {};
    const own = linesOf(value, '').map((line) => named(line.slice(1)));
    resources.set(named(key), {
      lines: [...lines, ...own.filter((line) => !AS_UNSET.test(line))],
      names: [...names, title, ...ids, (titles.get(title) ?? title).replace(/^<|>$/g, '')],
    });
  }
  return resources;
}

/** A resource that only one of them has is one difference. */
export function differencesBetween(reached: Moment, fresh: Moment): Difference[] {
  const [mine, theirs] = [resourcesIn(reached), resourcesIn(fresh)];
  return [...new Set([...mine.keys(), ...theirs.keys()])].flatMap((resource) => {
    const [here, there] = [mine.get(resource), theirs.get(resource)];
    const [has, wanted] = [here?.lines ?? [], there?.lines ?? []];
    const only = (mark: string, these: readonly string[], others: readonly string[]) => {
      const further = these.filter((line) => !others.includes(line));
      const isWhole = further.length > 0 && others.length === 0 && !resource.startsWith('the ');
      return isWhole
        ? [`${mark}: ${resource}${these.some((line) => DELETED.test(line)) ? ' (deleted)' : ''}`]
        : further.map((line) => `${mark}: ${resource}: ${line}`);
    };
    const names = (here ?? there)?.names ?? [];
    return [...only('stays', has, wanted), ...only('lacks', wanted, has)].map((line) => ({ line, names }));
  });
}
