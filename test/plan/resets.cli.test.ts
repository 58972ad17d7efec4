import { describe, expect, it } from 'vitest';
import type { Leaf } from '../../src/core/changes/change.ts';
import { URL as MACHINE_URL, open as openMachine } from '../providers/google/support/machine.ts';
import { KEY } from '../providers/yandex/support/steps.ts';
import type { AnyCloud } from '../support/cloud/any-cloud.ts';
import { stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../support/cloud/resources.ts';
import { DISK, declareWorkflow, ensure, MACHINE, NET, openConverged, SUB } from '../support/scenes/yandex.ts';

const TOKEN = 'https://acme.example/in?token=hunter4';

/** The step's changed values by path, its dangers, and the whole plan as text and as JSON. */
async function replacing(cloud: AnyCloud, address = 'it') {
  const { plan, stdout: json } = await cloud.plan('--replace', address);
  const { change, dangers } = stepAt(plan, address);
  const { leaves } = stepAt<{ address: string; leaves: Leaf[] }>(JSON.parse(json), address);
  expect(change).toBe('replace');
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--replace', address]);
  const values = Object.fromEntries(leaves.map(({ path, actual, desired }) => [path, [actual, desired]]));
  return { values, dangers, text: stdout.replace(/\s+/g, ' '), json, digest: plan.digest };
}

describe('a replacement on Google', () => {
  const NAME = `${PROJECT}/locations/europe-west1/services/web`;
  const IMAGE = 'template.containers[0].image';
  const service = (fields = {}, keys = {}) =>
    google(
      'it',
      'run.services.ensure',
      { name: NAME, template: { containers: [{ image: 'acme/placeholder:0' }] }, ...fields },
      keys,
    );
  async function opened(step = service()) {
    const cloud = await openProjectWith([step]);
    const edit = async (fields: object) => {
      const live = await cloud.outOfBand('GET', `/v2/${NAME}`, undefined, 'run');
      await cloud.outOfBand('PATCH', `/v2/${NAME}`, { ...Object(live), ...fields }, 'run');
    };
    return { cloud, edit };
  }

  it('shows the image under create_only that comes back', async () => {
    const { cloud, edit } = await opened(service({}, { create_only: ['template.containers.image'] }));
    expect(await replacing(cloud)).toMatchObject({ values: {}, dangers: ['replacement'] });
    await edit({ template: { containers: [{ image: 'acme/web:42' }] } });
    const { values, dangers, text } = await replacing(cloud);
    expect(values).toEqual({ [IMAGE]: ['acme/web:42', 'acme/placeholder:0'] });
    expect(dangers).toContain('outside-change');
    expect(text).toContain('acme/web:42 → acme/placeholder:0 (set only by a create)');
  });

  it('shows a restricted ingress, also once it is accepted and another edit is applied', async () => {
    const { cloud, edit } = await opened();
    await edit({ ingress: 'INGRESS_TRAFFIC_INTERNAL_ONLY' });
    const shown = await replacing(cloud);
    expect(Object.keys(shown.values)).toEqual(['ingress']);
    expect(shown.dangers).toEqual(['replacement', 'public-access', 'outside-change']);
    await cloud.confirm('adopt playbook.yaml');
    cloud.declare([service({ description: 'Edited' })]);
    await cloud.applied();
    const { values, dangers } = await replacing(cloud);
    expect({ values, dangers }).toEqual({ values: shown.values, dangers: shown.dangers });
  });

  it('shows a field that has left the playbook, and blames nobody', async () => {
    const { cloud } = await opened(service({ description: 'Shop' }));
    cloud.declare([service({ labels: { a: 'b' } })], { dropped_fields: 'keep' });
    await cloud.applied();
    const { values, dangers } = await replacing(cloud);
    expect({ values, dangers }).toEqual({ values: { description: ['Shop', null] }, dangers: ['replacement'] });
  });

  it.each([[[]], [['template']]])('hides secrets, with create_only: %j', async (paths) => {
    const { cloud, edit } = await opened(service({}, paths.length > 0 ? { create_only: paths } : {}));
    const container = { image: 'acme/placeholder:0', env: [{ name: 'A', value: 'hunter2' }], args: ['--b=hunter3'] };
    await edit({ description: TOKEN, template: { containers: [container] } });
    const { values, text, json } = await replacing(cloud);
    expect(Object.keys(values)).toEqual(expect.arrayContaining(['description', 'template.containers[0].env[A]']));
    expect(text + json).not.toMatch(/hunter/);
  });

  it('shows a range that somebody has added to a shared list', async () => {
    const name = `${PROJECT}/regions/us-west2/subnetworks/apps`;
    const pods = { rangeName: 'pods', ipCidrRange: '10.4.0.0/16' };
    const cloud = await openProjectWith([
      google('net', 'compute.networks.ensure', { name: `${PROJECT}/global/networks/main` }),
      google('it', 'compute.subnetworks.ensure', {
        name,
        network: 'main',
        ipCidrRange: '10.0.0.0/24',
        secondaryIpRanges: [pods],
      }),
    ]);
    const { fingerprint } = Object(await cloud.outOfBand('GET', `/compute/v1/${name}`));
    const secondaryIpRanges = [pods, { rangeName: 'theirs', ipCidrRange: '10.5.0.0/16' }];
    await cloud.outOfBand('PATCH', `/compute/v1/${name}`, { fingerprint, secondaryIpRanges });
    expect(Object.keys((await replacing(cloud)).values)).toEqual(['secondaryIpRanges[theirs]']);
  });

  it('shows a disk that somebody has attached', async () => {
    const machine = await openMachine();
    const keys = { protect: false, create_only: ['disks'] };
    expect(await machine.plan({}, keys, '--replace', 'it')).toMatchObject({ change: 'replace', leaves: [] });
    await machine.cloud.outOfBand('POST', `${MACHINE_URL}/attachDisk`, { source: 'zones/europe-west1-b/disks/a' });
    expect((await replacing(machine.cloud)).text).toMatch(/disks\[.*disks\/a/);
  });
});

describe('a replacement on Yandex', () => {
  const machine = (input = {}) => [
    NET,
    SUB,
    ensure('ip', 'vpc.address', { zone_id: MACHINE.zone_id }),
    ensure('boot', 'compute.disk', DISK),
    ensure('it', 'compute.instance', { ...MACHINE, ...input }),
  ];

  it('shows an attached disk and an item of metadata, without its value', async () => {
    const cloud = await openConverged(machine());
    expect((await replacing(cloud)).values).toEqual({});
    cloud.fake.change(({ resources }) => {
      const [live] = Object.values(resources.instance);
      const disk = { diskId: 'fhmbyhand00000000001', deviceName: 'more', autoDelete: false, mode: 'READ_WRITE' };
      Object.assign(Object(live), { secondaryDisks: [disk], metadata: { ...live?.metadata, token: 'hunter2' } });
    });
    const shown = await replacing(cloud);
    expect(Object.keys(shown.values).sort()).toEqual(['metadata.token', 'secondary_disks']);
    expect(shown.text + shown.json).not.toContain('hunter2');
    await cloud.confirm('adopt playbook.yaml');
    expect((await replacing(cloud)).values).toEqual(shown.values);
  });

  it('shows a new SSH key, and inputs that have left the step', async () => {
    const cloud = await openConverged(machine({ description: 'Worker', address_dependency: 'ip', nat: true }));
    declareWorkflow(cloud, machine({ nat: true, ssh_public_key: KEY.replace(/eHh4$/, 'eXl5') }));
    const { values, dangers } = await replacing(cloud);
    expect(Object.keys(values).sort()).toEqual(['address_id', 'description', 'ssh_public_key']);
    expect(dangers).not.toContain('outside-change');
  });

  it('takes a reserved address in place of a dynamic one for no outside change', async () => {
    const cloud = await openConverged(machine({ nat: true }));
    declareWorkflow(cloud, machine({ nat: true, address_dependency: 'ip' }));
    expect((await replacing(cloud)).dangers).not.toContain('outside-change');
  });

  it("reports the plan's dangers in the apply, and no loss of the disk that stays", async () => {
    const cloud = await openConverged(machine());
    cloud.fake.change(({ resources }) => {
      Object.assign(Object(Object.values(resources.instance)[0]), { description: 'By hand' });
    });
    const { dangers, digest } = await replacing(cloud);
    expect(dangers).toEqual(['replacement', 'outside-change']);
    expect(stepAt((await cloud.apply(digest, '--replace', 'it')).report, 'it').dangers).toEqual(dangers);
  });
});
