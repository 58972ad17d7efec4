import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { item, openScriptedMachine, script, ZONE } from '../../../../support/scenes/scripted-machine.ts';

const open = rewinding(openScriptedMachine);

describe('a new startup script', () => {
  it('is named in the plan and in the apply, which succeeds', async () => {
    const { cloud, plan } = await open();
    const { diagnostics, digest } = await plan(script('two'));
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'NOT_IN_EFFECT' }));
    const applied = await cloud.run(['apply', 'playbook.yaml', '--confirm', digest ?? '']);
    expectExit(applied, 0);
    expect(applied.stdout).toContain('Still open: it (not in effect yet)');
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
