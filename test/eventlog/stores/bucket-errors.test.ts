import { expect, test } from 'vitest';
import { ageIn, type BucketAnswer } from '../../../src/eventlog/stores/bucket-errors.ts';
import { TryAgain } from '../../../src/eventlog/stores/object-store.ts';

const listing = (headers: BucketAnswer['headers']): BucketAnswer => ({
  kind: 'answered',
  status: 200,
  headers,
  body: Buffer.alloc(0),
});

test("an object's age comes from the store's Date header, and never from this machine's clock", () => {
  const dated = listing({ date: 'Mon, 01 Jan 2001 00:01:00 GMT' });
  expect(ageIn(dated, '2001-01-01T00:00:15Z')).toBe(45_000);
  expect(ageIn(dated, '2001-01-01T00:01:00.900Z')).toBe(0);
  expect(() => ageIn(listing({}), '2001-01-01T00:00:15Z')).toThrow(TryAgain);
});
