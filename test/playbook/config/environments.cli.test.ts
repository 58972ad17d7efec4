// `environments` of infra.yaml: what they select, what they supply, and the order of their writes.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openInstance } from '../../../src/library/instance.ts';
import { openStacks, topic } from '../../support/cloud/stacks.ts';
import { fakeHost } from '../../support/program/cli-host.ts';

const CONFIG = `playbooks: [app.yaml]
environments:
  staging: { stacks: ["staging-*"], workload: [envs/dev.yaml] }
  prod: { stacks: ["prod-*"], workload: [envs/prod.yaml], after: [staging] }
stacks:
  org: { workload: [envs/dev.yaml] }
  prod-app: {}
  prod-db: {}
  staging-app: {}
  "prod-pr-*": { ephemeral: true }
`;
const REFUSAL = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } };
const OWN_TOPIC = {
  step: 'topic',
  action: 'google.pubsub.topics.ensure',
  input: {
    name: 'projects/{{ workload.project }}/topics/{{ infra.stack }}',
    labels: { env: "{{ infra.environment | default('none') }}", size: '{{ workload.size }}' },
  },
};
const grant = (member: string) => ({
  step: member,
  action: 'google.iam.bindings.ensure',
  input: { resource: '{{ steps.topic.resource }}', role: 'roles/pubsub.viewer', member: `user:${member}@acme.example` },
});

interface Shown {
  readonly address: string;
  readonly outcome?: string;
  readonly desired: { readonly labels?: object };
}
const outcomes = ({ steps }: { steps: readonly Shown[] }) =>
  Object.fromEntries(steps.map(({ address, outcome }) => [address, outcome]));

async function openEnvironments(config = CONFIG) {
  const stacks = await openStacks();
  const write = (steps: readonly object[], size = 'small') => stacks.writeWorkflow(steps, { workload: { size } });
  stacks.cloud.writeText('infra.yaml', config);
  write([OWN_TOPIC]);
  const apply = async (words: string) => {
    const plan = await stacks.cloud.json(`plan ${words}`);
    expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
    return stacks.cloud.json(`apply ${words} --confirm ${plan.digest}`);
  };
  const fail = (method: string, path: string) =>
    stacks.cloud.emulator.addFault({ method, path, action: { kind: 'respond', status: 400, body: REFUSAL } });
  return { stacks, cloud: stacks.cloud, write, apply, fail };
}

test("--env is --stacks with the environment's stacks, which get its name and values", async () => {
  const { stacks, cloud } = await openEnvironments(CONFIG.replace('prod-db: {}', 'prod-db: { workload: [db.yaml] }'));
  cloud.writeText('envs/prod.yaml', 'project: acme-prod\nsize: medium\n');
  cloud.writeText('db.yaml', 'size: large\n');
  const plan = await stacks.cloud.json('plan --env prod');
  expect(plan.digest).toBe((await stacks.cloud.json('plan --stacks prod-db,prod-app')).digest);
  const labels = ({ steps }: { steps: readonly Shown[] }) => steps.map(({ desired }) => desired.labels);
  expect(labels(plan)).toMatchObject([
    { env: 'prod', size: 'medium' },
    { env: 'prod', size: 'large' },
  ]);
  expect(labels(await stacks.cloud.json('plan --stack prod-app'))).toMatchObject([{ env: 'prod', size: 'medium' }]);
  expect(labels(await stacks.cloud.json('plan --stacks org --env staging'))).toMatchObject([
    { env: 'none' },
    { env: 'staging' },
  ]);
  expect((await stacks.runFlat('plan --env prod --no-save')).output).toContain('infra apply --env prod');

  await stacks.confirmFlat('apply --env staging --env prod');
  for (const verb of ['drift', 'orphans', 'graph']) expect((await stacks.runFlat(`${verb} --env prod`)).code).toBe(0);
  await stacks.confirmFlat('destroy --env staging');
  const { owned } = await stacks.cloud.json('log owned');
  expect(owned.map(({ stack }: { stack: string }) => stack).sort()).toEqual(['prod-app', 'prod-db']);
});

test('the library and the completion take environments too', async () => {
  const { cloud } = await openEnvironments();
  const infra = await openInstance(fakeHost({ cwd: cloud.folder }), { offline: true });
  expect((await infra.plan({ env: 'prod' })).stacks).toEqual(['prod-app', 'prod-db']);
  await expect(infra.plan({ env: [] })).rejects.toThrow('would select everything');
  await infra.close();
  const completed = async (line: string) => (await cloud.run(['completion', 'bash', '--', ...line.split(' ')])).stdout;
  expect(await completed('destroy --env ')).toBe('staging\nprod\n');
  expect(await completed('plan --env staging --target ')).toBe('staging-app:topic\n');
});

test('mistakes in environments and --env end with exit 3', async () => {
  const { stacks, cloud } = await openEnvironments();
  const refusal = async (line: string) => {
    const { code, output } = await stacks.runFlat(line);
    expect(code, output).toBe(3);
    return output;
  };
  expect(await refusal('plan --env prd')).toContain('infra.yaml has no environment "prd"');
  expect(await refusal('plan --env org')).toContain('give --stack org');
  expect(await refusal('plan --env prod --all')).toContain('--all and --env both select stacks');
  expect(await refusal('plan --env prod --set a=b')).toContain("--set can't be used with --env");
  for (const [from, to, said] of [
    ['"staging-*"', '"staging-*", prod-db', 'Stack prod-db is in both staging and prod'],
    ['"staging-*"', '"stage-*"', 'lists "stage-*", which matches no non-ephemeral stack'],
    ['"staging-*"', 'prod-pr-1', 'lists "prod-pr-1", which matches no non-ephemeral stack'],
    ['stacks: ["staging-*"], ', '', 'environments.staging lists no stacks'],
    ['after: [staging]', 'after: [stagin]', 'the unknown environment "stagin"'],
    ['after: [staging]', 'after: staging', 'environments.prod.after'],
    ['after: [staging]', 'after: [prod]', 'in a cycle: prod -> prod'],
    ['staging-app: {}', 'staging-app: { needs: [prod-db] }', 'through needs and after'],
  ] as const) {
    cloud.writeText('infra.yaml', CONFIG.replace(from, to));
    const output = await refusal('plan --stack org');
    for (const part of [said, 'CONFIG_INVALID', 'infra.yaml:']) expect(output).toContain(part);
  }
});

test("a failed staging stops prod's writes and prunes, but not its revocations, nor prod alone", async () => {
  const { write, apply, fail, stacks } = await openEnvironments();
  const old = { ...topic('old-{{ infra.stack }}'), step: 'old' };
  write([OWN_TOPIC, old, grant('leaver')]);
  await apply('--all');
  write([OWN_TOPIC, grant('joiner')], 'large');
  fail('PATCH', 'topics/staging-app');
  const report = await apply('--all --prune');
  const ended = (stack: string) =>
    report.steps.flatMap((step: Shown & { stack: string; change: string }) =>
      step.stack === stack ? `${step.change} ${step.outcome}` : [],
    );
  expect(ended('org').sort()).toEqual(['create changed', 'delete deleted', 'delete deleted', 'update changed']);
  expect(ended('prod-db').sort()).toEqual(['create blocked', 'delete blocked', 'delete deleted', 'update blocked']);
  expect(JSON.stringify(report)).toContain('comes after that of staging-app:topic, which did not succeed');
  await stacks.confirmFlat('apply --env prod --prune');
});

test('a leaver goes from prod while the member who joins in the same step waits for staging', async () => {
  const { write, apply, fail } = await openEnvironments();
  const team = (member: string) => {
    const { member: _, ...input } = grant('team').input;
    const members = [member, 'stays'].map((name) => `user:${name}@acme.example`);
    return { ...grant('team'), input: { ...input, members } };
  };
  write([OWN_TOPIC, team('leaver')]);
  await apply('--env staging,prod');
  const extra = { ...topic('new-{{ infra.stack }}'), step: 'extra' };
  write([OWN_TOPIC, team('joiner'), extra]);
  fail('PUT', 'topics/new-staging-app');
  const { steps } = await apply('--env staging,prod --prune');
  const inProd = (part: string) =>
    steps.find(({ address }: Shown) => address.includes('prod-app') && address.includes(part));
  expect(['extra', 'joiner', 'leaver'].map((part) => inProd(part)?.outcome)).toEqual(['blocked', 'blocked', 'deleted']);
});

test('the order holds through an environment that is not selected, and for an unchanged step that is not ready', async () => {
  const config = CONFIG.replace('environments:', 'environments:\n  dev: { stacks: [org] }').replace(
    'workload: [envs/dev.yaml] }',
    'workload: [envs/dev.yaml], after: [dev] }',
  );
  const { write, apply } = await openEnvironments(config);
  await apply('--env dev');
  write([{ ...OWN_TOPIC, until: "{{ infra.environment != 'dev' }}", timeout: '1s' }]);
  expect(outcomes(await apply('--env dev,prod'))).toMatchObject({ 'prod-app:topic': 'blocked' });
});

test('environments may share an API, but staging may not wait for a container that prod creates', async () => {
  const { stacks, cloud, write, apply, fail } = await openEnvironments();
  cloud.writeText('envs/prod.yaml', 'project: acme-dev\n');
  const input = { project_id: 'acme-dev', service_name: 'cloudtasks.googleapis.com' };
  const queue = { name: 'projects/acme-dev/locations/europe-west1/queues/{{ infra.stack }}' };
  const steps = [
    { step: 'api', action: 'google.serviceusage.services.enable', input },
    { step: 'queue', action: 'google.cloudtasks.queues.ensure', input: queue },
  ];
  write(steps);
  fail('POST', '/queues');
  expect(outcomes(await apply('--env staging,prod'))).toMatchObject({
    'staging-app:api': 'changed',
    'staging-app:queue': 'failed',
    'prod-app:queue': 'blocked',
  });

  const reader = {
    step: 'reader',
    enabled: "{{ infra.environment == 'staging' }}",
    action: 'google.iam.bindings.ensure',
    input: { ...grant('reader').input, resource: '//pubsub.googleapis.com/projects/acme-dev/topics/prod-app' },
  };
  write([OWN_TOPIC, reader]);
  expect(await stacks.runFlat('plan --env staging,prod')).toMatchObject({
    code: 3,
    output: expect.stringContaining('staging-app:reader needs prod-app:topic first'),
  });
});

test('prod is deferred with staging', async () => {
  const config = CONFIG.replace('org: {', 'org: { playbooks: [org.yaml],').replace(
    'staging-app: {}',
    'staging-app: { needs: [org] }',
  );
  const { stacks, write } = await openEnvironments(config);
  const account = {
    step: 'sa',
    action: 'google.iam.serviceAccounts.ensure',
    input: { project: 'acme-dev', account_id: 'runner' },
  };
  stacks.writeWorkflow([account], { outputs: { id: '{{ steps.sa.resource.uniqueId }}' } }, 'org.yaml');
  write([{ ...OWN_TOPIC, when: "{{ (needs.org.outputs.id | default('x')) != '' }}" }]);
  const { deferred } = await stacks.cloud.json('plan --all');
  expect(deferred.map(({ stack }: { stack: string }) => stack)).toEqual(['staging-app', 'prod-app', 'prod-db']);
});

test("under --rules-from a change can't loosen an environment's stacks, guard or policies", async () => {
  const { stacks, cloud } = await openEnvironments();
  const stacksOf = async (words: string) =>
    (await stacks.cloud.json(`plan ${words} --rules-from main/infra.yaml`)).stacks;
  cloud.writeText('main/infra.yaml', CONFIG);
  const moved = CONFIG.replace('"staging-*"', '"staging-*", prod-db, org, fresh').replace('"prod-*"', 'prod-app');
  cloud.writeText('infra.yaml', `${moved}  prod-new: {}\n  fresh: {}\n`);
  expect(await stacksOf('--env staging')).toEqual(['fresh', 'staging-app']);
  expect(await stacksOf('--env prod')).toEqual(['prod-app', 'prod-db', 'prod-new']);
  const { output } = await stacks.runFlat('plan --env prod --rules-from main/infra.yaml');
  expect(output).toContain('The stack prod-db stays in the environment prod');

  const condition = "resource.labels.size == 'large'";
  const rule = { name: 'large', resourceTypes: ['pubsub.googleapis.com/Topic'], condition, actionType: 'ALLOW' };
  for (const folder of ['main', '.'])
    cloud.writeText(`${folder}/large.yaml`, JSON.stringify({ ...rule, methodTypes: ['CREATE', 'UPDATE'] }));
  for (const [key, code] of [
    ['guard: { require_org: "42" }', 'GUARD'],
    ['policies: [large.yaml]', 'POLICY_VIOLATED'],
  ]) {
    const strict = CONFIG.replace('after:', `${key}, after:`);
    cloud.writeText('infra.yaml', strict);
    expect((await stacks.runFlat('plan --stack prod-db')).output).toContain(code);
    expect((await stacks.runFlat('plan --env staging')).output).not.toContain(code);
    cloud.writeText('main/infra.yaml', strict);
    for (const loosened of [CONFIG, CONFIG.replace(/ {2}prod: .*\n/, ''), CONFIG.replace('prod-db:', '"*":')]) {
      cloud.writeText('infra.yaml', loosened);
      expect(
        (await stacks.runFlat('plan --stack prod-db --set project=acme-prod --rules-from main/infra.yaml')).output,
      ).toContain(code);
    }
    rmSync(join(cloud.folder, 'infra.yaml'));
    for (const stack of ['prod-db', 'prod-retired']) {
      const line = `plan app.yaml --stack ${stack} --set project=acme-prod --rules-from main/infra.yaml`;
      expect((await stacks.runFlat(line)).output).toContain(code);
    }
  }
});

test("adopt --write puts an override into the environment's values, unless another stack's plan would change", async () => {
  const { stacks, cloud, apply } = await openEnvironments();
  await apply('--all');
  const body = { topic: { labels: { env: 'prod', size: 'large' } }, updateMask: 'labels' };
  await cloud.outOfBand('PATCH', '/v1/projects/acme-prod/topics/prod-app', body);
  expect((await stacks.runFlat('adopt --write --stack prod-app')).output).toContain('a file of its own');

  stacks.writeWorkflow([topic('base')], {}, 'base.yaml');
  cloud.writeText('infra.yaml', CONFIG.replace('prod-db: {}', 'prod-db: { playbooks: [base.yaml] }'));
  await stacks.confirmFlat('adopt --write --stack prod-app');
  expect(cloud.readText('envs/prod.yaml')).toBe('project: acme-prod\nsize: large\n');
});

test('two stacks of a later environment share a grant in the order that their other steps need', async () => {
  const { stacks, apply } = await openEnvironments(`stacks:
  staging: { playbooks: [staging.yaml] }
  app: { playbooks: [app.yaml] }
  base: { playbooks: [base.yaml] }
environments:
  staging: { stacks: [staging] }
  prod: { stacks: [app, base], after: [staging] }
`);
  const ops = {
    step: 'ops',
    action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
    input: { project_id: 'acme-dev', role: 'roles/pubsub.viewer', member: 'group:ops@acme.example' },
  };
  const subscription = {
    step: 'sub',
    action: 'google.pubsub.subscriptions.ensure',
    input: { name: 'projects/acme-dev/subscriptions/app', topic: 'projects/acme-dev/topics/orders' },
  };
  stacks.writeWorkflow([topic('staging')], {}, 'staging.yaml');
  stacks.writeWorkflow([ops, topic('orders', { depends_on: ['ops'] })], {}, 'base.yaml');
  stacks.writeWorkflow([subscription, { ...ops, depends_on: ['sub'] }]);
  expect(outcomes(await apply('--all'))).toEqual({
    'staging:topic': 'changed',
    'base:ops': 'changed',
    'base:topic': 'changed',
    'app:sub': 'changed',
    'app:ops': 'noop',
  });
  expect((await stacks.runFlat('plan --all --detailed-exitcode')).code).toBe(0);
});

test.each([
  ['needs it', '[base]', 'blocked'],
  ['does not need it', '[]', 'deleted'],
])("a stack's prune after a failure in a stack that %s", async (_relation, needs, outcome) => {
  const { stacks, apply, fail } = await openEnvironments(`stacks:
  base: { playbooks: [base.yaml] }
  app: { playbooks: [app.yaml], needs: ${needs} }
`);
  stacks.writeWorkflow([topic('kept'), topic('old', { step: 'old' })], {}, 'base.yaml');
  stacks.writeWorkflow([topic('app')]);
  await apply('--stack base');
  stacks.writeWorkflow([topic('kept')], {}, 'base.yaml');
  fail('PUT', '/topics/app');
  const ended = Object.entries(outcomes(await apply('--all --prune')));
  expect(ended).toContainEqual(['app:topic', 'failed']);
  expect(ended).toContainEqual([expect.stringContaining('topics/old'), outcome]);
});
