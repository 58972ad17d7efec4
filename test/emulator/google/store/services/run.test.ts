import { expect, test } from 'vitest';
import { open, refused, STRICT } from '../support.ts';

test('Cloud Run fills a template in, and refuses a changed one under a used revision name', async () => {
  const { run } = await open(STRICT);
  const template = { revision: 'web-1', volumes: [{ name: 'cloudsql' }], containers: [{ image: 'a' }] };
  await run('POST services?serviceId=web', { template });
  expect((await run('GET services/web')).template.containers).toMatchObject([
    { ports: [{ containerPort: 8080 }], volumeMounts: [{ mountPath: '/cloudsql' }] },
  ]);
  expect(await run('PATCH services/web', { template: { ...template, timeout: '5s' } })).toEqual(
    refused('already exists'),
  );
});

test.each(['services', 'workerPools'])('a PATCH of Cloud Run %s without a mask removes what it lacks', async (kind) => {
  const { run } = await open(STRICT);
  const containers = [{ image: 'api:1' }];
  const template = { containers, vpcAccess: { connector: 'c' } };
  await run(`POST ${kind}?${kind.slice(0, -1)}Id=api`, { template, description: 'old' });
  await run(`PATCH ${kind}/api?updateMask=description`, { description: 'new' });
  const { uid, ...masked } = await run(`GET ${kind}/api`);
  expect(masked).toMatchObject({ template, description: 'new' });
  await run(`PATCH ${kind}/api`, { template: { containers } });
  const whole = await run(`GET ${kind}/api`);
  expect([whole.uid, whole.description, whole.template.vpcAccess]).toEqual([uid, undefined, undefined]);
});
