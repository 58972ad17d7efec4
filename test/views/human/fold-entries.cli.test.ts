import { describe, expect, test } from 'vitest';
import { ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { topic, write } from '../../support/scenes/shop-topics.ts';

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
    expect(stdout).toMatch(/Result: .*1 failed, 1 blocked/);
    expect(stdout).toContain('It blocks 1 step [BLOCKED]: last');
    expect((await cloud.run([...apply, '-v'])).stdout).toContain('error[BLOCKED]: The step is blocked (dependency)');
  });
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
    cloud.declare([topic('kept')]);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
    expect(stdout).toMatch(/^- old: delete /m);
    expect(timesIn(stdout, 'old-topic')).toBe(2);
  });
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
    const { stdout } = await cloud.run(['apply', 'playbook.yaml', '--prune', '-v', '--confirm', digest]);
    for (const member of MEMBERS) expect(stdout.replace(/\s+/g, ' ')).toContain(`${member} loses roles/browser`);
  });

  test('says once why the protected project keeps the grants of service agents', async () => {
    const agents = MEMBERS.map((_, at) => `serviceAccount:service-10000000${at}@gcp-sa-pubsub.iam.gserviceaccount.com`);
    const cloud = await retiring(true, agents);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
    expect(stdout).toContain('11 more resources stay with it');
    expect(timesIn(stdout, 'warning[NOT_PRUNED]')).toBe(1);
    expect(stdout).toContain('\nold: hint: ');
    expect(timesIn(stdout, 'google:iam:binding:')).toBe(0);
  });
});

test("the old resources of a loop's many elements share one hint", async () => {
  const cloud = await openCloudInside();
  const loop = { in: [...'abcdef'], iterator: 'id' };
  const folders = (prefix: string) => ({
    ...google('teams', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: `${prefix}-{{ iter.id }}` }),
    loop,
  });
  write(cloud, folders('team'));
  await cloud.applied();
  write(cloud, folders('squad'));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
  expect(stdout).toContain('Held, because they are protected (6)');
  expect(timesIn(stdout, '[NOT_PRUNED]')).toBe(1);
  expect(timesIn(stdout, 'hint: Step teams now means')).toBe(1);
});
