import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { applySchema, planSchema } from '../../support/cloud/contract.ts';
import { expectExit, ORG, parsed, stepAt } from '../../support/cloud/google.ts';
import { enable, google, grant, playbookText, project, type Step } from '../../support/cloud/playbooks.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function rehearsal() {
  const cwd = temporaryFolder();
  const run = (...argv: readonly string[]) => infraInside([...argv, '--emulator'], { cwd });
  const plan = async (steps: readonly Step[], defaults = {}, ...flags: readonly string[]) => {
    writeFileSync(join(cwd, 'p.yaml'), playbookText({ steps, defaults: { reconcile: 'enforce', ...defaults } }));
    const ended = await run('plan', 'p.yaml', '--format', 'json', ...flags);
    return { ...ended, plan: parsed(ended, planSchema) };
  };
  const apply = async (steps: readonly Step[], defaults = {}) => {
    const ended = await run('apply', '--confirm', (await plan(steps, defaults)).plan.digest ?? '', '--format', 'json');
    return { ...ended, report: parsed(ended, applySchema) };
  };
  return { state: join(cwd, '.infra/emulator/google.json'), run, plan, apply };
}

const topic = google('topic', 'pubsub.topics.ensure', { name: 'projects/acme-shop/topics/events' });
const shop = project('shop', { project_id: 'acme-shop', parent: ORG });
const IN_EXISTING_PLACES: Readonly<Record<string, readonly Step[]>> = {
  'a project': [enable('apis', { project_id: 'acme-shop', service_name: 'pubsub.googleapis.com' }), topic],
  'a project by its number': [google('topic', 'pubsub.topics.ensure', { name: 'projects/481516234200/topics/events' })],
  "a bucket's project": [google('bucket', 'storage.buckets.ensure', { project: 'acme-shop', name: 'acme-files' })],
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
    expect(first.stderr).toContain('the emulator assumes');
    expectExit(await apply(steps, defaults), 0);
    const again = await plan(steps, defaults, '--detailed-exitcode');
    expectExit(again, 0);
    expect(again.stderr).not.toContain('the emulator assumes');
    expectExit(await run('drift'), 0);
  }
});

it('plans a project as a create if a step creates it, also where --target leaves that step out', async () => {
  const { plan } = rehearsal();
  expect(stepAt((await plan([shop, topic])).plan, 'shop').change).toBe('create');
  const other = google('org', 'cloudresourcemanager.organizations.get', { organization: ORG });
  expect((await plan([shop, topic, other], {}, '--target', 'org')).stderr).not.toContain('assumes');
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
