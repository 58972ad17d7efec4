import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../support/cloud/workloads.ts';
import {
  image,
  item,
  MACHINE,
  NETWORK,
  openScriptedMachine,
  script,
  ZONE,
} from '../../support/scenes/scripted-machine.ts';

const NAME = `${PROJECT}/${ZONE}/instances/app`;
const open = rewinding(openScriptedMachine);

async function adopt(cloud: Cloud): Promise<void> {
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml', '--format', 'json']);
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--confirm', JSON.parse(stdout).digest]), 0);
}

describe('replace_on', () => {
  const SCRIPT = 'metadata.items[startup-script]';
  const ON_SCRIPT = { replace_on: [SCRIPT], protect: false };

  it('replaces once for an edit, and again for its revert', async () => {
    const machine = await open();
    for (const text of ['two', 'one'])
      expect((await machine.apply(script(text), ON_SCRIPT)).calls).toEqual(['DELETE', 'instances']);
  });

  it.each([
    [SCRIPT, 'none', {}],
    [SCRIPT, 'update', script('one', 'web')],
    [SCRIPT, 'replace', { metadata: { items: [item('team', 'shop')] } }],
    [`${SCRIPT}.value`, 'replace', script('two')],
    ['metadata', 'replace', script('one', 'web')],
    ['metadata', 'none', { metadata: { items: script('one').metadata.items.toReversed() } }],
    ['labels.release', 'replace', { labels: { release: 'two' } }],
    ['labels.release', 'update', { labels: { team: 'web' } }],
    ['machineType', 'replace', { machineType: `${ZONE}/machineTypes/e2-medium` }],
    ['machineType', 'none', { machineType: `${PROJECT}/${MACHINE.machineType}` }],
    ['disks.initializeParams.sourceImage', 'replace', image('two')],
  ])('with %s plans %s for %j', async (path, change, edit) => {
    expect((await (await open()).plan(edit, { replace_on: [path] })).change).toBe(change);
  });

  it('replaces neither for a change by hand, nor for an edit that accepts it', async () => {
    const { cloud, plan } = await open();
    await cloud.outOfBand('PATCH', `/compute/v1/${NAME}`, script('by hand'));
    expect((await plan({}, ON_SCRIPT)).change).toBe('update');
    expect((await plan(script('by hand'), ON_SCRIPT)).change).toBe('none');
  });

  it.each([SCRIPT, 'metadata'])(
    'with %s spares a machine that has the script, while another item drifts',
    async (path) => {
      const { cloud, plan } = await open();
      await cloud.outOfBand('PATCH', `/compute/v1/${NAME}`, script('by hand', 'web'));
      expect((await plan(script('by hand'), { replace_on: [path] })).change).toBe('update');
    },
  );

  it('takes no adopted change by hand for an edit, and still follows a real one', async () => {
    const { cloud, plan } = await open();
    for (const text of ['by hand', 'by another hand']) {
      await cloud.outOfBand('PATCH', `/compute/v1/${NAME}`, script(text));
      await adopt(cloud);
      expect((await plan({}, ON_SCRIPT)).change).toBe('update');
    }
    expect((await plan(script('two'), ON_SCRIPT)).change).toBe('replace');
    await adopt(cloud);
    expect((await plan(script('two'), ON_SCRIPT)).change).toBe('replace');
  });

  it('takes no script for an edit that adopt --write has left alone', async () => {
    const { cloud, plan } = await open();
    await cloud.outOfBand('PATCH', `/compute/v1/${NAME}`, script('echo Hotfix 2', 'web'));
    await cloud.confirm('adopt playbook.yaml --write');
    for (const team of ['shop', 'web'])
      expect((await plan(script('one', team), { replace_on: ['metadata'] })).change).toBe('update');
  });

  it('like replace: true, spares a disk whose growth by hand was accepted', async () => {
    const { cloud, plan } = await openWorkload('compute.disks', `${ZONE}/disks/data`, { sizeGb: 10 });
    await cloud.outOfBand('POST', `/compute/v1/${PROJECT}/${ZONE}/disks/data/resize`, { sizeGb: '20' });
    await plan({}, { protect: false });
    await adopt(cloud);
    for (const keys of [{ replace: true }, { replace_on: ['sizeGb'] }])
      expect((await plan({}, { ...keys, protect: false })).change).toBe('blocked');
    expect((await plan({ sizeGb: 15 }, { replace: true, protect: false })).change).toBe('replace');
  });

  it.each([
    ['another script', script('two'), {}],
    ['a secret script', script("login {{ 'made-up-word' | secret }}"), { revision: 1 }],
  ])('spares a newly adopted machine whose step has %s', async (_, fields, tool) => {
    const { cloud, plan } = await open();
    await cloud.outOfBand('POST', `/compute/v1/${PROJECT}/${ZONE}/instances`, { ...MACHINE, name: 'theirs' });
    const planTheirs = () =>
      plan({ name: `${PROJECT}/${ZONE}/instances/theirs`, ...fields }, { ...ON_SCRIPT, ...tool });
    await planTheirs();
    await adopt(cloud);
    expect((await planTheirs()).change).toBe('update');
  });

  describe('with a value that is unknown until apply', () => {
    /** The script has one field of a topic, which the plan can't know while it updates the topic. */
    async function afterTopicUpdate(label: string, fields = {}) {
      const { cloud } = await open();
      const steps = (release: string, edit: object) => [
        NETWORK,
        google('jobs', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/jobs`, labels: { team: 'shop', release } }),
        google(
          'it',
          'compute.instances.ensure',
          {
            name: NAME,
            ...MACHINE,
            ...script(`run {{ (steps.jobs.resource.labels | default({})).${label} }}`),
            ...edit,
          },
          ON_SCRIPT,
        ),
        google('group', 'compute.instanceGroups.ensure', {
          name: `${PROJECT}/${ZONE}/instanceGroups/web`,
          instances: [NAME],
        }),
      ];
      await applySteps(cloud, steps('one', {}));
      const idNow = async () => ((await cloud.outOfBand('GET', `/compute/v1/${NAME}`)) as { id: string }).id;
      const id = await idNow();
      cloud.write({ steps: steps('two', fields), defaults: { stack: 'prod' } });
      const { report } = await cloud.converge();
      expect(report.summary.failed).toBe(0);
      const { change, outcome } = stepAt(report, 'it');
      expect(change).toBe('replace');
      return { outcome, isSame: (await idNow()) === id, next: stepAt((await cloud.plan()).plan, 'it').change };
    }

    it('replaces if the value has changed', async () => {
      expect(await afterTopicUpdate('release')).toEqual({ outcome: 'changed', isSame: false, next: 'none' });
    });

    it('keeps the machine if it has not', async () => {
      expect(await afterTopicUpdate('team')).toEqual({ outcome: 'noop', isSame: true, next: 'none' });
    });

    it('leaves an update that the plan has not shown to the next plan', async () => {
      const ended = await afterTopicUpdate('team', { labels: { team: 'web' } });
      expect(ended).toEqual({ outcome: 'refused', isSame: true, next: 'update' });
    });
  });

  it('is the advice for a new boot disk, and lets the old disk go', async () => {
    const { cloud } = await open();
    const steps = (id: string, tool = {}) => {
      const source = `${PROJECT}/${ZONE}/disks/${id}`;
      const machine = { ...MACHINE, name: `${NAME}-2`, disks: [{ boot: true, source }] };
      return [
        NETWORK,
        google('boot', 'compute.disks.ensure', { name: source, sizeGb: 10 }, { protect: false }),
        google('other', 'compute.instances.ensure', machine, tool),
      ];
    };
    await applySteps(cloud, steps('one'));
    cloud.write({ steps: steps('two'), defaults: { stack: 'prod' } });
    expect
      .soft(stepAt((await cloud.plan()).plan, 'other').diagnostics[0]?.hint)
      .toContain('replace_on: [disks.source]');
    cloud.write({ steps: steps('two', { replace_on: ['disks.source'] }), defaults: { stack: 'prod' } });
    await cloud.applied('--prune');
    const disks = await cloud.outOfBand('GET', `/compute/v1/${PROJECT}/${ZONE}/disks`);
    expect(disks).toMatchObject({ items: [{ name: 'two' }] });
  });

  it('replaces for a script with a secret only at a new revision', async () => {
    const { cloud, plan } = await open();
    const secret = script("login {{ 'made-up-word' | secret }}");
    expectExit(await cloud.apply((await plan(secret)).digest), 0);
    await cloud.outOfBand('PATCH', `/compute/v1/${NAME}`, script('by hand'));
    expect((await plan(secret, ON_SCRIPT)).change).toBe('update');
    expect((await plan(secret, { ...ON_SCRIPT, revision: 2 })).change).toBe('replace');
  });

  it('yields to protection', async () => {
    const planned = await (await open()).plan(script('two'), { ...ON_SCRIPT, protect: true });
    expect([planned.change, planned.diagnostics[0]?.code]).toEqual(['blocked', 'PROTECTED']);
  });
});
