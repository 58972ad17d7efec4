import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { openEmptyShop, PROJECT } from '../../support/scenes/policies.ts';
import { beside } from '../../support/scenes/terraform-states.ts';

async function reportOf(line: string) {
  const { code, stdout } = await infraInside([...line.split(' '), '--format', 'json']);
  return { code, ...JSON.parse(stdout) };
}

test.each([
  ['inventory', 'A scope is missing'],
  ['inventory --provider yandex', 'A scope is missing'],
  ['inventory --from folders/1 --folder 2', 'two scopes'],
  ['inventory --provider yandex --from a --folder b', 'two scopes'],
])('%s is refused: %s', async (line, detail) => {
  expect(await reportOf(`${line} --emulator`)).toMatchObject({
    code: 3,
    diagnostics: [{ code: 'USAGE', detail: expect.stringContaining(detail) }],
  });
});

test.each(['--from folders/1 --folder 1', '--provider yandex --from a --folder a'])(
  '%s is one scope, which needs a credential',
  async (flags) => {
    expect((await reportOf(`inventory ${flags}`)).diagnostics).toMatchObject([{ code: 'AUTH_REQUIRED' }]);
  },
);

test('--unmanaged says so if the log owns nothing', async () => {
  const { code, stderr } = await beside(await openEmptyShop(), `import --from projects/${PROJECT} --unmanaged`);
  expect([code, stderr]).toEqual([0, expect.stringContaining('everything is unmanaged')]);
});
