import { expect } from 'vitest';
import { IMAGE, KEY, ZONE } from '../../providers/yandex/support/steps.ts';
import { expectExit } from '../cloud/google.ts';
import type { Step } from '../cloud/playbooks.ts';
import { openYcCloudInside, type YcCloud } from '../cloud/yandex.ts';

export function ensure(step: string, kind: string, input: object, elements?: unknown): Step {
  const loop = elements === undefined ? {} : { loop: { in: elements, iterator: 'it' } };
  return {
    step,
    ...loop,
    tool: { kind: 'provider', action: `yandex.${kind}.ensure`, input: { name: step, ...input } },
  };
}

export const DISK = { zone_id: ZONE, image_id: IMAGE, size_gib: 20 };
export const SUBNET = { zone_id: ZONE, ipv4_cidr: '10.0.0.0/24', network_dependency: 'net' };
export const MACHINE = {
  zone_id: ZONE,
  cores: 2,
  memory_gib: 2,
  boot_disk_dependency: 'boot',
  subnet_dependency: 'sub',
  ssh_public_key: KEY,
};
export const NET = ensure('net', 'vpc.network', {});
export const SUB = ensure('sub', 'vpc.subnet', SUBNET);

/** Replaces the steps of the cloud's playbook. */
export function declareWorkflow(cloud: YcCloud, steps: readonly object[]): void {
  cloud.gateway((text) => `${text.slice(0, text.indexOf('workflow:'))}workflow: ${JSON.stringify(steps)}\n`);
}

/** Applies the steps, and checks that neither a plan nor drift finds anything afterwards. */
export async function openConverged(steps: readonly object[], given?: YcCloud): Promise<YcCloud> {
  const cloud = given ?? (await openYcCloudInside());
  declareWorkflow(cloud, steps);
  await cloud.applied();
  const { plan } = await cloud.plan();
  for (const step of plan.steps) expect(step).toMatchObject({ change: 'none', record: null, diagnostics: [] });
  expectExit(await cloud.run(['drift', '--strict']), 0);
  return cloud;
}
