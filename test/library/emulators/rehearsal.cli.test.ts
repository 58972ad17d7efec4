import { expect, it } from 'vitest';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { google, project } from '../../support/cloud/playbooks.ts';
import { rehearsal, shop } from '../support/rehearsal.ts';

it.each([
  google('user', 'pubsub.topics.describe', { name: 'projects/acme-shop/topics/old' }),
  google('user', 'iam.bindings.ensure', {
    resource: '//pubsub.googleapis.com/projects/acme-shop/topics/old',
    role: 'roles/viewer',
    member: 'group:team@example.com',
  }),
  project('user', { project_id: 'acme-shop', parent: 'folders/by-display-name/web', organization: ORG }),
])('says how to give the emulator another existing resource: $tool.action', async (user) => {
  const { stdout, stderr } = await rehearsal().apply([user]);
  expect(stderr).toContain('--emulator first');
  expect(stdout + stderr).not.toContain('gcloud');
});

it('gives no gcloud command to remove a lien', async () => {
  const { plan, apply } = rehearsal();
  const lien = google('lien', 'cloudresourcemanager.liens.ensure', {
    parent: 'projects/acme-shop',
    origin: 'platform',
    reason: 'production',
    restrictions: ['resourcemanager.projects.delete'],
  });
  expectExit(await apply([{ ...shop, tool: { ...(shop['tool'] as object), protect: false } }, lien]), 0);
  const { stdout, stderr } = await plan([
    google('gone', 'cloudresourcemanager.projects.delete', { project_id: 'acme-shop' }),
  ]);
  expect(stdout).toContain('make that change with a step');
  expect(stdout + stderr).not.toContain('gcloud');
});
