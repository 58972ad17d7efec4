// Data whose loss no resource's kind shows. A plain apply holds it, and the block that the plan prints deletes it.
import { describe, expect, test } from 'vitest';
import { KEY, ZONE } from '../../providers/yandex/support/steps.ts';
import { type Cloud, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { IMAGE, type YcCloud } from '../../support/cloud/yandex.ts';
import {
  declareServices,
  EVERYTHING,
  only,
  openServices,
  type Steps,
  SUBNET,
} from '../../support/yandex-services/steps.ts';

type Either = Pick<Cloud | YcCloud, 'run'>;

async function apply(cloud: Either) {
  const { digest } = JSON.parse((await cloud.run(['plan', 'playbook.yaml', '--format', 'json'])).stdout);
  return (await cloud.run(['apply', 'playbook.yaml', '--confirm', digest])).code;
}

async function offered(cloud: Either): Promise<readonly string[]> {
  const [, block = ''] = (await cloud.run(['plan', 'playbook.yaml'])).stdout.split(/^ *unprotect:$/m);
  return [...block.matchAll(/^ +- "?([^\s"]+)/gm)].map(([, urn = '']) => urn);
}

describe('a Yandex machine whose disk no stack owns', () => {
  const REST: Steps = { ...only(EVERYTHING, 'net'), sub: ['vpc.subnet', SUBNET] };
  const placed = { zone_id: ZONE, subnet_dependency: 'sub', boot_disk_dependency: 'boot' };

  async function withoutStep(autoDelete: boolean): Promise<YcCloud> {
    const cloud = await openServices({
      ...REST,
      boot: ['compute.disk', { name: 'boot', zone_id: ZONE, size_gib: 10, image_id: IMAGE }],
      vm: ['compute.instance', { name: 'vm', ...placed, cores: 2, memory_gib: 2, ssh_public_key: KEY }],
    });
    cloud.fake.change(({ resources }) => {
      for (const { bootDisk } of Object.values(resources.instance)) Object.assign(bootDisk, { autoDelete });
    });
    await cloud.confirm('forget', stepAt((await cloud.plan()).plan, 'boot').urn ?? '');
    declareServices(cloud, REST);
    return cloud;
  }

  test('is held if it would take the disk along', async () => {
    const cloud = await withoutStep(true);
    expect([await apply(cloud), cloud.counts]).toMatchObject([2, { instance: 1, disk: 1 }]);
    declareServices(cloud, REST, { unprotect: await offered(cloud) });
    expect([await apply(cloud), cloud.counts]).toMatchObject([0, { instance: 0, disk: 0 }]);
  });

  test('is pruned if the disk stays', async () => {
    const cloud = await withoutStep(false);
    expect([await apply(cloud), cloud.counts]).toMatchObject([0, { instance: 0, disk: 1 }]);
  });
});

describe("a Lockbox secret's version", () => {
  const DESTROY = 'lockbox secret schedule-version-destruction';
  const PADDING: Steps = { ...only(EVERYTHING, 'net'), sub: ['vpc.subnet', SUBNET] };
  const rest = (keys = {}): Steps => ({ ...PADDING, secret: ['lockbox.secret', { name: 'app' }, keys] });
  const version = (input: object): Steps[string] => ['lockbox.version', { lockbox_dependency: 'secret', ...input }];
  const GENERATED = { key: 'pw', generate: {} };

  test.each([
    ['removed', GENERATED, {}],
    ['removed, with several entries', { entries: [GENERATED] }, {}],
    ['renamed', GENERATED, { next: version(GENERATED) }],
  ])('with a generated value is held if its step is %s', async (_, input, more) => {
    const cloud = await openServices({ ...rest(), pw: version(input) });
    declareServices(cloud, { ...rest(), ...more });
    const orphans = await cloud.run(['orphans', 'playbook.yaml']);
    expect(await apply(cloud)).toBe(2);
    expect(cloud.commands).not.toContain(DESTROY);
    expect(orphans.stdout).toContain('protected');
    declareServices(cloud, { ...rest(), ...more }, { unprotect: await offered(cloud) });
    expect(await apply(cloud)).toBe(0);
    expect(cloud.commands).toContain(DESTROY);
  });

  test.each([
    ['its step gave the value', { key: 'pw', data: 'from-the-playbook' }, {}],
    ['its secret has protect: false', GENERATED, { protect: false }],
  ])('is pruned if %s', async (_, input, keys) => {
    const cloud = await openServices({ ...rest(keys), pw: version(input) });
    declareServices(cloud, rest(keys));
    expect(await apply(cloud)).toBe(0);
    expect(cloud.commands).toContain(DESTROY);
  });

  test('needs no entry of its own to go with its secret', async () => {
    const cloud = await openServices({ ...rest(), pw: version(GENERATED) });
    declareServices(cloud, PADDING);
    const unprotect = await offered(cloud);
    expect(unprotect).toEqual([expect.stringMatching(/secret$/)]);
    declareServices(cloud, PADDING, { unprotect });
    expect(await apply(cloud)).toBe(0);
  });
});

describe.each(['zones/europe-west1-b', 'regions/europe-west1'])('a stateful group in %s', (place) => {
  const template = `${PROJECT}/global/instanceTemplates/db`;
  const network = `${PROJECT}/global/networks/main`;
  const initializeParams = { sourceImage: 'projects/debian-cloud/global/images/family/debian-12' };
  const disks = [{ boot: true, deviceName: 'data', initializeParams }];
  const REST = [
    google('net', 'compute.networks.ensure', { name: network }),
    google('template', 'compute.instanceTemplates.ensure', {
      name: template,
      properties: { machineType: 'e2-small', networkInterfaces: [{ network }], disks },
    }),
  ];

  async function withoutStep(autoDelete: string): Promise<Cloud> {
    const group = google('group', 'compute.instanceGroupManagers.ensure', {
      name: `${PROJECT}/${place}/instanceGroupManagers/db`,
      ...{ baseInstanceName: 'db', targetSize: 1, instanceTemplate: template },
      statefulPolicy: { preservedState: { disks: { data: { autoDelete } } } },
    });
    const cloud = await openProjectWith([...REST, group]);
    cloud.declare(REST);
    cloud.resetRequests();
    return cloud;
  }

  const DELETED = [expect.stringMatching(/^DELETE .*instanceGroupManagers\/db/)];

  test('is held if its disks go with its machines', async () => {
    const cloud = await withoutStep('ON_PERMANENT_INSTANCE_DELETION');
    expect([await apply(cloud), cloud.writes]).toEqual([2, []]);
    cloud.writeText(
      'playbook.yaml',
      `${cloud.readText('playbook.yaml')}\nunprotect: ${JSON.stringify(await offered(cloud))}\n`,
    );
    expect([await apply(cloud), cloud.writes]).toEqual([0, DELETED]);
  });

  test('is pruned if its disks stay', async () => {
    const cloud = await withoutStep('NEVER');
    expect([await apply(cloud), cloud.writes]).toEqual([0, DELETED]);
  });
});
