import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { boot, MACHINE, NETWORK, open, read, ZONE } from '../../support/machine.ts';

const DISK = `${PROJECT}/${ZONE}/disks/app`;
const sized = (size: number) => ({ disks: [boot('app-1', size)] });

it('grows the boot disk in place, and warns of its file system', async () => {
  const { cloud, plan, apply } = await open();
  const planned = await plan(sized(50));
  expect(planned.change).toBe('update');
  expect(planned.diagnostics).toMatchObject([
    { code: 'WRITE_ONLY' },
    { code: 'NOT_IN_EFFECT', detail: expect.stringContaining('may grow only at the next boot') },
  ]);
  expect(await apply(sized(50))).toMatchObject({ calls: ['resize'], bodies: [{ sizeGb: '50' }] });
  expect(await cloud.outOfBand('GET', `/compute/v1/${DISK}`)).toMatchObject({ sizeGb: '50' });
  expect(await read(cloud)).toMatchObject({ status: 'RUNNING', disks: [{ diskSizeGb: '50' }] });
  expect((await plan(sized(50))).change).toBe('none');
  expect((await plan(sized(30))).change).toBe('blocked');
});

it('grows it together with other changes of the disks', async () => {
  const { apply } = await open();
  const { calls } = await apply({ disks: [{ ...boot('app-1', 50), autoDelete: true }] });
  expect(calls).toEqual(['resize', 'setDiskAutoDelete']);
});

it('sends nothing for a disk that was grown by hand to that size, and never shrinks it', async () => {
  const { cloud, plan } = await open();
  await cloud.outOfBand('POST', `/compute/v1/${DISK}/resize`, { sizeGb: '50' });
  expect((await plan(sized(20))).change).toBe('none');
  const smaller = await plan(sized(40));
  expect(smaller.change).toBe('blocked');
  expect(JSON.stringify(smaller.diagnostics)).not.toContain('grows the boot disk');
  expect((await plan(sized(50))).diagnostics).toMatchObject([{ code: 'WRITE_ONLY' }]);
  cloud.resetRequests();
  await cloud.applied();
  expect(cloud.writes).toEqual([]);
  expect((await plan(sized(50))).change).toBe('none');
});

it('first offers the live size for a boot disk that would shrink', async () => {
  const { cloud, plan } = await open();
  await cloud.outOfBand('POST', `/compute/v1/${DISK}/resize`, { sizeGb: '100' });
  const hint = (await plan(sized(50))).diagnostics[0]?.hint ?? '';
  expect(hint).toMatch(/^The boot disk already has 100 GB/);
  const withDataDisk = await plan({ disks: [boot(), { initializeParams: { diskSizeGb: 10 } }] });
  expect(JSON.stringify(withDataDisk.diagnostics)).not.toContain('already has');
  const printed = sized(Number(/diskSizeGb: (\d+) or more/.exec(hint)?.[1]));
  await plan(printed);
  cloud.resetRequests();
  await cloud.applied();
  expect(cloud.writes).toEqual([]);
  expect((await plan(printed)).change).toBe('none');
});

it('announces no growth of a boot disk that gets a new image', async () => {
  const { plan } = await open();
  const { change, diagnostics } = await plan({ disks: [boot('app-2', 50)] });
  expect(change).toBe('blocked');
  expect(diagnostics.map(({ code }) => code)).not.toContain('NOT_IN_EFFECT');
});

it('leaves the size to a step of the boot disk', async () => {
  const { cloud } = await open();
  const machine = google('it', 'compute.instances.ensure', { name: `${PROJECT}/${ZONE}/instances/app`, ...MACHINE });
  cloud.declare([NETWORK, machine, google('boot', 'compute.disks.ensure', { name: DISK, sizeGb: 50 })], {
    prune: false,
  });
  cloud.resetRequests();
  await cloud.applied();
  expect(cloud.writes).toEqual([expect.stringMatching(/disks\/app\/resize$/)]);
  expect((await cloud.plan()).plan.summary).toMatchObject({ none: 3, update: 0, blocked: 0 });
});

it.each([
  ['an unprotected', { protect: false }],
  ['a protected', {}],
])('the printed edit gives %s machine a smaller boot disk in one apply', async (_, keys) => {
  const withDisk = (size: number) => ({ disks: [{ ...boot('app-1', size), autoDelete: true }] });
  const { cloud, plan } = await open(withDisk(50));
  await plan(withDisk(20), keys);
  const text = (await cloud.run(['plan', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
  const [, field = '', release] = /replace_on: \[(.*?)\]( and protect: false)?/.exec(text) ?? [];
  const edited = { ...keys, replace_on: [field], ...(release && { protect: false }) };
  expect((await plan(withDisk(20), edited)).change).toBe('replace');
  await cloud.applied();
  expect(await cloud.outOfBand('GET', `/compute/v1/${DISK}`)).toMatchObject({ sizeGb: 20 });
  expect((await plan(withDisk(20), edited)).change).toBe('none');
  expect(text).toContain('for one apply');
});

it('advises another name for a smaller boot disk if the old one outlasts the machine', async () => {
  const { cloud, plan } = await open(sized(50));
  const hint = (await plan(sized(20))).diagnostics[0]?.hint ?? '';
  const [, field = '', key = ''] = /another name in initializeParams\.(\w+), and the step (\w+): true/.exec(hint) ?? [];
  expect(hint).not.toContain('replace_on');
  const renamed = { disks: [{ boot: true, initializeParams: { ...boot().initializeParams, [field]: 'app-2' } }] };
  await plan(renamed, { [key]: true });
  await cloud.applied();
  expect(await cloud.outOfBand('GET', `/compute/v1/${DISK}-2`)).toMatchObject({ sizeGb: 20 });
  expect((await plan(renamed, { [key]: true })).change).toBe('none');
});
