import { expect } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { EMPTY, FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { DISK, ensure, MACHINE, NET, SUB } from '../../../support/scenes/yandex.ts';
import { KEY } from './steps.ts';

export const KEYS = [KEY, KEY.replace(/eHh4$/, 'eXl5')];
export const WEB = { direction: 'INGRESS', protocol: 'TCP', from_port: 443, to_port: 443 };

export const machine = (input: object = {}, disk: object = {}) => [
  NET,
  SUB,
  ensure('boot', 'compute.disk', { ...DISK, ...disk }),
  ensure('vm', 'compute.instance', { ...MACHINE, ...input }),
];
export const group = (name: string, ...ends: object[]) =>
  ensure(name, 'vpc.security_group', { network_dependency: 'net', rules: ends.map((end) => ({ ...WEB, ...end })) });
export const machineOf = (cloud: YcCloud) => Object.values(cloud.fake.state().resources.instance)[0];

export async function destroyAll(cloud: YcCloud): Promise<void> {
  const { digest } = await cloud.json('destroy', 'playbook.yaml');
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
  expect(cloud.counts).toEqual(EMPTY);
}

/** Replaces the playbook by an import, which must change nothing. */
export async function reimport(cloud: YcCloud, steps: number): Promise<string> {
  const { stdout } = await cloud.run([
    'import',
    '--no-short',
    '--provider',
    'yandex',
    '--folder',
    FOLDER,
    '--credential',
    'sandbox',
  ]);
  cloud.writeText('playbook.yaml', stdout);
  expect((await cloud.plan()).plan.steps.map(({ change }) => change)).toEqual(Array(steps).fill('none'));
  return stdout;
}
