import { expect, test } from 'vitest';
import { type JsonObject, objectOf } from '../../../../../src/core/values/value.ts';
import { type ActivityQuery, readActivity } from '../../../../../src/providers/google/services/logging/activity-log.ts';
import { readsFrom } from '../support/reads.ts';

const RUN = { serviceName: 'run', nameHas: [], exceptMethods: [] };

async function search(query: Partial<ActivityQuery>) {
  const bodies: JsonObject[] = [];
  const reads = readsFrom(({ body }) => {
    bodies.push(objectOf(body));
    return {};
  });
  await readActivity({ scope: 'projects/shop', since: null, until: null, wanted: [RUN], ...query }, '', reads);
  return { bodies, filter: bodies[0]?.['filter'] };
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

test('includes the whole of its last millisecond, and the wanted names of a busy collection', async () => {
  const wanted = [{ ...RUN, nameHas: ['/tables/a'], nameLacks: '/tables/' }];
  const { filter } = await search({ until: Date.UTC(2026, 0), wanted });
  expect(filter).toContain('timestamp<"2026-01-01T00:00:00.001Z"');
  expect(filter).toContain('(protoPayload.resourceName:("/tables/a") OR NOT protoPayload.resourceName:"/tables/")');
});
