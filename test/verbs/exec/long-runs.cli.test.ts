import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { project } from '../../support/cloud/playbooks.ts';

it('a long exec reads each project, not the list of its siblings', async () => {
  const ids = Array.from({ length: 30 }, (_, at) => `acme-${at}`);
  const cloud = await openCloudInside({ seed: { projects: ids.map((projectId) => ({ projectId, parent: ORG })) } });
  cloud.write({ steps: ids.map((id) => project(id, { project_id: id, parent: ORG }, { dry_run: false })) });
  expectExit(await cloud.exec(), 0);
  expect(cloud.requests).toEqual(ids.map((id) => `GET /v3/projects/${id}`));
});
