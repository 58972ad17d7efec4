import { expect, it } from 'vitest';
import { cloudOf, make, ORG, operationOf, see, writeAll } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';

const name = 'projects/acme-logs/roles/auditor';
const role = (title: string) => stepOf('role', 'iam.roles.ensure', { name, title });

it.each([
  ['somebody changed the resource', ['Theirs'], false, 'stale'],
  ['somebody changed it while this run deleted its contents', ['Theirs'], true, 'stale'],
  ['only its etag moved, and this run deleted nothing in it', ['Theirs', 'Auditor'], false, 'stale'],
  ['only its etag moved, as this run deleted its contents', ['Theirs', 'Auditor'], true, 'done'],
])('a delete that is refused for its etag, where %s', async (_, titles, freshDependencies, outcome) => {
  const cloud = await cloudOf({ seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
  await make(cloud, role('Auditor'));
  const { declaration, desired, observation } = await see(cloud, role('Auditor'));
  for (const title of titles) await make(cloud, role(title));

  const [result] = await writeAll(cloud, [
    operationOf(declaration, desired, observation, 'delete', { freshDependencies }),
  ]);
  expect(result?.kind).toBe(outcome);
});
