import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/cloudfunctions/audit-names.ts';

const REGION = 'projects/shop/locations/r';

test.each([
  [{ serviceConfig: {} }, `//run.googleapis.com/${REGION}/services/on-upload`],
  [{ serviceConfig: {}, environment: 'GEN_1' }, null],
  [{ entryPoint: 'main' }, null],
])('who may call a function with %j is also in the policy of %s', (fields, service) => {
  expect(auditNames.furtherPolicy?.(`${REGION}/functions/On_Upload`, fields)).toBe(service);
});
