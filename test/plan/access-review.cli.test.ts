import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG } from '../support/cloud/google.ts';
import { confirmed, driftDocument, owned } from '../support/cloud/ownership.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../support/cloud/resources.ts';
import { rewinding } from '../support/cloud/shared-set-up.ts';
import { applyAccess, blocks, blocksOf, browser, CUSTOM, ORG_ADMIN } from '../support/scenes/access-review.ts';
import { ANN, access, BO, BROWSER, byHand, live, OWNER, one, removal } from '../support/scenes/authority.ts';

const emptyProject = rewinding(() => openProject());

const ROBOT = 'serviceAccount:robot-1@acme-logs.iam.gserviceaccount.com';

const account = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-logs', account_id: 'robot-1' });

describe('the last administrator', () => {
  test('stays if a delete step and a prune would each remove one of two', async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [[OWNER, BO]]);
    await applyAccess(cloud, [one('ann', OWNER, ANN)]);
    expect(await blocksOf(cloud, [removal(OWNER, BO)])).toEqual(['SELF_LOCKOUT', 'SELF_LOCKOUT']);
    expect(await blocksOf(cloud, [removal(OWNER, BO)], '--no-prune')).toEqual([]);
  });

  test('goes by a delete step after the same plan has added another, and stays if that fails', async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [[OWNER, BO]]);
    await cloud.outOfBand('POST', '/_emulator/knobs', { missingMembers: [ANN] });
    cloud.declare([removal(OWNER, BO), one('ann', OWNER, ANN)]);
    expect((await cloud.converge()).code).toBe(6);
    expect(live(cloud)).toEqual([`${OWNER} ${BO}`]);
    await cloud.outOfBand('POST', '/_emulator/knobs', { missingMembers: [] });
    await cloud.applied();
    expect(live(cloud)).toEqual([`${OWNER} ${ANN}`]);
  });

  test('stays under exec', async () => {
    const cloud = await emptyProject();
    await byHand(cloud, [[OWNER, BO]]);
    const input = { project_id: 'acme-logs', role: OWNER, member: BO };
    cloud.declare([google('out', 'cloudresourcemanager.projects.iam.remove_binding', input, { dry_run: true })]);
    expect((await cloud.exec()).stdout).toContain('SELF_LOCKOUT');
  });

  test('keeps its account from a prune, a replacement and a destroy, although no log has the grant', async () => {
    const cloud = await emptyProject();
    await applyAccess(cloud, [account, browser]);
    await byHand(cloud, [[ORG_ADMIN, ROBOT]], ORG);
    expect(await blocksOf(cloud, [browser], '--prune')).toEqual(['SELF_LOCKOUT']);
    expect(await blocksOf(cloud, [account, browser], '--replace', 'robot')).toEqual(['SELF_LOCKOUT']);
    expect(blocks((await confirmed(cloud, 'destroy', 'playbook.yaml')).planned.document)).toEqual(['SELF_LOCKOUT']);
    expect(live(cloud, ORG)).toEqual([`${ORG_ADMIN} ${ROBOT}`]);
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml', '--allow-self-lockout')).done, 0);
    expect(live(cloud, ORG)).toEqual([expect.stringContaining(`deleted:${ROBOT}?uid=`)]);
  });

  test('loses its account once the same plan has given the role to somebody else', async () => {
    const cloud = await emptyProject();
    await applyAccess(cloud, [account]);
    await byHand(cloud, [[OWNER, ROBOT]]);
    await applyAccess(cloud, [one('ann', OWNER, ANN)], '--prune');
    expect(live(cloud)).toEqual([expect.stringContaining('deleted:'), `${OWNER} ${ANN}`]);
  });
});

describe('a dataset', () => {
  const name = 'projects/acme-logs/datasets/costs';
  const resource = `//bigquery.googleapis.com/${name}`;
  const DATA_OWNER = 'roles/bigquery.dataOwner';
  const ann = { role: 'OWNER', userByEmail: 'ann@acme.example' };
  const bo = { role: 'READER', userByEmail: 'bo@acme.example' };
  const dataset = (entries: readonly object[]) =>
    google('costs', 'bigquery.datasets.ensure', { name, access: entries });
  const only = (members: object) =>
    google('only', 'iam.bindings.ensure', { resource, authoritative: 'policy', members });
  const entriesOf = (cloud: Cloud) => JSON.stringify(cloud.state.resources[`//bigquery/${name}`]?.['access']);

  async function withEntries(entries: readonly object[]) {
    const cloud = await emptyProject();
    await cloud.outOfBand('POST', '/_emulator/knobs', { strictWorkloads: true });
    const body = { datasetReference: { datasetId: 'costs' }, access: entries };
    await cloud.outOfBand('POST', `/bigquery/v2/${PROJECT}/datasets`, body, 'bigquery');
    return cloud;
  }

  test('keeps an owner, whatever the flags say', async () => {
    const cloud = await withEntries([ann]);
    const out = google('out', 'iam.bindings.delete', { resource, role: DATA_OWNER, member: ANN });
    for (const step of [only({}), out, dataset([bo])])
      expect(await blocksOf(cloud, [step], '--allow-self-lockout')).toEqual(['LAST_OWNER']);
    await applyAccess(cloud, [out, google('bo', 'iam.bindings.ensure', { resource, role: DATA_OWNER, member: BO })]);
    expect(entriesOf(cloud)).not.toContain('ann@');
  });

  test.each(['destroy', 'prune'])('takes the grant of its only owner along in a %s', async (way) => {
    const cloud = await emptyProject();
    const costs = google('costs', 'bigquery.datasets.ensure', { name, access: [bo] }, { protect: false });
    await applyAccess(cloud, [
      costs,
      google('ann', 'iam.bindings.ensure', { resource, role: DATA_OWNER, member: ANN }),
    ]);
    if (way === 'prune') await applyAccess(cloud, [browser], '--prune');
    else expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
    expect(entriesOf(cloud)).toBeUndefined();
    expect(JSON.stringify((await owned(cloud)).document)).not.toContain('costs');
  });

  test("keeps Google's export accounts, and another account of Google's blocks an authoritative step", async () => {
    const system = (id: string) => ({ role: 'OWNER', userByEmail: `${id}@system.gserviceaccount.com` });
    const cloud = await withEntries([ann, system('billing-export-bigquery')]);
    await applyAccess(cloud, [only({ [DATA_OWNER]: [BO] })]);
    expect(entriesOf(cloud)).toContain('billing-export-bigquery@');
    await applyAccess(cloud, [dataset([ann, bo])]);
    expect(entriesOf(cloud)).toContain('billing-export-bigquery@');
    await byHand(cloud, [[BROWSER, 'serviceAccount:new-export@system.gserviceaccount.com']]);
    expect(await blocksOf(cloud, [access({ [BROWSER]: [ANN] })])).toEqual(['UNKNOWN_AGENT']);
  });

  test('loses its last condition with the policy version that BigQuery asks for', async () => {
    const cloud = await withEntries([ann, { ...bo, condition: { title: 'days', expression: 'true' } }]);
    await applyAccess(cloud, [dataset([ann])]);
    expect(entriesOf(cloud)).not.toContain('bo@');
  });

  test('has tables whose policies are read and written in version 1, unless they show conditions', async () => {
    const cloud = await withEntries([ann]);
    await cloud.outOfBand('POST', `/bigquery/v2/${name}/tables`, { tableReference: { tableId: 'days' } }, 'bigquery');
    const reader = (member: string, condition?: object) =>
      google('reader', 'iam.bindings.ensure', {
        resource: `${resource}/tables/days`,
        role: BROWSER,
        member,
        condition,
      });
    await applyAccess(cloud, [reader(ANN)]);
    expect(JSON.stringify(cloud.emulator.requests.map(({ body }) => body))).not.toMatch(/ersion\\?":3/);
    await applyAccess(cloud, [reader(BO, { title: 'days', expression: 'true' })]);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });
});

test('a role that does not exist is named in the plan and in drift', async () => {
  const cloud = await emptyProject();
  cloud.declare([access({ 'roles/Editor': [], 'roles/storage.admn': [], [CUSTOM]: [], 'roles/run.admin': [] })]);
  const warnings = (await cloud.plan()).plan.steps.flatMap(({ diagnostics }) => diagnostics);
  expect(codesOf(warnings)).toEqual(['COVERS_NOTHING', 'COVERS_NOTHING', 'COVERS_NOTHING']);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('Write roles/editor');
  await cloud.applied();
  expect(JSON.stringify((await driftDocument(cloud, 'playbook.yaml')).document)).toContain('COVERS_NOTHING');
});
