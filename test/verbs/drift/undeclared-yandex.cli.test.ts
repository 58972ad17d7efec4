import { expect, test } from 'vitest';
import { EVERYTHING, edited, only, openServices } from '../../support/yandex-services/steps.ts';
import { adopted } from '../support/yandex-adoption.ts';

test('drift watches the settings of a cluster beside the declared ones', async () => {
  const steps = edited(only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'), {
    pg: { postgresql_config: { work_mem: 1024 } },
  });
  const cloud = await openServices(steps, { operationPolls: 0 });
  await cloud.yc(...'managed-postgresql cluster update-config --name pg --set max_connections=9'.split(' '));
  const { resources } = JSON.parse((await cloud.run('drift playbook.yaml --format json'.split(' '))).stdout);
  expect(resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields)).toMatchObject([
    { path: 'postgresql_config.max_connections' },
  ]);
});

test('drift goes on comparing a variable that an adoption could not accept', async () => {
  const image = 'cr.yandex/x/app:1';
  const cloud = await openServices({
    web: ['serverless.container', { name: 'web', image, environment: { LEVEL: 'info' } }],
  });
  const [{ id }] = Object(await cloud.yc('serverless', 'container', 'list'));
  const deploy = (level: string) =>
    cloud.yc(
      ...`serverless container revision deploy --container-id ${id} --image ${image} --environment LEVEL=${level}`.split(
        ' ',
      ),
    );
  await deploy('debug');
  await adopted(cloud);
  await deploy('trace');
  const report = await cloud.json('drift', 'playbook.yaml');
  expect(report.resources).toMatchObject([{ drift: 'modified', desired: { environment: { LEVEL: 'info' } } }]);
  expect(report.diagnostics).toEqual([]);
});
