import { expect, test } from 'vitest';
import { ofStack, openTwoStacks } from '../support/scenes/topics-and-grants.ts';

test('why follows a renamed step, and keeps to its --stack', async () => {
  const cloud = await openTwoStacks([ofStack('bridge')]);
  for (const stack of ['dev', 'prod']) {
    const { digest } = await cloud.json('plan', '--stack', stack);
    await cloud.run(['apply', '--stack', stack, '--confirm', digest]);
  }
  cloud.write({ steps: [ofStack('relay', 'bridge')], defaults: { stack: undefined } });
  const topicsOf = async (...words: string[]) => [
    ...new Set((await cloud.run(['why', ...words])).stdout.match(/\w+-bridge/g)),
  ];
  expect(await topicsOf('relay')).toEqual(['dev-bridge', 'prod-bridge']);
  expect(await topicsOf('relay', '--stack', 'prod')).toEqual(['prod-bridge']);
  expect(await topicsOf('bridge', '--stack', 'dev')).toEqual(['dev-bridge']);
  expect((await cloud.run(['why', 'relay', '--stack', 'prdo'])).code).toBe(3);
});
