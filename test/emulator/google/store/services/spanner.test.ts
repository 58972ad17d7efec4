import { expect, test } from 'vitest';
import { openAny, P } from '../support.ts';

test("a database's schema is the statements that it was sent, in their order", async () => {
  const spanner = (await openAny())('spanner', `v1/${P}`);
  await spanner('POST instances', { instanceId: 'i', instance: { displayName: 'Main' } });
  await spanner('POST instances/i/databases', { createStatement: 'CREATE DATABASE `d`', extraStatements: ['one'] });
  await spanner('PATCH instances/i/databases/d/ddl', { statements: ['two'] });
  expect(await spanner('GET instances/i/databases/d/ddl')).toEqual({ statements: ['one', 'two'] });
});
