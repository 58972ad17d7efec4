import { expect, it } from 'vitest';
import { openProject, PROJECT } from '../../../support/cloud/resources.ts';

it('doctor fails if Google denies every read, and only warns if the scope answers', async () => {
  const cloud = await openProject();
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  cloud.deny('organizations:search');
  const line = `doctor --provider google --credential reader --endpoint ${cloud.emulator.url}`;
  const identity = (status: string) =>
    expect.arrayContaining([expect.objectContaining({ name: 'google identity', status })]);
  expect(await cloud.report(line)).toMatchObject({ code: 4, checks: identity('fail') });
  expect(await cloud.report(`${line} --from ${PROJECT}`)).toMatchObject({ code: 0, checks: identity('warn') });
});
