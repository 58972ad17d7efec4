import { expect, test } from 'vitest';
import { KEPT_SECRET, REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { unknownOf, type ValueObject } from '../../../src/core/values/value.ts';
import { yandexPolicies } from '../../../src/providers/yandex/policies.ts';

const LIVE = {
  actual: { name: 'data', zone_id: 'ru-central1-a', size_gib: 10, type: 'network-ssd' },
  resource: { labels: { added: 'by-hand' } },
  change: { diff: { size_gib: {} } },
};

function viewOf(desired: ValueObject, isNew: boolean) {
  const declaration = { action: { resourceType: 'disk' }, desired, options: { folder_id: 'b1gshop' } };
  const step = { declaration, desired, live: LIVE } as unknown as Parameters<typeof yandexPolicies.viewOf>[0];
  return yandexPolicies.viewOf(step, isNew);
}

const DESIRED = { name: 'data', size_gib: 20, labels: { team: 'shop' } };

test('a policy sees an updated resource with the live values that stay, and a replaced one without them', () => {
  const labels = { added: 'by-hand', team: 'shop' };
  expect(viewOf(DESIRED, false)?.after).toEqual({ ...LIVE.actual, size_gib: 20, labels });
  expect(viewOf(DESIRED, true)?.after).toEqual(DESIRED);
});

test('a secret that an update does not send counts as kept', () => {
  expect(viewOf({ size_gib: REDACTED, description: REDACTED }, false).after).toMatchObject({
    size_gib: REDACTED,
    description: KEPT_SECRET,
  });
});

test('labels that are unknown as a whole stay unknown', () => {
  const labels = unknownOf([{ address: 'one', path: 'resource.labels' }]);
  expect(viewOf({ labels }, false)?.after).toHaveProperty('labels', '(known after apply: one.resource.labels)');
});

test('a pattern names kinds', () => {
  expect(yandexPolicies.kindsNamed('yandex.*.disk')).toEqual(['yandex.compute.disk']);
});
