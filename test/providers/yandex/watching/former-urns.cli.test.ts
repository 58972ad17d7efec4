import { expect, test } from 'vitest';
import { FOLDER, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { stateText } from '../../../support/yandex-services/terraform.ts';

const [FEDERATION, CREDENTIAL] = ['oidc_federation', 'federated_credential'].map(
  (end) => `iam_workload_identity_${end}`,
);
const ISSUER = 'https://id.example.com';

test('the ignore entries of 0.12.0 still name a federation and its credential, and no others', async () => {
  const cloud = await openYcCloudInside();
  const made = async (line: string) => ((await cloud.yc('iam', ...line.split(' '))) as { id: string }).id;
  const service_account_id = await made('service-account create --name deploy');
  const federation_id = await made(
    `workload-identity oidc federation create --name stray --issuer ${ISSUER} --jwks-url ${ISSUER} --audiences shop`,
  );
  const stray = await made(
    `workload-identity federated-credential create --service-account-id ${service_account_id} --federation-id ${federation_id} --external-subject-id stray`,
  );
  const state = stateText({
    'yandex_iam_service_account.deploy': { id: service_account_id, folder_id: FOLDER, name: 'deploy' },
    [`yandex_${FEDERATION}.gone`]: {
      id: 'ajegone1',
      folder_id: FOLDER,
      name: 'gone',
      issuer: ISSUER,
      jwks_url: ISSUER,
    },
    [`yandex_${CREDENTIAL}.gone`]: {
      id: 'ajegone2',
      service_account_id,
      federation_id: 'ajegone1',
      external_subject_id: 'gone',
    },
  });
  cloud.writeText('a.tfstate', state);
  const exitCode = async (line: string, ...ids: readonly string[]) => {
    const ignore = [FEDERATION, CREDENTIAL].map((kind, at) => ({
      urn: `yandex:iam:${kind}:${FOLDER}/${ids[at]}`,
      reason: 'Known',
    }));
    cloud.writeText('infra.yaml', JSON.stringify({ ignore }));
    return (await cloud.run(`${line} --from-terraform a.tfstate --credential yc_profile`.split(' '))).code;
  };
  for (const [line, federation, credential] of [
    ['drift', 'ajegone1', 'ajegone2'],
    ['orphans --unmanaged', federation_id, stray],
  ] as const) {
    expect(await exitCode(line, federation, credential), line).toBe(0);
    expect(await exitCode(line, federation, 'ajeother'), line).toBe(2);
    expect(await exitCode(line, 'ajeother', credential), line).toBe(2);
  }
});
