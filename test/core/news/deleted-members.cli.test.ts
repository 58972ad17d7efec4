import { expect, test } from 'vitest';
import { memoryIn, memoryText, NO_MEMORY, withoutMemory } from '../../../src/forge/issue-memory.ts';
import { openNightsOf, readable } from '../../support/ci/nights.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openShop, STEPS, setOwners } from '../../support/scenes/watching.ts';

const BOB = 'user:bob@acme.example';
const DELETED = `deleted:${BOB}?uid=7`;
const QUIET = { code: 0, told: [] };

/** The project is unmanaged. */
const shop = rewinding(() => openShop(STEPS.slice(1, 2)));

test.each(['drift', 'orphans --unmanaged'])(
  '%s --grants lists a deleted owner as no danger and no news',
  async (verb) => {
    const cloud = await shop();
    const command = `${verb} playbook.yaml --grants`;
    await setOwners(cloud, BOB);
    await cloud.report(`${command} --out old.json`);
    await setOwners(cloud, DELETED);
    const { code, stdout } = await cloud.run(command.split(' '));
    expect([code, stdout]).toEqual([2, expect.stringContaining(`roles/owner to ${DELETED}`)]);
    expect(stdout).not.toMatch(/Roles (gained|granted)/);
    const known = await cloud.report(`${command} --known old.json --out old.json`);
    expect(known).toMatchObject({ code: 0, grants: [{ member: DELETED, known: true }] });
    await setOwners(cloud, BOB);
    expect((await cloud.report(`${command} --known old.json`)).code).toBe(2);
  },
);

test('a deleted member opens no issue, stays listed in an open one, and ends in silence', async () => {
  const cloud = await shop();
  const { forge, night } = await openNightsOf('github', cloud);
  await setOwners(cloud, DELETED);
  expect(await night()).toEqual(QUIET);
  await setOwners(cloud, BOB);
  expect((await night()).told).toHaveLength(1);
  // A full issue keeps only hashes.
  for (const issue of forge.issues) {
    const findings = memoryIn(issue.body)?.findings.map(({ hash }) => ({ hash })) ?? [];
    issue.body = withoutMemory(issue.body) + memoryText({ ...NO_MEMORY, findings }).text;
  }
  await setOwners(cloud, DELETED);
  expect([await night(), forge.issues]).toMatchObject([QUIET, [{ isOpen: true }]]);
  expect(readable(forge.issues[0]?.body)).toContain(DELETED);
  await night();
  const sent = forge.requests.length;
  expect([await night(), forge.requests.length - sent]).toEqual([QUIET, 1]);
  cloud.writeText('infra.yaml', "ignore: [{ urn: '*/deleted:*', reason: left }]");
  expect([await night(), forge.issues]).toMatchObject([QUIET, [{ isOpen: false }]]);
});

test("a deleted owner is no danger of an unmanaged project, and no policy's news", async () => {
  const cloud = await shop();
  const policy = {
    name: 'no-owner',
    condition: "resource.bindings.exists(b, b.role == 'roles/owner')",
    resourceTypes: ['google.iam.bindings'],
  };
  cloud.writeText('owner.yaml', JSON.stringify({ ...policy, actionType: 'DENY', description: 'No.' }));
  cloud.writeText('infra.yaml', 'policies: [owner.yaml]');
  await cloud.report('drift playbook.yaml --grants --out old.json');
  await setOwners(cloud, DELETED);
  const { unmanaged } = await cloud.json('orphans playbook.yaml --unmanaged');
  expect(unmanaged).toEqual([expect.not.objectContaining({ dangers: expect.anything() })]);
  const known = await cloud.report('drift playbook.yaml --grants --known old.json');
  expect(known).toMatchObject({ code: 0, violations: [{ known: true }] });
});
