import { expect, test } from 'vitest';
import {
  census,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
} from '../../../support/yandex-services/steps.ts';

const LOGS = only(EVERYTHING, 'logs');
const log_options = { log_group_id: '{{ steps.logs.resource.id }}' };
const APP: Steps = { app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }] };
const API: Steps = {
  app: ['serverless.api_gateway', { name: 'app', spec: { openapi: '3.0.0', info: {}, paths: {} } }],
};
const PRUNE = ['plan', 'playbook.yaml', '--prune', '--format', 'json'];

test.each([
  ['container', APP],
  ['API gateway', API],
])('the prune of a log group names the %s that keeps sending its logs there', async (noun, steps) => {
  const cloud = await openServices(edited({ ...LOGS, ...steps }, { app: { log_options } }));
  declareServices(cloud, steps);
  expect((await cloud.run(PRUNE)).stdout).toMatch(
    new RegExp(`The ${noun} app \\(\\w+\\) sends its logs to this group`),
  );
});

test('a writer that is pruned with its log group is not named', async () => {
  const kept = only(EVERYTHING, 'net');
  const cloud = await openServices(edited({ ...kept, ...LOGS, ...APP }, { app: { log_options } }));
  declareServices(cloud, kept);
  expect((await cloud.run(PRUNE)).stdout).not.toContain('sends its logs');
  await cloud.applied('--prune');
  expect(census(cloud)).toEqual({ network: 1 });
});

test('one apply moves the logs elsewhere and prunes their former group', async () => {
  const cloud = await openServices(edited({ ...LOGS, ...APP }, { app: { log_options } }));
  declareServices(cloud, edited(APP, { app: { log_options: {} } }));
  await cloud.applied('--prune');
  expect(census(cloud)).not.toHaveProperty('logging group');
});
