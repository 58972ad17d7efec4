import { describe, expect, test } from 'vitest';
import { openProject } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { AGENT, ANN, access, BO, BROWSER, byHand, EDITOR, EVE } from '../../support/scenes/authority.ts';
import { findings } from '../../support/scenes/grant-findings.ts';
import { READER } from '../../support/scenes/terraform-states.ts';

const emptyProject = rewinding(() => openProject());

describe('drift', () => {
  test('without the playbook, says that it has not checked what an authoritative step allows', async () => {
    const cloud = await emptyProject();
    cloud.writeText('.config/infra/config.yaml', READER);
    const byLog = `drift --strict --credential reader --endpoint ${cloud.emulator.url}`;
    const isTold = async (line: string) => {
      const { code, not_checked } = await cloud.report(line);
      expect(code).toBe(0);
      return JSON.stringify(not_checked).includes('that authoritative steps of stack prod would remove');
    };
    cloud.declare([access({ [BROWSER]: [ANN] }, null)]);
    await cloud.applied();
    expect(await isTold(byLog)).toBe(false);
    cloud.declare([access({ [BROWSER]: [ANN] })]);
    await cloud.applied();
    expect([await isTold(byLog), await isTold('drift playbook.yaml')]).toEqual([true, false]);
  });

  test('lists the grants to be removed without --grants, until they are declared', async () => {
    const cloud = await emptyProject();
    cloud.declare([access({ [BROWSER]: [ANN], [EDITOR]: [] })]);
    await cloud.converge();
    await byHand(cloud, [
      [EDITOR, AGENT],
      ['roles/viewer', BO],
    ]);
    expect(await findings(cloud, '--strict')).toMatchObject({ code: 0, grants: [] });
    await byHand(cloud, [[EDITOR, EVE]]);
    expect(await findings(cloud)).toMatchObject({ code: 2, grants: [`${EDITOR} ${EVE}`] });
    expect((await findings(cloud, '--grants', '--leave-out', 'user:*@elsewhere.example')).grants).toContain(
      `${EDITOR} ${EVE}`,
    );
    cloud.declare([access({ [BROWSER]: [ANN], [EDITOR]: [EVE] })]);
    await cloud.converge();
    expect((await findings(cloud)).code).toBe(0);
  });
});
