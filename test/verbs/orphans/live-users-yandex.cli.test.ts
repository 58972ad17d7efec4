import { expect, test } from 'vitest';
import { flat } from '../../support/cloud/responses.ts';
import { FOLDER, OTHER_FOLDER } from '../../support/cloud/yandex.ts';
import { usersIn } from '../../support/scenes/old-project.ts';
import { NET, openConverged, SUB } from '../../support/scenes/yandex.ts';
import { plant } from '../../support/yandex-services/others.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';
const FURTHER = /version list|folder list-access-bindings/;

async function openFolder() {
  const cloud = await openConverged([NET, SUB]);
  const yc = (line: string) => cloud.yc(...line.split(' ')).catch((error) => expect(String(error)).toContain('done'));
  const idOf = async (words: string) => ((await cloud.yc(...words.split(' '))) as { id: string }).id;
  const ids: Record<string, string> = {};
  for (const name of ['machine', 'runner', 'pipeline', 'target', 'reader', 'idle'])
    ids[name] = await idOf(`iam service-account create --name ${name}`);
  const group = await idOf('vpc security-group create --name web --network-name net');
  const secret = await idOf('lockbox secret create --name token');
  await yc(
    `compute instance create --name vm --zone ru-central1-a --network-interface subnet-name=sub,security-group-ids=${group} --service-account-id ${ids['machine']} --create-boot-disk image-id=fd8example0000000000`,
  );
  await yc('serverless function create --name hook');
  await yc(
    `serverless function version create --function-name hook --runtime nodejs22 --entrypoint index.run --package-bucket-name code --package-object-name a.zip --service-account-id ${ids['runner']} --environment SECRET=${secret}`,
  );
  await yc(
    `iam service-account add-access-binding --name target --role iam.serviceAccounts.tokenCreator --subject serviceAccount:${ids['pipeline']}`,
  );
  await yc(
    `serverless function add-access-binding --name hook --role functions.functionInvoker --subject serviceAccount:${ids['reader']}`,
  );
  const federation = await idOf(
    'iam workload-identity oidc federation create --name ci --issuer https://ci.example.com --jwks-url https://ci.example.com/jwks --audiences shop',
  );
  await yc(
    `iam workload-identity federated-credential create --service-account-id ${ids['pipeline']} --federation-id ${federation} --external-subject-id main`,
  );
  return cloud;
}

test("a function's version, a federated credential and a grant are users, which a known night keeps without a list", async () => {
  const cloud = await openFolder();
  const users = {
    machine: expect.any(String),
    web: expect.any(String),
    runner: expect.any(String),
    token: expect.any(String),
    pipeline: expect.stringMatching(/main$/),
    ci: expect.stringMatching(/main$/),
    target: expect.stringMatching(/^serviceAccount:/),
  };
  expect(usersIn(await cloud.report(`${ORPHANS} --out known.json`))).toEqual(users);
  const text = flat((await cloud.run(ORPHANS.split(' '))).stdout);
  expect(text).toMatch(/\(runner\) [^:]*used by serverless_function\/hook/);
  expect(text).toMatch(/\(token\) [^:]*used by serverless_function\/hook/);
  expect(text).toMatch(/\(reader\) [^:]*has 1 role/);
  expect(text).toContain('(idle)');
  expect(text).not.toMatch(/\(idle\) [^:]*(no dependents found|dependents not checked)/);
  expect(text).not.toMatch(/\(hook\) [^:]*no dependents found/);

  cloud.fake.addFaults({
    match: 'serverless function version list',
    action: { kind: 'fail', failure: 'permission_denied' },
  });
  const refused = await cloud.report(ORPHANS);
  expect(usersIn(refused)).toMatchObject({ runner: 'not checked', idle: 'not checked' });
  expect(refused.diagnostics).toMatchObject([{ code: 'ORPHAN_USERS_UNCHECKED' }]);

  const before = cloud.commands.length;
  expect(usersIn(await cloud.report(`${ORPHANS} --known known.json`))).toMatchObject(users);
  expect(cloud.commands.slice(before).filter((line) => FURTHER.test(line))).toEqual([]);
});

test("a container of another searched folder uses its image's registry and its account", async () => {
  const input = { name: 'api', image: 'cr.yandex/crpold/api:1' };
  const action = 'yandex.serverless.container.ensure';
  const tool = { kind: 'provider', action, input, settings: { folder_id: OTHER_FOLDER } };
  const cloud = await openConverged([NET, { step: 'api', tool }]);
  const yc = async (line: string) => (await cloud.yc(...line.split(' '))) as { id: string };
  const [runner, caller] = [
    await yc('iam service-account create --name runner'),
    await yc('iam service-account create --name caller'),
  ];
  const api = /--container-id\W+(\w+)/.exec(JSON.stringify(cloud.fake.commands()))?.[1];
  plant(cloud, 'container registry', { id: 'crp00000000000000001', name: 'images' });
  plant(cloud, 'container registry', { id: 'crp00000000000000002', name: 'spare' });
  await yc(
    `serverless container revision deploy --container-id ${api} --image cr.yandex/crp00000000000000001/api:1 --service-account-id ${runner.id}`,
  );
  expect(usersIn(await cloud.report(`${ORPHANS} --out known.json`))).toEqual({
    images: expect.stringContaining('api'),
    runner: expect.stringContaining('api'),
  });
  const before = cloud.commands.length;
  await cloud.report(`${ORPHANS} --known known.json`);
  expect(cloud.commands.slice(before).filter((line) => FURTHER.test(line))).toEqual([]);

  // A grant on the folder holds nothing, and is named.
  await yc(
    `resource-manager folder add-access-binding --id ${FOLDER} --role iam.serviceAccounts.user --subject serviceAccount:${runner.id}`,
  ).catch((error) => expect(String(error)).toContain('done'));
  expect(flat((await cloud.run(ORPHANS.split(' '))).stdout)).toMatch(
    new RegExp(`${caller.id} \\(caller\\) [^:]*usable by runner \\(inherited role\\)`),
  );

  cloud.fake.addFaults({
    match: 'serverless container revision list',
    action: { kind: 'fail', failure: 'permission_denied' },
  });
  expect(usersIn(await cloud.report(ORPHANS))).toMatchObject({ images: 'not checked', runner: 'not checked' });
});

test('an ignored resource of another searched folder is a user', async () => {
  const action = 'yandex.vpc.network.ensure';
  const tool = { kind: 'provider', action, input: { name: 'far' }, settings: { folder_id: OTHER_FOLDER } };
  const cloud = await openConverged([NET, { step: 'far', tool }]);
  const account = (await cloud.yc('iam', 'service-account', 'create', '--name', 'writer')) as { id: string };
  const id = 'cnptrail000000000001';
  const row = { id, folder_id: OTHER_FOLDER, name: 'trail', service_account_id: account.id };
  cloud.fake.change(({ services }) => {
    services['audit-trails trail'] = { [id]: { id, folderId: OTHER_FOLDER, row, parts: {} } };
  });
  const { unmanaged } = await cloud.report(ORPHANS);
  const { urn } = unmanaged.find(({ name }: { name: string }) => name === 'trail');
  cloud.writeText('infra.yaml', `ignore: [{ urn: "${urn}", reason: audits }]`);
  const report = await cloud.report(ORPHANS);
  expect([report.unmanaged.length, usersIn(report)]).toEqual([1, { writer: id }]);
});
