import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { openStrictProject } from '../../../../support/cloud/workloads.ts';
import {
  item,
  MACHINE,
  NETWORK,
  openScriptedMachine,
  script,
  ZONE,
} from '../../../../support/scenes/scripted-machine.ts';

const open = rewinding(openScriptedMachine);

describe('a new startup script', () => {
  it('is named in the plan and in the apply, which succeeds', async () => {
    const { cloud, plan } = await open();
    const { diagnostics, digest } = await plan(script('two'));
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'NOT_IN_EFFECT' }));
    const applied = await cloud.run(['apply', 'playbook.yaml', '--confirm', digest ?? '']);
    expectExit(applied, 0);
    expect(applied.stdout).toContain('Needs attention: it (not in effect yet)');
  });

  it.each([
    ['restarts the machine', { ...script('two'), machineType: `${ZONE}/machineTypes/e2-medium` }],
    ['stops the machine', { ...script('two'), status: 'TERMINATED' }],
    ['edits another item', script('one', 'web')],
  ])('is no matter if the update %s', async (_, edit) => {
    const { change, diagnostics } = await (await open()).plan(edit, { allow_restart: true });
    expect(change).toBe('update');
    expect(diagnostics.map(({ code }) => code)).not.toContain('NOT_IN_EFFECT');
  });

  it("is named in a project's metadata too", async () => {
    const { cloud } = await open();
    cloud.write({
      steps: [
        google('all', 'compute.projects.metadata.ensure', { project: 'acme-logs', ...item('startup-script', 'one') }),
      ],
    });
    expect(stepAt((await cloud.plan()).plan, 'all').diagnostics).toMatchObject([{ code: 'NOT_IN_EFFECT' }]);
  });
});

describe('a rotation of a generated password', () => {
  const SECRET = `${PROJECT}/secrets/db`;
  const password = (name: string, revision: number) =>
    google(
      name,
      'secretmanager.secrets.versions.ensure',
      { secret: `${SECRET}-${name}`, generate: { length: 24 } },
      { revision },
    );

  it.each([
    ['in the startup script waits for the boot', [2, 1], ['NOT_IN_EFFECT']],
    ['in another item is in effect at once', [1, 2], []],
  ])('%s', async (_, revisions, codes) => {
    const cloud = await openStrictProject();
    const items = [item('startup-script', 'run {{ steps.first.value }}'), item('note', '{{ steps.second.value }}')];
    const steps = ([first = 1, second = 1]: readonly number[]) => [
      NETWORK,
      ...['first', 'second'].map((name) =>
        google(`${name}_secret`, 'secretmanager.secrets.ensure', {
          name: `${SECRET}-${name}`,
          replication: { automatic: {} },
        }),
      ),
      password('first', first),
      password('second', second),
      google('it', 'compute.instances.ensure', {
        name: `${PROJECT}/${ZONE}/instances/app`,
        ...MACHINE,
        metadata: { items },
      }),
    ];
    await applySteps(cloud, steps([1, 1]));
    cloud.write({ steps: steps(revisions), defaults: { stack: 'prod' } });
    const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'it');
    expect(change).toBe('update');
    expect(diagnostics.flatMap(({ code }) => (code === 'NOT_IN_EFFECT' ? code : []))).toEqual(codes);
  });
});
