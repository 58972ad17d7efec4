import { expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { byHand } from '../../../../support/scenes/watching.ts';
import { VALKEY } from '../support/inputs.ts';
import { ensure, openStrict, tryDestroy } from '../support/one-step.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

it('protects a Valkey instance, and tells it from a later one of its name', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('memorystore.instances', VALKEY));
  expectExit(await tryDestroy(cloud), 2);
  await applySteps(cloud, ensure('memorystore.instances', VALKEY, { protect: false }));
  await byHand(cloud, 'ann', `DELETE memorystore v1/${VALKEY.name}`);
  await byHand(cloud, 'ann', `POST memorystore v1/${REGION}/instances?instanceId=cache`, VALKEY);
  cloud.resetRequests();
  await tryDestroy(cloud);
  expect(cloud.emulator.requests.filter(({ method }) => method === 'DELETE')).toEqual([]);
});
