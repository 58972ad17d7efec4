import { describe, expect, test } from 'vitest';
import { textHider } from '../../../src/core/secrets/text-hider.ts';

describe.each([0, 100])('beside %i other secrets', (count) => {
  const others = Array.from({ length: count }, (_, at) => `other-secret-${at}`);

  test.each([
    ['each copy', ['hunter2'], 'hunter2hunter2, hunter2', '##, #'],
    ['a secret that starts with another', ['hunter2', 'hunter2-more'], 'a hunter2-more b', 'a # b'],
    ['a secret inside another', ['hunter2', 'my-hunter2-more'], 'my-hunter2-more', '#'],
    ['secrets that overlap', ['abcdefgh', 'fghijklm'], '(abcdefghijklm)', '(#)'],
    ['copies in a URL, in JSON and in base64', ['p@ss"word'], 'p%40ss%22word p@ss\\"word cEBzcyJ3b3Jk', '# # #'],
    ['a secret with half a character', ['hunter\ud800'], 'a hunter\ud800', 'a #'],
    ['nothing below the shortest length', ['', 'admin', 'admins'], 'admin admins', 'admin #'],
  ])('hides %s', (_what, secrets, text, shown) => {
    expect(textHider([...secrets, ...others], 6, '#')(text)).toBe(shown);
  });
});
