import { expect, test } from 'vitest';
import { FORGES, type ForgeKind } from '../support/ci/forge.ts';
import { openNights, readable } from '../support/ci/nights.ts';
import { rewinding } from '../support/cloud/shared-set-up.ts';
import { bucket, editFirewall, firewall } from '../support/scenes/terraform-shop.ts';
import { stateOf } from '../support/scenes/terraform-states.ts';
import { byHand, openShop, SHOP } from '../support/scenes/watching.ts';

const shop = rewinding(() => openShop());
const QUIET = { code: 0, told: [] };
const telling = (words: RegExp) => ({ code: 0, told: [expect.stringMatching(words)] });

async function openLocked(kind: ForgeKind) {
  const cloud = await shop();
  const store = (team: string) => cloud.writeText('tf/a.tfstate', stateOf([firewall(), bucket({ labels: { team } })]));
  store('web');
  cloud.writeText('tf/a.tflock', '{}');
  const label = (person: string, team: string) =>
    byHand(cloud, person, 'PATCH storage storage/v1/b/acme-files', { labels: { team } });
  return { cloud, store, label, ...(await openNights(kind, cloud)) };
}

test.each(FORGES)("on %s, Terraform's own write waits one night while its state is locked", async (kind) => {
  const { store, label, forge, night } = await openLocked(kind);
  await label('terraform', 'ops');
  expect(await night()).toEqual(QUIET);
  store('ops');
  expect([await night(), forge.issues, forge.labels?.size]).toEqual([QUIET, [], 0]);
  await label('terraform', 'data');
  expect([await night(), await night(), await night()]).toEqual([QUIET, telling(/→ data/), QUIET]);
});

test("a person's change does not wait, and a waiting finding closes no issue", async () => {
  const { cloud, store, label, forge, night } = await openLocked('github');
  await editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'] });
  await label('terraform', 'ops');
  const { told } = await night();
  expect(told).toEqual([expect.stringMatching(/10\.1\.0\.0.*1 finding waits/s)]);
  expect(told.join()).not.toContain('→ ops');
  store('ops');
  await editFirewall(cloud, { sourceRanges: ['10.0.0.0/8'] });
  await label('terraform', 'data');
  expect([await night(), forge.issues]).toMatchObject([QUIET, [{ isOpen: true }]]);
  store('data');
  expect([await night(), forge.issues]).toMatchObject([QUIET, [{ isOpen: false }]]);
  await label('terraform', 'last');
  expect([await night(), await night()]).toEqual([QUIET, telling(/→ last/)]);
});

test("a person's change is told although Terraform wrote last, and then lets Terraform's next one wait", async () => {
  const { label, night } = await openLocked('github');
  await label('ann', 'ops');
  await label('terraform', 'ops');
  expect(await night()).toEqual(telling(/→ ops.*by ann@/s));
  await label('terraform', 'data');
  expect([await night(), await night()]).toEqual([QUIET, telling(/→ data/)]);
});

test('a finding is told at once if the forge does not store that it waits', async () => {
  const { label, forge, night } = await openLocked('github');
  forge.labels = null;
  await label('terraform', 'ops');
  expect(await night()).toEqual(telling(/→ ops/));
  await label('terraform', 'web');
  await night();
  await label('terraform', 'data');
  forge.faults.push({ method: 'PATCH', status: 403 });
  expect(await night()).toEqual(telling(/→ data/));
});

test('an orphan that Terraform has created waits too', async () => {
  const { cloud, night } = await openLocked('github');
  await night('orphans');
  await byHand(cloud, 'terraform', `PUT pubsub v1/${SHOP}/topics/young`);
  expect([await night('orphans'), await night('orphans')]).toEqual([QUIET, telling(/topics\/young/)]);
});

test('a comment is a short list with each author and the next steps, and the issue keeps the authors', async () => {
  const { cloud, label, forge, night } = await openLocked('github');
  await editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'] });
  await night();
  await label('terraform', 'web');
  for (const person of ['ann', 'bob', 'bob']) await label(person, 'ops');
  expect((await night()).told.join()).toMatchInlineSnapshot(`
    "### New since the last check, beside 1 known finding

    #### Modified: state → live (1)

    - <code>google:storage:buckets:b/acme-files</code> <code>(google_storage_bucket.files in tf/a.tfstate)</code>
      - <code>labels.team: web → ops</code>
      - <code>by bob@acme.example in the console, just now</code>
      - <code>by ann@acme.example in the console, just now</code>
      - <code>by ci@acme.example with infra, just now</code>
      - The state is locked, so Terraform may be running.

    To undo it, in the folder of the configuration:

    <pre>terraform plan -target=google_storage_bucket.files</pre>

    <pre>terraform apply -target=google_storage_bucket.files</pre>

    If the plan is empty, set the field in the configuration before you apply.

    After the apply, plan again: it may have left a part of the change.

    To accept it, edit the configuration to match, then:

    <pre>terraform apply -refresh-only -target=google_storage_bucket.files</pre>

    To ignore a change, paste its entry into infra.yaml (hides later changes too):

    <pre>ignore:
      - { urn: 'google_storage_bucket.files', field: 'labels.team', reason: expected }</pre>
    "
  `);
  await night();
  expect(readable(forge.issues[0]?.body)).toMatch(/→ ops.*\n.*by bob@.*\n.*by ann@/);
});

test('a comment says that its commands may cover a harmless change that it leaves out', async () => {
  const { cloud, label, night } = await openLocked('github');
  await label('ann', 'ops');
  await night();
  await editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'], description: 'ticket 7' });
  const comment = (await night()).told.join();
  expect(comment).toContain('The commands below may also cover 1 other change of it');
  expect(comment).not.toContain('ticket 7');
});
