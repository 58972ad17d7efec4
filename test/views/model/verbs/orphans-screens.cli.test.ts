// The daily screens of `orphans`, at 80 columns. Whoever adds a sentence to one must change its snapshot.
import { expect, test } from 'vitest';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { sshKeyLine } from '../../../support/scenes/crowded-project.ts';
import { leaving, ORDERS } from '../../../support/scenes/old-project.ts';
import { byHand, openShop, SHOP, STEPS, setOwners } from '../../../support/scenes/watching.ts';
import { NET, openConverged } from '../../../support/scenes/yandex.ts';

const shop = rewinding(() => openShop([...STEPS.slice(0, 1), ORDERS]));

async function screen(cloud: AnyCloud, flags = ''): Promise<string> {
  const { stdout } = await cloud.run(`orphans playbook.yaml ${flags}`.trim().split(' '), { COLUMNS: '80' });
  return `\n${stdout}`
    .replace(/\d{4}-\d\d-\d\d/g, '2026-01-31')
    .replace(/127\.0\.0\.1:\d+/g, '127.0.0.1:8089')
    .replace(/(?<=folder0001\/\w{3})\w{17}/g, '0'.repeat(17));
}

test('a clean run', async () => {
  const cloud = await shop();
  expect(await screen(cloud)).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089
    No orphans.
    "
  `);
  expect(await screen(cloud, '--unmanaged')).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089
    No orphans: 2 managed. Not checked: some kinds.
    "
  `);
});

test('one orphan', async () => {
  const cloud = await shop();
  cloud.declare(STEPS.slice(0, 1));
  expect(await screen(cloud)).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089

    Orphaned: no longer in a playbook (1)
      orders: Pub/Sub topic "projects/acme-shop/topics/orders"
          managed since 2026-01-31

    1 orphaned.
    To delete it, apply this plan:
      infra plan playbook.yaml
    To keep it, and stop managing it:
      infra forget orders --endpoint http://127.0.0.1:8089
    "
  `);
});

test('one unmanaged disk, its clean-up, and the later runs', async () => {
  const cloud = await shop();
  const urn = await leaving(cloud).disk('old-data');
  expect(await screen(cloud, '--unmanaged --out known.json')).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089

    Unmanaged (1)
      google:compute:disks:projects/acme-shop/zones/us-east1-b/disks/old-data
          $340 a month (list price); 2000 GB pd-ssd; made 2026-01-31; no dependents
              found

    1 unmanaged, 2 managed. Not checked: some kinds.
    To manage it:
      infra import --unmanaged --from projects/acme-shop --provider google --stack \\
        prod
    To delete it, rerun orphans with: --plan-destroy clean-up.yaml --target URN
    To see only what changes, run once with --out known.json, and from then on with:
      --known known.json --out known.json
    "
  `);
  expect(await screen(cloud, `--unmanaged --plan-destroy clean-up.yaml --target ${urn}`)).toMatchInlineSnapshot(`
    "
    Clean-up on http://127.0.0.1:8089

    To be deleted (1)
      google:compute:disks:projects/acme-shop/zones/us-east1-b/disks/old-data
          $340 a month (list price); 2000 GB pd-ssd; made 2026-01-31; no dependents
              found

    1 to delete. Not checked: some kinds.
    Applications, other projects and changes by hand may use a resource unseen.
    To delete it, review the playbook that was written:
      infra plan clean-up.yaml
    "
  `);
  expect(await screen(cloud, '--unmanaged --known known.json')).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089
    Nothing new: 1 known finding. Not checked: some kinds.
    "
  `);
  await byHand(cloud, 'bob', `DELETE compute compute/v1/${SHOP}/zones/us-east1-b/disks/old-data`);
  expect(await screen(cloud, '--unmanaged --known known.json')).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089

    Known, and now gone (1)
      google:compute:disks:projects/acme-shop/zones/us-east1-b/disks/old-data

    Nothing new: 1 gone. Not checked: some kinds.
    "
  `);
});

test('a first report with dangers', async () => {
  const cloud = await openShop([ORDERS]);
  const { bucket, disk } = leaving(cloud);
  await setOwners(cloud, 'user:ann@acme.example', 'user:contractor@agency.example');
  await bucket('acme-site');
  const bindings = [{ role: 'roles/storage.objectViewer', members: ['allUsers', 'group:web@acme.example'] }];
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-site/iam', { bindings });
  const items = [{ key: 'ssh-keys', value: [1, 2, 3].map(sshKeyLine).join('\n') }];
  await byHand(cloud, 'bob', `POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, { items });
  for (const name of ['old-data', 'old-logs']) await disk(name);
  expect(await screen(cloud, '--unmanaged --out page.html')).toMatchInlineSnapshot(`
    "
    Orphans of stack prod on http://127.0.0.1:8089
    Look first at b/acme-site (public); user:ann@acme.example,
        user:contractor@agency.example (administrators).

    Unmanaged (5)
      google:storage:buckets:b/acme-site  is public
          billed by use; STANDARD, US; made 2026-01-31; granted to 2 members
      google:cloudresourcemanager:project:acme-shop  (projects/acme-shop)
          made 2026-01-31
      google:compute:projects.metadata:projects/acme-shop/metadata/ssh-keys
          3 lasting SSH keys
      google:compute:disks:projects/acme-shop/zones/us-east1-b/disks/old-data
          $340 a month; 2000 GB pd-ssd; made 2026-01-31; no dependents found
      google:compute:disks:projects/acme-shop/zones/us-east1-b/disks/old-logs
          $340 a month; 2000 GB pd-ssd; made 2026-01-31; no dependents found

    Public access (1):
      google:storage:buckets:b/acme-site: allUsers has
          roles/storage.objectViewer
    Roles granted (2):
      google:cloudresourcemanager:project:acme-shop: user:ann@acme.example has
          roles/owner; user:contractor@agency.example has roles/owner
    Access by SSH keys (3):
      google:compute:projects.metadata:projects/acme-shop/metadata/ssh-keys: SSH
          key SHA256:RXm/ruZ0eTzRXKwi1AQEDynB0VgHQ2ac9KPSFdf/YnA; SSH key
          SHA256:baqJQcVDEweKmw1OiZxGooCG2MGxYtwsQQzzOstxmiA; SSH key
          SHA256:gnDfULwoGkHCZ0cpikt5ZjeLoa9Yyo7dmFepI3UZQWc

    5 unmanaged (1 public, 2 administrators, 3 SSH keys), 1 managed, 1 left out
        (-v).
    Not checked: some kinds.
    List price: $680 a month.
    Not listed: 1 ordinary grant (-v).
    To manage them, but not their grants (drift --grants watches those):
      infra import --unmanaged --from projects/acme-shop --provider google --stack \\
        prod
    To delete one, rerun orphans with: --plan-destroy clean-up.yaml --target URN
    To see only what changes, run once with --out known.json, and from then on with:
      --known known.json --out known.json

    Look first at b/acme-site (public); user:ann@acme.example,
        user:contractor@agency.example (administrators).
    "
  `);
  const page = cloud.readText('page.html');
  expect(page).toMatch(
    /<\/h1>.*<p class="summary">Look first at b\/acme-site \(public\); .*\(administrators\)\.<\/p>.*List price.*<\/header>/s,
  );
  expect(page.match(/(?<=<h3><b>).*?(?=<\/h3>)/g)).toEqual([
    '1</b> Public access',
    '2</b> Roles granted',
    '3</b> Access by SSH keys',
  ]);
  expect(page).toMatch(/id="orphans".*acme-site.*project:acme-shop.*ssh-keys.*old-data/s);
});

test('an unmanaged disk and an account on Yandex Cloud', async () => {
  const cloud = await openConverged([NET]);
  await cloud.yc(...'compute disk create --name old-data --zone ru-central1-a --size 500'.split(' '));
  await cloud.yc(...'iam service-account create --name old-robot'.split(' '));
  expect(await screen(cloud, '--unmanaged')).toMatchInlineSnapshot(`
    "
    Orphans of stack gateway on the real cloud

    Unmanaged (2)
      yandex:compute:disk:b1gexamplefolder0001/fhm00000000000000000  (old-data)
          1,728 ₽ a month (list price); 500 GB network-hdd; made 2026-01-31; no
              dependents found
      yandex:iam:service_account:b1gexamplefolder0001/aje00000000000000000
          (old-robot)
          made 2026-01-31

    2 unmanaged, 1 managed, 5 left out (-v).
    Not checked: grants, secret versions, Yandex Cloud's kinds that infra does not
        know.
    To manage them:
      infra import --unmanaged --from b1gexamplefolder0001 --provider yandex \\
        --stack gateway
    To delete one, import it, apply a playbook with only its step, and run infra
        destroy --include-found on that playbook. First disable a data store or an
        account, or take its access away, and wait a week.
    To see only what changes, run once with --out known.json, and from then on with:
      --known known.json --out known.json
    "
  `);
});
