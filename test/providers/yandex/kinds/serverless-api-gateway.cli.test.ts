import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { everythingIn } from '../../../support/cloud/yandex.ts';
import { EVENTS } from '../../../support/yandex-services/events.ts';
import {
  declareServices,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  specFor,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { GATEWAY, withGateway } from '../support/api-gateway.ts';
import { BY_HAND, blockedBy, byHand, runLine } from '../support/events.ts';
import { FAST, IN_FOLDER } from '../support/services.ts';

const withEvents = copying(() => openServices(EVENTS, { operationPolls: 0 }));

test("a plan refuses to remove a gateway's last variable, for which yc has no flag", async () => {
  const cloud = await withEvents();
  expect(await blockedBy(cloud, edited(EVENTS, { api: { variables: {} } }))).toContain('keep one variable');
});

test('a specification that somebody has edited is drift, and its secrets are shown nowhere', async () => {
  const cloud = await withEvents();
  const route = `{ get: { x-yc-apigateway-integration: { type: http, headers: { X-Api-Key: ${BY_HAND} } } } }`;
  cloud.writeText('spec.yaml', `openapi: 3.0.0\ninfo: { title: Shop, version: 1.0.0 }\npaths:\n  /theirs: ${route}\n`);
  await byHand(cloud, `serverless api-gateway update --name api --spec ${join(cloud.folder, 'spec.yaml')}`);
  cloud.writeText('spec.yaml', '');
  const drift = await runLine(cloud, 'drift playbook.yaml');
  expect(drift).toMatchObject({ code: 2, stdout: expect.stringContaining('/theirs') });
  const others = [
    await runLine(cloud, 'plan playbook.yaml --record recording.json'),
    await runLine(cloud, `import --no-short ${IN_FOLDER} --kind all`),
  ];
  await settled(cloud);
  expect(JSON.stringify([drift, others]) + everythingIn(cloud.folder)).not.toContain(BY_HAND);
});

test('a route that is named like a secret is no drift, and its change is sent', async () => {
  const cloud = await openYcWithKnobs();
  for (const functionId of ['d4e1', 'd4e2']) {
    declareServices(cloud, { api: ['serverless.api_gateway', { name: 'api', spec: specFor('/token', functionId) }] });
    await settled(cloud);
    expect(theOne(cloud, 'serverless api-gateway').parts['spec']).toEqual([specFor('/token', functionId)]);
  }
});

test('a gateway in its final failed state blocks its step', async () => {
  const cloud = await withEvents();
  cloud.fake.change(({ services }) => {
    for (const { row } of Object.values(services['serverless api-gateway'] ?? {})) row['status'] = 'ERROR';
  });
  expect(await blockedBy(cloud, EVENTS)).toContain('FAILED_STATE');
});

test('an update keeps the settings of a gateway, even if yc resets those without a flag', async () => {
  const settings = { variables: { STAGE: 'prod' }, network_dependency: 'net', log_options: { min_level: 'WARN' } };
  const steps: Steps = { net: ['vpc.network', { name: 'net' }], ...only(withGateway(settings), 'api') };
  const cloud = await openServices(edited(steps, { api: { execution_timeout_seconds: 60 } }), {
    ...FAST,
    services: { gatewayUpdateResets: true },
  });
  declareServices(cloud, edited(steps, { api: { spec: specFor('/new', 'd4eexample'), labels: { team: 'web' } } }));
  await settled(cloud, '--no-prune');
  expect(theOne(cloud, GATEWAY).row).toMatchObject({ execution_timeout: '60s' });
});
