import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { enable, folder, grant, project } from '../../support/cloud/playbooks.ts';
import { SEED } from '../../support/scenes/renamed-project.ts';

it.concurrent('--target includes dependencies and skips other steps unread; --exclude and --step likewise', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({
    steps: [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project('dns', { project_id: 'acme-dns', parent: '{{ steps.shared.resource.name }}' }),
      grant('team', { organization: ORG, role: 'roles/browser', member: 'group:team@example.com' }),
      enable('apis', { project_id: 'acme-web', services: ['iam.googleapis.com', 'dns.googleapis.com'] }),
    ],
  });
  const changes = async (...flags: string[]) => {
    cloud.resetRequests();
    const { plan } = await cloud.plan('--no-save', ...flags);
    return Object.fromEntries(plan.steps.map((step) => [step.address, step.change]));
  };
  const skipped = { team: 'skipped', 'apis[iam.googleapis.com]': 'skipped', 'apis[dns.googleapis.com]': 'skipped' };
  expect(await changes('--target', 'dns')).toEqual({ ...skipped, shared: 'create', dns: 'create' });
  expect(cloud.requests.filter((request) => /Policy|services/.test(request))).toEqual([]);
  expect(await changes('--step', 'shared')).toMatchObject({ shared: 'create', dns: 'skipped' });
  expect(await changes('--target', 'apis')).toMatchObject({
    'apis[iam.googleapis.com]': 'create',
    'apis[dns.googleapis.com]': 'create',
    team: 'skipped',
  });
  expect(await changes('--target', 'apis[dns.googleapis.com]')).toMatchObject({
    'apis[dns.googleapis.com]': 'create',
    'apis[iam.googleapis.com]': 'skipped',
  });
  const urn = `google:iam:binding:${ORG}/roles/browser/group:team@example.com`;
  expect(await changes('--target', urn)).toMatchObject({ team: 'create', shared: 'skipped' });
  expect(await changes('--exclude', 'team', '--exclude', 'apis')).toEqual({
    ...skipped,
    shared: 'create',
    dns: 'create',
  });
  expect((await cloud.run(['plan', 'playbook.yaml', '--target', 'tema'])).code).toBe(3);
});

it.concurrent('a plan with --target is applied as it was reviewed, from its digest alone', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [
      folder('one', { parent: ORG, display_name: 'folder one' }),
      folder('two', { parent: ORG, display_name: 'folder two' }),
    ],
  });
  const { plan } = await cloud.plan('--target', 'one');
  const ended = await cloud.run(['apply', '--confirm', plan.digest ?? '', '--format', 'json']);
  expectExit(ended, 0);
  expect(cloud.writes).toEqual(['POST /v3/folders']);
  expect(Object.values(cloud.state.folders).map((item) => item.displayName)).toEqual(['folder one']);
});
