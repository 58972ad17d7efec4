import { expect, test } from 'vitest';
import {
  exemptionsIn,
  exemptionText,
  remainingExemptions,
  weakens,
  withoutExemptions,
} from '../../../../../src/providers/google/services/cloudresourcemanager/audit-exemptions.ts';

const [ANN, BOB] = ['user:ann@acme.example', 'user:bob@acme.example'];
const STORAGE = 'storage.googleapis.com';
const CONFIG = {
  service: STORAGE,
  auditLogConfigs: [
    { logType: 'DATA_READ', exemptedMembers: [ANN, BOB] },
    { logType: 'DATA_WRITE', exemptedMembers: [ANN] },
  ],
};
const key = (logType: string, member: string) => `${STORAGE}.${logType}[${member}]`;
const removing = (...keys: string[]) => ({ exemptedMembers: Object.fromEntries(keys.map((one) => [one, null])) });

test.each([
  ['allServices', STORAGE, true],
  [STORAGE, 'allServices', true],
  ['allServices', 'allServices', false],
  [STORAGE, 'pubsub.googleapis.com', false],
])('an exemption in %s weakens %s from outside: %s', (other, service, expected) => {
  expect(weakens(other, service)).toBe(expected);
});

test('a policy has an exemption for each member and type of log', () => {
  expect(exemptionsIn({ auditConfigs: [CONFIG] }).map(exemptionText)).toEqual([
    `${ANN} is exempt from the DATA_READ logs of ${STORAGE}`,
    `${BOB} is exempt from the DATA_READ logs of ${STORAGE}`,
    `${ANN} is exempt from the DATA_WRITE logs of ${STORAGE}`,
  ]);
});

test('a revert removes only its exemptions, and the logs stay on', () => {
  const desired = removing(key('DATA_READ', BOB), key('DATA_WRITE', ANN));
  expect(withoutExemptions(CONFIG, desired)).toEqual({
    service: STORAGE,
    auditLogConfigs: [{ logType: 'DATA_READ', exemptedMembers: [ANN] }, { logType: 'DATA_WRITE' }],
  });
  const ofAll = { ...CONFIG, service: 'allServices' };
  expect(withoutExemptions(ofAll, desired)).toEqual(ofAll);
});

test('an exemption that is gone needs no removal', () => {
  const [live, gone] = [key('DATA_READ', BOB), key('DATA_WRITE', BOB)];
  expect(remainingExemptions({ auditConfigs: [CONFIG] }, removing(live, gone))).toEqual({ [live]: true, [gone]: null });
});
