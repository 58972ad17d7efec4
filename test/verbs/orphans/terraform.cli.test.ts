import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { codesOf, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { gapOf, ids, ORPHANS, shopWithState, topic } from '../../support/scenes/shop-with-state.ts';
import { beside, reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, SHOP, STEPS } from '../../support/scenes/watching.ts';

const shop = rewinding(shopWithState);

test('the library gives the same document', async () => {
  const cloud = await shop();
  const { code: _, ...printed } = await reportBeside(cloud, ORPHANS);
  const host = fakeHost({ home: cloud.folder, env: cloud.env(), uid: process.getuid?.() ?? 0 });
  const infra = await openInstance(host, { cwd: cloud.folder });
  const options = { unmanaged: true, credential: 'reader', endpoint: cloud.emulator.url };
  expect(await infra.orphans({ ...options, fromTerraform: ['tf.json'] })).toEqual(printed);
  await expect(infra.orphans({ ...options, fromTerraform: [] })).rejects.toThrow('fromTerraform is empty');
});

test('with a playbook, its orphans are listed too, and the shared project is searched once', async () => {
  const cloud = await shop();
  cloud.write({ defaults: { stack: 'prod' }, steps: STEPS.slice(0, 1) });
  const report = await reportBeside(cloud, `${ORPHANS} playbook.yaml`);
  expect([ids(report), report.orphans.length, report.states]).toEqual([['read', 'stray'], 3, ['tf.json']]);
  expect(gapOf(report, 'unchecked_orphans')).toBeUndefined();
});

test.each(['', ' playbook.yaml'])('--grants%s lists only the grants that no state has', async (playbook) => {
  const cloud = await shop();
  const [role, members] = ['roles/pubsub.viewer', ['user:ann@acme.example', 'user:eve@elsewhere.example']];
  const policy = { bindings: [{ role, members }] };
  await byHand(cloud, 'bob', `POST pubsub v1/${SHOP}/topics/plain:setIamPolicy`, { policy });
  const grant = stored('pubsub_topic_iam_member.ann', { topic: `${SHOP}/topics/plain`, role, member: members[0] });
  cloud.writeText('grants.json', stateOf([grant]));
  const { grants } = await reportBeside(cloud, `${ORPHANS} --from-terraform grants.json --grants${playbook}`);
  expect(grants).toMatchObject([{ member: members[1] }]);
});

test('a search without a stack needs no event log', async () => {
  const cloud = await shop();
  cloud.writeText('none.jsonl', '');
  const report = await reportBeside(cloud, `orphans --unmanaged --from ${SHOP} --eventlog none.jsonl`);
  expect(gapOf(report, 'no_log')).toMatchObject({ failed: false });
});

test('a state without resources is fine, and is no all-clear unless --from names a place', async () => {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf([]));
  cloud.writeText('none.jsonl', '');
  const { stdout, code } = await beside(cloud, `${ORPHANS} --eventlog none.jsonl`);
  expect([code, stdout.replace(/\s+/g, ' ')]).toEqual([0, expect.stringContaining('Not checked: any place')]);
  expect(ids(await reportBeside(cloud, `${ORPHANS} --eventlog none.jsonl --from ${SHOP}`))).toContain('acme-files');
});

test('the flag needs --unmanaged, and a credential', async () => {
  const cloud = await shop();
  expect(codesOf((await reportBeside(cloud, 'orphans --from-terraform tf.json')).diagnostics)).toEqual(['USAGE']);
  const bare = await openCloudInside();
  bare.writeText('tf.json', stateOf([topic('plain')]));
  expect(codesOf((await bare.fail(ORPHANS.split(' '))).failure.diagnostics)).toEqual(['AUTH_REQUIRED']);
});

test('a state owns its log metric whose id has a slash', async () => {
  const cloud = await shop();
  for (const name of ['shop/errors', 'shop/visits'])
    await byHand(cloud, 'ann', `POST logging v2/${SHOP}/metrics`, { name, filter: 'severity>=ERROR' });
  const metric = stored('logging_metric.errors', { id: 'shop/errors', name: 'shop/errors', project: 'acme-shop' });
  cloud.writeText('metrics.json', stateOf([metric]));
  expect(ids(await reportBeside(cloud, `${ORPHANS} --from-terraform metrics.json`))).toEqual([
    'visits',
    'read',
    'stray',
  ]);
});

test.each(['', ' playbook.yaml'])(
  'the search%s passes over a project in which the pipeline works',
  async (playbook) => {
    const cloud = await shop();
    await byHand(cloud, 'ann', 'POST cloudresourcemanager v3/projects', { projectId: 'acme-piped', parent: ORG });
    cloud.writeText('infra.yaml', '{}');
    const listed = async () => ids(await reportBeside(cloud, `${ORPHANS} --from ${ORG}${playbook}`));
    expect(await listed()).toContain('acme-piped');
    cloud.writeText('pipeline-access.yaml', 'environments: { prod: { projects: [acme-piped] } }');
    expect(await listed()).not.toContain('acme-piped');
  },
);
