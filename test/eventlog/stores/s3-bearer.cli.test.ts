import { expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import { openYandexPull } from '../../support/ci/yandex-job.ts';
import { FOLDER, OTHER_FOLDER } from '../../support/cloud/yandex.ts';

/** The stand-in plays this host too. */
const OTHER = 'https://s3.example.com';

test("another endpoint gets the job's token only if the caller allows it", async () => {
  const { ci, cloud, yandex } = await openYandexPull();
  const env = { AWS_ENDPOINT_URL_S3: OTHER };
  expect(await ci('plan', env)).toMatchObject(ended(5, 'ENDPOINT_NOT_ALLOWED'));
  cloud.writeText('infra.yaml', `allow_endpoints: [${OTHER}]\n`);
  expect(await ci('plan', env)).toMatchObject(ended(3, 'allow_endpoints'));
  expect(new Set(yandex.requests)).toEqual(new Set(['auth.yandex.cloud']));
  cloud.writeText('infra.yaml', '{}\n');
  expect(await ci(`plan -- playbook.yaml --allow-endpoint ${OTHER}`, env)).toMatchObject({ code: 0 });
  expect(yandex.requests.at(-1)).toBe('s3.example.com Bearer');
});

test('a job that names keys signs with them', async () => {
  const { ci, yandex } = await openYandexPull();
  expect(await ci('plan', { ...yandex.personEnv, AWS_ENDPOINT_URL_S3: OTHER })).toMatchObject({ code: 0 });
  expect(new Set(yandex.requests)).toEqual(new Set(['auth.yandex.cloud', 's3.example.com AWS4-HMAC-SHA256']));
});

test('an applier that may only read the log changes nothing, and is told the role', async () => {
  const { ci, cloud, accounts } = await openYandexPull();
  await ci('plan');
  cloud.fake.change(({ grants }) => {
    grants[OTHER_FOLDER] = [{ role: 'storage.viewer', subject: `serviceAccount:${accounts.apply}` }];
  });
  expect(await ci('apply')).toMatchObject(ended(4, 'storage.uploader to write'));
  expect(cloud.writes).toEqual([]);
});

test("Terraform's states are read with the token, under the same rule", async () => {
  const { ci, cloud, forge, yandex } = await openYandexPull();
  const { id } = (await cloud.yc('vpc', 'network', 'create', '--name', 'renamed')) as { id: string };
  const network = {
    mode: 'managed',
    type: 'yandex_vpc_network',
    name: 'main',
    provider: 'provider["registry.terraform.io/yandex-cloud/yandex"]',
    instances: [{ attributes: { id, name: 'main', folder_id: FOLDER } }],
  };
  const state = { version: 4, serial: 1, lineage: 'one', resources: [network] };
  yandex.objects.set('acme-infra/states/prod.tfstate', Buffer.from(JSON.stringify(state)));
  const line = 'drift -- --from-terraform s3://acme-infra/states/ --credential yc_profile';
  expect(await ci(line, { INFRA_EVENTLOG: '' })).toMatchObject(ended(0, 'renamed'));
  expect(forge.issues).toHaveLength(1);
  expect(await ci(line, { INFRA_EVENTLOG: '', AWS_ENDPOINT_URL: OTHER })).toMatchObject(
    ended(5, 'ENDPOINT_NOT_ALLOWED'),
  );
  expect(new Set(yandex.requests)).toEqual(new Set(['auth.yandex.cloud', 'storage.yandexcloud.net Bearer']));
});
