import { expect } from 'vitest';
import type { YcCloud } from '../../../support/cloud/yandex.ts';

export const DENIED = { kind: 'fail', failure: 'permission_denied' } as const;

export async function reportWithText(cloud: YcCloud, line: string) {
  const [verb = '', ...flags] = line.split(' ');
  const { code, stdout } = await cloud.run([verb, 'playbook.yaml', ...flags, '--format', 'json']);
  return { code, stdout, ...JSON.parse(stdout) };
}

export async function undeclared(cloud: YcCloud) {
  const { resources } = await reportWithText(cloud, 'drift');
  return resources.flatMap((one: { unmanaged_fields: object[] }) => one.unmanaged_fields);
}

export async function adopt(cloud: YcCloud, ...flags: string[]): Promise<void> {
  const line = ['adopt', ...flags].join(' ');
  const { digest } = await reportWithText(cloud, line);
  expect((await reportWithText(cloud, `${line} --confirm ${digest}`)).code).toBe(0);
}
