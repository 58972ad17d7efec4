import { expect, test } from 'vitest';
import { type JsonObject, objectOf } from '../../../../../src/core/values/value.ts';
import { type ActivityQuery, readActivity } from '../../../../../src/providers/google/services/logging/activity-log.ts';
import { readsFrom } from '../support/reads.ts';

const RUN = { serviceName: 'run', nameHas: [], exceptMethods: [] };

async function search(query: Partial<ActivityQuery>, pageAt: (index: number) => JsonObject | number = () => ({})) {
  const bodies: JsonObject[] = [];
  const entries: JsonObject[] = [];
  const reads = readsFrom(({ body }) => pageAt(bodies.push(objectOf(body)) - 1));
  const whole = { scope: 'projects/shop', since: null, wanted: [RUN], ...query };
  const stop = await readActivity(
    whole,
    () => reads,
    (entry) => entries.push(entry),
  );
  return { stop, bodies, entries, filter: bodies[0]?.['filter'] };
}

test("asks the scope's Admin Activity log for the wanted entries, newest first", async () => {
  const sql = { serviceName: 'sql', nameHas: ['a', 'b"'], exceptMethods: ['connect'] };
  const { bodies, filter } = await search({ since: Date.UTC(2026, 0), wanted: [RUN, sql] });
  expect(bodies).toMatchObject([{ resourceNames: ['projects/shop'], orderBy: 'timestamp desc' }]);
  expect(filter).toBe(
    'logName="projects/shop/logs/cloudaudit.googleapis.com%2Factivity" AND timestamp>="2026-01-01T00:00:00.000Z" AND ' +
      '((protoPayload.serviceName="run") OR (protoPayload.serviceName="sql" AND ' +
      'protoPayload.resourceName:("a" OR "b\\"") AND NOT protoPayload.methodName="connect"))',
  );
});

test("keeps a project's number out of the log's name", async () => {
  expect((await search({ scope: 'projects/42' })).filter).toMatch(/^logName:"cloudaudit/);
});

test('asks for all names where the filter would be too long for Google', async () => {
  const { filter } = await search({ wanted: [{ ...RUN, nameHas: ['x'.repeat(20_000)] }] });
  expect(filter).toBe((await search({})).filter);
});

test('goes on after an empty page that has a token', async () => {
  const pages = [{ entries: [{ n: 1 }], nextPageToken: 'a' }, { nextPageToken: 'b' }, { entries: [{ n: 2 }] }];
  const { stop, bodies, entries } = await search({}, (index) => pages[index] ?? 400);
  expect([stop, entries]).toEqual([null, [{ n: 1 }, { n: 2 }]]);
  expect(bodies.map(({ pageToken }) => pageToken)).toEqual([undefined, 'a', 'b']);
});

test('says why it stopped: at a refusal, or after 30 pages', async () => {
  expect((await search({}, () => 403)).stop?.code).toBe('PERMISSION_DENIED');
  const endless = await search({}, (index) => ({ nextPageToken: `t${index}` }));
  expect([endless.stop?.code, endless.bodies.length]).toEqual(['INCOMPLETE_INVENTORY', 30]);
});
