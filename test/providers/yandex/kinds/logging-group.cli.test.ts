import { expect, test } from 'vitest';
import { declareServices, openYcWithKnobs, settled, theOne } from '../../../support/yandex-services/steps.ts';
import { byHand, runLine } from '../support/events.ts';

test('a step takes over the default log group that the cloud has made', async () => {
  const cloud = await openYcWithKnobs();
  await byHand(cloud, 'logging group create --name default');
  declareServices(cloud, { logs: ['logging.group', { name: 'default', retention_period_hours: 24 }] });
  expect((await runLine(cloud, 'plan playbook.yaml')).stdout).toContain('Rules that delete data (1):');
  await settled(cloud);
  expect(theOne(cloud, 'logging group').row['retention_period']).toBe('86400s');
});
