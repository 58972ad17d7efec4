import { expect, test } from 'vitest';
import { openOrganisation } from '../../../support/scenes/several-stacks.ts';

test('completion offers the lasting stacks, and addresses with their stack', async () => {
  const { cloud } = await openOrganisation();
  const offered = async (line: string) => (await cloud.run(['completion', 'bash', '--', ...line.split(' ')])).stdout;
  expect(await offered('plan --stacks org,')).toMatch(/^org,dev\b.*\norg,prod\b/m);
  expect(await offered('plan --stacks org,prod --target ')).toMatch(/org:folder.*prod:events/s);
});
