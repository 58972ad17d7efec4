import { expect, test } from 'vitest';
import { codesOf } from '../../support/cloud/google.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket, driftWithFields, OPENED, open, patchFirewall, ssh } from '../../support/scenes/undeclared-fields.ts';
import { adopt, openShop, rewriteMemory } from '../../support/scenes/watching.ts';

const withFirewall = rewinding(() => openShop([ssh()]));

test('no apply of another field, record or take-over accepts a change, and declaring the field undoes it', async () => {
  const cloud = await withFirewall();
  await open(cloud);
  const stillOpen = async () => expect(await driftWithFields(cloud)).toMatchObject({ code: 2, fields: [OPENED] });
  await applySteps(cloud, [ssh({ description: 'edited' })]);
  await stillOpen();
  expect((await cloud.run(['drift', 'playbook.yaml', '--who'])).stdout).toContain('by ann@acme.example');
  await applySteps(cloud, [ssh({ description: 'edited', priority: 1000 })]);
  await stillOpen();
  cloud.write({ steps: [ssh({ description: 'edited', priority: 1000 })], defaults: { stack: 'next' } });
  await cloud.applied('--take-over', 'prod');
  await stillOpen();
  await applySteps(cloud, [ssh({ description: 'edited', priority: 1000, sourceRanges: null })], { stack: 'next' });
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
});

test("adopt's digest covers the changes that it accepts", async () => {
  const cloud = await withFirewall();
  await patchFirewall(cloud, { priority: 900 });
  const { digest } = await cloud.report('adopt playbook.yaml');
  await open(cloud);
  expect((await cloud.report(`adopt playbook.yaml --confirm ${digest}`)).code).toBe(5);
  expect((await cloud.run(['adopt', 'playbook.yaml'])).stdout).toContain('dangerous: public-access');
  const [step] = (await adopt(cloud)).steps;
  expect(step).toMatchObject({
    change: 'adopt',
    dangers: ['public-access'],
    unmanaged_fields: expect.arrayContaining([OPENED]),
  });
  expect(await driftWithFields(cloud, '--strict')).toMatchObject({ code: 0, fields: [] });
  expect((await cloud.report('adopt playbook.yaml')).steps).toMatchObject([{ change: 'none' }]);
  // The range is known by its fingerprint, so another one beside it opens nothing new.
  await patchFirewall(cloud, { sourceRanges: ['10.0.0.0/8', '0.0.0.0/0'] });
  expect(await driftWithFields(cloud)).toMatchObject({
    code: 2,
    fields: [{ path: 'sourceRanges', before: null, danger: null }],
  });
  expect(cloud.readText('.infra/eventlog.jsonl')).not.toContain('0.0.0.0/0');
});

test('without a baseline a dangerous value is a warning, until adopt --baseline records one', async () => {
  const cloud = await openShop([ssh({ description: 'ours' }), bucket]);
  rewriteMemory(cloud, () => ({}));
  await open(cloud);
  const warned = await driftWithFields(cloud, '--strict --grants');
  expect(warned).toMatchObject({
    code: 0,
    summary: { no_baseline: 2 },
    not_checked: [{ reason: 'no_baseline', count: 2 }],
  });
  expect(warned.diagnostics).toMatchObject([
    { code: 'DANGEROUS_VALUE', severity: 'warning', detail: expect.stringContaining('0.0.0.0/0') },
  ]);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toMatch(
    /DANGEROUS_VALUE.*Not checked: .*undeclared fields of 2/s,
  );
  expect(warned.diagnostics[0].hint).toContain('adopt playbook.yaml --baseline');
  cloud.write({ steps: [bucket], defaults: { stack: 'prod' } });
  expect((await driftWithFields(cloud)).diagnostics).toContainEqual(
    expect.objectContaining({
      hint: expect.stringMatching(/playbook that declares it.*adopt <its-playbook> --baseline/),
    }),
  );

  await applySteps(cloud, [ssh({ description: 'edited' }), bucket]);
  expect(codesOf((await driftWithFields(cloud)).diagnostics)).toEqual(['DANGEROUS_VALUE']);

  await patchFirewall(cloud, { description: 'theirs' });
  const { steps } = await adopt(cloud, '--baseline');
  expect(steps.flatMap((step: { unmanaged_fields: object[] }) => step.unmanaged_fields)).toEqual([OPENED]);
  const after = await cloud.report('drift playbook.yaml --strict');
  expect(after).toMatchObject({ summary: { no_baseline: 0, modified: 1 }, diagnostics: [] });
  expect(after.resources[0]).toMatchObject({ fields: ['description'], unmanaged_fields: [] });
  expect((await cloud.report('adopt playbook.yaml --baseline')).summary).toMatchObject({ adopt: 0 });
});
