import { expect, test } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG } from '../../support/cloud/google.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { destroyAll } from '../../support/cloud/resources.ts';

const EXISTING = { projects: [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT }] };

function edit(cloud: Cloud, from: string | RegExp, to: string): void {
  const text = cloud.readText('playbook.yaml');
  expect(text.replace(from, to)).not.toBe(text);
  cloud.writeText('playbook.yaml', text.replace(from, to));
}

/** The edits that the held destroy asks for. */
async function endProtections(cloud: Cloud): Promise<void> {
  edit(cloud, '    use: infra/project', '    protect: false\n    use: infra/project');
  edit(cloud, 'use: infra/postgres', 'use: infra/postgres, protect: false, with: { deletion_protection: false }');
  await cloud.applied();
}

/** Destroys the stack, and returns the URNs that it still owns. */
async function tornDown(cloud: Cloud, exitCode: number): Promise<readonly string[]> {
  expectExit(await destroyAll(cloud), exitCode);
  expect(cloud.writes.filter((request) => request.endsWith('.googleapis.com:disable'))).toEqual([]);
  return (await cloud.json('log owned')).owned.map(({ urn }: { urn: string }) => urn);
}

test("the README's service is torn down with exit 0, once its data and its project are released", async () => {
  const cloud = await openRealisticCloud();
  cloud.useFixture('small-service');
  await cloud.applied();
  expectExit(await destroyAll(cloud), 2);
  await endProtections(cloud);
  expect(await tornDown(cloud, 0)).toEqual([]);
});

test('in a project that existed before, only the project is held, and its APIs stay enabled', async () => {
  // Google holds the subnet and the private services connection for hours or days, which is not the point here.
  const cloud = await openRealisticCloud({ seed: EXISTING, knobs: { realistic: false } });
  cloud.useFixture('small-service');
  edit(cloud, / +parent: .*\n +billing_account: .*\n/, '');
  await cloud.applied();
  const enabled = cloud.enabledServices('acme-shop');
  await endProtections(cloud);
  expect(await tornDown(cloud, 2)).toEqual([expect.stringMatching(/:project:acme-shop$/)]);
  expect(cloud.enabledServices('acme-shop')).toEqual(enabled);
});
