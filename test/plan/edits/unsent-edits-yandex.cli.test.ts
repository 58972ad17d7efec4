import { expect, test } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { declareServices, EVERYTHING, edited, only, openServices } from '../../support/yandex-services/steps.ts';

test('a setting that leaves a cluster, and stays live, is named', async () => {
  const cluster = (postgresql_config: object) =>
    edited(only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'), { pg: { postgresql_config } });
  const cloud = await openServices(cluster({ work_mem: 1024, max_connections: 200 }));
  declareServices(cloud, cluster({ work_mem: 1024 }));
  const detail = expect.stringContaining('max_connections');
  expect(stepAt((await cloud.plan()).plan, 'pg').diagnostics).toMatchObject([{ code: 'EDIT_OPEN', detail }]);
  const { plan } = await cloud.plan('--no-prune');
  expect(stepAt(plan, 'pg').diagnostics).toMatchObject([{ code: 'EDIT_NOT_SENT', detail }]);
});
