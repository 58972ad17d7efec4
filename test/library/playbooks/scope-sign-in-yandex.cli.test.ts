import { expect, test } from 'vitest';
import { FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';

function profilesOf({ fake }: YcCloud): readonly string[] {
  const profiles = fake.commands().flatMap(({ argv }) => argv.filter((_, at) => argv[at - 1] === '--profile'));
  return [...new Set(profiles)];
}

test.each([
  ['the built-in one', '', '--credential yc_profile', 'default'],
  [
    'an entry of that name',
    'credentials: { yc_profile: { type: yc_profile, profile: sandbox } }',
    '--credential yc_profile',
    'sandbox',
  ],
  ["the stack's", 'stacks: { shop: { credential: yc_profile } }', '--stack shop', 'default'],
])('import takes its cloud from the credential: %s', async (_, config, flags, profile) => {
  const cloud = await openYcCloudInside();
  cloud.writeText('.config/infra/config.yaml', config);
  await cloud.yc('vpc', 'network', 'create', '--name', 'main');
  cloud.resetRequests();
  const { code, stdout } = await cloud.run(`import --folder ${FOLDER} ${flags}`.split(' '));
  expect([code, profilesOf(cloud)]).toEqual([0, [profile]]);
  expect(stdout).toContain('action: yandex.vpc.network.ensure');
});

test('doctor checks only the cloud of --credential', async () => {
  const cloud = await openYcCloudInside();
  const { code, stdout } = await cloud.run(`doctor --from ${FOLDER} --credential yc_profile --format json`.split(' '));
  const checks: { name: string; status: string }[] = JSON.parse(stdout).checks;
  expect(code).toBe(0);
  expect(checks).toContainEqual(expect.objectContaining({ name: 'yandex identity', status: 'ok' }));
  expect(checks.filter(({ name }) => name.startsWith('google'))).toEqual([]);
});
