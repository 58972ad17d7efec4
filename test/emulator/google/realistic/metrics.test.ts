import { expect, test } from 'vitest';
import { PROJECT, startRealistic } from './support.ts';

test('an alert finds neither a metric that nobody made nor one that is too new', async () => {
  const { call, wait } = await startRealistic({ knobs: { metricSeconds: 100 } });
  const conditionThreshold = {
    filter: 'metric.type = "logging.googleapis.com/user/errors" AND resource.type = "global"',
  };
  const policy = { displayName: 'Errors', combiner: 'OR', conditions: [{ displayName: 'Any', conditionThreshold }] };
  const alert = () => call(`POST monitoring v3/${PROJECT}/alertPolicies`, policy);
  const missing = { http: 404, error: { message: expect.stringContaining('Cannot find metric') } };
  expect(await alert()).toMatchObject(missing);
  await call(`POST logging v2/${PROJECT}/metrics`, { name: 'errors', filter: 'severity>=ERROR' });
  wait(90);
  expect(await alert()).toMatchObject(missing);
  wait(20);
  expect(await alert()).toMatchObject({ http: 200 });
});
