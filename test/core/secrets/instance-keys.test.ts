import { expect, test } from 'vitest';
import { addressBeforeHiddenKey, withShownKeys } from '../../../src/core/secrets/instance-keys.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';

test.each([
  ['a.b["https://acme.example/in?v=T0k"]', `a.b["https://acme.example/${REDACTED}"]`, 'a.b'],
  ['a.b["eu https://acme.example/T0k"]', `a.b["eu https://acme.example/${REDACTED}"]`, 'a.b'],
  ['module.m["x"].a.b["/status/T0k"]', `module.m["x"].a.b["${REDACTED}"]`, 'module.m["x"].a.b'],
  ['module.m["https://u:T0k@acme.example"].a.b[0]', `module.m["https://acme.example/${REDACTED}"].a.b[0]`, 'module.m'],
  ['a.b["partner:/hooks/tk7q2e4b"]', `a.b["partner:/${REDACTED}"]`, 'a.b'],
  ['a.b["acme.example/in?verify=word"]', `a.b["acme.example/${REDACTED}"]`, 'a.b'],
  ['a.b["acme.example?word"]', `a.b["acme.example?${REDACTED}"]`, 'a.b'],
  ['a.b["verify=tk7q2e4b eu"]', `a.b["verify=${REDACTED} eu"]`, 'a.b'],
  ['a.b["acme.example%2Ftk7q2e4b"]', `a.b["acme.example%${REDACTED}"]`, 'a.b'],
  ['a.b["acme.example/in/ab12-cd34-ef56"]', `a.b["acme.example/${REDACTED}"]`, 'a.b'],
  ['a.b["acme.example/in/xKqPzRmWtYbN"]', `a.b["acme.example/${REDACTED}"]`, 'a.b'],
  ['a.b["acme.example/projects/829104738291"]', `a.b["acme.example/${REDACTED}"]`, 'a.b'],
  ['a.b["projects/acme/topics/a:/in/tk7q2e4b"]', `a.b["projects/${REDACTED}"]`, 'a.b'],
  ['a.b["https://acme.example in/tk7q2e4b"]', `a.b["https://acme.example in/${REDACTED}"]`, 'a.b'],
])('the key in %s is filtered', (address, shown, target) => {
  expect([withShownKeys(address), addressBeforeHiddenKey(shown)]).toEqual([shown, target]);
  expect(withShownKeys(shown)).toBe(shown);
});

test.each([
  'a.b["europe-west1/Web 2"]',
  'a.b["https://acme.example"]',
  ...[
    'roles/storage.objectViewer',
    'roles/recaptchaenterprise.admin',
    'user:ann@acme.example roles/run.invoker',
    'roles/pubsub.publisher/serviceAccount:service-829104738291@gcp-sa-pubsub.iam.gserviceaccount.com',
    'europe-west1/subnet-a',
    'prod/europe-west10/k8s-nodes',
    '10.0.0.0/24',
    'office/203.0.113.0/24',
    '2001:db8::/32',
    'projects/acme/topics/orders',
    'projects/acme-481203/topics/orders',
    'folders/829104738291',
    'img/logo.png',
    'env=prod',
    'tcp/8080',
  ].map((key) => `a.b["${key}"]`),
  'a.b["roles/viewer-principalSet://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/ci/*"]',
])('%s stays', (address) => {
  expect(addressBeforeHiddenKey(withShownKeys(address))).toBe(address);
});
