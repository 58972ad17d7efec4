import { expect, test } from 'vitest';
import { policyMethods } from '../../../../src/providers/google/iam/methods.ts';

const [TOPIC, DISK] = ['projects/p/topics/t', 'projects/p/zones/z/disks/d'];

test.each([
  ['pubsub', TOPIC, `GET v1/${TOPIC}:getIamPolicy`, `POST v1/${TOPIC}:setIamPolicy`, 'options.requestedPolicyVersion'],
  [
    'compute',
    DISK,
    `GET compute/v1/${DISK}/getIamPolicy`,
    `POST compute/v1/${DISK}/setIamPolicy`,
    'optionsRequestedPolicyVersion',
  ],
  ['storage', 'b/logs', 'GET storage/v1/b/logs/iam', 'PUT storage/v1/b/logs/iam', 'optionsRequestedPolicyVersion'],
  [
    'spanner',
    'projects/p/instances/i',
    'POST v1/projects/p/instances/i:getIamPolicy',
    'POST v1/projects/p/instances/i:setIamPolicy',
    null,
  ],
])('the policy methods of %s %s', (service, name, get, set, versionParameter) => {
  const call = (line: string) => {
    const [method, path] = line.split(' ');
    return { service: `${service}.googleapis.com`, method, path };
  };
  expect(policyMethods(service, name)).toEqual({ get: call(get), set: call(set), versionParameter });
});

test('a resource without a policy has no methods', () => {
  expect(policyMethods('compute', 'projects/p/global/routes/r')).toBeNull();
});
