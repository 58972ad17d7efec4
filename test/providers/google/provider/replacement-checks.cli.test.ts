import { describe, expect, it } from 'vitest';
import { expectBlocked, OURS, ROLE, zone } from '../../../plan/support/replacing.ts';
import { ORG, stepAt } from '../../../support/cloud/google.ts';
import { google, project } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../../support/cloud/resources.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../support/cloud/workloads.ts';
import { MACHINE, NETWORK, openScriptedMachine, ZONE } from '../../../support/scenes/scripted-machine.ts';

const withZone = rewinding(() => openProjectWith([zone('a.example.')]));

describe('a replacement is blocked', () => {
  const role = google('it', 'iam.roles.ensure', {
    name: `${PROJECT}/roles/reader`,
    includedPermissions: ['iam.roles.get'],
  });

  it.each([
    ['by a reserved name', [role], 'NOT_REPLACEABLE', '7 days'],
    [
      'for a project',
      [project('it', { project_id: 'acme-new', parent: ORG }, { protect: false })],
      'NOT_REPLACEABLE',
      '30 days',
    ],
    [
      'for a grant',
      [google('it', 'iam.bindings.ensure', { resource: PROJECT, role: ROLE, member: OURS })],
      'NOT_REPLACEABLE',
      'this kind',
    ],
  ])('%s', async (_, steps, code, words) => {
    await expectBlocked(await openProjectWith(steps), code, words);
  });

  it("by contents that nobody declares, or that can't be listed", async () => {
    const cloud = await withZone();
    const record = { name: 'www.a.example.', type: 'A', rrdatas: ['203.0.113.1'] };
    await cloud.outOfBand('POST', `/dns/v1/${PROJECT}/managedZones/acme/rrsets`, record);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'www.a.example.');
    cloud.deny('/rrsets');
    await expectBlocked(cloud, expect.any(String), "can't be listed");
  });

  it('when the delete takes a disk along that the create attaches', async () => {
    const place = `${PROJECT}/zones/europe-west1-b`;
    const disk = google(
      'disk',
      'compute.disks.ensure',
      { name: `${place}/disks/boot`, sizeGb: 10 },
      { protect: false },
    );
    const disks = [{ boot: true, autoDelete: true, source: `${place}/disks/boot` }];
    const input = { name: `${place}/instances/vm`, machineType: `${place}/machineTypes/e2-small`, disks };
    const cloud = await openProjectWith([disk, google('it', 'compute.instances.ensure', input, { protect: false })]);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'disks/boot along');
  });

  it.each([{}, { deviceName: 'os' }])('when the kept boot disk %j would stand in for a new image', async (device) => {
    const booting = (image: string, more = {}) => {
      const initializeParams = { sourceImage: `projects/debian-cloud/global/images/${image}`, ...more };
      return { ...MACHINE, disks: [{ boot: true, ...device, initializeParams }] };
    };
    const machine = await openWorkload('compute.instances', `${ZONE}/instances/app`, booting('one'), [NETWORK]);
    expect((await machine.plan({}, {}, '--replace', 'it')).change).toBe('replace');
    for (const keys of [{}, { replace: true }])
      expect(await machine.plan(booting('two'), keys)).toMatchObject({
        change: 'blocked',
        diagnostics: expect.arrayContaining([
          expect.objectContaining({ hint: expect.stringContaining('initializeParams.diskName') }),
        ]),
      });
    const { calls } = await machine.apply(booting('two', { diskName: 'app-2' }), { replace: true });
    expect(calls).toEqual(['DELETE', 'instances']);
  });

  it("by the step of a machine's boot disk, until one hint is followed", async () => {
    const input = { name: `${PROJECT}/${ZONE}/instances/app`, ...MACHINE };
    const steps = [NETWORK, google('it', 'compute.instances.ensure', input, { protect: false })];
    const disk = (keys = {}) => google('boot', 'compute.disks.ensure', { name: `${PROJECT}/${ZONE}/disks/app` }, keys);
    const { cloud } = await openScriptedMachine();
    const replacing = async () => stepAt((await cloud.plan('--replace', 'it')).plan, 'it');
    await applySteps(cloud, [...steps, disk()]);
    expect((await replacing()).diagnostics[0]?.hint).toMatch(/protect: false in the step boot.* Then remove that step/);
    await applySteps(cloud, [...steps, disk({ protect: false })]);
    cloud.declare(steps);
    expect((await replacing()).change).toBe('replace');
  });

  it('when the create lacks an input', async () => {
    const cloud = await withZone();
    cloud.declare([zone()]);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'needs dnsName');
  });

  it('when the create lacks an input that no read shows', async () => {
    const bucket = google('bucket', 'storage.buckets.ensure', {
      project: 'acme-logs',
      name: 'acme-files',
      location: 'US',
    });
    const object = (input = {}) =>
      google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-files', name: 'a', ...input }, { protect: false });
    const cloud = await openProjectWith([bucket, object({ content: 'text' })]);
    cloud.declare([bucket, object()]);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'needs content');
  });
});
