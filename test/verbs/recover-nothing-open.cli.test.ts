import { expect, it } from 'vitest';
import { INNER, openNested } from '../support/scenes/nested-folders.ts';

it('recover has nothing to settle after a complete apply, and abandons only open intents', async () => {
  const { run, jsonOnEmulator, applyForHead } = openNested();
  await applyForHead();
  expect(await jsonOnEmulator(['recover'])).toMatchObject({
    code: 0,
    document: { resolved: [], unresolved: [], rolled_back: [], abandoned: [] },
  });
  expect((await run(['recover'])).code).toBe(0);
  expect(await jsonOnEmulator(['recover', '--abandon', INNER])).toMatchObject({ code: 3, document: { error: true } });
});
