import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { expectExit } from '../../../support/cloud/google.ts';
import { playbookText } from '../../../support/cloud/playbooks.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { ensure } from '../../../support/scenes/yandex.ts';

const BOTH = ['blue.yaml', 'green.yaml'];

it("a security group's peer is the step of its own playbook, unless it names another playbook", async () => {
  const cloud = await openYcCloudInside();
  const { defaults } = parse(cloud.readText('playbook.yaml'));
  const rule = (port: number, peer: string) => ({
    direction: 'ingress',
    protocol: 'tcp',
    port,
    security_group_dependency: peer,
  });
  const write = (name: string, peer: string) => {
    const group = (step: string, ...rules: readonly object[]) =>
      ensure(step, 'vpc.security_group', { name: `${name}-${step}`, network_dependency: 'net', rules });
    const steps = [
      ensure('net', 'vpc.network', { name }),
      group('db', rule(5432, peer), rule(5433, 'db')),
      group('app', rule(80, 'app')),
    ];
    cloud.writeText(`${name}.yaml`, playbookText({ name, defaults: { ...defaults, stack: name }, steps }));
  };
  write('blue', 'app');
  write('green', 'app');
  const { digest } = await cloud.json('plan', ...BOTH);
  expectExit(await cloud.run(['apply', ...BOTH, '--confirm', digest]), 0);
  expect(cloud.counts).toMatchObject({ network: 2, security_group: 4 });
  // Alone, a playbook can only mean its own groups.
  for (const file of BOTH) expectExit(await cloud.run(['plan', file, '--detailed-exitcode']), 0);
  write('green', 'blue/app');
  expect((await cloud.run(['plan', ...BOTH])).stderr).toContain('blue/app belongs to another stack');
});
