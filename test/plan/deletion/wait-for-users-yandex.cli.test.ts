// A prune of a resource that an update of the same plan stops using.
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  census,
  changes,
  declareServices,
  EVERYTHING,
  edited,
  intercepted,
  MACHINE,
  only,
  openServices,
  settled,
} from '../../support/yandex-services/steps.ts';

const ROUTED = only(MACHINE, 'net', 'gateway', 'routes', 'other', 'sub');
const rerouted = (sub: object) =>
  edited(only(MACHINE, 'net', 'other', 'sub'), { sub: { route_table_dependency: undefined, ...sub } });

test.each([{}, { route_table_id: '' }, { route_table_dependency: 'other' }])(
  'a route table goes in the apply that gives its subnet %j',
  async (sub) => {
    const cloud = await openServices(ROUTED);
    declareServices(cloud, rerouted(sub));
    await settled(cloud, '--prune');
    expect(census(cloud)).toMatchObject({ 'vpc route-table': 1 });
    expect(census(cloud)).not.toHaveProperty('vpc gateway');
  },
);

test('a route table stays if the update of its subnet leaves it attached', async () => {
  const cloud = await openServices(ROUTED);
  declareServices(cloud, edited(ROUTED, { sub: { route_table_dependency: undefined } }));
  await cloud.applied('--no-prune');
  declareServices(cloud, rerouted({ description: 'New' }));
  expect((await cloud.plan('--prune')).plan.summary).toMatchObject({ update: 1, delete: 0 });
});

test('a disk goes in the apply that detaches it', async () => {
  const { data: _, ...rest } = MACHINE;
  const cloud = await openServices(MACHINE);
  declareServices(cloud, edited(rest, { machine: { secondary_disks: [] } }));
  await settled(cloud, '--prune');
  expect(await changes(cloud, '--prune')).toEqual({});
  expect(cloud.writes.filter((words) => words.includes('disk'))).toEqual([
    'compute instance detach-disk',
    'compute disk delete',
  ]);
});

test('a route table stays if the update that would free it fails', async () => {
  const cloud = await openServices(ROUTED);
  declareServices(cloud, rerouted({ route_table_id: 'enpnosuchtable000001' }));
  const { plan } = await cloud.plan('--prune');
  expect(plan.summary).toMatchObject({ update: 1, delete: 2 });
  expect((await cloud.apply(plan.digest, '--prune')).code).toBe(7);
  expect(cloud.writes).not.toContain('vpc route-table delete');
});

test('a route table is not deleted for a successor of the same name, which its subnet would need first', async () => {
  const cloud = await openServices(ROUTED);
  declareServices(cloud, {
    ...rerouted({ route_table_dependency: 'next' }),
    next: ['vpc.route_table', { name: 'routes', network_dependency: 'net' }],
  });
  expect((await cloud.plan('--prune')).plan.summary).toMatchObject({ update: 0, delete: 0 });
});

test('a security group goes in the apply that gives its cluster another', async () => {
  const rules = [{ direction: 'egress', protocol: 'any', cidr: '10.0.0.0/8' }];
  const guardedBy = (name: string) =>
    edited(
      {
        ...ROUTED,
        ...only(EVERYTHING, 'pg'),
        [name]: ['vpc.security_group', { name, network_dependency: 'net', rules }],
      },
      { pg: { security_group_dependency: name } },
    );
  const cloud = await openServices(guardedBy('old'));
  declareServices(cloud, guardedBy('new'));
  await settled(cloud, '--prune');
  expect(cloud.writes.at(-1)).toBe('vpc security-group delete');
});

test('a machine in the subnet neither keeps the old route table, nor is warned of', async () => {
  const { routes: _, ...rest } = MACHINE;
  const cloud = await openServices(MACHINE);
  declareServices(cloud, edited(rest, { sub: { route_table_dependency: 'other' } }));
  const { plan, stdout } = await cloud.plan('--prune');
  expect(plan.summary).toMatchObject({ update: 1, delete: 1, held: 0 });
  expect(stdout).not.toContain('"warning"');
});

test('the old boot disk goes in the apply that replaces its machine, although the new disk is slow', async () => {
  const booting = (name: string) =>
    ({
      ...MACHINE,
      boot: ['compute.disk', { ...MACHINE['boot']?.[1], name }, { logical_id: name, protect: false }],
      machine: ['compute.instance', { ...MACHINE['machine']?.[1] }, { replace: true }],
    }) as const;
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const cloud = intercepted(await openServices(booting('boot')), (run) => (command, ...rest) => {
    if (command.join(' ').includes('disk create')) vi.setSystemTime(Date.now() + 6000);
    return run(command, ...rest);
  });
  declareServices(cloud, booting('boot2'));
  await cloud.applied('--prune');
  expect(cloud.writes.at(-1)).toBe('compute disk delete');
});
