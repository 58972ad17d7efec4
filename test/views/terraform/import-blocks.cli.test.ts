import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { ORPHANS, shopWithState, topic } from '../../support/scenes/shop-with-state.ts';
import { beside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, SHOP } from '../../support/scenes/watching.ts';

const shop = rewinding(shopWithState);
const BLOCKS = `${ORPHANS} --format terraform`;
const addressesIn = (text: string) => text.match(/(?<=^ {2}to = ).*/gm) ?? [];

test('a .tf file has the blocks, and stdout the usual report', async () => {
  const cloud = await shop();
  const { code, stdout } = await beside(cloud, `${ORPHANS} --out imports.tf`);
  const written = readFileSync(join(cloud.folder, 'imports.tf'), 'utf8');
  expect([code, stdout]).toEqual([2, expect.stringContaining('2 unmanaged, ')]);
  expect(written).toContain(`import {\n  to = google_pubsub_topic.stray_fadc4524\n  id = "${SHOP}/topics/stray"\n}\n`);
  expect(await beside(cloud, BLOCKS)).toMatchObject({ code: 2, stdout: written });
  const asJson = await beside(cloud, `${ORPHANS} --out again.tf --format json`);
  expect([JSON.parse(asJson.stdout).command, readFileSync(join(cloud.folder, 'again.tf'), 'utf8')]).toEqual([
    'orphans',
    written,
  ]);
});

test('addresses are valid and distinct, and stay when namesakes appear', async () => {
  const cloud = await shop();
  const before = addressesIn((await beside(cloud, BLOCKS)).stdout);
  for (const id of ['Stray', 'stray.']) await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/${id}`);
  await byHand(cloud, 'ann', 'POST storage storage/v1/b?project=acme-shop', { name: '2030-files' });
  const after = addressesIn((await beside(cloud, BLOCKS)).stdout);
  expect([before.length, new Set(after).size]).toEqual([2, 5]);
  expect(after).toEqual(expect.arrayContaining(before));
  for (const address of after) expect(address).toMatch(/^google_\w+\.[a-z_]\w*$/);
});

test('the blocks begin with a warning only if Terraform may own them', async () => {
  const cloud = await shop();
  expect((await beside(cloud, BLOCKS)).stdout).toMatch(/^# Warning: Terraform may own .*google_future_widget/);
  cloud.writeText('tf.json', stateOf([topic('plain')]));
  expect((await beside(cloud, BLOCKS)).stdout).not.toContain('Warning');
  cloud.writeText('old.tfstate', stateOf([topic('stray')]));
  const { stdout } = await beside(cloud, `${BLOCKS} --from-terraform old.tfstate --exclude old.tfstate`);
  expect(stdout).toMatch(/^# Warning: Terraform may own .*old\.tfstate/);
});

test("a resource whose name has a state's secret becomes a comment", async () => {
  const cloud = await shop();
  const marks = { sensitive_attributes: [[{ type: 'get_attr', value: 'password' }]] };
  const user = stored('sql_user.app', { id: 'app//db', project: 'acme-shop', password: 'hunter2-hunter2' }, marks);
  cloud.writeText('tf.json', stateOf([user]));
  await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/hunter2-hunter2`);
  const { stdout } = await beside(cloud, BLOCKS);
  expect(stdout).toContain(`# No sure type and id: ${SHOP}/topics/`);
  expect(stdout).not.toContain('hunter2');
});

test("the file says that a dataset's tables have no block", async () => {
  const cloud = await shop();
  const datasets = `POST bigquery bigquery/v2/${SHOP}/datasets`;
  await byHand(cloud, 'ann', datasets, { datasetReference: { datasetId: 'sales' } });
  await byHand(cloud, 'ann', `${datasets}/sales/tables`, { tableReference: { tableId: 'orders' } });
  const { stdout } = await beside(cloud, BLOCKS);
  expect(stdout).toContain('to = google_bigquery_dataset.sales_');
  expect(stdout).toContain('# Left out, without a block: tables of datasets (1).');
});

test('a failure is written as comments', async () => {
  const { code, stdout } = await beside(await shop(), `${BLOCKS} --from-terraform missing.tfstate`);
  expect([code, stdout]).toEqual([3, expect.stringContaining('missing.tfstate')]);
  expect(stdout).toMatch(/^(#.*\n)+$/);
});

test.each([
  ['orphans --format terraform', 'add --unmanaged'],
  ['orphans --out report.tf', 'add --unmanaged'],
  ['drift --format terraform', 'infra orphans has terraform'],
])('%s is refused', async (line, hint) => {
  expect(await beside(await shop(), line)).toMatchObject({ code: 3, stderr: expect.stringContaining(hint) });
});
