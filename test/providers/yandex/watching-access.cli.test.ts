import { describe, expect, test } from 'vitest';
import { copying } from '../../support/cloud/shared-set-up.ts';
import { FOLDER, type YcCloud } from '../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openServices,
  type Steps,
  settled,
  theOne,
} from '../../support/yandex-services/steps.ts';

const CANARY = 'canary-of-the-metadata';
const DENIED = { kind: 'fail', failure: 'permission_denied' } as const;

async function reportWithText(cloud: YcCloud, line: string) {
  const [verb = '', ...flags] = line.split(' ');
  const { code, stdout } = await cloud.run([verb, 'playbook.yaml', ...flags, '--format', 'json']);
  return { code, stdout, ...JSON.parse(stdout) };
}

async function undeclared(cloud: YcCloud) {
  const { resources } = await reportWithText(cloud, 'drift');
  return resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields);
}

async function adopt(cloud: YcCloud): Promise<void> {
  expect((await reportWithText(cloud, `adopt --confirm ${(await reportWithText(cloud, 'adopt')).digest}`)).code).toBe(
    0,
  );
}

describe("a machine's metadata", () => {
  const steps = only(MACHINE, 'net', 'gateway', 'routes', 'sub', 'account', 'boot', 'data', 'machine');
  const standing = copying(() => openServices(steps));
  const tamper = (cloud: YcCloud) =>
    cloud.fake.change(({ resources }) => {
      for (const { metadata } of Object.values(resources.instance))
        Object.assign(metadata, {
          'ssh-keys': `${metadata['ssh-keys']}\neve:${CANARY}`,
          'serial-port-enable': '1',
          token: CANARY,
        });
    });

  test('drift shows a change without any value, and only adopt accepts it', async () => {
    const cloud = await standing();
    await changes(cloud);
    expect(cloud.commands).not.toContain('compute instance get');
    tamper(cloud);
    declareServices(cloud, edited(steps, { machine: { description: 'Web' } }));
    await cloud.applied();
    const drift = await reportWithText(cloud, 'drift');
    expect(drift.code).toBe(2);
    expect(await undeclared(cloud)).toMatchObject([
      { path: 'metadata.ssh-keys', before: 1, actual: 2, danger: 'public-access' },
      { path: 'metadata.serial-port-enable', before: false, actual: true, danger: 'public-access' },
      { path: 'metadata.token', danger: null },
    ]);
    await adopt(cloud);
    declareServices(cloud, edited(steps, { machine: { description: 'Shop' } }));
    await settled(cloud);
    expect(await undeclared(cloud)).toEqual([]);
    expect(drift.stdout + cloud.readText('.infra/eventlog.jsonl')).not.toContain(CANARY);
  });

  test('a found machine has its live metadata as the baseline, and a failed read is a gap', async () => {
    const cloud = await standing();
    tamper(cloud);
    cloud.writeText('.infra/eventlog.jsonl', '');
    await cloud.applied();
    expect(await reportWithText(cloud, 'drift --strict')).toMatchObject({
      code: 0,
      not_checked: [
        { reason: 'undeclared_values', count: 2 },
        { reason: 'assigned_values', count: 1 },
        { reason: 'grants' },
      ],
    });
    cloud.fake.addFaults({ match: 'compute instance get', action: DENIED });
    expect(await reportWithText(cloud, 'drift --strict')).toMatchObject({
      code: 0,
      not_checked: [
        { reason: 'assigned_values', count: 1 },
        { reason: 'unread_metadata', count: 1 },
        { reason: 'grants' },
      ],
      diagnostics: [{ code: 'METADATA_UNCHECKED' }],
    });
  });
});

describe("a database user's permissions", () => {
  const database = (name: string) =>
    ['postgresql.database', { cluster_dependency: 'pg', name, owner: 'app' }, { protect: false }] as const;
  const steps: Steps = {
    ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg', 'analyst'),
    owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app', permissions: [] }],
    db: database('shop'),
    other: database('salaries'),
  };
  const standing = copying(() => openServices(steps, { operationPolls: 0 }));

  test('drift shows one that the step does not declare, until the step does', async () => {
    const cloud = await standing();
    expect(await undeclared(cloud)).toEqual([]);
    const { id } = theOne(cloud, 'managed-postgresql cluster');
    await cloud.yc(
      ...`managed-postgresql user update analyst --cluster-id ${id} --permissions shop,salaries`.split(' '),
    );
    expect(await undeclared(cloud)).toMatchObject([{ path: 'undeclared_permissions', actual: ['salaries'] }]);
    await adopt(cloud);
    expect(await undeclared(cloud)).toEqual([]);
    declareServices(cloud, edited(steps, { analyst: { permissions: ['shop', 'salaries'] } }));
    await settled(cloud);
    expect(await undeclared(cloud)).toEqual([]);
  });

  test('the run that replaces a database gives them again', async () => {
    const cloud = await standing();
    expect(await changes(cloud, '--replace', 'db')).toEqual({ db: 'replace', analyst: 'update' });
    expect((await cloud.plan('--replace', 'db', '--target', 'db')).stdout).toContain('database shop: analyst.');
    await settled(cloud, '--replace', 'db');
  });
});

describe('--grants', () => {
  const steps: Steps = {
    ...only(EVERYTHING, 'account', 'editor', 'reader'),
    secret: ['lockbox.secret', { name: 'app' }],
  };
  const standing = copying(() => openServices(steps));

  test('drift judges a binding that no stack owns by the policies', async () => {
    const cloud = await standing();
    cloud.writeText('infra.yaml', 'policies: [infra/baseline]\n');
    cloud.fake.change(({ grants }) => {
      grants[FOLDER] = [...(grants[FOLDER] ?? []), { role: 'admin', subject: 'userAccount:eve' }];
    });
    const urn = `yandex:iam:grant:resourcemanager_folder/${FOLDER}/admin/userAccount:eve`;
    const { violations } = await reportWithText(cloud, 'drift --grants');
    expect(violations).toContainEqual(expect.objectContaining({ urn, policy: 'no-basic-role' }));
  });

  test.each(['drift', 'orphans'])('%s finds the access bindings that no stack owns', async (verb) => {
    const cloud = await standing();
    expect(await reportWithText(cloud, `${verb} --grants`)).toMatchObject({ code: 0, grants: [], not_checked: [] });
    const { id } = theOne(cloud, 'lockbox secret');
    cloud.fake.change(({ grants }) => {
      grants[id] = [...(grants[id] ?? []), { role: 'viewer', subject: 'system:allUsers' }];
      grants[FOLDER] = [...(grants[FOLDER] ?? []), { role: 'admin', subject: 'userAccount:eve' }];
    });
    const open = { resource: `lockbox_secret/${id}`, role: 'viewer', member: 'system:allUsers' };
    expect(await reportWithText(cloud, `${verb} --grants --who`)).toMatchObject({
      code: 2,
      grants: expect.arrayContaining([
        { ...open, condition: null, changed_by: expect.any(Array) },
        expect.objectContaining({ role: 'admin', member: 'userAccount:eve' }),
      ]),
    });
    expect((await reportWithText(cloud, `${verb} --grants --leave-out userAccount:*`)).grants).toMatchObject([open]);
    expect((await cloud.run([verb, 'playbook.yaml', '--grants'])).stdout).toContain('system:allUsers has viewer');
  });

  test.each(['drift', 'orphans'])('%s names the grants that it has not read', async (verb) => {
    const cloud = await openServices({ ...only(steps, 'secret'), files: ['storage.bucket', { name: 'acme-files' }] });
    cloud.fake.addFaults({ match: 'lockbox secret list-access-bindings', action: DENIED });
    const { code, not_checked } = await reportWithText(cloud, `${verb} --grants`);
    expect([code, not_checked.map(({ reason }: { reason: string }) => reason).sort()]).toEqual([
      0,
      ['unread_policies', 'unsearched_grants'],
    ]);
  });
});
