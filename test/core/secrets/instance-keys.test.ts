import { expect, test } from 'vitest';
import { addressBeforeHiddenKey, withShownKeys } from '../../../src/core/secrets/instance-keys.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';

test.each([
  ['a.b["https://acme.example/in?v=T0k"]', `a.b["https://acme.example/${REDACTED}"]`, 'a.b'],
  ['a.b["eu https://acme.example/T0k"]', `a.b["eu https://acme.example/${REDACTED}"]`, 'a.b'],
  ['module.m["x"].a.b["/status/T0k"]', `module.m["x"].a.b["${REDACTED}"]`, 'module.m["x"].a.b'],
  ['module.m["https://u:T0k@acme.example"].a.b[0]', `module.m["https://acme.example/${REDACTED}"].a.b[0]`, 'module.m'],
])('the key in %s is filtered', (address, shown, target) => {
  expect([withShownKeys(address), addressBeforeHiddenKey(shown)]).toEqual([shown, target]);
});

test.each([
  'a.b["europe-west1/Web 2"]',
  'a.b["https://acme.example"]',
  'a.b["roles/viewer-principalSet://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/ci/*"]',
])('%s stays', (address) => {
  expect(addressBeforeHiddenKey(withShownKeys(address))).toBe(address);
});
