import { expect, it } from 'vitest';
import { tableOf } from '../../../../src/providers/google/tables/tables.ts';

it('the tables have validateOnly in a query or a body, but not where it has a side effect', () => {
  const slotOf = (service: string, version: string, pattern: string) =>
    (tableOf(service, version).collections[pattern] ?? expect.unreachable()).create?.validates;
  expect(slotOf('run', 'v2', 'projects/*/locations/*/services/*')).toBe('?validateOnly');
  expect(slotOf('spanner', 'v1', 'projects/*/instanceConfigs/*')).toBe('validateOnly');
  expect(slotOf('datastream', 'v1', 'projects/*/locations/*/privateConnections/*')).toBeUndefined();
  expect(slotOf('pubsub', 'v1', 'projects/*/topics/*')).toBeUndefined();
});
