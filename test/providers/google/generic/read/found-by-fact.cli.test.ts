import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { confirmedWrites, deviations, planSteps } from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const folder = google('team', 'dataform.teamFolders.ensure', {
  parent: `${PROJECT}/locations/us-east1`,
  displayName: 'BI',
});

it('a resource that Google names and does not list is read and deleted by the name in its fact', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [folder]);
  const path = `/v1/${stepAt((await cloud.plan()).plan, 'team').resource_id}`;
  expect(await deviations(cloud)).toEqual([]);
  // No read can try the API before the create, so the first plan asks whether it is enabled.
  expect(new Set(cloud.reads)).toEqual(new Set([`GET /v1/${PROJECT}/services`, `GET ${path}`]));
  expect(await confirmedWrites(cloud, 'destroy')).toEqual([`DELETE ${path}`]);
});

it('its create is not repeated after a lost answer until somebody has looked', async () => {
  const cloud = await openProject();
  const plan = await planSteps(cloud, [folder]);
  cloud.emulator.addFault({ method: 'POST', nth: 1, action: { kind: 'reset' } });
  expect(stepAt((await cloud.apply(plan.digest)).report, 'team').outcome).toBe('uncertain');
  expect(stepAt((await cloud.plan()).plan, 'team').change).toBe('blocked');
  expect(cloud.writes).toHaveLength(1);
  expectExit(await cloud.run(['recover', 'playbook.yaml', '--abandon', stepAt(plan, 'team').urn ?? '']), 0);
  await applySteps(cloud, [folder]);
});

it('drift finds an alert policy by its logged id, after adopt has accepted a new title and another has the old one', async () => {
  const cloud = await openProject();
  const fields = { displayName: 'Down', combiner: 'OR' };
  await applySteps(cloud, [google('alert', 'monitoring.alertPolicies.ensure', { parent: PROJECT, ...fields })]);
  const id = stepAt((await cloud.plan()).plan, 'alert').resource_id;
  await cloud.outOfBand('PATCH', `/v3/${id}?updateMask=displayName`, { displayName: 'Down P1' }, 'monitoring');
  const adopt = ['adopt', 'playbook.yaml', '--write'];
  const { digest } = JSON.parse((await cloud.run([...adopt, '--format', 'json'])).stdout);
  expectExit(await cloud.run([...adopt, '--confirm', digest]), 0);
  await cloud.outOfBand('POST', `/v3/${PROJECT}/alertPolicies`, fields, 'monitoring');
  expect(await deviations(cloud)).toEqual([]);
  await cloud.outOfBand('PATCH', `/v3/${id}?updateMask=displayName`, { displayName: 'Down' }, 'monitoring');
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).toContain('1 modified');
});
