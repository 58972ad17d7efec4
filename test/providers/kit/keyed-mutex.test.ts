import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { KeyedMutex } from '../../../src/providers/kit/keyed-mutex.ts';

test('writes of one id take turns without their slots, also after a failure, and others wait for none', async () => {
  const mutex = new KeyedMutex();
  const events: string[] = [];
  const write = (name: string, id: string | null) => {
    const idle = (wait: () => Promise<void>) => {
      events.push(`${name} waits`);
      return wait();
    };
    return mutex.runExclusive(id, { idle }, async () => {
      events.push(`${name} starts`);
      await setImmediate();
      if (name === 'first') throw new Error('refused');
      if (id === 'a') events.push(`${name} ends`);
    });
  };
  const first = write('first', 'a');
  const others = [write('second', 'a'), write('other', 'b'), write('free', null), write('free', null)];
  await expect(first).rejects.toThrow('refused');
  await Promise.all([...others, write('third', 'a')]);
  expect(events.slice(0, 5)).toEqual(['first starts', 'second waits', 'other starts', 'free starts', 'free starts']);
  expect(events.slice(-3)).toEqual(['second ends', 'third starts', 'third ends']);
});
