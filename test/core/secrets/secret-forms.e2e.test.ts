import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

const SOURCE = new URL('../../../src/core/secrets/secret-forms.ts', import.meta.url);

// V8 stops optimising patterns once a process has compiled many. A loop without a bound then keeps each character.
test.each(['a@', 'aa'])('megabytes of %j overflow no stack in patterns that are not optimised', (unit) => {
  const script = `const { blankSecrets } = await import('${SOURCE}');
    for (const start of ['--token=', 'a://b:']) blankSecrets(start + '${unit}'.repeat(3_000_000), '');
    console.log('searched');`;
  const flags = ['--no-regexp-optimization', '--input-type=module', '--eval', script];
  expect(execFileSync(process.execPath, flags, { encoding: 'utf8' })).toBe('searched\n');
});
