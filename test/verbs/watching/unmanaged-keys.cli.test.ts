import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { cleanUp } from '../../support/scenes/old-project.ts';
import { changing, PROJECT } from '../../support/scenes/project-defaults.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';
import { ensure, openConverged } from '../../support/scenes/yandex.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { theOne } from '../../support/yandex-services/steps.ts';
import { stateText } from '../../support/yandex-services/terraform.ts';

const ORPHANS = 'orphans playbook.yaml --unmanaged';
const APP = 'shop-app@acme-shop.iam.gserviceaccount.com';
const ACCOUNT = google('app', 'iam.serviceAccounts.ensure', { project: 'acme-shop', name: 'shop-app' });

test('an HMAC key is a finding unless a state has it, and a clean-up deletes it by name', async () => {
  const cloud = await openShop([PROJECT, ACCOUNT]);
  await changing(cloud).hmacKey(APP);
  const { unmanaged } = await cloud.report(`${ORPHANS} --who`);
  expect(unmanaged).toMatchObject([
    { kind: 'storage.hmacKeys', summary: `of ${APP}`, changed_by: [{ who: 'bob@acme.example' }] },
  ]);
  const [{ name, urn }] = unmanaged;

  const key = { id: name, project: 'acme-shop', access_id: name.replace(/.*\//, ''), service_account_email: APP };
  cloud.writeText('tf.json', stateOf([stored('storage_hmac_key.app', { ...key, secret: 'only-in-the-state' })]));
  const besideState = await reportBeside(cloud, 'orphans --unmanaged --from-terraform tf.json');
  expect(besideState.unmanaged).toEqual([]);
  expect(JSON.stringify(besideState.not_checked)).not.toContain('unidentified');
  expect(await reportBeside(cloud, `import --unmanaged --from ${SHOP}`)).toMatchObject({ steps: 1 });

  cloud.deny('hmacKeys');
  expect((await cloud.report(ORPHANS)).not_searched).toContain('storage.hmacKeys');
  cloud.emulator.clearFaults();
  expect((await cleanUp(cloud, [urn])).reasons).toBe('');
  await cloud.confirm('apply clean-up.yaml');
  expect(await cloud.report(ORPHANS)).toMatchObject({ code: 0, unmanaged: [] });
});

test("a step's own HMAC key hides no further key of its account", async () => {
  const cloud = await openShop([
    PROJECT,
    ACCOUNT,
    google('key', 'storage.hmacKeys.ensure', { parent: SHOP, serviceAccountEmail: APP }),
    google('vault', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/hmac`, replication: { automatic: {} } }),
    google('stored', 'secretmanager.secrets.versions.ensure', {
      parent: `${SHOP}/secrets/hmac`,
      data: '{{ steps.key.resource.secret }}',
    }),
  ]);
  expect(await cloud.report(ORPHANS)).toMatchObject({ code: 0, unmanaged: [] });
  await changing(cloud).hmacKey(APP);
  expect(await cloud.report(ORPHANS)).toMatchObject({ unmanaged: [{ kind: 'storage.hmacKeys' }] });
});

test.each(['array', 'object'] as const)(
  'an API key of Yandex is a finding, if its list is an %s',
  async (partLists) => {
    const cloud = await openConverged([ensure('app', 'iam.service_account', { name: 'app' })]);
    cloud.fake.setKnobs({ services: { partLists } });
    const account = theOne(cloud, 'iam service-account').id;
    expect(await cloud.report(ORPHANS)).toMatchObject({ code: 0, unmanaged: [] });
    expect(cloud.commands.filter((words) => /^iam (api-key|service-account) list$/.test(words))).toHaveLength(2);

    const id = 'ajekey00000000000001';
    const created_at = '2026-03-01T10:00:00Z';
    plant(cloud, 'iam api-key', { id, service_account_id: account, created_at, masked_secret: '****Zq9_Kx' });
    const found = await cloud.report(ORPHANS);
    expect(found.unmanaged).toMatchObject([
      { urn: `yandex:iam:iam_service_account_api_key:${FOLDER}/${id}`, summary: `of the service account ${account}` },
    ]);
    expect(JSON.stringify(found)).not.toContain('Zq9_Kx');
    expect((await cloud.run(ORPHANS.split(' '))).stdout).not.toContain('To delete');

    cloud.writeText('tf.json', stateText({ 'yandex_iam_service_account_api_key.app': { id } }));
    expect(await cloud.report(`${ORPHANS} --from-terraform tf.json`)).toMatchObject({ unmanaged: [] });

    cloud.fake.addFaults({ match: 'iam api-key list', action: { kind: 'fail', failure: 'permission_denied' } });
    expect((await cloud.report(ORPHANS)).not_searched).toContain('API keys (PERMISSION_DENIED)');
  },
);
