import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';

test.each([
  [8760, '31536000s'],
  [undefined, '31536000s'],
  [24, '86400s'],
])('an update of a key with a rotation period of %s keeps the rotation on', async (hours, period) => {
  const steps = only(EVERYTHING, 'kms');
  const cloud = await openServices(steps, FAST);
  declareServices(
    cloud,
    edited(steps, { kms: { description: 'Main', labels: { a: 'b' }, rotation_period_hours: hours } }),
  );
  // The rotation outlasts its line, so that edit is open.
  if (hours === undefined) expectExit(await cloud.converge(), 2);
  else await settled(cloud);
  expect(theOne(cloud, 'kms symmetric-key').row['rotation_period']).toBe(period);
});
