import { describe, expect, test } from 'vitest';
import { google } from '../../../support/cloud/playbooks.ts';
import { openProject } from '../../../support/cloud/resources.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { access, BROWSER, byHand, EVE, removals } from '../../../support/scenes/authority.ts';
import { findings } from '../../../support/scenes/grant-findings.ts';

const emptyProject = rewinding(() => openProject());

const DATASET = 'projects/acme-logs/datasets/sales';
const VIEW = { view: { projectId: 'partner-lab', datasetId: 'copies', tableId: 'all' } };

describe('the kept entries', () => {
  test("include a policy's audit configurations", async () => {
    const cloud = await emptyProject();
    const auditConfigs = [{ service: 'allServices', auditLogConfigs: [{ logType: 'DATA_READ' }] }];
    await cloud.outOfBand('POST', '/v3/projects/acme-logs:setIamPolicy', {
      policy: { auditConfigs },
      updateMask: 'auditConfigs',
    });
    await byHand(cloud, [[BROWSER, EVE]]);
    cloud.declare([access({}, 'policy')]);
    expect((await cloud.converge()).report['kept']).toMatchObject([{ reason: 'audit configurations', count: 1 }]);
    expect(cloud.policyOf('projects/acme-logs')).toMatchObject({ auditConfigs });
  });

  test('leave out a declared audit configuration, and count apart those that exempt somebody', async () => {
    const cloud = await emptyProject();
    const exempting = { service: 'allServices', auditLogConfigs: [{ logType: 'DATA_READ', exemptedMembers: [EVE] }] };
    const ours = { service: 'cloudkms.googleapis.com', auditLogConfigs: [{ logType: 'DATA_READ' }] };
    await cloud.outOfBand('POST', '/v3/projects/acme-logs:setIamPolicy', {
      policy: { auditConfigs: [exempting, ours] },
      updateMask: 'auditConfigs',
    });
    const audit = google('audit', 'iam.auditConfigs.ensure', { resource: 'projects/acme-logs', ...ours });
    cloud.declare([access({}, 'policy'), audit]);
    expect((await cloud.converge()).report['kept']).toMatchObject([
      { reason: 'audit configurations that exempt members', count: 1 },
    ]);
    expect((await cloud.run(['drift', 'playbook.yaml', '-v'])).stdout).toContain(`exempts ${EVE}`);
  });
});

describe('a dataset', () => {
  const dataset = (fields: object = {}, tool = {}) =>
    google('sales', 'bigquery.datasets.ensure', { name: DATASET, location: 'EU', ...fields }, tool);
  const onDataset = google('access', 'iam.bindings.ensure', {
    resource: `//bigquery.googleapis.com/${DATASET}`,
    authoritative: 'policy',
    members: {},
  });
  const DEFAULTS = [{ role: 'OWNER', specialGroup: 'projectOwners' }];
  const READS = { role: 'READER', userByEmail: 'eve@elsewhere.example' };

  async function withView() {
    const cloud = await emptyProject();
    cloud.declare([dataset()]);
    await cloud.converge();
    await cloud.outOfBand('PATCH', `/bigquery/v2/${DATASET}`, { access: [...DEFAULTS, READS, VIEW] }, 'bigquery');
    return cloud;
  }

  test('keeps its default members and authorised views', async () => {
    const cloud = await withView();
    cloud.declare([dataset(), onDataset]);
    await cloud.applied();
    expect(await cloud.outOfBand('GET', `/bigquery/v2/${DATASET}`, undefined, 'bigquery')).toMatchObject({
      access: [...DEFAULTS, VIEW],
    });
  });

  test('has a finding for each authorised view that nobody declared', async () => {
    const cloud = await withView();
    expect(await findings(cloud, '--grants')).toMatchObject({
      code: 2,
      grants: ['authorized view:partner-lab.copies.all', `roles/bigquery.dataViewer ${EVE}`],
    });
    cloud.declare([dataset({ access: [...DEFAULTS, READS, VIEW] })]);
    await cloud.converge();
    expect((await findings(cloud, '--grants')).grants).toEqual([]);
  });

  test('allows the entries of its own access, unless only the create sends them', async () => {
    const cloud = await withView();
    const fields = { access: [...DEFAULTS, READS, VIEW] };
    cloud.declare([dataset(fields), onDataset]);
    expect(removals(await cloud.plan())).toEqual([]);
    cloud.declare([dataset(fields, { create_only: ['access'] }), onDataset]);
    expect(removals(await cloud.plan())).toEqual([`roles/bigquery.dataViewer ${EVE}`]);
  });
});
