import { expect, test } from 'vitest';
import { openPlainFolder, queue } from '../../support/scenes/everyday.ts';

test('a new or edited output is told until an apply has reported it', async () => {
  const folder = await openPlainFolder();
  const declareOrders = (team: string, outputs: object) => folder.writeWorkflow([queue('orders', team)], { outputs });
  const name = '{{ steps.orders.resource.name }}';
  declareOrders('web', { kept: name, release: 'monday' });
  await folder.confirmFlat('apply app.yaml');
  declareOrders('ops', { kept: name, release: 'tuesday', added: `${name}/health` });
  const news = /Outputs \(2\) release tuesday added \S+health/;
  expect((await folder.runFlat('plan app.yaml')).output).toMatch(news);
  expect(await folder.confirmFlat('apply app.yaml')).toMatch(news);
  expect((await folder.runFlat('plan app.yaml')).output).not.toContain('Outputs');
});
