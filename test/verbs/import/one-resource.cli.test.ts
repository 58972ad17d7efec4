import { expect, test } from 'vitest';
import { ACCOUNT, expectExit, ORG, SEED } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { signIn } from '../../support/scenes/personal-login.ts';
import { NET, openConverged } from '../../support/scenes/yandex.ts';

const SHOP = 'projects/acme-shop';
const TOPIC = `${SHOP}/topics/orders`;

test("import takes one of Google's resources", async () => {
  const services = ['pubsub.googleapis.com', 'secretmanager.googleapis.com'];
  const projects = [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, defaultApis: true, services }];
  const { cloud, run, writes } = await signIn({ seed: { ...SEED, projects }, quotaProject: 'acme-shop' });
  for (const name of [TOPIC, `${SHOP}/topics/old-orders`]) await cloud.outOfBand('PUT', `/v1/${name}`, {}, 'pubsub');
  await cloud.outOfBand(
    'POST',
    `/v1/${SHOP}/secrets?secretId=orders`,
    { replication: { automatic: {} } },
    'secretmanager',
  );
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-shop', { name: 'acme-logs' }, 'storage');
  cloud.clock.advance(600_000);
  const imported = (words: string) => run(`import ${words} --credential gcp_adc --stack shop`);

  for (const words of [
    TOPIC,
    `${SHOP}/secrets/orders`,
    `gs://acme-logs --from ${SHOP}`,
    `orders --kind pubsub.topics --from ${SHOP}`,
  ]) {
    const { code, stdout, stderr } = await imported(words);
    expect([code, stdout], stderr).toEqual([0, expect.not.stringContaining('Not searched')]);
    cloud.writeText('one.yaml', stdout);
    expect(JSON.parse((await run('plan one.yaml --format json')).stdout).steps).toMatchObject([{ change: 'none' }]);
  }
  for (const [words = '', error] of [
    [`${TOPIC}-2`, 'NOT_FOUND'],
    [`orders --kind pubsub.topics,secretmanager.secrets --from ${SHOP}`, 'names 2 resources'],
    ['gs://acme-logs', 'A scope is missing'],
    [`--kind bucket --from ${SHOP}`, '"storage.buckets"'],
    [`google_pubsub_topic.orders ${TOPIC}`, 'infra import <resource>'],
  ])
    expect((await imported(words)).stderr).toContain(error);
  expect(writes()).toEqual([]);
});

test("import takes one of Yandex's resources, with the steps that it needs", async () => {
  const cloud = await openConverged([NET]);
  for (const n of [1, 2])
    await cloud.yc(
      ...`vpc subnet create --name sub${n} --network-name net --zone ru-central1-a --range 10.${n}.0.0/24`.split(' '),
    );
  const { stdout } = await cloud.run(
    `import sub2 --no-short --provider yandex --folder ${FOLDER} --credential sandbox`.split(' '),
  );
  expect(stdout.match(/(?<=- step: ).*/g)).toEqual(['net', 'sub2']);
  cloud.writeText('one.yaml', stdout);
  expectExit(await cloud.run(['adopt', 'one.yaml']), 0);
});

test('the apply of one import prunes nothing of another', async () => {
  const projects = [{ projectId: 'acme-shop', parent: ORG, defaultApis: true, services: ['pubsub.googleapis.com'] }];
  const { cloud, run } = await signIn({ seed: { ...SEED, projects }, quotaProject: 'acme-shop' });
  const changesOf = async (line: string) => {
    const { digest, steps } = JSON.parse((await run(`${line} --format json`)).stdout);
    expect((await run(`${line.replace('plan', 'apply')} --confirm ${digest}`)).code).toBe(0);
    return steps.map(({ change }: { change: string }) => change);
  };
  for (const name of [TOPIC, `${SHOP}/topics/mails`]) {
    await cloud.outOfBand('PUT', `/v1/${name}`, {}, 'pubsub');
    cloud.writeText('one.yaml', (await run(`import ${name} --credential gcp_adc --stack shop`)).stdout);
    await changesOf('adopt one.yaml');
    expect(await changesOf('plan one.yaml')).toEqual(['none']);
  }
});
