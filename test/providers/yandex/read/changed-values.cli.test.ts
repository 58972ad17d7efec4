import { expect, test } from 'vitest';
import { declareServices, edited, MACHINE, only, openServices } from '../../../support/yandex-services/steps.ts';

test('the basic kinds and labels have leaves, in plans and in drift', async () => {
  const steps = only(MACHINE, 'net', 'group', 'logs');
  const cloud = await openServices(steps);
  const rules = [{ direction: 'ingress', protocol: 'any', port: 53, cidr: '10.1.0.0/16' }];
  declareServices(
    cloud,
    edited(steps, {
      net: { labels: { team: 'web' } },
      group: { rules },
      logs: { type: 'network-ssd-io-m3', size_gib: 93 },
    }),
  );
  const { steps: planned } = await cloud.json('plan playbook.yaml');
  const [net, group, logs] = Object.keys(steps).map((name) =>
    planned.find(({ address }: { address: string }) => address === name),
  );
  expect(net.leaves).toEqual([
    { field: 'labels', path: 'labels.team', desired: 'web', actual: 'shop', changeable: 'yes' },
  ]);
  expect(group.leaves[0]).toMatchObject({ path: 'rules', desired: [{ cidr: '10.1.0.0/16' }] });
  expect(logs.leaves.slice(0, 2)).toMatchObject([
    { path: 'type', changeable: 'no' },
    { path: 'size_gib', changeable: 'yes' },
  ]);
  await cloud.yc('vpc', 'network', 'add-labels', '--name', 'net', '--labels', 'team=theirs');
  const { resources } = await cloud.json('drift --credential sandbox');
  expect(resources.flatMap(({ leaves }: { leaves: unknown[] }) => leaves)).toMatchObject([{ path: 'labels.team' }]);
});
