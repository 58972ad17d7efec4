import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Slots } from '../../../src/apply/slots.ts';

it('lets ten writes sleep for each slot, and wakes no more than it has slots', async () => {
  const slots = new Slots(2);
  const writes: Promise<void>[] = [];
  let [awake, mostAwake] = [0, 0];
  const write = async () => {
    await slots.idle(() => setImmediate());
    awake += 1;
    mostAwake = Math.max(mostAwake, awake);
    await setImmediate();
    awake -= 1;
  };
  while (slots.hasRoom) writes.push(slots.run(write));
  await Promise.all(writes);
  expect({ started: writes.length, mostAwake, hasRoom: slots.hasRoom }).toEqual({
    started: 20,
    mostAwake: 2,
    hasRoom: true,
  });
});
