// Is `drift` quiet on recorded resources, and loud when a person changes them? The recordings bring their own measure.
import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaNode } from 'execa';
import { expect, inject, test } from 'vitest';
import { builtCli } from '../../support/program/built-cli.ts';
import { ROOT } from '../../support/program/cli-process.ts';

declare module 'vitest' {
  interface ProvidedContext {
    verdicts: string;
  }
}

test('drift is quiet on 98 % of the untouched resources, and finds 92 % of the changes', async () => {
  const built = dirname(dirname(await builtCli()));
  cpSync(join(ROOT, 'bin'), join(built, 'bin'), { recursive: true });
  const { stdout } = await execaNode(inject('verdicts'), [built], { env: { VERBOSE: '1' }, nodeOptions: [] });
  console.log(stdout.split('\n').at(-1));
  const scores = [...stdout.matchAll(/(state|playbook) quiet (\d+)\/(\d+), found (\d+)\/(\d+)/g)];
  expect(scores.map(([, mode]) => mode)).toEqual(['state', 'playbook']);
  for (const [, , quiet, untouched, found, changed] of scores) {
    expect(Number(quiet) / Number(untouched), stdout).toBeGreaterThanOrEqual(0.98);
    expect(Number(found) / Number(changed), stdout).toBeGreaterThanOrEqual(0.92);
  }
});
