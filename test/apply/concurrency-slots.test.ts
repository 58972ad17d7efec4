import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { type Idle, Slots } from '../../src/apply/concurrency-slots.ts';

it('lets ten writes sleep for each slot, and wakes no more than it has slots', async () => {
  const slots = new Slots(2);
  const writes: Promise<void>[] = [];
  let [awake, mostAwake] = [0, 0];
  const write = async (idle: Idle) => {
    await idle(() => setImmediate());
    awake += 1;
    mostAwake = Math.max(mostAwake, awake);
    await setImmediate();
    awake -= 1;
  };
  while (slots.hasRoom()) writes.push(slots.run([], write));
  await Promise.all(writes);
  expect({ started: writes.length, mostAwake, hasRoom: slots.hasRoom() }).toEqual({
    started: 20,
    mostAwake: 2,
    hasRoom: true,
  });
});

it('wakes a write whose lane has room before an earlier write whose lane is full', async () => {
  const slots = new Slots(50);
  const [narrow, wide] = [[{ name: 'narrow', width: () => 2 }], [{ name: 'wide', width: () => 2 }]];
  const woken: string[] = [];
  const sleeper = (name: string) => async (idle: Idle) => {
    await idle(() => setImmediate());
    woken.push(name);
  };
  const [first, second] = [slots.run(narrow, sleeper('narrow')), slots.run(wide, sleeper('wide'))];
  const busy = [1, 2].map(() => slots.run(narrow, () => second));
  await Promise.all([first, ...busy]);
  expect(woken).toEqual(['wide', 'narrow']);
});
