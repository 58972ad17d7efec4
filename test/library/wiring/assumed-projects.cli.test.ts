import { existsSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { enable, google, grant, project, type Step } from '../../support/cloud/playbooks.ts';
import { rehearsal, shop } from '../support/rehearsal.ts';

const topic = google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-shop/topics/events' });
const IN_EXISTING_PLACES: Readonly<Record<string, readonly Step[]>> = {
  'a project': [enable('apis', { project_id: 'acme-shop', service_name: 'pubsub.googleapis.com' }), topic],
  'a project by its number': [google('topic', 'pubsub.topics.ensure', { name: 'projects/481516234200/topics/events' })],
  "a bucket's project": [
    google('bucket', 'storage.buckets.ensure', { project: 'acme-shop', name: 'acme-files', location: 'US' }),
  ],
  'a described project': [
    google('home', 'cloudresourcemanager.projects.describe', { project_id: 'acme-shop' }),
    google('topic', 'pubsub.topics.ensure', {
      name: 'projects/acme-shop/topics/t{{ steps.home.resource.projectNumber }}',
    }),
  ],
  'a folder': [
    project('shop', { project_id: 'acme-shop', parent: 'folders/4711' }),
    grant('team', { folder: 'folders/4711', role: 'roles/viewer', member: 'group:team@example.com' }),
  ],
};

it.each(Object.entries(IN_EXISTING_PLACES))('rehearses a playbook for %s that exists already', async (_, steps) => {
  for (const defaults of [{}, { guard: { require_org: ORG } }]) {
    const { plan, apply, run } = rehearsal();
    const first = await plan(steps, defaults, '--preflight');
    expectExit(first, 0);
    expect(first.stderr).toContain('The emulator pretends');
    expectExit(await apply(steps, defaults), 0);
    const again = await plan(steps, defaults, '--detailed-exitcode');
    expectExit(again, 0);
    expect(again.stderr).not.toContain('The emulator pretends');
    expectExit(await run('drift'), 0);
  }
});

it('plans a project as a create if a step creates it, also where --target leaves that step out', async () => {
  const { plan } = rehearsal();
  expect(stepAt((await plan([shop, topic])).plan, 'shop').change).toBe('create');
  const other = google('org', 'cloudresourcemanager.organizations.get', { organization: ORG });
  expect((await plan([shop, topic, other], {}, '--target', 'org')).stderr).not.toContain('pretends');
});

it('keeps no assumed project after a plan', async () => {
  const { plan, apply, state } = rehearsal();
  const viewer = grant('viewer', { project_id: 'acme-shop', role: 'roles/viewer', member: 'group:team@example.com' });
  expectExit(await plan([topic]), 0);
  expect(existsSync(state)).toBe(false);
  expectExit(await apply([project('other', { project_id: 'acme-other', parent: ORG })]), 0);
  expectExit(await plan([topic, viewer]), 0);
  expect(readFileSync(state, 'utf8')).not.toContain('acme-shop');
  expect(stepAt((await plan([shop])).plan, 'shop').change).toBe('create');
});
