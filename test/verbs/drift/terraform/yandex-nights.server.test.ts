import { expect, test } from 'vitest';
import { FakeForge, FORGE_TOKEN } from '../../../support/ci/forge.ts';
import { readable } from '../../../support/ci/nights.ts';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { BUCKET } from '../../../support/scenes/team-project.ts';
import { startMinio } from '../../../support/servers/servers.ts';
import { plant } from '../../../support/yandex-services/others.ts';
import { writesOf } from '../../../support/yandex-services/steps.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';

const minio = await startMinio();
const STRAY = 'c9qstray000000000001';

async function openFolder(prefix: string) {
  const cloud = await openYcCloudInside();
  const { id } = (await cloud.yc('vpc', 'network', 'create', '--name', 'main')) as { id: string };
  const state = stateText({ 'yandex_vpc_network.main': { id, folder_id: FOLDER, name: 'main' } });
  await minio.upload(`${prefix}/terraform.tfstate`, state);
  return { cloud, id };
}

test('in a week of nights from a state at s3://, a change and a stray cluster notify once, with their authors', async () => {
  const { cloud, id } = await openFolder('week');
  const forge = await new FakeForge('github').start();
  const env = { ...minio.access, ...forge.variables({ name: 'schedule' }), GITHUB_TOKEN: FORGE_TOKEN };
  const posts = () => [...forge.issues, ...forge.issueComments];
  const signAs = (createdBy: string, resourceId: string, description: string) =>
    cloud.fake.change(({ operations }) => {
      const logged = Object.values(operations).find((one) => one.description === description);
      const usual = { metadata: {}, response: {}, pollsLeft: 0, missingReads: 0, createdAt: new Date().toISOString() };
      const operation = { ...usual, id: createdBy, resourceId, description, ...logged, createdBy };
      operations[operation.id] = operation;
    });
  const days: Readonly<Record<number, () => Promise<void> | void>> = {
    2: async () => {
      await cloud.yc('vpc', 'network', 'update', '--id', id, '--new-name', 'renamed');
      signAs('ajeann', id, 'Update network');
    },
    4: () => {
      plant(cloud, 'managed-redis cluster', { id: STRAY, name: 'stray-cache' });
      signAs('ajebob', STRAY, 'Create cluster');
    },
  };
  const told: string[][] = [];
  for (let day = 0; day < 7; day += 1) {
    await days[day]?.();
    cloud.resetRequests();
    const before = posts();
    for (const command of ['drift --', 'orphans -- --unmanaged'])
      await cloud.run(
        `ci ${command} --from-terraform s3://${BUCKET}/week --credential yc_profile --who`.split(' '),
        env,
      );
    told.push(posts().flatMap((post) => (before.includes(post) ? [] : readable(post.body))));
    expect(writesOf(cloud)).toEqual([]);
  }
  const about = (...words: readonly string[]) => [
    expect.toSatisfy((body: string) => words.every((word) => body.includes(word))),
  ];
  expect(told).toEqual([
    [],
    [],
    about('yandex_vpc_network.main', 'renamed', 'ajeann'),
    [],
    about('stray-cache', 'ajebob'),
    [],
    [],
  ]);
});

test("a state at s3:// shows its lock, and the store's refusal is an error", async () => {
  const { cloud } = await openFolder('locked');
  await minio.upload('locked/terraform.tfstate.tflock', '{}');
  await minio.upload('locked/moved.tfstate', '');
  const driftBeside = async (source: string, env = {}) => {
    const line = `drift --from-terraform s3://${source} --credential yc_profile --format json`;
    const { code, stdout } = await cloud.run(line.split(' '), { ...minio.access, ...env });
    return { code, ...JSON.parse(stdout) };
  };
  for (const path of ['locked', 'locked/terraform.tfstate'])
    expect(await driftBeside(`${BUCKET}/${path}`)).toMatchObject({
      code: 0,
      resources: [{ terraform: { locked: true } }],
    });
  expect(await driftBeside(`${BUCKET}/locked`, { AWS_SECRET_ACCESS_KEY: 'wrong' })).toMatchObject({
    code: 4,
    diagnostics: [{ code: 'STATES_DENIED' }],
  });
  expect(await driftBeside('no-such-bucket/prod')).toMatchObject({
    code: 6,
    diagnostics: [{ code: 'STATES_UNAVAILABLE' }],
  });
});
