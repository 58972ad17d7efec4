import { expect, test } from 'vitest';
import { auditNames } from '../../../../../src/providers/google/services/serviceusage/audit-names.ts';
import { namesInEntry, SHOP } from '../support/assets.ts';

const SERVICES = `${SHOP}/services`;

test("a batch's entry changes each API that its request names", () => {
  const payload = { request: { serviceIds: ['a', 'b'] } };
  expect(namesInEntry(auditNames, 'BatchEnableServices', SERVICES, { payload })).toEqual([
    `${SERVICES}/a`,
    `${SERVICES}/b`,
  ]);
  expect(namesInEntry(auditNames, 'EnableService', `${SERVICES}/a`)).toEqual([`${SERVICES}/a`]);
});
