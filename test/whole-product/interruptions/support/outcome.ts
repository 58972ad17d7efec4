import { createHash } from 'node:crypto';
import { diagnosticsOf, planIn, type Report } from './person.ts';
import { LONG_MS, type Moment, type Workplace } from './workplace.ts';

// Describes how an apply has ended, in lines that are the same for two runs which end alike.

/** Members that say when and by which request something was written. */
const BOOKKEEPING =
  /^(etag|\w*[fF]ingerprint|micros|\w*[gG]eneration|settingsVersion|\w*Time(stamp)?|timeCreated|timeFinalized|timeStorageClassUpdated|updated|since|macAddress|\w+(At|_at)|\w*Reads|lagStatus|operation|uid|sequence|execution_id|infra-op[\w-]*)$/;
const YANDEX_ID = /\b[a-z][a-z0-9]{19}\b/g;
/** The name of a cluster's node is an id with a random suffix. */
const NODE_SUFFIX = /(?<=\b[a-z0-9]{20})-[a-z0-9]{4}\b/g;
const GOOGLE_ID = /[\da-f-]{36}|[\da-f]{12,}|\d{9,}/g;

/** The clouds, the ownership, the outputs, the next plan and `drift --strict` after an apply, a line for each value. */
export async function outcomeOf(place: Workplace, { outputs }: Report): Promise<readonly string[]> {
  place.wait(LONG_MS);
  const plan = await planIn(place);
  const drift = await place.run<Report & { resources: unknown }>('drift', 'playbook.yaml', '--strict');
  const { owned } = await place.run<{ owned: readonly { urn: string }[] }>('log', 'owned');
  const moment = place.moment();
  const { google, yandex } = moment;
  const said = (report: Report) => diagnosticsOf(report).map(({ code, detail }) => `${code}: ${detail}`);
  const seen = {
    google: { ...google.resources, projects: google.projects, policies: google.policies },
    yandex: { ...yandex.resources, ...yandex.services, grants: yandex.grants },
    owned: Object.fromEntries(owned.map((one) => [one.urn, one])),
    outputs,
    plan: { exit: plan.code, steps: plan.steps.map(({ address, change }) => `${address} ${change}`), said: said(plan) },
    drift: { exit: drift.code, resources: drift.resources, said: said(drift) },
    password: lastPasswordSent(moment),
  };
  const names = namesIn(moment);
  const stable = (line: string) =>
    [...names]
      .reduce((text, [value, name]) => text.replaceAll(value, `<${name}>`), line.replace(NODE_SUFFIX, ''))
      .replace(YANDEX_ID, '#')
      .replace(GOOGLE_ID, '#');
  return linesOf(seen, '').map(stable);
}

function linesOf(value: unknown, path: string): readonly string[] {
  // The order of a list may follow that of the requests, so an element goes by its name and not by its position.
  if (Array.isArray(value))
    return value.flatMap((item) => linesOf(item, `${path}[${item?.name ?? item?.role ?? item?.urn ?? ''}]`));
  if (typeof value !== 'object' || value === null) return value === undefined ? [] : [`${path.slice(1)} = ${value}`];
  return Object.entries(value).flatMap(([key, item]) => (BOOKKEEPING.test(key) ? [] : linesOf(item, `${path}.${key}`)));
}

/** The values of the secrets' versions, each with its place. */
function secretsIn({ google, yandex }: Moment): readonly (readonly [value: string, name: string])[] {
  const ofGoogle = Object.entries(google.resources)
    .filter(([key]) => key.endsWith('/payload'))
    .map(([key, { data }]) => [atob(String(data)), key.replace(/.*\/secrets\/|\/payload/g, '')] as const);
  const ofYandex = Object.values(yandex.services['lockbox secret'] ?? {}).flatMap(({ row, parts }) =>
    (parts['versions'] ?? []).flatMap(({ entries }, at) =>
      [entries].flat().map((entry) => [String(Object(entry).text_value), `${row['name']}/versions/${at + 1}`] as const),
    ),
  );
  return [...ofGoogle, ...ofYandex];
}

/** A name for each random value, so that a reference to the wrong resource or secret still shows. */
function namesIn(moment: Moment): ReadonlyMap<string, string> {
  const { resources, services } = moment.yandex;
  const plain = Object.values(resources).flatMap((table) => Object.values<{ id: string; name: string }>(table));
  const stored = Object.values(services).flatMap((table) => Object.values(table));
  const versions = stored.flatMap(({ row, parts }) =>
    (parts['versions'] ?? []).map(({ id }, at) => [String(id), `${row['name']} ${at + 1}`] as const),
  );
  return new Map([
    ...secretsIn(moment).flatMap(([value, name]) =>
      [btoa(value), createHash('sha256').update(value).digest('hex'), value].map((form) => [form, name] as const),
    ),
    ...plain.map(({ id, name }) => [id, name.replace(NODE_SUFFIX, '').replace(YANDEX_ID, '')] as const),
    ...stored.map(({ id, row }) => [id, String(row['name']).replace(YANDEX_ID, '')] as const),
    ...versions,
  ]);
}

/** No read of Google returns a password, so the last request that had one stands for it. */
function lastPasswordSent({ writes }: Moment): string | undefined {
  return writes.flatMap(({ payload }) => /"password":"([^"]*)"/.exec(payload)?.[1] ?? []).at(-1);
}

/** The lines that only one side has, marked with `-` for `expected` and `+` for `actual`. A repeated line counts. */
export function differencesBetween(expected: readonly string[], actual: readonly string[]): readonly string[] {
  const missing = [...expected];
  const added = actual.filter(
    (line) => !missing.includes(line) || missing.splice(missing.indexOf(line), 1).length === 0,
  );
  return [...missing.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)];
}
