// Does infra watch a Yandex folder by Terraform's state alone? The states bring their own measure.
import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaNode } from 'execa';
import { expect, inject, test } from 'vitest';
import { builtCli } from '../../support/program/built-cli.ts';
import { ROOT } from '../../support/program/cli-process.ts';

declare module 'vitest' {
  interface ProvidedContext {
    yandexStates: string;
  }
}

test('beside a state, infra finds 96 % of the changes on Yandex, and has full marks otherwise', async () => {
  const built = dirname(dirname(await builtCli()));
  cpSync(join(ROOT, 'bin'), join(built, 'bin'), { recursive: true });
  const { stdout } = await execaNode(inject('yandexStates'), [built], { env: { VERBOSE: '1' }, nodeOptions: [] });
  const total = stdout.split('\n').at(-1) ?? '';
  console.log(total);
  const scores = [...total.matchAll(/(\w+) (\d+)\/(\d+)/g)];
  expect(scores.map(([, measure]) => measure)).toEqual(['quiet', 'found', 'orphans', 'blocks', 'imported', 'safe']);
  for (const [, measure, right, all] of scores)
    expect(Number(right) / Number(all), stdout).toBeGreaterThanOrEqual(measure === 'found' ? 0.96 : 1);
});
