import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';

const withKeys = (step: string, keys: string) => (text: string) =>
  text.replace(`  - step: ${step}\n`, `  - step: ${step}\n${keys.replace(/^/gm, '    ')}\n`);

function setStatus(cloud: YcCloud, status: string): void {
  cloud.fake.change((state) => {
    for (const machine of Object.values(state.resources.instance)) Object.assign(machine, { status });
  });
}

it('a false until fails its step, which keeps its resource, and starts no rollback', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(withKeys('instance', `until: "resource.status == 'STOPPED'"\ntimeout: 2s`));
  const applied = await cloud.converge();
  expectExit(applied, 7);
  expect(applied.report.summary).toMatchObject({ changed: 5, failed: 1, rolled_back: 0 });
  expect(stepAt(applied.report, 'instance').diagnostics).toContainEqual(
    expect.objectContaining({ code: 'NOT_READY', detail: expect.stringContaining('resource.status is "RUNNING"') }),
  );
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'instance')).toMatchObject({ change: 'none', record: null });
  expect(codesOf(stepAt(plan, 'instance').diagnostics)).toContain('NOT_READY');
  setStatus(cloud, 'STOPPED');
  expectExit(await cloud.apply(applied.report.digest), 0);
}, 60_000);

it('waits for a disk in progress that a create needs, and only reports a status otherwise', async () => {
  const cloud = await openYcCloudInside();
  cloud.fake.setKnobs({ statusLagReads: 2 });
  const applied = await cloud.converge();
  expectExit(applied, 0);
  cloud.fake.change((state) => {
    for (const machine of Object.values(state.resources.instance)) machine.lagReads = 0;
  });
  for (const [status, code] of [
    ['RESTARTING', 'NOT_READY'],
    ['PONDERING', 'STATE_UNKNOWN'],
  ] as const) {
    setStatus(cloud, status);
    const again = await cloud.converge();
    expectExit(again, 0);
    expect(codesOf(stepAt(again.report, 'instance').diagnostics)).toContain(code);
    expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain(`Its status is ${status}`);
  }
}, 60_000);
