import { describe, expect, test } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { FOLDER, IMAGE, openYcCloudInside, outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  declareServices,
  destroy,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  SUBNET,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { KEY, ZONE } from '../support/steps.ts';

const JOB = {
  ...{ name: 'job', runtime: 'nodejs22', entrypoint: 'a.b' },
  ...{ package_bucket_name: 'code', package_object_name: 'a.zip', package_sha256: 'a'.repeat(64) },
};

const without = (steps: Steps, ...names: readonly string[]) =>
  only(steps, ...Object.keys(steps).filter((name) => !names.includes(name)));

/** The last words of the steps whose resources a plan deletes. */
async function deleted(cloud: YcCloud, line: string): Promise<readonly string[]> {
  const steps: readonly { address: string; change: string; held: unknown }[] = (await cloud.json(line)).steps;
  const going = steps.filter(({ change, held }) => ['delete', 'replace'].includes(change) && !held);
  return going.map(({ address }) => address.replace(/.*\//, '')).sort();
}

describe('a machine with an auto-delete disk', () => {
  const BOOT = { name: 'boot', zone_id: ZONE, size_gib: 10, image_id: IMAGE };
  const placed = { zone_id: ZONE, subnet_dependency: 'sub', boot_disk_dependency: 'boot' };
  const STEPS: Steps = {
    ...only(EVERYTHING, 'net'),
    sub: ['vpc.subnet', SUBNET],
    boot: ['compute.disk', BOOT, { protect: false }],
    data: ['compute.disk', { name: 'data', zone_id: ZONE, size_gib: 10, blank: true }, { protect: false }],
    vm: [
      'compute.instance',
      {
        ...{ name: 'vm', ...placed, cores: 2, memory_gib: 2, ssh_public_key: KEY },
        secondary_disks: [{ disk_dependency: 'data', device_name: 'data' }],
      },
    ],
  };
  const PRUNE = 'plan playbook.yaml --prune';

  async function openMachine(steps = STEPS): Promise<YcCloud> {
    const cloud = await openServices(steps);
    cloud.fake.change(({ resources }) => {
      for (const { bootDisk } of Object.values(resources.instance)) Object.assign(bootDisk, { autoDelete: true });
    });
    return cloud;
  }

  test('stays in each way of deleting while the step of that disk does', async () => {
    const cloud = await openMachine();
    for (const line of ['plan playbook.yaml --replace vm', 'destroy playbook.yaml --target vm'])
      expect(await deleted(cloud, line), line).toEqual([]);
    declareServices(cloud, only(STEPS, 'boot'));
    expect(await deleted(cloud, PRUNE)).toEqual([]);
    expect(JSON.stringify(await cloud.json(PRUNE))).toMatch(/it would take \S+\/boot along, which is declared by/);
    declareServices(cloud, { ...STEPS, vm: ['', {}, { action: 'yandex.compute.instance.delete' }] });
    expect(await deleted(cloud, 'plan playbook.yaml')).toEqual([]);
    expect(stepAt((await cloud.plan()).plan, 'vm')).toMatchObject({
      held: expect.stringMatching(/^it would take \S+\/boot along/),
      diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'IN_USE' })]),
    });
  });

  test('stays for a protected disk whose step is gone', async () => {
    const cloud = await openMachine({ ...STEPS, boot: ['compute.disk', BOOT, { protect: true }] });
    expect(await deleted(cloud, 'destroy playbook.yaml')).toEqual([]);
    declareServices(cloud, without(STEPS, 'vm', 'boot'));
    expect(await deleted(cloud, PRUNE)).toEqual([]);
  });

  test('stays for the default protection of that disk', async () => {
    const cloud = await openMachine({ ...STEPS, boot: ['compute.disk', BOOT] });
    declareServices(cloud, without(STEPS, 'vm', 'boot'));
    expect(await deleted(cloud, PRUNE)).toEqual([]);
  });

  test('stays for a disk that a prune excludes', async () => {
    const cloud = await openMachine();
    declareServices(cloud, without(STEPS, 'vm', 'boot'));
    expect(await deleted(cloud, `${PRUNE} --exclude boot`)).toEqual([]);
  });

  test('stays for a disk whose first step is in the same edit', async () => {
    const cloud = await openMachine();
    await cloud.confirm('forget', stepAt((await cloud.plan()).plan, 'boot').urn ?? '');
    declareServices(cloud, without(STEPS, 'vm'));
    expect(await deleted(cloud, PRUNE)).toEqual([]);
  });

  test('goes with that disk, which the plan names, and leaves the other', async () => {
    const cloud = await openMachine();
    declareServices(cloud, without(STEPS, 'vm', 'boot'));
    expect(JSON.stringify(await cloud.json(PRUNE))).toMatch(/its disks with auto_delete: boot \(\w+\)\./);
    await cloud.applied('--prune');
    expect(cloud.counts).toMatchObject({ instance: 0, disk: 1 });
  });

  test('is destroyed with its disks', async () => {
    const cloud = await openMachine();
    expectExit(await destroy(cloud), 0);
    expect(cloud.counts).toMatchObject({ instance: 0, disk: 0 });
  });

  test('is replaced together with that disk', async () => {
    const cloud = await openMachine();
    const next: Steps = { ...without(STEPS, 'boot'), fresh: ['compute.disk', { ...BOOT, name: 'fresh' }] };
    declareServices(cloud, edited(next, { vm: { boot_disk_dependency: 'fresh' } }));
    await cloud.applied('--prune', '--replace', 'vm');
    const disks = Object.values(cloud.fake.state().resources.disk);
    expect(disks.map(({ name }) => name).sort()).toEqual(['data', 'fresh']);
  });
});

describe("a secret's version", () => {
  const entry = (key: string, keys = {}): Steps[string] => [
    'lockbox.version',
    { lockbox_dependency: 'secret', key, generate: {} },
    keys,
  ];
  const web = (key: string, version_id: string, image = 'cr.yandex/x/app:1'): Steps[string] => [
    'serverless.container',
    {
      ...{ name: 'web', image, service_account_dependency: 'account' },
      lockbox_variables: [{ environment_variable: 'PW', id: '{{ steps.secret.resource.id }}', key, version_id }],
    },
  ];
  const role = 'lockbox.payloadViewer';
  const BASE: Steps = {
    account: ['iam.service_account', { name: 'app' }],
    secret: ['lockbox.secret', { name: 'app' }, { protect: false }],
    reader: ['iam.grant', { role, service_account_dependency: 'account', lockbox_dependency: 'secret' }],
  };
  const ofStep = (name: string) => `{{ steps.${name}.resource.version_id }}`;
  const PRUNE = 'plan playbook.yaml --prune';

  test('stays while a container runs with it, and goes with the deployment that ends this', async () => {
    const cloud = await openServices({ ...BASE, pw: entry('pw'), web: web('pw', ofStep('pw')) });
    declareServices(cloud, { ...BASE, web: web('pw', 'latest') });
    expect(await deleted(cloud, PRUNE)).toEqual([]);
    declareServices(cloud, { ...BASE, web: web('pw', 'latest', 'cr.yandex/x/app:2') });
    expect(await deleted(cloud, PRUNE)).toEqual([]);
    declareServices(cloud, { ...BASE, next: entry('next'), web: web('next', ofStep('next')) });
    expect(await deleted(cloud, PRUNE)).toEqual(['pw']);
    await cloud.applied('--prune');
  });

  test('is replaced if its container takes the new one', async () => {
    const cloud = await openServices({ ...BASE, pw: entry('pw'), web: web('pw', ofStep('pw')) });
    await cloud.applied('--replace', 'pw');
  });

  test('stays if a container names an earlier version of its step', async () => {
    const steps = { ...BASE, pw: entry('pw') };
    const cloud = await openServices(steps);
    const first = String(theOne(cloud, 'lockbox secret').parts['versions']?.[0]?.['id']);
    declareServices(cloud, { ...edited(steps, { pw: { revision: 2 } }), web: web('pw', first) });
    await cloud.applied();
    expect(await deleted(cloud, 'plan playbook.yaml --replace pw')).toEqual([]);
    declareServices(cloud, { ...BASE, web: web('pw', first) });
    expect(await deleted(cloud, PRUNE)).toEqual([]);
  });

  test('is not replaced while a tagged version of a function keeps it', async () => {
    const job = (...tags: readonly string[]): Steps => {
      const input = { ...web('pw', ofStep('pw'))[1], image: undefined, ...JOB, tags };
      return { ...BASE, pw: entry('pw'), job: ['serverless.function', input] };
    };
    const cloud = await openServices(job('stable'));
    expect(await deleted(cloud, 'plan playbook.yaml --replace pw')).toEqual(['pw']);
    declareServices(cloud, job('canary'));
    expect(await deleted(cloud, 'plan playbook.yaml --replace pw')).toEqual([]);
  });

  test('is not rolled back after a deployment has taken it as the latest', async () => {
    const cloud = await openServices(BASE);
    await cloud.yc('lockbox', 'secret', 'add-version', '--name', 'app', '--payload', '[{"key":"pw","text_value":"a"}]');
    declareServices(cloud, { ...BASE, web: web('pw', 'latest') });
    await cloud.applied();
    const [kind, input] = web('pw', 'latest', 'cr.yandex/x/app:2');
    declareServices(cloud, {
      ...BASE,
      other: entry('other'),
      web: [kind, input, { depends_on: ['other'] }],
      nat: ['vpc.gateway', { name: 'nat' }, { depends_on: ['web'] }],
    });
    cloud.fake.addFaults({ match: 'vpc gateway create', action: { kind: 'fail', failure: 'unknown_flag' } });
    expect(outcomes(await cloud.converge())).toMatchObject({ other: 'changed', web: 'changed', nat: 'failed' });
    expect(cloud.commands).not.toContain('lockbox secret schedule-version-destruction');
  });

  test('with another entry goes, unless a deployment of the same run would take it as the latest', async () => {
    const cloud = await openServices(BASE);
    await cloud.yc('lockbox', 'secret', 'add-version', '--name', 'app', '--payload', '[{"key":"pw","text_value":"a"}]');
    for (const more of [{}, { other: entry('other') }]) {
      declareServices(cloud, { ...BASE, web: web('pw', 'latest'), ...more });
      await cloud.applied();
    }
    declareServices(cloud, { ...BASE, web: web('pw', 'latest', 'cr.yandex/x/app:2') });
    expect(await deleted(cloud, PRUNE)).toEqual([]);
    declareServices(cloud, { ...BASE, web: web('pw', 'latest') });
    expect(await deleted(cloud, PRUNE)).toEqual(['other']);
    await cloud.applied('--prune');
  });
});

describe("a function's tagged version", () => {
  const runningAs = (account: string, ...tags: readonly string[]): Steps => ({
    starter: ['iam.service_account', { name: 'starter' }],
    [account]: ['iam.service_account', { name: account }],
    [`${account}-role`]: ['iam.grant', { role: 'viewer', service_account_dependency: account, folder_id: FOLDER }],
    job: ['serverless.function', { ...JOB, service_account_dependency: account, tags }],
    timer: [
      'serverless.trigger',
      {
        ...{ name: 'nightly', type: 'timer', cron_expression: '0 3 ? * * *', service_account_dependency: 'starter' },
        ...{ function_dependency: 'job', function_tag: 'stable' },
      },
    ],
  });
  const PRUNE = 'plan playbook.yaml --prune';
  const NO_CALLS = 'The trigger nightly calls the tag stable';

  test("keeps its account and that account's roles until it loses the tag", async () => {
    const cloud = await openServices(runningAs('old', 'stable'));
    declareServices(cloud, runningAs('new', 'canary'));
    expect(await deleted(cloud, PRUNE)).toEqual([]);
    expect(JSON.stringify(await cloud.json(PRUNE))).toContain(NO_CALLS);
    expectExit(await cloud.converge(), 2);
    expect(await deleted(cloud, PRUNE)).toEqual([]);
    expect(JSON.stringify(await cloud.json(PRUNE))).toContain('An older version counts while it has a tag');
    const id = String(theOne(cloud, 'serverless function').parts['deployments']?.[0]?.['id']);
    await cloud.yc('serverless', 'function', 'version', 'remove-tag', '--id', id, '--tag', 'stable');
    expect(await deleted(cloud, PRUNE)).toEqual(['old', 'old-role']);
  });

  test('keeps nothing if the new version gets its tag', async () => {
    const cloud = await openServices(runningAs('old', 'stable'));
    declareServices(cloud, runningAs('new', 'canary', 'stable'));
    expect(await deleted(cloud, PRUNE)).toEqual(['old', 'old-role']);
    expect(JSON.stringify(await cloud.json(PRUNE))).not.toContain(NO_CALLS);
    await cloud.applied('--prune');
  });
});

test('a destroy deletes an encrypted disk before its key', async () => {
  const cloud = await openYcCloudInside();
  const key: Steps = { key: ['kms.key', { name: 'key' }, { protect: false }] };
  declareServices(cloud, key);
  await cloud.applied();
  const { id } = theOne(cloud, 'kms symmetric-key');
  await cloud.yc('compute', 'disk', 'create', '--name', 'data', '--zone', ZONE, '--size', '10', '--kms-key-id', id);
  declareServices(cloud, {
    ...key,
    data: ['compute.disk', { name: 'data', zone_id: ZONE, size_gib: 10, blank: true }, { protect: false }],
  });
  await cloud.applied();
  cloud.resetRequests();
  expectExit(await destroy(cloud, '--include-found'), 0);
  expect(cloud.writes).toEqual(['compute disk delete', 'kms symmetric-key delete']);
});
