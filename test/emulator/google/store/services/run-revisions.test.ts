import { expect, test } from 'vitest';
import { PROJECT, startRealistic } from '../../realistic/support.ts';
import { open } from '../support.ts';

test('only a changed template, or force, makes a revision', async () => {
  const { run } = await open();
  const service = (image: string) => ({ template: { containers: [{ image }] } });
  const revisionAfter = async (line: string, body: object) => (await run(line, body)).response.latestReadyRevision;
  const first = await revisionAfter('POST services?serviceId=web', service('a'));
  expect(await revisionAfter('PATCH services/web', { ...service('a'), description: 'Shop' })).toBe(first);
  const forced = await revisionAfter('PATCH services/web?forceNewRevision=true', service('a'));
  expect(new Set([first, forced, await revisionAfter('PATCH services/web', service('b'))]).size).toBe(3);
});

test('a revision whose account may not read its secret fails, and the same template fails again', async () => {
  const { call, finish } = await startRealistic();
  const services = `run v2/${PROJECT}/locations/europe-west1/services`;
  const service = { template: { containers: [{ image: 'a' }], volumes: [{ name: 'v', secret: { secret: 'key' } }] } };
  const denied = {
    error: { code: 9, message: expect.stringContaining('volumes[0].secret: Permission denied on secret') },
  };
  expect(await finish(`POST ${services}?serviceId=web`, service)).toMatchObject(denied);
  expect(await finish(`PATCH ${services}/web`, service)).toMatchObject(denied);
  expect(await call(`GET ${services}/web`)).not.toHaveProperty('latestReadyRevision');
});
