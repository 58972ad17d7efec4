import { expect } from 'vitest';
import { objectOf, textAt } from '../../../../src/core/values/value.ts';
import { expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { folder, project } from '../../../support/cloud/playbooks.ts';
import type { Sample } from './recorded.ts';

/** These kinds have inputs of their own, and their recordings are of another version of the API. */
export const CONTAINERS = ['cloudresourcemanager.folders', 'cloudresourcemanager.projects'];

/** Like `replayDrift`, on an emulator that has the recorded folder or project. */
export async function replayContainerDrift({ trace }: Sample): Promise<'edited'> {
  const answer = objectOf(trace.find(({ role }) => role === 'get')?.answer);
  const projectId = textAt(answer, 'projectId');
  const displayName = textAt(answer, projectId === '' ? 'displayName' : 'name');
  const labels = objectOf(answer['labels']) as Record<string, string>;
  const cloud = await openCloudInside({
    seed:
      projectId === ''
        ? { folders: [{ id: '2000', displayName, parent: ORG }] }
        : { projects: [{ projectId, displayName, labels, parent: ORG }] },
  });
  const stepWith = (input: object) =>
    projectId === ''
      ? folder('it', { parent: ORG, display_name: displayName, ...input })
      : project('it', { project_id: projectId, parent: ORG, ...input });
  for (const [input, change] of [
    [{}, 'none'],
    [{ display_name: 'Edited', ...(projectId === '' && { was: { display_name: displayName } }) }, 'update'],
  ] as const) {
    cloud.write({ steps: [stepWith(input)], defaults: { stack: 'recorded' } });
    const { plan } = await cloud.plan();
    expect(plan.steps).toMatchObject([{ change }]);
    expectExit(await cloud.apply(plan.digest), 0);
    const { code, stdout } = await cloud.run(['drift', 'playbook.yaml', '--strict', '--format', 'json']);
    expect([code, JSON.parse(stdout).resources]).toMatchObject([0, [{ drift: 'in_sync', unmanaged_fields: [] }]]);
  }
  return 'edited';
}
