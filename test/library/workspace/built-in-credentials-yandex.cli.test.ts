import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectExit, parsed } from '../../support/cloud/google.ts';
import { driftSchema } from '../../support/cloud/ownership.ts';
import { openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';

/** A created resource and an open intent, with no auth configured by the caller. */
async function interrupted(): Promise<YcCloud> {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'compute instance create', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.writeText('.config/infra/config.yaml', '');
  cloud.fake.clearCommands();
  return cloud;
}

it('a verb that runs from the log mentions no step, and lists the ways to give auth', async () => {
  const cloud = await interrupted();
  // Without its stored plan, the log leads to no playbook.
  rmSync(`${cloud.folder}/.infra/plans`, { recursive: true });
  const drift = parsed(await cloud.run(['drift', '--stack', 'gateway', '--format', 'json']), driftSchema);
  for (const { drift: verdict, why } of drift.resources) {
    expect(verdict).toBe('unchecked');
    expect(why).toContain('infra drift has no playbook to take an auth from');
  }
  const { document } = await cloud.recover();
  const [found] = document.diagnostics.filter(({ code }) => code === 'AUTH_REQUIRED');
  expect(found?.detail).toContain('infra recover has no playbook to take an auth from');
  for (const way of ['--credential', 'stacks.<stack>.credential', 'the playbook']) expect(found?.hint).toContain(way);
  expect(cloud.commands).toEqual([]);
});

it('both verbs work when given a playbook with auth', async () => {
  const cloud = await interrupted();
  expectExit(await cloud.run(['recover', 'playbook.yaml']), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
});
