// Clouds that a scene controls, and colleagues who change a cloud behind the reader's back.
import { join } from 'node:path';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { Cloud } from '../../../support/cloud/google.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { openRealisticShop } from '../../../support/scenes/realistic-shop.ts';
import type { Reader } from './reader.ts';
import { topic } from './steps.ts';

const person = (name: string) => ({ name: `user:${name}@acme.example`, permissions: '*' }) as const;

/** In `act`, the people `ann` and `bob` can use `byHand` and `leaving` of the scenes. The reader must have applied before. */
export async function inConsole(reader: Reader, act: (cloud: Cloud) => Promise<unknown>): Promise<void> {
  const stateFile = join(reader.folder, '.infra/emulator/google.json');
  const tokens = { ann: person('ann'), bob: person('bob'), 'someone-else': person('someone') };
  const cloud = new Cloud(
    await startGoogleEmulator({ stateFile, tokens, operationPolls: 0 }),
    infraInside,
    reader.folder,
  );
  try {
    await act(cloud);
  } finally {
    await cloud.close();
  }
}

/** Leaves a topic in the cloud that the reader's log has never seen. */
export async function givenUnowned(reader: Reader, name: string): Promise<void> {
  reader.add(topic(name));
  await reader.type('infra apply shop.yaml --eventlog colleague.jsonl');
  reader.removeStep(name);
}

/** Moves the reader to an emulator whose clock, faults and resources the scene controls. */
export async function onRealisticCloud(reader: Reader, apis: readonly string[], knobs = {}) {
  const cloud = await openRealisticShop(apis, knobs);
  reader.moveTo(cloud);
  reader.add(JSON.stringify({ defaults: cloud.defaults }));
  return cloud;
}

/** Moves the reader to a fake `yc` that the scene controls. */
export async function onFakeYc(reader: Reader) {
  const cloud = await openYcCloudInside({ images: [] });
  reader.moveTo(cloud);
  return cloud;
}
