import { expect, test } from 'vitest';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { inConsole, planned } from '../../../support/yandex-services/documented.ts';
import { EVENTS } from '../../../support/yandex-services/events.ts';
import {
  changes,
  declareServices,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { FAST } from '../support/services.ts';

test('logs that are turned off and on again, or lose their level, are as declared', { timeout: 60_000 }, async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  const steps = only(EVENTS, 'net', 'logs', 'function', 'container', 'api');
  const chosen = { log_group_id: '{{ steps.logs.resource.id }}', min_level: 'WARN' };
  for (const log_options of [chosen, { disabled: true }, {}, chosen, {}]) {
    declareServices(
      cloud,
      edited(steps, { function: { log_options }, container: { log_options }, api: { log_options } }),
    );
    await settled(cloud);
  }
});

test('log options that leave a step go back to their default', async () => {
  const steps = only(EVENTS, 'net', 'logs', 'account', 'function', 'container', 'api');
  const all = (log_options?: object) =>
    edited(steps, { function: { log_options }, container: { log_options }, api: { log_options } });
  const cloud = await openServices(all({ disabled: true }), FAST);
  declareServices(cloud, all());
  expect(await changes(cloud)).toMatchObject({ function: 'update', container: 'update', api: 'update' });
  await settled(cloud);
  expect(await planned(cloud, 'function')).toBe('none');
  const newest = () => theOne(cloud, 'serverless function').parts['deployments']?.at(-1) ?? {};
  expect(newest()['log_options']).toEqual({ folder_id: FOLDER });
});

test('a step that never had log options keeps the live ones when it deploys', async () => {
  const steps = edited(only(EVENTS, 'net', 'logs', 'account', 'function'), { function: { log_options: undefined } });
  const cloud = await openServices(steps, FAST);
  inConsole(cloud, 'serverless function', ({ parts }) =>
    Object.assign(parts['deployments']?.[0] ?? {}, { log_options: { min_level: 'ERROR' } }),
  );
  declareServices(cloud, edited(steps, { function: { memory_mib: 512 } }));
  await cloud.applied();
  expect(theOne(cloud, 'serverless function').parts['deployments']).toMatchObject([
    {},
    { log_options: { min_level: 'ERROR' } },
  ]);
});
