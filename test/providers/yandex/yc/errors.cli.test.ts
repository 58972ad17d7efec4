import { expect, test } from 'vitest';
import { declareServices, openYcWithKnobs } from '../../../support/yandex-services/steps.ts';

test.each([
  ['ERROR: unknown command "lockbox" for "yc"', 'yc lockbox'],
  ["ERROR: Unknown command 'lockbox secret list'", 'yc lockbox secret list'],
])('a yc that says %s is called too old', async (stderr, command) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { it: ['lockbox.secret', { name: 'app' }] });
  cloud.fake.addFaults({ match: 'lockbox', action: { kind: 'exit', stderr } });
  const detail = expect.stringContaining(`has no command "${command}"`);
  expect((await cloud.plan()).plan.steps[0]).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'UNSUPPORTED', detail, hint: 'yc components update' }],
  });
});
