import { expect, test } from 'vitest';
import { driftOfLog } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';

test('drift tells if a variable without a version has a former one, or if it cannot know', async () => {
  const secret: Steps = {
    secret: ['lockbox.secret', { name: 'app' }],
    ...only(EVERYTHING, 'account', 'reader', 'password'),
  };
  const cloud = await openServices(secret, FAST);
  const variable = { environment_variable: 'A', key: 'password', id: theOne(cloud, 'lockbox secret').id };
  const steps = edited(
    { ...secret, ...only(EVERYTHING, 'container') },
    { container: { environment: {}, lockbox_variables: [variable] } },
  );
  const driftJson = async () => (await driftOfLog(cloud, '--format', 'json')).stdout;
  declareServices(cloud, steps);
  await cloud.applied();
  expect(await driftJson()).not.toMatch(/ACTION_NEEDED|unread_versions/);
  declareServices(cloud, edited(steps, { password: { revision: 2 } }));
  await cloud.applied();
  expect(await driftJson()).toContain('A still has the version');
  cloud.fake.change(({ services }) => Object.assign(services, { 'lockbox secret': {} }));
  expect(await driftJson()).toContain('unread_versions');
});

test("a variable without a version takes its secret's current one at each deployment", async () => {
  const steps = {
    ...only(EVERYTHING, 'account', 'reader', 'password'),
    secret: ['lockbox.secret', { name: 'app' }],
  } as const;
  const cloud = await openServices(steps, FAST);
  const { id, parts } = theOne(cloud, 'lockbox secret');
  const app = (variable: object): Steps =>
    edited(only(EVERYTHING, 'container'), {
      container: { environment: {}, lockbox_variables: [{ environment_variable: 'A', key: 'password', ...variable }] },
    });
  declareServices(cloud, { ...steps, ...app({ id, version_id: 'latest' }) });
  await settled(cloud);
  expect(theOne(cloud, 'serverless container').parts['deployments']).toMatchObject([
    { secrets: [{ version_id: parts['versions']?.[0]?.['id'] }] },
  ]);
  declareServices(cloud, { ...steps, ...app({ id }) });
  expect(await changes(cloud)).toEqual({});

  declareServices(cloud, { ...steps, ...app({ id: '{{ steps.secret.resource.id }}' }) });
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stderr]).toEqual([3, expect.stringContaining('steps.password.resource.version_id')]);
});
