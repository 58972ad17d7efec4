import { expect, it } from 'vitest';
import { ORG, openCloudInside } from '../support/cloud/google.ts';
import { folder } from '../support/cloud/playbooks.ts';

it.concurrent('of two concurrent applies one runs; the other reports the lock holder or has nothing to do', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: ['aa', 'bb'].map((name) => folder(name, { parent: ORG, display_name: `folder ${name}` })) });
  const { plan } = await cloud.plan();
  const argv = ['apply', 'playbook.yaml', '--confirm', plan.digest ?? ''];
  const ended = await Promise.all([cloud.run(argv), cloud.run(argv)]);
  expect(ended.map(({ code }) => code)).toContain(0);
  for (const { code, stderr } of ended)
    if (code !== 0) expect([code, stderr]).toEqual([5, expect.stringContaining('LOCK_HELD')]);
  expect(Object.values(cloud.state.folders)).toHaveLength(2);
});
