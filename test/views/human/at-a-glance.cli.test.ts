import { describe, expect, test } from 'vitest';
import { BLOCK_REASONS } from '../../../src/core/codes/block-reasons.ts';
import { emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

const topic = (id: string, needs: string[] = [], labels = {}): Step => ({
  ...google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}-topic`, labels }),
  depends_on: needs,
});
const write = (cloud: Cloud, ...steps: Step[]) => cloud.write({ defaults: { stack: 'shop' }, steps });
const timesIn = (text: string, word: string) => text.split(word).length - 1;

describe('a failed step', () => {
  /** `first` and `last` change. `idle` lies between them, and `aside` has nothing to do either. */
  async function failing() {
    const cloud = await openProject();
    const steps = (labels: object) => [
      topic('first', [], labels),
      topic('idle', ['first']),
      topic('aside', ['first']),
      topic('last', ['idle'], labels),
    ];
    write(cloud, ...steps({}));
    await cloud.applied();
    write(cloud, ...steps({ round: 'two' }));
    const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } };
    cloud.emulator.addFault({ method: 'PATCH', path: 'first-topic', action: { kind: 'respond', status: 400, body } });
    return cloud;
  }

  test('blocks the steps with work behind it, and no unchanged one', async () => {
    const cloud = await failing();
    const { report } = await cloud.converge();
    const outcomes = Object.fromEntries(report.steps.map(({ address, outcome }) => [address, outcome]));
    expect(outcomes).toEqual({ first: 'failed', idle: 'noop', aside: 'noop', last: 'blocked' });
    expect(stepAt(report, 'last').diagnostics).toMatchObject([{ code: 'BLOCKED', reason: 'dependency' }]);
    expect(cloud.requests.filter((one) => /^PATCH.*last-topic/.test(one))).toEqual([]);
  });

  test('is one error with the steps that it stopped, and -v has each of them', async () => {
    const cloud = await failing();
    const apply = ['apply', 'playbook.yaml', '--confirm', (await cloud.plan()).plan.digest ?? ''];
    const { stdout } = await cloud.run(apply);
    expect(timesIn(stdout, 'error[')).toBe(1);
    expect(stdout).toContain('Not done (2)');
    expect(stdout).toContain('It blocks 1 step [BLOCKED]: last');
    expect((await cloud.run([...apply, '-v'])).stdout).toContain('error[BLOCKED]: The step is blocked (dependency)');
  });
});

test('explain tells each reason for a block', async () => {
  const cloud = await openCloudInside();
  const { stdout } = await cloud.run(['explain', 'BLOCKED']);
  for (const [reason, { explanation }] of Object.entries(BLOCK_REASONS))
    expect(stdout).toContain(`${reason}\n  ${explanation}`);
  expect((await cloud.run(['explain', 'log_storage'])).stdout).toContain('infra log copy');
});

describe('a prune', () => {
  const MODULE = `apiVersion: infra/v1
metadata: { name: queues }
inputs: { team: { type: string } }
workflow:
  - step: topics
    loop: { in: [a, b, c], iterator: id }
    action: google.pubsub.topics.ensure
    input: { name: "${PROJECT}/topics/{{ workload.team }}-{{ iter.id }}" }
`;
  const teams = (names: string[]) =>
    ({
      step: 'teams',
      use: './queues.yaml',
      loop: { in: names, iterator: 'team' },
      with: { team: '{{ iter.team }}' },
    }) as unknown as Step;

  test("is one entry for a module's element, and its dangers name each resource", async () => {
    const cloud = await openProject();
    cloud.writeText('queues.yaml', MODULE);
    write(cloud, teams(['red', 'blue']));
    await cloud.applied();
    write(cloud, teams(['red']));
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
    expect(stdout).toContain('- teams[blue]: delete 3 resources');
    for (const id of ['a', 'b', 'c']) expect(timesIn(stdout, `topics/blue-${id}`)).toBe(1);
    expect((await cloud.run(['plan', 'playbook.yaml', '--prune', '-v'])).stdout).toContain(
      `google:pubsub:topics:${PROJECT}/topics/blue-a`,
    );
  });

  test('names a single resource twice, under the step that declared it', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [topic('kept'), topic('old')]);
    await applySteps(cloud, [topic('kept')]);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
    expect(stdout).toMatch(/^- old: delete /m);
    expect(timesIn(stdout, 'old-topic')).toBe(2);
  });
});

test('a folder that only a read names has its name, and so has the project of a service agent', async () => {
  const cloud = await openCloudInside();
  const made = google('dev', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'dev' });
  const project = google('shop', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG });
  write(cloud, made, project);
  const { report } = await cloud.converge();
  const [folder, number] = ['dev', 'shop'].map((step) => String(stepAt(report, step).provider_fact?.resource_id));
  for (const step of ['dev', 'shop']) expectExit(await cloud.run(['forget', stepAt(report, step).urn ?? '']), 0);
  const agent = `serviceAccount:service-${number?.split('/')[1]}@gcp-sa-pubsub.iam.gserviceaccount.com`;
  const grant = { folder, role: 'roles/browser', member: agent };
  write(cloud, made, project, google('grant', 'cloudresourcemanager.folders.iam.ensure_binding', grant));
  const text = (await cloud.run(['plan', 'playbook.yaml'])).stdout.replace(/\s+/g, ' ');
  expect(text).toContain(`${agent} (of acme-shop) gains roles/browser on ${folder} (dev)`);
});

test("Yandex's folders and accounts have their names beside their ids, from the log or from a read", async () => {
  const folder = emulatedFolder();
  const grant = (step: string, id: string) =>
    `  - { step: ${step}, action: yandex.iam.grant.ensure, input: { role: viewer, service_account_dependency: robot, folder_id: "${id}" } }`;
  folder.write(`apiVersion: infra/v1
metadata: { name: shop }
defaults:
  provider: yandex
  stack: shop
  reconcile: enforce
  auth: { type: yc_profile }
  settings: { folder_id: b1gexamplefolder0001 }
  identity: { project: acme, owner: platform }
workflow:
  - { step: prod, action: yandex.resourcemanager.folder.ensure, input: { name: production } }
  - { step: robot, action: yandex.iam.service_account.ensure, input: { name: deployer } }
${grant('there', '{{ steps.prod.resource.id }}')}
${grant('here', 'b1gexamplefolder0001')}
`);
  const { stdout } = await folder.run('apply', '--confirm', (await folder.plan()).digest ?? '');
  const text = stdout.replace(/\s+/g, ' ');
  expect(text).toMatch(/serviceAccount:\w{20} \(deployer\) gains viewer on \w{20} \(production\)/);
  expect(text).toMatch(/on b1gexamplefolder0001 \(\S+\)/);
});

test('a move names each folder beside its number', async () => {
  const cloud = await openCloudInside();
  const folder = (name: string) =>
    google(name, 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: name });
  const project = (parent: string) =>
    google('shop', 'cloudresourcemanager.projects.ensure', {
      project_id: 'acme-shop',
      parent: `{{ steps.${parent}.resource.name }}`,
    });
  write(cloud, folder('dev'), folder('prod'), project('dev'));
  const { report } = await cloud.converge();
  write(cloud, folder('dev'), folder('prod'), project('prod'));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/moves from folders\/\d+ \(dev\) to folders\/\d+ \(prod\)/);
  await cloud.applied();
  expect((await cloud.run(['why', 'shop'])).stdout).toMatch(/folders\/\d+ \(dev\)\s+→ folders\/\d+ \(prod\)/);
  const dev = stepAt(report, 'dev').provider_fact?.resource_id;
  await cloud.outOfBand('POST', '/v3/projects/acme-shop:move', { destinationParent: dev });
  const drift = (await cloud.run(['drift', 'playbook.yaml'])).stdout;
  expect(drift).toMatch(/\(prod\)\s+→ folders\/\d+ \(dev\)/);
  expect(drift).toMatch(/To undo the changes, or to accept them:\n +infra plan .*\n +infra adopt /);
});

test('a printed command repeats a harmless --set beside a written secret, and no secret one', async () => {
  const cloud = await openProject();
  const secret = `${PROJECT}/secrets/key`;
  cloud.write({
    defaults: { stack: 'shop' },
    steps: [
      google('key', 'secretmanager.secrets.ensure', {
        name: secret,
        replication: { automatic: {} },
        labels: { tag: '{{ workload.tag }}' },
      }),
      google('value', 'secretmanager.secrets.versions.ensure', { secret, data: '{{ workload.word }}' }),
    ],
  });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--set', 'tag=v2', '--set', 'word=open-sesame']);
  expect(stdout).toContain('--set tag=v2 --set word=... ');
  expect(stdout).not.toContain('open-sesame');
});

test('why says which values an apply changed', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [topic('orders', [], { team: 'shop' })]);
  await applySteps(cloud, [topic('orders', [], { team: 'search', tier: 'gold' })]);
  const { stdout } = await cloud.run(['why', 'orders']);
  expect(stdout).toMatch(/labels.team: shop → search\n +labels.tier: \(not declared\) → gold/);
});

test.each([
  ['another secret is written out', 'written-out'],
  ['no other secret is written out', '{{ workload.word }}'],
])('a printed command hides a --set that only a skipped step uses as a secret, if %s', async (_, other) => {
  const cloud = await openProject();
  const user = (name: string, password: string) => ({
    ...google(name, 'sqladmin.instances.users.ensure', { name: `${PROJECT}/instances/db/users/${name}`, password }),
    when: '{{ workload.users }}',
  });
  const steps = [topic('orders', [], { tag: '{{ workload.tag }}' }), user('app', '{{ workload.word }}')];
  write(cloud, ...steps, user('admin', other));
  const sets = ['users=false', 'tag=v2', 'word=open-sesame'].flatMap((set) => ['--set', set]);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', ...sets]);
  expect(stdout).toContain('--set users=false --set tag=v2 --set word=... ');
});

test('why shows no former value of a variable that has moved into a secret', async () => {
  const cloud = await openProject();
  const secretKeyRef = { secret: 'hook', version: 'latest' };
  const rounds = [{ value: 'https://a.example/canary1' }, { value: 'canary2' }, { valueSource: { secretKeyRef } }];
  for (const [round, hook] of rounds.entries()) {
    const env = [
      { name: 'HOOK', ...hook },
      { name: 'LEVEL', value: round === 0 ? 'info' : 'debug' },
    ];
    await applySteps(cloud, [
      google('hook', 'secretmanager.secrets.ensure', {
        name: `${PROJECT}/secrets/hook`,
        replication: { automatic: {} },
      }),
      google('value', 'secretmanager.secrets.versions.ensure', { secret: `${PROJECT}/secrets/hook`, data: 'new' }),
      google('web', 'run.services.ensure', {
        name: `${PROJECT}/locations/europe-west1/services/web`,
        template: { containers: [{ image: 'shop/app:1', env }] },
      }),
    ]);
  }
  const { stdout } = await cloud.run(['why', 'web']);
  expect(stdout).not.toContain('canary');
  expect(stdout.match(/env\[HOOK\]\.value:/g)).toHaveLength(2);
  expect(stdout).toMatch(/info\s+→ debug/);
});

describe('the prune of a project with many grants', () => {
  const MEMBERS = [...'abcdefghijk'].map((name) => `group:${name}@acme.example`);
  async function retiring(protect: boolean, members = MEMBERS) {
    const cloud = await openCloudInside();
    const project = (id: string) =>
      google(id, 'cloudresourcemanager.projects.ensure', { project_id: `acme-${id}`, parent: ORG }, { protect });
    const grant = (member: string, at: number) =>
      google(`grant${at}`, 'cloudresourcemanager.projects.iam.ensure_binding', {
        project_id: 'acme-old',
        role: 'roles/browser',
        member,
      });
    write(cloud, project('kept'), project('old'), ...members.map(grant));
    await cloud.applied();
    write(cloud, project('kept'), project('new'));
    return cloud;
  }

  test('names each grant that went with it', async () => {
    const cloud = await retiring(false);
    const digest = (await cloud.plan('--prune')).plan.digest ?? '';
    const { stdout } = await cloud.run(['apply', 'playbook.yaml', '--prune', '--confirm', digest]);
    for (const member of MEMBERS) expect(stdout.replace(/\s+/g, ' ')).toContain(`${member} loses roles/browser`);
  });

  test('says once why the protected project keeps the grants of service agents', async () => {
    const agents = MEMBERS.map((_, at) => `serviceAccount:service-10000000${at}@gcp-sa-pubsub.iam.gserviceaccount.com`);
    const cloud = await retiring(true, agents);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
    expect(stdout).toContain('It keeps 11 resources that it contains or needs');
    expect(timesIn(stdout, 'warning[NOT_PRUNED]')).toBe(1);
    expect(stdout).toContain('Held (protected): old\n');
    expect(timesIn(stdout, 'google:iam:binding:')).toBe(0);
  });
});
