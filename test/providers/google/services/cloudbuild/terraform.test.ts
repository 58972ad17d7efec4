import { expect, test } from 'vitest';
import { terraform } from '../../../../../src/providers/google/services/cloudbuild/terraform.ts';

test.each([
  [{ id: '1a2b' }, 'projects/shop/locations/global/triggers/web'],
  [{ id: '1a2b', location: 'r' }, 'projects/shop/locations/r/triggers/web'],
  [{ id: '1a2b', name: '' }, '1a2b'],
  [{}, undefined],
])('a trigger with %j is found as %s', (values, id) => {
  expect(
    terraform.types?.['cloudbuild_trigger']?.prepare?.({ project: 'shop', name: 'web', ...values }, [])['id'],
  ).toBe(id);
});
