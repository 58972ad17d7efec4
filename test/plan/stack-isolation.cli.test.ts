import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import { enable, google, grant, project, type Step, yamlText } from '../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../support/cloud/resources.ts';
import { FOLDER, openYcCloudInside } from '../support/cloud/yandex.ts';

const EXCLUSIVE = 'exclusive: true\n';
const SHARING = 'exclusive: false\n';
const topic = (tier: string) =>
  google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/a`, labels: { tier } });

async function besideAlpha(steps: readonly Step[], config = '', ofAlpha = [topic('large')]): Promise<Cloud> {
  const cloud = await openProject();
  cloud.writeText('infra.yaml', config);
  await applySteps(cloud, ofAlpha, { stack: 'alpha' });
  cloud.write({ steps, defaults: { stack: 'beta' } });
  return cloud;
}

it("shows an update of another stack's resource as a danger, and names the stack in each summary", async () => {
  const cloud = await besideAlpha([topic('small')], SHARING);
  const { plan } = await cloud.plan();
  expect(plan).toMatchObject({ other_stacks: ['alpha'], steps: [{ change: 'update', dangers: ['other-stack'] }] });
  for (const format of ['human', 'markdown', 'html', 'github', 'sarif', 'junit']) {
    await cloud.run(['plan', 'playbook.yaml', '--out', `${format}=report`]);
    expect(cloud.readText('report'), format).toMatch(/to delete\. It changes resources of stack \S*alpha/);
  }
  const { stdout } = await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  expect(stdout).toContain('It changed resources of stack "alpha".');
});

it.each(['small', 'large'])('blocks a step with the tier %s by default, until --take-over', async (tier) => {
  const cloud = await besideAlpha([topic(tier)]);
  const step = stepAt((await cloud.plan()).plan, 'topic');
  expect([step.change, codesOf(step.diagnostics)]).toEqual(['blocked', ['NOT_OURS']]);
  expect(step.diagnostics[0]?.hint).toContain('--take-over alpha');
  await cloud.applied('--take-over', 'alpha');
  cloud.write({ steps: [topic('medium')], defaults: { stack: 'beta' } });
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'update', dangers: [] }]);
});

it('lets a co-owner go on without the line that let it in, but not under exclusive: true', async () => {
  const cloud = await besideAlpha([topic('large')]);
  const { hint } = stepAt((await cloud.plan()).plan, 'topic').diagnostics[0] ?? {};
  cloud.writeText('infra.yaml', /write (.*) in infra\.yaml/.exec(hint ?? '')?.[1] ?? '');
  await cloud.applied();
  cloud.writeText('infra.yaml', '');
  cloud.write({ steps: [topic('small')], defaults: { stack: 'beta' } });
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'update', dangers: ['other-stack'] }]);
  cloud.writeText('infra.yaml', EXCLUSIVE);
  const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'topic');
  expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.not.stringContaining('exclusive')]);
});

it("lets NoETL's playbook claim it, but not under exclusive: true", async () => {
  const cloud = await besideAlpha([topic('small')]);
  cloud.switchToNoetl();
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'update' }]);
  cloud.writeText('infra.yaml', EXCLUSIVE);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'blocked' }]);
});

it('refuses one run in which two stacks would first claim a resource, until exclusive: false', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('large')] });
  const stacks = 'playbooks: [playbook.yaml]\nstacks: { alpha: {}, beta: {} }\n';
  cloud.writeText('infra.yaml', stacks);
  expect((await cloud.fail(['plan', '--all'])).failure.diagnostics).toMatchObject([
    { code: 'DUPLICATE_URN', hint: expect.stringContaining('exclusive: false') },
  ]);
  cloud.writeText('infra.yaml', SHARING + stacks);
  await cloud.confirm('apply --all');
  cloud.writeText('infra.yaml', stacks);
  expectExit(await cloud.run(['plan', '--all', '--detailed-exitcode']), 0);
});

it.each([EXCLUSIVE, ''])('keeps the isolation of a protected branch with %j', async (config) => {
  const cloud = await besideAlpha([topic('small')], SHARING);
  cloud.writeText('main/infra.yaml', config);
  expect((await cloud.plan('--rules-from', 'main/infra.yaml')).plan.summary.blocked).toBe(1);
});

it('shows the delete of a taken resource as a danger', async () => {
  const cloud = await besideAlpha(
    [google('topic', 'pubsub.topics.delete', { name: `${PROJECT}/topics/a` })],
    EXCLUSIVE,
  );
  expect((await cloud.plan()).plan.summary.blocked).toBe(1);
  const { plan } = await cloud.plan('--take-over', 'alpha');
  expect(plan.steps).toMatchObject([{ change: 'delete', dangers: ['deletion', 'other-stack'] }]);
});

it.each([EXCLUSIVE, ''])('lets stacks share grants and APIs, and add to a perimeter, with %j', async (config) => {
  const shared = [
    enable('api', { project_id: 'acme-logs', service: 'pubsub.googleapis.com' }),
    grant('view', { project_id: 'acme-logs', role: 'roles/browser', member: 'user:ann@acme.example' }),
  ];
  const policy = google('policy', 'accesscontextmanager.accessPolicies.ensure', { parent: ORG, title: 'default' });
  const kind = 'accesscontextmanager.accessPolicies.servicePerimeters';
  const input = { policy: '{{ steps.policy.resource.name }}', name: 'prod', title: 'Production' };
  const cloud = await besideAlpha(shared, config, [...shared, policy, google('wall', `${kind}.ensure`, input)]);
  const perimeter = /accessPolicies\/\d+\/servicePerimeters\/prod/.exec(JSON.stringify(cloud.rows))?.[0];
  const member = google('member', `${kind}.resources.ensure`, { perimeter, resource: PROJECT });
  const { plan } = await applySteps(cloud, [...shared, member], { stack: 'beta' });
  expect(plan).not.toHaveProperty('other_stacks');
});

it('holds on Yandex Cloud', async () => {
  const cloud = await openYcCloudInside();
  const zone = (await cloud.yc(
    'dns',
    'zone',
    'create',
    '--name',
    'public',
    '--zone',
    'acme.example.',
    '--public-visibility',
  )) as { id: string };
  const write = (stack: string, address: string) => {
    const input = { dns_zone_id: zone.id, name: 'www.acme.example.', type: 'A', data: [address] };
    const defaults = {
      stack,
      settings: { folder_id: FOLDER },
      identity: { project: 'shop', owner: 'ops' },
      reconcile: 'enforce',
      auth: { type: 'yc_profile', credential: 'sandbox' },
    };
    const workflow = [{ step: 'www', action: 'yandex.dns.record_set.ensure', input }];
    cloud.writeText(
      'playbook.yaml',
      yamlText({ apiVersion: 'infra/v1', metadata: { name: 'dns' }, defaults, workflow }),
    );
  };
  write('alpha', '203.0.113.1');
  await cloud.applied();
  write('beta', '203.0.113.2');
  cloud.writeText('infra.yaml', SHARING);
  expect((await cloud.plan()).plan).toMatchObject({ other_stacks: ['alpha'], steps: [{ change: 'update' }] });
  cloud.writeText('infra.yaml', '');
  expect(codesOf(stepAt((await cloud.plan()).plan, 'www').diagnostics)).toEqual(['NOT_OURS']);
  const { plan } = await cloud.plan('--take-over', 'alpha');
  expectExit(await cloud.apply(plan.digest, '--take-over', 'alpha'), 0);
});

it("lets --all build and destroy a team's project inside another stack's perimeter", async () => {
  const cloud = await openProject();
  const kind = 'accesscontextmanager.accessPolicies.servicePerimeters';
  const defaults = { protect: false, poll: { interval_ms: 1 } };
  const writeOrg = (service: string) => {
    const status = { resources: [], restrictedServices: [`${service}.googleapis.com`] };
    const steps = [
      google('policy', 'accesscontextmanager.accessPolicies.ensure', { parent: ORG, title: 'default' }),
      google('wall', `${kind}.ensure`, { policy: '{{ steps.policy.resource.name }}', name: 'p', title: 'P', status }),
    ];
    cloud.write({ steps, defaults }, 'org.yaml');
    cloud.writeText('org.yaml', `${cloud.readText('org.yaml')}outputs: { wall: "{{ steps.wall.resource.name }}" }\n`);
  };
  const perimeter = '{{ needs.org.outputs.wall }}';
  const writeTeam = (...ids: string[]) => {
    const steps = ids.flatMap((id) => [
      project(id, { project_id: `acme-${id}`, parent: ORG }),
      google(`${id}_inside`, `${kind}.resources.ensure`, { perimeter, resource: `acme-${id}` }),
    ]);
    const rule = {
      perimeter,
      title: 'in',
      ingressFrom: { identityType: 'ANY_IDENTITY' },
      ingressTo: { resources: ['*'] },
    };
    cloud.write({ steps: [...steps, google('rule', `${kind}.ingressPolicies.ensure`, rule)], defaults }, 'team.yaml');
  };
  const stacks = 'stacks: { org: { playbooks: [org.yaml] }, team: { playbooks: [team.yaml], needs: [org] } }\n';
  cloud.writeText('infra.yaml', EXCLUSIVE + stacks);
  const confirmUnblocked = async (verb: 'plan' | 'destroy') => {
    const plan = JSON.parse((await cloud.run([verb, '--all', '--format', 'json'])).stdout);
    expect(plan).toMatchObject({ summary: { blocked: 0 }, deferred: [] });
    expect(plan).not.toHaveProperty('other_stacks');
    expectExit(await cloud.run([verb === 'plan' ? 'apply' : verb, '--all', '--confirm', plan.digest]), 0);
  };
  for (const [service, ...ids] of [
    ['storage', 'web'],
    ['bigquery', 'web', 'shop'],
  ]) {
    writeOrg(service ?? '');
    writeTeam(...ids);
    await confirmUnblocked('plan');
    for (const line of ['plan --all', 'plan --stack org', 'plan --stack team'])
      expectExit(await cloud.run([...line.split(' '), '--detailed-exitcode']), 0);
    expectExit(await cloud.run(['drift', '--all']), 0);
  }
  await confirmUnblocked('destroy');
  expect(JSON.stringify(cloud.state.resources)).not.toContain('accessPolicies');
});

it("does not claim another stack's resource by a name that only the apply knows", async () => {
  const pointer = { name: `${PROJECT}/topics/pointer` };
  const name = `${PROJECT}/topics/{{ steps.read.resource.labels.to }}`;
  const cloud = await besideAlpha([
    google('pointer', 'pubsub.topics.ensure', { ...pointer, labels: { to: 'a' } }),
    google('read', 'pubsub.topics.describe', pointer),
    google('topic', 'pubsub.topics.ensure', { name, labels: { tier: 'large' } }),
  ]);
  const applied = await cloud.converge();
  expectExit(applied, 5);
  expect(applied.stdout).toContain('NOT_OURS');
  await cloud.applied('--take-over', 'alpha');
});

it('prints a whole command to give up the resource that a delete step meets', async () => {
  const cloud = await besideAlpha([google('topic', 'pubsub.topics.delete', { name: `${PROJECT}/topics/a` })]);
  const { diagnostics, urn } = stepAt((await cloud.plan()).plan, 'topic');
  expect(diagnostics[0]?.hint).toContain(`infra forget ${urn} --stack alpha`);
});
