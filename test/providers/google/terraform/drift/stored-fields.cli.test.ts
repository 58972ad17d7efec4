import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf } from '../../../../support/cloud/google.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import {
  ARCHIVE,
  bucket,
  DRIFT,
  editFirewall,
  FUNCTION,
  firewall,
  gapsOf,
  KEY,
  MARKS,
  openStoredShop,
  SERVICE,
  service,
} from '../../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf, stored } from '../../../../support/scenes/terraform-states.ts';
import { byHand, MACHINE, SHOP, setMetadata } from '../../../../support/scenes/watching.ts';

const LOGIN = `bob:ssh-rsa BBBB google-ssh {"expireOn":"${new Date().toISOString()}"}`;

const shop = rewinding(openStoredShop);

async function withState(...resources: object[]): Promise<Cloud> {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf(resources));
  return cloud;
}

describe('a field that the step does not declare', () => {
  test("the state's empty values are the baseline, and a harmless change counts only with --strict", async () => {
    const cloud = await withState(firewall(), bucket({ effective_labels: { seen: 'before' } }));
    await editFirewall(cloud, { description: 'by hand' });
    await byHand(cloud, 'ann', 'PATCH storage storage/v1/b/acme-files', { labels: { seen: 'before', cost: 'x' } });
    const { code, resources } = await reportBeside(cloud, DRIFT);
    expect(code).toBe(0);
    expect(resources).toMatchObject([
      { unmanaged_fields: [{ path: 'description' }] },
      { unmanaged_fields: [{ path: 'labels.cost' }] },
    ]);
    expect(await reportBeside(cloud, `${DRIFT} --strict`)).toMatchObject({ code: 2, summary: { modified: 2 } });
  });

  test.each([
    ['inherited', 0],
    ['enforced', 2],
  ])('a stored %s that the response lacks exits with %i', async (prevention, code) => {
    const cloud = await withState(bucket({ public_access_prevention: prevention }));
    const body = { name: 'acme-files', projectNumber: '4200', labels: { team: 'web' } };
    cloud.emulator.addFault({
      method: 'GET',
      path: '/storage/v1/b/acme-files',
      action: { kind: 'respond', status: 200, body },
    });
    expect((await reportBeside(cloud, DRIFT)).code).toBe(code);
  });

  test('a field that the state lacks is counted, and the sure fields beside an unconverted one are compared', async () => {
    const cloud = await withState(firewall({ description: undefined, of_the_future: 'x' }));
    await editFirewall(cloud, { description: 'by hand' });
    const quiet = await reportBeside(cloud, `${DRIFT} --strict`);
    expect(quiet.code).toBe(0);
    expect(gapsOf(quiet)).toMatchObject({ unsure_fields: 1, unconverted_fields: 1 });
    await editFirewall(cloud, { sourceRanges: ['10.1.0.0/16'] });
    expect((await reportBeside(cloud, DRIFT)).code).toBe(2);
  });

  test.each([
    ['is false in the state', { invoker_iam_disabled: false }],
    ['an older provider did not have', {}],
    ['stands beside an unconverted attribute', { invoker_iam_disabled: false, of_the_future: 'x' }],
    ['is missing beside an unconverted attribute', { of_the_future: 'x' }],
    ['an unconverted attribute of a similar name does not have', { invoker_check: 'on' }],
  ])('a dangerous field that %s is compared', async (_, values) => {
    const cloud = await withState(service(values));
    await byHand(cloud, 'ann', `PATCH run v2/${SERVICE}?updateMask=invokerIamDisabled`, { invokerIamDisabled: true });
    expect(await reportBeside(cloud, DRIFT)).toMatchObject({
      code: 2,
      resources: [{ unmanaged_fields: [{ path: 'invokerIamDisabled', danger: 'public-access' }] }],
    });
  });

  test('a dangerous value that the state has in an unconverted attribute is no change', async () => {
    const cloud = await withState(service({ invoker_check_skipped: true }));
    await byHand(cloud, 'ann', `PATCH run v2/${SERVICE}?updateMask=invokerIamDisabled`, { invokerIamDisabled: true });
    const { code, diagnostics } = await reportBeside(cloud, DRIFT);
    expect([code, codesOf(diagnostics)]).toEqual([0, []]);
  });

  test("a console login is no drift beside the state's SSH keys, and a lasting key is", async () => {
    const cloud = await withState(
      stored('compute_instance.vm', { id: MACHINE, metadata: { 'ssh-keys': KEY }, boot_disk: [{}] }),
    );
    await setMetadata(cloud, { 'ssh-keys': `${KEY}\n${LOGIN}` });
    expect((await reportBeside(cloud, `${DRIFT} --strict`)).code).toBe(0);
    await setMetadata(cloud, { 'ssh-keys': `${KEY}\nbob:ssh-rsa BBBB bob` });
    const { code, stdout } = await beside(cloud, DRIFT);
    expect([code, stdout]).toEqual([2, expect.stringMatching(/a\s+new SSH key/)]);
  });

  test.each([
    ['item', { key: 'ssh-keys', value: KEY }, [KEY]],
    ['', { metadata: { team: 'web', 'ssh-keys': KEY } }, [KEY]],
    ['', { metadata: { team: 'web' } }, []],
  ])("a project's SSH keys are compared in the same way: %s %j", async (form, values, keys) => {
    const type = ['compute_project_metadata', form].filter(Boolean).join('_');
    const cloud = await withState(stored(`${type}.all`, { project: 'acme-shop', ...values }));
    const driftWith = async (line: string) => {
      const items = [
        { key: 'team', value: 'web' },
        { key: 'ssh-keys', value: [...keys, line].join('\n') },
      ];
      const { commonInstanceMetadata } = Object(
        await cloud.outOfBand('GET', `/compute/v1/${SHOP}`, undefined, 'compute'),
      );
      await byHand(cloud, 'bob', `POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, {
        ...commonInstanceMetadata,
        items,
      });
      return reportBeside(cloud, `${DRIFT} --who`);
    };
    expect((await driftWith(LOGIN)).code).toBe(0);
    const { code, resources } = await driftWith('bob:ssh-rsa BBBB bob');
    expect(code).toBe(2);
    expect(resources[0]).toMatchObject({
      unmanaged_fields: [{ danger: 'public-access' }],
      changed_by: [{ who: 'bob@acme.example' }, {}],
    });
  });
});

describe('deploys', () => {
  const deploy = (cloud: Cloud, labels: object, more = {}) =>
    byHand(cloud, 'ann', `PATCH run v2/${SERVICE}`, {
      labels,
      template: { containers: [{ image: 'gcr.io/acme/web:2', ...more }] },
    });
  const NEW = { ...MARKS, 'commit-sha': 'bbb' };

  test('a new image with a new mark is shown, and counts only with --strict', async () => {
    const cloud = await withState(service());
    await deploy(cloud, NEW);
    const { code, stdout } = await beside(cloud, `${DRIFT} --grants`);
    expect(code).toBe(0);
    expect(stdout).toMatch(/Deployed by a pipeline.*web:1 → .*web:2.*GitHub Actions/s);
    expect(stdout).not.toContain('No drift');
    expect(gapsOf(await reportBeside(cloud, DRIFT))).toMatchObject({ deploys: 1 });
    expect(await reportBeside(cloud, `${DRIFT} --strict`)).toMatchObject({ code: 2, summary: { modified: 1 } });
  });

  test.each([
    ['the old mark', MARKS, {}],
    ['another change', NEW, { env: [{ name: 'DEBUG', value: '1' }] }],
  ])('a new image with %s is drift', async (_, labels, more) => {
    const cloud = await withState(service());
    await deploy(cloud, labels, more);
    expect((await reportBeside(cloud, DRIFT)).code).toBe(2);
  });

  test.each([
    [{}, 2],
    [{ 'managed-by': 'github-actions' }, 0],
  ])("a function's new code with the labels %j exits with %i", async (labels, code) => {
    const build_config = [{ runtime: 'nodejs22', entry_point: 'hook', source: [{ storage_source: [ARCHIVE] }] }];
    const cloud = await withState(stored('cloudfunctions2_function.hook', { id: FUNCTION, labels: {}, build_config }));
    expect((await reportBeside(cloud, `${DRIFT} --strict`)).code).toBe(0);
    const buildConfig = { source: { storageSource: { ...ARCHIVE, object: 'v2.zip' } } };
    await byHand(cloud, 'ann', `PATCH cloudfunctions v2/${FUNCTION}?updateMask=labels,buildConfig.source`, {
      labels,
      buildConfig,
    });
    const report = await reportBeside(cloud, DRIFT);
    expect(report.code).toBe(code);
    expect(JSON.stringify(report.resources[0].unmanaged_fields)).toContain('buildConfig.source.storageSource');
  });
});

describe("what Terraform's next read would store", () => {
  async function verdictOf(type: string, attributes: object, path: string, body: object) {
    const cloud = await withState(stored(`${type}.one`, { project: 'acme-shop', name: 'one', ...attributes }));
    cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 200, body } });
    return (await reportBeside(cloud, DRIFT)).resources[0].drift;
  }

  test.each([
    [{ retain_backups_on_delete: false, edition: 'ENTERPRISE' }, {}, 'in_sync'],
    [{ retain_backups_on_delete: true }, {}, 'modified'],
    [{ edition: 'ENTERPRISE_PLUS' }, {}, 'modified'],
    [{ disk_autoresize: false }, {}, 'modified'],
    [{ activation_policy: '' }, { activationPolicy: 'ALWAYS' }, 'in_sync'],
    [{ activation_policy: '' }, { activationPolicy: 'NEVER' }, 'modified'],
  ])('a database with %j in the state and %j in the cloud is %s', async (had, has, verdict) => {
    const attributes = { id: 'one', settings: [{ tier: 'db-g1-small', ...had }] };
    const body = { name: 'one', state: 'RUNNABLE', settings: { tier: 'db-g1-small', ...has } };
    expect(await verdictOf('sql_database_instance', attributes, `/v1/${SHOP}/instances/one`, body)).toBe(verdict);
  });

  test.each([
    ['10', 'in_sync'],
    ['20', 'modified'],
  ])("a template that has its disk's size of %s in one field is %s", async (diskSizeGb, verdict) => {
    const id = `${SHOP}/global/instanceTemplates/one`;
    const attributes = { id, disk: [{ boot: true, disk_size_gb: 10 }] };
    const body = { name: 'one', properties: { disks: [{ boot: true, initializeParams: { diskSizeGb } }] } };
    expect(await verdictOf('compute_instance_template', attributes, `/compute/v1/${id}`, body)).toBe(verdict);
  });
});
