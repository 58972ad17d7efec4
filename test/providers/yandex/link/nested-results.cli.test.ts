// The plan checks the results that stand inside an object of an input.
import { expect, test } from 'vitest';
import { declareServices, EVERYTHING, only, openYcWithKnobs } from '../../../support/yandex-services/steps.ts';

const result = (step: string, key = 'id') => `{{ steps.${step}.resource.${key} }}`;
const VARIABLE = { environment_variable: 'KEY', id: result('secret'), version_id: result('key', 'version_id') };
const reading = (change: object) => ({ lockbox_variables: [{ ...VARIABLE, key: 'secret_access_key', ...change }] });

async function planOf(input: object) {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, {
    ...only(EVERYTHING, 'account', 'kms', 'secret', 'key', 'password'),
    spare: ['lockbox.secret', { name: 'spare' }],
    app: [
      'serverless.container',
      { name: 'app', image: 'cr.yandex/x/app:1', service_account_dependency: 'account', ...input },
    ],
  });
  const { code, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  return { code, said: stderr.replace(/\s+/g, ' ') };
}

test.each([
  ['needs the id of a secret, but account', 3, reading({ id: result('account') })],
  ['needs the id of a log group, but secret', 3, { log_options: { log_group_id: result('secret') } }],
  ['key adds its version to secret, not to spare', 3, reading({ id: result('spare') })],
  [`hint: version_id: "${result('key', 'version_id')}"`, 3, reading({ version_id: result('key') })],
  [
    `hint: version_id: "${result('password', 'version_id')}"`,
    3,
    reading({ version_id: result('password'), key: 'password' }),
  ],
  ['No step writes the entry "secret_key" into secret', 0, reading({ key: 'secret_key' })],
])('the plan says "%s"', async (says, code, input) => {
  expect(await planOf(input)).toEqual({ code, said: expect.stringContaining(says) });
});

test("a version also has the entries of the secret's other steps", async () => {
  expect(await planOf(reading({ key: 'password' }))).toEqual({ code: 0, said: expect.not.stringContaining('warning') });
});
