// Whole screens at 80 columns, so that a new sentence gets noticed.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../../support/program/cli-host.ts';
import { expectExit } from '../../../support/program/cli-process.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const TWO_STACKS = 'stack: dev\nplaybooks: [playbook.yaml]\nstacks: { dev: {}, prod: {} }\n';

const SHOP = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { project: "acme-{{ infra.stack }}", region: europe-west1, zone: europe-west1-b, reconcile: enforce, prune: true }
workflow:
  - step: project
    use: infra/project
    with: { project: "{{ infra.project }}", parent: organizations/42, billing_account: 0A1B2C-3D4E5F-6A7B8C, services: [compute, pubsub, secretmanager, servicenetworking, sqladmin, storage] }
  - { step: network, use: infra/network }
  - { step: db, use: infra/postgres }
  - { step: topic, action: google.pubsub.topics.ensure, input: { name: events, labels: { team: web } } }
  - { step: orders, action: google.pubsub.subscriptions.ensure, input: { name: orders, topic: events } }
  - { step: uploads, action: google.storage.buckets.ensure, input: { name: "uploads-{{ infra.stack }}", location: EU } }
  - { step: machine, action: google.compute.instances.ensure, input: { name: worker, machineType: e2-small, networkInterfaces: [{ subnetwork: main }], disks: [{ boot: true, autoDelete: true, initializeParams: { sourceImage: projects/debian-cloud/global/images/family/debian-12 } }] } }
outputs:
  topic: "{{ steps.topic.resource.name }}"
`;

const YANDEX = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { reconcile: enforce, auth: { type: yc_profile }, settings: { folder_id: b1gexamplefolder0001 }, identity: { project: app, owner: web } }
workflow:
  - { step: disk, action: yandex.compute.disk.ensure, protect: false, input: { zone_id: ru-central1-a, name: boot, size_gib: 20, image_family: ubuntu-2204-lts } }
  - { step: assets, action: yandex.storage.bucket.ensure, input: { name: acme-shop-assets } }
`;

/**
 * Applies the playbook in dev. The result shows a command's screen after an edit of that playbook. `<digest>` stands
 * for the last one shown.
 */
async function applied(playbook: string) {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'infra.yaml'), TWO_STACKS);
  let digest = '';
  const run = async (line: string, edit = (text: string) => text, code = 0) => {
    writeFileSync(join(cwd, 'playbook.yaml'), edit(playbook));
    const ended = await infraInside([...line.replace('<digest>', digest).split(' '), '--emulator'], {
      cwd,
      env: { COLUMNS: '80' },
    });
    expectExit(ended, code);
    digest = /^Digest: (\w+)$/m.exec(ended.stdout)?.[1] ?? digest;
    return ended.stdout;
  };
  await run(`apply --confirm ${JSON.parse(await run('plan --format json')).digest}`);
  return async (...given: Parameters<typeof run>) => (await run(...given)).replace(/\b[0-9a-f]{64}\b/g, '<digest>');
}

let shop: ReturnType<typeof applied> | undefined;
async function screen(line: string, edit?: (text: string) => string): Promise<string> {
  shop ??= applied(SHOP);
  return (await shop)(line, edit);
}

const relabel = (text: string) => text.replace('team: web', 'team: shop');
const without = (steps: string) => (text: string) => text.replace(new RegExp(`.*step: (${steps}),.*\\n`, 'g'), '');

test('a clean plan', async () => {
  expect(await screen('plan')).toMatchInlineSnapshot(`
    "Plan of stack dev on the emulator
    Nothing to do: 21 unchanged.
    "
  `);
});

test('one field', async () => {
  expect(await screen('plan', relabel)).toMatchInlineSnapshot(`
    "Plan of stack dev on the emulator

    ~ topic: change Pub/Sub topic "projects/acme-dev/topics/events"
        labels.team: web → shop

    Plan: 0 to create, 1 to change, 0 to delete; 20 unchanged.
    Digest: <digest>
    To apply exactly this:
      infra apply --emulator --confirm \\
        <digest>
    "
  `);
});

test('a replacement', async () => {
  expect(await screen('plan', (text) => text.replace('debian-12', 'debian-13'))).toMatchInlineSnapshot(`
    "Plan of stack dev on the emulator

    ! machine: requires replacement: Compute Engine instance (playbook.yaml:13:5)
        "projects/acme-dev/zones/europe-west1-b/instances/worker"
        disks[0].initializeParams.sourceImage:
            projects/debian-cloud/global/images/family/debian-12
          → projects/debian-cloud/global/images/family/debian-13
        error[UNSUPPORTED]: This field can't be changed in place.

    Plan: 0 to create, 0 to change, 0 to delete; 1 blocked, 20 unchanged.
    Digest: <digest>
    hint: Keep the live value. The resource is protected. To replace it, add
    replace: true and protect: false to the step machine for one apply; you lose the
    data on its disks with autoDelete. replace: true reaches stack prod too. To keep
    it protected there, write this in the step machine of playbook.yaml:
      protect: "{{ false if infra.stack == 'dev' else omit }}"
      replace: true
    "
  `);
});

test('a protected resource without its step', async () => {
  expect(await screen('plan', without('uploads'))).toMatchInlineSnapshot(`
    "Plan of stack dev on the emulator

    - uploads: held (protected), would delete Cloud Storage bucket "b/uploads-dev"
        warning[NOT_PRUNED]: The undeclared resource is not deleted

    Plan: 0 to create, 0 to change, 0 to delete; 1 held, 20 unchanged.
    Digest: <digest>
    If you did not mean to remove its step, put it back.
    To keep it unmanaged, run infra forget with its URN.
    To delete it, add this to playbook.yaml:
    unprotect:
      # Deletes the Cloud Storage bucket, if it is empty.
      - google:storage:buckets:b/uploads-dev
    "
  `);
});

test('a held destroy', async () => {
  expect(await screen('destroy')).toMatchInlineSnapshot(`
    "Destroy stack dev on the emulator

    Held, because they are protected (6):
      db/databases[app]  holds data           Cloud SQL database app
      db/instance        deletion protection  Cloud SQL instance main
      db/secret          holds data           Secret Manager secret main-db-password
      machine            holds data           Compute Engine instance worker
      project/project    by default           project acme-dev
          15 more resources stay with it: orders, db/user, db/password, topic,
          network (4 steps), project (7 steps)
      uploads            holds data           Cloud Storage bucket uploads-dev
    db/databases[app], db/secret can't go before db/instance, project/project, so
        plan again after the edits below.

    Plan: 0 to create, 0 to change, 0 to delete; 21 held.
    Digest: <digest>
    For a throwaway stack, merge stacks: { dev: { ephemeral: true } } into
    infra.yaml. The resources that it creates from then on are not protected by
    default.
    To delete db/instance, project/project, make each edit below (for all the steps
    of its module), and apply that first; you lose their contents and their data. To
    leave stack prod unchanged, write this under with in the step db of
    playbook.yaml:
      deletion_protection: "{{ false if infra.stack == 'dev' else omit }}"
    And this in the steps db, project of playbook.yaml:
      protect: "{{ false if infra.stack == 'dev' else omit }}"
    To delete machine, uploads, add this to playbook.yaml after that apply:
    unprotect:
      # Deletes the Compute Engine instance, and the data on its disks with
      # autoDelete.
      - google:compute:instances:projects/acme-dev/zones/europe-west1-b/instances/worker
      # Deletes the Cloud Storage bucket, if it is empty.
      - google:storage:buckets:b/uploads-dev
    "
  `);
});

test('a destroy that deletes some resources does not repeat its table of held ones', async () => {
  const run = await applied(SHOP.replace(/ {2}- step: project\n.*\n.*\n/, ''));
  const text = await run('destroy');
  expect(text).toContain("db/databases[app], db/secret can't go before db/instance, so");
  expect(text.match(/^Held.*/gm)).toEqual(['Held, because they are protected (5):']);
  const listed = await run('plan', (playbook) => `${playbook}unprotect: ["google:storage:buckets:b/uploads-dev"]`);
  expect(listed).toMatch(/Remove the entry from unprotect, unless you are about to destroy/);
});

test("a page's headline counts the deletes, and its card names each", async () => {
  const disks = [...'abcde'].map(
    (name) =>
      `  - { step: ${name}, action: google.compute.disks.ensure, protect: false, input: { name: ${name}, sizeGb: 10 } }\n`,
  );
  const run = await applied(SHOP.replace(/(?<=workflow:\n).*/s, disks.join('')));
  expect(await run('destroy --format html')).toMatch(
    /<h1>[^<]*5 to delete \(5 lose data\)\.<\/h1>.*id="data-loss".*?(<li>.*?disks\/\w.*?<\/li>){5}<\/ul>/s,
  );
});

test("a store's replacement is named once it is asked for, after the way that keeps its data", async () => {
  const moved = (text: string) => text.replace('location: EU', 'location: US');
  expect(await screen('plan', moved)).not.toContain('protect:');
  const text = await screen('plan --replace uploads', moved);
  expect(text.replace(/\s+/g, ' ')).toMatch(/another name.* To replace it, .*add protect: false .*; you lose /);
  const [line] = /protect: ".*/.exec(text) ?? [];
  const released = (playbook: string) => moved(playbook).replace('step: uploads,', `$& ${line},`);
  expect(await screen('plan --replace uploads', released)).toContain('1 to replace');
});

test('a mistyped name is undone in its template, which prod reads too', async () => {
  const text = await screen('plan', (playbook) => playbook.replace('"uploads-', '"upload-'));
  expect(text.replace(/\s+/g, ' ')).toMatch(/former name uploads-dev again.*undo your edit where you made it/);
});

test('the apply of a held prune has its remedy once', async () => {
  const run = await applied(SHOP);
  const edit = (text: string) => relabel(without('uploads')(text));
  await run('plan', edit);
  const report = await run('apply --confirm <digest>', edit, 2);
  expect(report.match(/put \w+ back|unprotect/g)).toEqual(['put them back', 'unprotect']);
  expect(report).toMatchInlineSnapshot(`
    "Apply of stack dev on the emulator
      ~ topic    changed  Pub/Sub topic "projects/acme-dev/topics/events"
      - uploads  held (protected)  Cloud Storage bucket "b/uploads-dev"
          warning[NOT_PRUNED]: The undeclared resource is not deleted

    Result: 1 changed, 19 unchanged, 1 held.
    If you did not mean to remove the steps of protected resources, put them back.
    To keep one unmanaged, run infra forget with its URN.
    To delete uploads, add this to playbook.yaml:
    unprotect:
      # Deletes the Cloud Storage bucket, if it is empty.
      - google:storage:buckets:b/uploads-dev
    "
  `);
});

test('a confirmed destroy has the remedy of a held resource once', async () => {
  const run = await applied(YANDEX);
  await run('destroy');
  const report = await run('destroy --confirm <digest>', undefined, 2);
  expect(report.match(/unprotect/g)).toHaveLength(1);
  expect(report).toMatchInlineSnapshot(`
    "Destroy stack dev on the emulator
      - disk    deleted  Compute Cloud disk "boot"
      - assets  held (protected)  Object Storage bucket "acme-shop-assets"

    Result: 1 deleted, 1 held.
    As planned: data lost (1).
    To delete assets, add this to playbook.yaml:
    unprotect:
      # Deletes the Object Storage bucket, if it is empty.
      - yandex:storage:storage_bucket:b1gexamplefolder0001/app/dev/assets
    "
  `);
});

test('a comment', async () => {
  expect(await screen('plan --format markdown', without('orders'))).toMatchInlineSnapshot(`
    "### Plan of stack dev on the emulator: 1 to delete (1 loses data)

    Plan: 0 to create, 0 to change, 1 to delete (1 loses data); 20 unchanged.

    #### ⚠️ Data lost (1)
    - <code>orders</code>: delete Pub/Sub subscription "projects/acme-dev/subscriptions/orders". Deleting it also deletes the messages that it has not delivered.

    #### Steps

    <pre lang="diff">
    - orders: delete Pub/Sub subscription "projects/acme-dev/subscriptions/orders" (playbook.yaml)
        topic: projects/acme-dev/topics/events
        warning[CONTENTS_GO]: Its contents are deleted too
    </pre>

    Digest: <digest>

    To apply exactly this:

    <pre>infra apply --emulator --confirm <digest></pre>
    "
  `);
});

test('a destroy on Yandex Cloud', async () => {
  const text = await (await applied(YANDEX))('destroy');
  expect(text.replace(/\b(fhm|fd8)\w{17}/g, '<id>')).toMatchInlineSnapshot(`
    "Destroy stack dev on the emulator

    - assets: held (protected), would delete Object Storage bucket
        "acme-shop-assets"

    - disk: delete Compute Cloud disk "boot"
        zone_id: ru-central1-a
        image_id: <id>
        size_gib: 20
        type: network-hdd
        list price: -69 ₽ a month
        live: id <id>, state READY

    Data lost (1):
      disk: delete Compute Cloud disk "boot"

    Plan: 0 to create, 0 to change, 1 to delete (1 loses data); 1 held.
    List price: -69 ₽ a month.
    Digest: <digest>
    For a throwaway stack, merge stacks: { dev: { ephemeral: true } } into
    infra.yaml. The resources that it creates from then on are not protected by
    default.
    To delete assets, add this to playbook.yaml:
    unprotect:
      # Deletes the Object Storage bucket, if it is empty.
      - yandex:storage:storage_bucket:b1gexamplefolder0001/app/dev/assets
    To destroy exactly this:
      infra destroy --stack dev --emulator --confirm \\
        <digest>
    "
  `);
});

test('the last screen of a long plan, and the first card of its page, name the lost data', async () => {
  const grants = Array.from(
    { length: 9 },
    (_, at) =>
      `  - { step: grant${at}, action: google.cloudresourcemanager.projects.iam.ensure_binding, input: { role: roles/pubsub.viewer, member: "user:u${at}@acme.example" } }\n`,
  );
  const edit = (text: string) => without('orders')(text).replace('outputs:', `${grants.join('')}outputs:`);
  const last = (await screen('plan', edit)).trimEnd().split('\n').slice(-24).join('\n');
  expect(last).not.toContain('Data lost (1):');
  expect(last).toContain('1 to delete (1 loses data)');
  expect(last).toContain('\nData lost: orders.\n');
  expect(await screen('plan --format html', edit)).toMatch(
    /<div class="card"><div class="danger remove" id="data-loss">.*?subscriptions\/orders/s,
  );
  expect(await screen('plan', without('orders'))).not.toContain('Data lost: ');
});

test('the title names a playbook only if the command line does', async () => {
  expect(await screen('plan playbook.yaml --stack dev')).toMatch(
    /^Plan of stack dev \(playbook.yaml\) on the emulator\n/,
  );
});

test('an output is shown only if it changes, or with -v', async () => {
  expect(await screen('adopt')).not.toContain('Outputs');
  expect(await screen('plan -v')).toContain('Outputs (1)');
  const extended = await screen('plan', (text) => `${text}  team: web\n`);
  expect(extended).toContain('Outputs (1)\n  team  web\n');
});

test('a playbook that prunes by default is not advised --prune', async () => {
  const text = await screen('plan --no-prune', without('orders'));
  expect(text).toContain('Run a plan to delete them.');
  expect(text).not.toContain('--prune');
});

test.each(['try', '"2027"'])(
  'the line that a held destroy offers makes the stack %s a throwaway one',
  async (stack) => {
    const cwd = temporaryFolder();
    const run = async (line: string) => (await infraInside([...line.split(' '), '--emulator'], { cwd })).stdout;
    const destroyAfterApply = async (bucket: string) => {
      writeFileSync(
        join(cwd, 'p.yaml'),
        `apiVersion: infra/v1
metadata: { name: shop }
defaults: { project: acme-shop, reconcile: enforce, stack: ${stack} }
workflow: [{ step: ${bucket}, action: google.storage.buckets.ensure, input: { name: acme-${bucket}, location: EU } }]
`,
      );
      await run(`apply p.yaml --confirm ${JSON.parse(await run('plan p.yaml --format json')).digest}`);
      return run('destroy p.yaml');
    };
    const [line = 'none'] = /stacks: \{.*\}/.exec(await destroyAfterApply('first')) ?? [];
    writeFileSync(join(cwd, 'infra.yaml'), line);
    expect(await destroyAfterApply('second')).toContain('- second: delete');
  },
);
