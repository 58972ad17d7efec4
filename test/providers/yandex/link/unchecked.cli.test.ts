import { expect, test } from 'vitest';
import { declareServices, edited, MACHINE, openYcWithKnobs, settled } from '../../../support/yandex-services/steps.ts';

const DISK = { name: 'logs', zone_id: 'ru-central1-a', blank: true, size_gib: 10 };

test('a newer platform and disk type are applied without a check of sizes', async () => {
  const cloud = await openYcWithKnobs();
  const size = { platform_id: 'standard-v9', core_fraction: 35, cores: 6, memory_gib: 7 };
  const [, machine = {}] = edited(MACHINE, { machine: size })['machine'] ?? [];
  declareServices(cloud, {
    ...MACHINE,
    machine: ['compute.instance', machine, { unchecked: ['platform_id'] }],
    logs: ['compute.disk', { ...DISK, type: 'network-ssd-ultra' }, { unchecked: ['type'] }],
  });
  expect((await cloud.plan()).stdout).toContain("can't judge their dangers: platform_id.");
  await settled(cloud);
});

test.each([
  ['network-ssd-ultra', undefined, 3, 'unchecked: [type]'],
  ['--async', ['type'], 3, 'must be one of'],
  ['network-ssd,size=9', ['type'], 3, 'must be one of'],
  ['network-ssd', ['size_gib'], 3, "only a platform or a disk's type"],
  ['network-ssd', ['type'], 0, 'UNCHECKED_UNUSED'],
])('the type %s with unchecked: %j exits with %i', async (type, unchecked, code, text) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { logs: ['compute.disk', { ...DISK, type }, { unchecked }] });
  const ended = await cloud.run(['plan', 'playbook.yaml', '--offline', '--format', 'json']);
  expect(ended).toMatchObject({ code, stdout: expect.stringContaining(text) });
});

test.each([
  ['standard-v9', ['platform_id'], 'changed'],
  ['standard-v9', undefined, 'failed'],
  ['v9,cores=96', ['platform_id'], 'failed'],
])('the platform %s from a result, with unchecked: %j, ends as %s', async (id, unchecked, outcome) => {
  const cloud = await openYcWithKnobs();
  // The id makes the value unknown until apply.
  const platform_id = `{{ '${id}' if steps.boot.resource.id else '' }}`;
  const [, machine = {}] = edited(MACHINE, { machine: { platform_id, core_fraction: 100 } })['machine'] ?? [];
  declareServices(cloud, { ...MACHINE, machine: ['compute.instance', machine, { unchecked }] });
  const planned = await cloud.plan();
  expect(planned.stdout).not.toContain('UNCHECKED_UNUSED');
  const { report } = await cloud.apply(planned.plan.digest);
  expect(report.steps.find(({ address }) => address === 'machine')).toMatchObject({ outcome });
  if (outcome === 'changed') expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
  else expect(JSON.stringify(report)).toMatch(/INVALID_VALUE.*must be one of/);
});
