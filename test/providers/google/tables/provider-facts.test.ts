import { expect, test } from 'vitest';
import { majorVersion, providerFactsOf } from '../../../../src/providers/google/tables/provider-facts.ts';

const SUBSCRIPTION = 'projects/*/subscriptions/*';

test('facts are found by major version and pattern, so a beta shares those of its stable version', () => {
  expect(providerFactsOf('pubsub', 'v1', SUBSCRIPTION).immutable).toContain('topic');
  expect(providerFactsOf('pubsub', 'v1beta2', SUBSCRIPTION)).toEqual(providerFactsOf('pubsub', 'v1', SUBSCRIPTION));
  expect(providerFactsOf('pubsub', 'v2', SUBSCRIPTION).immutable).toBeUndefined();
  expect(['v2beta1', 'beta'].map(majorVersion)).toEqual(['v2', 'v1']);
});

test("a service's secrets hold for a collection without facts too", () => {
  expect(providerFactsOf('sqladmin', 'v1', 'others/*').sensitive.size).toBeGreaterThan(0);
});

test('a service without a file has no facts', () => {
  expect(providerFactsOf('future', 'v1', 'things/*')).toEqual({ sensitive: new Set() });
});
