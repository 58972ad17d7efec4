import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openInstance } from '../../../../src/library/instance.ts';
import { type Cloud, codesOf, expectExit, ORG_ID, openCloudInside } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { fakeHost, runInfra } from '../../../support/program/cli-host.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import {
  ANN,
  BOB,
  bucket,
  DRIFT,
  editFirewall,
  firewall,
  gapsOf,
  grant,
  KEY,
  membersOf,
  openStoredShop,
  SERVICE,
  sensitive,
  service,
  setPolicy,
  topic,
} from '../../../support/scenes/terraform-shop.ts';
import { beside, reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';
import { byHand, FIREWALL, MACHINE, openShop, SHOP } from '../../../support/scenes/watching.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const shop = rewinding(openStoredShop);

async function withState(...resources: object[]): Promise<Cloud> {
  const cloud = await shop();
  cloud.writeText('tf.json', stateOf(resources));
  return cloud;
}

test.each(['landing-zone', 'web-service'])(
  'the %s that the real Terraform made is quiet, and only read',
  async (name) => {
    const stateFile = join(temporaryFolder(), 'world.json');
    writeFileSync(stateFile, fixture(`${name}/world.json`));
    const cloud = await openCloudInside({ stateFile });
    cloud.writeText('tf.json', String(fixture(`${name}/terraform.tfstate`)));
    const report = await reportBeside(cloud, `${DRIFT} --strict`);
    expect(report.resources.filter(({ drift }: { drift: string }) => drift !== 'in_sync')).toEqual([]);
    expect(report).toMatchObject({ code: 0, stack: null, states: ['tf.json'] });
    expect(report.summary.in_sync).toBeGreaterThan(30);
    expect(gapsOf(report)).not.toHaveProperty('unconverted_resources');
    expect(cloud.writes).toEqual([]);
    expect(readdirSync(cloud.folder).sort()).toEqual(['.config', 'tf.json']);
  },
);

describe('fields', () => {
  test("a finding has its state, its address, its danger and Terraform's commands", async () => {
    const cloud = await withState(firewall(), bucket(), topic('gone'));
    await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
    const { stdout, code } = await beside(cloud, DRIFT);
    expect(code).toBe(2);
    expect(stdout.replace(cloud.emulator.url, 'URL')).toMatchInlineSnapshot(`
      "Drift from Terraform's state tf.json on URL

      Modified dangerously: state → live (1)
        google:compute:firewalls:projects/acme-shop/global/firewalls/ssh  (google_compute_firewall.ssh in tf.json)
            sourceRanges: ["10.0.0.0/8"] → ["0.0.0.0/0"]

      Missing: in the state, but gone (1)
        google:pubsub:topics:projects/acme-shop/topics/gone  (google_pubsub_topic.gone in tf.json)

      Public access (1):
        google:compute:firewalls:projects/acme-shop/global/firewalls/ssh: sourceRanges

      Drift: 1 modified (1 public access), 1 missing, 1 in sync. Not checked: IAM (--grants), 1 unsure field.
      To undo it, in the folder of the configuration:
        terraform plan -target=google_compute_firewall.ssh -target=google_pubsub_topic.gone
        terraform apply -target=google_compute_firewall.ssh -target=google_pubsub_topic.gone
      If the plan is empty, set the field in the configuration before you apply.
      After the apply, plan again: it may have left a part of the change.
      To accept it, edit the configuration to match, then:
        terraform apply -refresh-only -target=google_compute_firewall.ssh -target=google_pubsub_topic.gone
      To ignore a change, paste its entry into infra.yaml (hides later changes too):
      ignore:
        - { urn: 'google_pubsub_topic.gone', reason: expected }
      "
    `);
    const { resources } = await reportBeside(cloud, `${DRIFT} --target google_compute_firewall.ssh`);
    expect(resources).toMatchObject([{ drift: 'modified', fields: ['sourceRanges'] }]);
    expect(resources[0].terraform).toEqual({ state: 'tf.json', address: 'google_compute_firewall.ssh' });
  });

  test.each(['markdown', 'html', 'junit', 'sarif', 'github', 'ndjson'])('%s has the address', async (format) => {
    const ended = await beside(await withState(topic('gone')), `${DRIFT} --format ${format}`);
    expectExit(ended, 2);
    expect(ended.stdout.replaceAll('\\', '')).toContain('google_pubsub_topic.gone');
  });

  test('the unconverted attributes of a resource that --target leaves out are not counted', async () => {
    const cloud = await withState(firewall({ of_the_future: 'x' }), bucket());
    const countWith = async (target: string) =>
      gapsOf(await reportBeside(cloud, `${DRIFT} --target ${target}`))['unconverted_fields'];
    expect(await countWith('google_storage_bucket.files')).toBeUndefined();
    expect(await countWith('google_compute_firewall.ssh')).toBe(1);
  });

  test('ranges are compared although the import would leave their firewall out', async () => {
    const cloud = await withState(firewall({ allow: [{ protocol: 'tcp', of_the_future: 'x' }] }));
    await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
    expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 2, resources: [{ fields: ['sourceRanges'] }] });
  });

  test('a sensitive range is compared, and never shown', async () => {
    const cloud = await withState(firewall({}, sensitive('source_ranges')));
    expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 0, summary: { in_sync: 1 } });
    await editFirewall(cloud, { sourceRanges: ['10.0.0.0/8', '0.0.0.0/0'], description: 'was 10.0.0.0/8' });
    for (const format of ['json', 'html']) {
      const ended = await beside(cloud, `${DRIFT} -v --format ${format}`);
      expectExit(ended, 2);
      expect(ended.stdout).toContain('0.0.0.0/0');
      expect(ended.stdout + ended.stderr).not.toContain('10.0.0.0/8');
    }
  });

  test.each([
    ['allow', { allowed: [{ IPProtocol: 'tcp', ports: ['7319', '80'] }] }],
    ['allow', { sourceRanges: ['0.0.0.0/0'] }],
    ['target_tags', { targetTags: ['zq7', 'web'] }],
  ])('a sensitive %s is compared, and not shown after %j', async (name, edit) => {
    const values = { allow: [{ protocol: 'tcp', ports: ['7319'] }], target_tags: ['zq7'] };
    const cloud = await withState(firewall(values, sensitive(name)));
    await editFirewall(cloud, { allowed: [{ IPProtocol: 'tcp', ports: ['7319'] }], targetTags: ['zq7'] });
    const quiet = await reportBeside(cloud, `${DRIFT} --strict`);
    expect([quiet.code, gapsOf(quiet)['unconverted_fields']]).toEqual([0, undefined]);
    await editFirewall(cloud, edit);
    for (const format of ['human', 'json', 'html', 'sarif']) {
      const ended = await beside(cloud, `${DRIFT} -v --format ${format}`);
      expectExit(ended, 2);
      const shown = ended.stdout + ended.stderr + JSON.stringify(quiet);
      expect(shown).toContain(Object.keys(edit)[0]);
      expect(shown).not.toMatch(name === 'allow' ? /(?<![\w.])7319\b/ : /zq7/);
    }
  });

  test('a dangerous switch is compared although it is sensitive', async () => {
    const cloud = await withState(service({ invoker_iam_disabled: false }, sensitive('invoker_iam_disabled')));
    await byHand(cloud, 'ann', `PATCH run v2/${SERVICE}?updateMask=invokerIamDisabled`, { invokerIamDisabled: true });
    expect((await reportBeside(cloud, DRIFT)).code).toBe(2);
  });

  test("a project's SSH key that no state knows of stands under Not checked", async () => {
    const cloud = await withState(
      stored('compute_instance.vm', { id: MACHINE, metadata: { 'ssh-keys': KEY }, boot_disk: [{}] }),
    );
    const { commonInstanceMetadata } = Object(
      await cloud.outOfBand('GET', `/compute/v1/${SHOP}`, undefined, 'compute'),
    );
    await byHand(cloud, 'bob', `POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, {
      ...commonInstanceMetadata,
      items: [{ key: 'ssh-keys', value: 'bob:ssh-rsa BBBB bob' }],
    });
    const { stdout } = await beside(cloud, `${DRIFT} --grants`);
    expect(stdout).toMatch(/Not checked.*1\s+item\s+of\s+project\s+metadata/s);
  });

  test('resources with one title are told apart by the names that Google gave', async () => {
    const cloud = await shop();
    const channel = async (label: string) => {
      const body = { displayName: 'on call', type: 'email' };
      const { name } = Object(await cloud.outOfBand('POST', `/v3/${SHOP}/notificationChannels`, body, 'monitoring'));
      return {
        name,
        block: stored(`monitoring_notification_channel.${label}`, {
          id: name,
          name,
          project: 'acme-shop',
          display_name: 'on call',
        }),
      };
    };
    const [a, b] = [await channel('a'), await channel('b')];
    cloud.writeText('tf.json', stateOf([a.block, b.block]));
    expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 0, summary: { in_sync: 2 } });
    await byHand(cloud, 'ann', `PATCH monitoring v3/${b.name}?updateMask=displayName`, { displayName: 'old' });
    expect((await reportBeside(cloud, DRIFT)).summary).toMatchObject({ in_sync: 1, modified: 1 });
  });

  test("a secret's version is missing once it is disabled, although a newer one works", async () => {
    const name = `${SHOP}/secrets/key/versions/1`;
    const cloud = await withState(
      stored('secret_manager_secret_version.v', { id: name, name, secret: `${SHOP}/secrets/key` }),
    );
    for (const data of ['YQ==', 'Yg=='])
      await byHand(cloud, 'ann', `POST secretmanager v1/${SHOP}/secrets/key:addVersion`, { payload: { data } });
    const quiet = await reportBeside(cloud, DRIFT);
    expect([quiet.code, codesOf(quiet.diagnostics)]).toEqual([0, ['SECRET_NOT_COMPARED']]);
    await byHand(cloud, 'ann', `POST secretmanager v1/${name}:disable`);
    expect((await reportBeside(cloud, DRIFT)).summary.missing).toBe(1);
  });

  test('ignore of infra.yaml covers a field', async () => {
    const cloud = await withState(firewall());
    cloud.writeText('infra.yaml', 'ignore: [{ urn: "*firewalls/ssh", field: sourceRanges, reason: on call }]');
    await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
    expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 0, resources: [{ ignored: 'on call' }] });
  });
});

describe('grants', () => {
  const role = 'roles/secretmanager.viewer';
  const other = { role: 'roles/secretmanager.admin', members: ['user:eve@acme.example'] };
  const conditional = { role, members: ['user:tim@acme.example'], condition: { title: 'a', expression: 'true' } };

  test.each([
    ['member', { role, member: ANN }, undefined],
    ['binding', { role, members: [ANN] }, [BOB]],
    ['binding', { role, members: [] }, [ANN, BOB]],
    [
      'policy',
      { policy_data: JSON.stringify({ bindings: [{ role, members: [ANN] }] }) },
      [BOB, ...other.members, ...conditional.members],
    ],
  ])('without --grants, an _iam_%s of %j finds %j', async (form, values, extra) => {
    const cloud = await withState(grant(form, values));
    await setPolicy(cloud, { role, members: [ANN, BOB] }, other, conditional);
    const report = await reportBeside(cloud, DRIFT);
    expect([report.code, membersOf(report)?.sort()]).toEqual([extra ? 2 : 0, extra]);
    for (const { terraform } of report.grants ?? []) expect(terraform.address).toContain(`_iam_${form}.readers`);
  });

  test('a grant of any state is owned, also a sensitive or tainted one, and --grants finds the others', async () => {
    const cloud = await withState(grant('binding', { role, members: [ANN] }, sensitive('members')));
    cloud.writeText('b.json', stateOf([grant('member', { role, member: BOB }, { status: 'tainted' })]));
    await setPolicy(cloud, { role, members: [ANN, BOB] }, other);
    const line = `${DRIFT} --from-terraform b.json`;
    expect(await reportBeside(cloud, line)).toMatchObject({ code: 0, summary: { in_sync: 1 } });
    const report = await reportBeside(cloud, `${line} --grants`);
    expect(membersOf(report)).toEqual(other.members);
    expect(JSON.stringify(report)).not.toContain('ann@');
  });

  test.each(['acme-shop', '4200'])('a binding of the project %s finds an extra member', async (project) => {
    const cloud = await withState(
      stored('project_iam_binding.viewers', { project, role, members: [ANN] }),
      stored('project.shop', { project_id: 'acme-shop', number: '4200', org_id: ORG_ID }),
    );
    const policy = { bindings: [{ role, members: [ANN, BOB] }] };
    await byHand(cloud, 'bob', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy });
    for (const flags of ['--who', '--who --grants']) {
      const { grants } = await reportBeside(cloud, `${DRIFT} ${flags}`);
      expect(grants).toMatchObject([{ member: BOB, changed_by: [{ who: 'bob@acme.example' }] }]);
    }
  });

  test('a revoked grant is missing', async () => {
    const cloud = await withState(grant('member', { role, member: ANN }));
    expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 2, resources: [{ drift: 'missing' }] });
  });
});

describe('states', () => {
  test('a resource in two states is reported once, with the one that differs first, and with its lock', async () => {
    const cloud = await shop();
    cloud.writeText('states/a.tfstate', stateOf([firewall()]));
    cloud.writeText('states/b.tfstate', stateOf([firewall({ source_ranges: ['10.1.0.0/16'] })]));
    cloud.writeText('states/b.tflock', '{}');
    const line = 'drift --from-terraform states';
    const address = 'google_compute_firewall.ssh';
    const terraform = {
      state: 'states/b.tfstate',
      address,
      also_in: [{ state: 'states/a.tfstate', address }],
      locked: true,
    };
    expect(await reportBeside(cloud, line)).toMatchObject({
      resources: [{ drift: 'modified', terraform }],
      summary: { in_sync: 0, modified: 1 },
    });
    expect((await beside(cloud, line)).stdout).toMatch(/b\.tfstate.*a\.tfstate.*Terraform may be running/s);
  });

  test('what is not compared is counted, and is no all-clear', async () => {
    const cloud = await withState(
      topic('tainted', { status: 'tainted' }),
      topic('deposed', { deposed: 'd1' }),
      topic('read', {}, 'data'),
      stored('future_widget.w', { id: 'w' }),
      { ...topic('theirs'), type: 'aws_sns_topic' },
    );
    const report = await reportBeside(cloud, DRIFT);
    expect(report).toMatchObject({ code: 0, resources: [] });
    expect(gapsOf(report)).toEqual({
      empty_states: 1,
      unconverted_resources: 1,
      other_providers: 1,
      leaving_instances: 2,
    });
    const { stdout } = await beside(cloud, DRIFT);
    expect(stdout).toContain('Nothing compared.');
    expect(stdout).not.toContain('No drift');
  });

  test.each(['playbook.yaml', '--stack prod', '--all'])('it takes no %s', async (words) => {
    const { code, diagnostics } = await reportBeside(await withState(firewall()), `${DRIFT} ${words}`);
    expect([code, codesOf(diagnostics)]).toEqual([3, ['USAGE']]);
  });

  test('the library gives the same report', async () => {
    const cloud = await withState(topic('gone'));
    const { resources } = await reportBeside(cloud, DRIFT);
    const infra = await openInstance(fakeHost({ home: cloud.folder, env: cloud.env(), uid: process.getuid?.() ?? 0 }), {
      cwd: cloud.folder,
    });
    const report = await infra.drift({
      fromTerraform: ['tf.json'],
      credential: 'reader',
      endpoint: cloud.emulator.url,
    });
    expect(report.resources).toEqual(resources);
    cloud.writeText('all/new.tfstate', stateOf([firewall()]));
    cloud.writeText('all/old.tfstate', '{"version":3,"modules":[]}');
    const partial = infra.drift({ fromTerraform: ['all'], credential: 'reader', endpoint: cloud.emulator.url });
    await expect(partial).rejects.toMatchObject({
      exitCode: 3,
      diagnostics: [{ code: 'FILE_UNREADABLE' }],
      report: { states: ['all/new.tfstate'], summary: { in_sync: 1 } },
    });
  });
});

test("--who searches 30 days, and shows only the last of Terraform's own writes", async () => {
  const cloud = await withState(firewall());
  const headers = {
    authorization: 'Bearer bob',
    'user-agent': 'Terraform/1.11.4 terraform-provider-google/7.33.0',
    'x-forwarded-host': 'compute.googleapis.com',
  };
  for (const body of ['{"priority":900}', '{"priority":1000}'])
    await fetch(`${cloud.emulator.url}/compute/v1/${FIREWALL}`, { method: 'PATCH', headers, body });
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
  const { stdout } = await beside(cloud, `${DRIFT} --who`);
  expect(stdout).toMatch(
    /by ann@acme.example in the console.*\n.*by bob@acme.example with Terraform.*Terraform's own write/,
  );
  expect(stdout.match(/with Terraform/g)).toHaveLength(1);
  const argv = [...`${DRIFT} --who --credential reader --endpoint`.split(' '), cloud.emulator.url];
  const now = () => Date.now() + 31 * 24 * 60 * 60 * 1000;
  const later = await runInfra(argv, { cwd: cloud.folder, home: cloud.folder, env: cloud.env(), now });
  expect(later.stdout).toContain('no change of it in the last 30 days');
});

test('a resource is compared even if its project comes from a sensitive variable, which is not shown', async () => {
  const cloud = await withState(firewall({ project: 'acme-shop' }, sensitive('project')));
  expect(await reportBeside(cloud, DRIFT)).toMatchObject({ code: 0, resources: [{ drift: 'in_sync' }] });
  await editFirewall(cloud, { sourceRanges: ['0.0.0.0/0'] });
  const { code, stdout, stderr } = await beside(cloud, `${DRIFT} --who --grants -v`);
  expect([code, stdout]).toEqual([2, expect.stringContaining('by ann@acme.example')]);
  expect(stdout + stderr).not.toContain('acme-shop');
});

test('a binding whose members are null keeps everybody out', async () => {
  const role = 'roles/secretmanager.viewer';
  const cloud = await withState(grant('binding', { role, members: null }));
  await setPolicy(cloud, { role, members: [BOB] });
  expect(membersOf(await reportBeside(cloud, DRIFT))).toEqual([BOB]);
});

test('a strict sslMode that a person has set is drift, although the requireSsl beside it implies that mode', async () => {
  const ipConfiguration = { requireSsl: true, sslMode: 'TRUSTED_CLIENT_CERTIFICATE_REQUIRED' };
  const [place, tier] = [{ project: 'acme-shop', name: 'db' }, 'db-f1-micro'];
  const cloud = await openShop([
    google('db', 'sqladmin.instances.ensure', {
      name: `${SHOP}/instances/db`,
      databaseVersion: 'MYSQL_8_0',
      settings: { tier, ipConfiguration },
    }),
  ]);
  const settings = [{ tier, ip_configuration: [{ ipv4_enabled: true, ssl_mode: '' }] }];
  cloud.writeText('tf.json', stateOf([stored('sql_database_instance.db', { id: 'db', ...place, settings })]));
  const { resources } = await reportBeside(cloud, DRIFT);
  expect(resources).toMatchObject([{ drift: 'modified', unmanaged_fields: [{ actual: ipConfiguration.sslMode }] }]);
});
