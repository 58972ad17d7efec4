// Colleagues who change the reader's built-in emulator behind the back of `infra`.
import { join } from 'node:path';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { Cloud } from '../../../support/cloud/google.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import type { Reader } from './reader.ts';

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
