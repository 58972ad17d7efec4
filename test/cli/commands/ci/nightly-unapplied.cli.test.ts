// `infra ci drift --unapplied`: the nights after merges that were, or were not, applied.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { openNightsOf, readable } from '../../../support/ci/nights.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { copying, rewinding } from '../../../support/cloud/shared-set-up.ts';
import { openStacks, type Stacks } from '../../../support/cloud/stacks.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import {
  declareServices,
  EDITS,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps as YandexSteps,
} from '../../../support/yandex-services/steps.ts';

const DEV = 'projects/acme-dev';
const QUIET = { code: 0, told: [] };
const telling = (words: RegExp) => ({ code: 0, told: [expect.stringMatching(words)] });

type Steps = Readonly<Record<string, readonly [kind: string, input: object, keys?: object] | undefined>>;

const grantTo = (name: string) =>
  [
    'iam.bindings.ensure',
    {
      resource: `//pubsub.googleapis.com/${DEV}/topics/orders`,
      role: 'roles/pubsub.publisher',
      member: `user:${name}@acme.example`,
    },
    { depends_on: ['orders'] },
  ] as const;
const worker = (more: object = {}) =>
  [
    'pubsub.subscriptions.ensure',
    {
      name: `${DEV}/subscriptions/worker`,
      topic: '{{ steps.orders.resource.name }}',
      ackDeadlineSeconds: 20,
      labels: { team: 'pay' },
      ...more,
    },
  ] as const;
const web = (image: string, greeting = 'canary one') =>
  [
    'run.services.ensure',
    {
      name: `${DEV}/locations/europe-west1/services/web`,
      template: {
        containers: [
          {
            image: `gcr.io/acme/web:${image}`,
            env: [
              { name: 'GREETING', value: greeting },
              { name: 'DB_PASSWORD', value: '{{ env.DB_PASSWORD }}' },
            ],
          },
        ],
      },
    },
  ] as const;
const topic = (name: string, input: object = {}, keys: object = {}) =>
  ['pubsub.topics.ensure', { name: `${DEV}/topics/${name}`, ...input }, keys] as const;
const page = (name: string) =>
  [
    'storage.buckets.objects.ensure',
    { bucket: '{{ steps.site.resource.name }}', name: `${name}.txt`, file: `${name}.txt` },
  ] as const;
const site = (location = 'EU') =>
  ['storage.buckets.ensure', { name: 'acme-site', project: 'acme-dev', location }] as const;

const STEPS = {
  pay: {
    orders: topic('orders'),
    worker: worker(),
    ann: grantTo('ann'),
    old: grantTo('old'),
    web: web('1'),
    secret: ['secretmanager.secrets.ensure', { name: `${DEV}/secrets/db`, replication: { automatic: {} } }],
    generated: [
      'secretmanager.secrets.versions.ensure',
      { secret: '{{ steps.secret.resource.name }}', generate: { length: 32 } },
      { revision: 1 },
    ],
    token: ['secretmanager.secrets.ensure', { name: `${DEV}/secrets/token`, replication: { automatic: {} } }],
    supplied: [
      'secretmanager.secrets.versions.ensure',
      { secret: '{{ steps.token.resource.name }}', data: '{{ env.DB_PASSWORD }}' },
      { revision: 1 },
    ],
    found: topic('found'),
    watched: topic('watched', { labels: { team: 'pay' } }),
    vault: topic('vault', {}, { protect: true }),
  },
  cart: {
    site: site(),
    hours: page('hours'),
    terms: page('terms'),
    inbox: [
      'pubsub.subscriptions.ensure',
      {
        name: `${DEV}/subscriptions/inbox`,
        topic: '{{ needs.pay.outputs.topic }}',
        labels: { of: '{{ needs.pay.outputs.team }}' },
      },
    ],
  },
} satisfies Record<string, Steps>;
const OUTPUTS = { topic: '{{ steps.orders.resource.name }}', team: 'blue' };
const CONFIG = `stacks:
  pay: { playbooks: [pay.yaml] }
  cart: { playbooks: [cart.yaml], needs: { pay: pay } }
`;

function merge(stacks: Stacks, stack: keyof typeof STEPS, edits: Steps = {}, outputs: object = OUTPUTS): void {
  const steps = Object.entries<Steps[string]>({ ...STEPS[stack], ...edits }).flatMap(([step, parts]) =>
    parts === undefined ? [] : { step, action: `google.${parts[0]}`, input: parts[1], ...parts[2] },
  );
  stacks.writeWorkflow(steps, stack === 'pay' ? { outputs } : {}, `${stack}.yaml`);
}

/** Only the apply job has the secret. A held prune gives exit 2. */
async function applyAll(cloud: AnyCloud, words = '--all'): Promise<void> {
  const run = (line: string) =>
    cloud.run(`${line} ${words} --prune --format json`.split(' '), { DB_PASSWORD: 'canary-password' });
  const planned = await run('plan --no-save');
  const { code, stdout } = await run(`apply --confirm ${JSON.parse(planned.stdout).digest}`);
  expect([0, 2], planned.stdout + stdout).toContain(code);
}

const company = rewinding(async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  await cloud.outOfBand('POST', `/v1/${DEV}/services/run.googleapis.com:enable`, {}, 'serviceusage');
  await cloud.outOfBand('PUT', `/v1/${DEV}/topics/found`, {}, 'pubsub');
  cloud.writeText('infra.yaml', CONFIG);
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB_PASSWORD]\n');
  for (const name of ['hours', 'terms']) cloud.writeText(`${name}.txt`, `Our ${name}.`);
  merge(stacks, 'pay');
  merge(stacks, 'cart');
  await applyAll(cloud);
  return stacks;
});

async function openCompany(kind: ForgeKind = 'github', words = '--all --unapplied') {
  const stacks = await company();
  const nights = await openNightsOf(kind, stacks.cloud, words);
  const patch = (path: string, fields: object, key = 'subscription') =>
    stacks.cloud.outOfBand(
      'PATCH',
      `/v1/${DEV}/${path}`,
      { [key]: fields, updateMask: Object.keys(fields).join() },
      'pubsub',
    );
  return { stacks, cloud: stacks.cloud, patch, issue: () => readable(nights.forge.issues.at(-1)?.body), ...nights };
}

function filesIn(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  return files.map(({ parentPath, name }) => `${name} ${readFileSync(join(parentPath, name), 'utf8')}`);
}

test.each(FORGES)('on %s, a night is quiet for an applied repository, and saves nothing', async (kind) => {
  const { stacks, cloud, patch, night, log } = await openCompany(kind);
  merge(stacks, 'pay', {
    vault: undefined,
    found: undefined,
    watched: topic('watched', { labels: { team: 'other' } }, { reconcile: 'report' }),
    worker: undefined,
    renamed: worker(),
  });
  await patch('subscriptions/worker', { ackDeadlineSeconds: 30 });
  const ignore = '{ urn: "*subscriptions/worker", field: ackDeadlineSeconds, reason: tuned }';
  cloud.writeText('infra.yaml', `${CONFIG}ignore: [${ignore}]\n`);
  const before = filesIn(join(cloud.folder, '.infra'));
  cloud.resetRequests();
  expect(await night(), log()).toEqual(QUIET);
  expect(await night()).toEqual(QUIET);
  expect(log()).not.toMatch(/not applied|plan of/i);
  expect(cloud.writes.filter((request) => !request.includes('entries:list'))).toEqual([]);
  expect(filesIn(join(cloud.folder, '.infra'))).toEqual(before);
});

test.each(FORGES)('on %s, an unapplied edit is news once, and ends with its apply', async (kind) => {
  const { stacks, cloud, patch, night, log, issue } = await openCompany(kind);
  merge(stacks, 'pay', { worker: worker({ ackDeadlineSeconds: 60 }) });
  expect(await night()).toEqual(telling(/1 not applied.*in stack pay.*pay:worker.*ackDeadlineSeconds: 20 → 60/s));
  expect(issue().match(/waiting apply job, or merge a pull request that touches stack pay\./g)).toHaveLength(1);
  expect(await night()).toEqual(QUIET);

  merge(stacks, 'pay', { worker: worker({ ackDeadlineSeconds: 90 }) });
  expect(await night()).toEqual(telling(/20 → 90/));
  cloud.writeText('hours.txt', 'Open.');
  const { told } = await night();
  expect(told).toEqual([expect.stringMatching(/1 known finding.*cart:hours.*touches stack cart\./s)]);
  expect(String(told)).not.toMatch(/terms|worker/);
  cloud.writeText('hours.txt', 'Closed.');
  expect(await night()).toEqual(telling(/cart:hours/));

  await patch('subscriptions/worker', { ackDeadlineSeconds: 30 });
  const ofDrift = await night();
  expect(ofDrift).toEqual(telling(/20 → 30/));
  expect(String(ofDrift.told)).not.toContain('Not applied');
  await patch('subscriptions/worker', { ackDeadlineSeconds: 20 });
  await applyAll(cloud);
  await night();
  expect(log()).toContain('is closed');
  expect(await night()).toEqual(QUIET);
});

test('without the flag, no edit is a finding, and its earlier issue gives no false news', async () => {
  const { stacks, cloud, patch, night, forge, env } = await openCompany('github', '--all');
  const flagged = () => cloud.run('ci drift --unapplied -- --all'.split(' '), env);
  await patch('subscriptions/worker', { ackDeadlineSeconds: 30 });
  expect(await night()).toEqual(telling(/20 → 30/));
  expect([(await flagged()).code, forge.issueComments]).toEqual([0, []]);
  merge(stacks, 'pay', { orders: topic('orders', { labels: { tier: 'gold' } }) });
  expect(await night()).toEqual(QUIET);
  await flagged();
  expect(forge.issueComments.map(({ body }) => readable(body))).toEqual([expect.stringContaining('gold')]);
  expect(await night()).toEqual(telling(/No longer checked.*unapplied change of pay:orders/s));
});

test('a removed protect: false is news until an apply has given the protection back', async () => {
  const { stacks, cloud, night, log } = await openCompany();
  merge(stacks, 'pay', { token: [STEPS.pay.token[0], STEPS.pay.token[1], { protect: false }] });
  await applyAll(cloud);
  expect(await night(), log()).toEqual(QUIET);
  merge(stacks, 'pay');
  expect(await night(), log()).toEqual(telling(/pay:token.*its protection/));
  await applyAll(cloud);
  expect(await night()).toEqual(QUIET);
  expect(log()).toContain('is closed');
});

test.each<[string, Steps, RegExp]>([
  ['a removed grant', { ann: undefined }, /ann@acme.example.*\(to remove\)/],
  ['a removed resource', { watched: undefined }, /watched.*\(to delete\)/],
  ['a new protection', { orders: topic('orders', {}, { protect: true }) }, /pay:orders.*its protection/],
  ['a removed label', { worker: worker({ labels: {} }) }, /labels.team: pay → \(removed\)/],
  ['a rotation', { generated: [STEPS.pay.generated[0], STEPS.pay.generated[1], { revision: 2 }] }, /pay:generated/],
  [
    'a rotation of a secret that the night lacks',
    { supplied: [STEPS.pay.supplied[0], STEPS.pay.supplied[1], { revision: 2 }] },
    /pay:supplied/,
  ],
  ['an image beside a secret that the night lacks', { web: web('2') }, /web:1 → gcr.io\/acme\/web:2/],
])('%s is news once, and ends in silence with its apply', async (_, edits, words) => {
  const { stacks, cloud, night, log, issue } = await openCompany();
  merge(stacks, 'pay', edits);
  expect(await night(), log()).toEqual(telling(words));
  expect(issue()).toContain('1 not applied');
  expect(issue()).not.toMatch(/no longer declared/i);
  expect(await night()).toEqual(QUIET);
  await applyAll(cloud);
  expect(await night()).toEqual(QUIET);
  expect(log()).toContain('is closed');
});

test('a held revocation is news once, even under an entry of ignore', async () => {
  const { stacks, cloud, night, log, issue } = await openCompany('gitlab');
  merge(stacks, 'pay', { old: [grantTo('old')[0], grantTo('old')[1], { protect: true }] });
  await applyAll(cloud);
  merge(stacks, 'pay', { old: undefined, vault: undefined });
  await applyAll(cloud);
  cloud.writeText('infra.yaml', `${CONFIG}ignore: [{ urn: "*old@acme.example", reason: theirs }]\n`);
  expect(await night(), log()).toEqual(telling(/1 not applied.*old@acme.example.*held, so the access stays.*protect/s));
  expect(issue()).not.toContain('waiting apply job');
  expect(await night()).toEqual(QUIET);
  expect(log()).not.toContain('is closed');
});

test('a blocked step is news once, without the steps behind it, whose findings stay', async () => {
  const { stacks, cloud, night, log, issue } = await openCompany();
  cloud.writeText('hours.txt', 'Open.');
  await night();
  merge(stacks, 'cart', { site: site('US') });
  expect(await night(), log()).toEqual(telling(/cart:site.*\(blocked\).*location: EU → US/s));
  expect(issue()).toMatch(/1 not applied.*Found earlier.*cart:hours/s);
  expect(issue()).not.toContain('terms');
  expect(await night()).toEqual(QUIET);
  merge(stacks, 'cart');
  expect(await night()).toEqual(QUIET);
});

test('a violation that drift reports is not told twice, and an edit that a policy forbids is', async () => {
  const { stacks, cloud, night, log, issue } = await openCompany();
  const condition = 'resource.ackDeadlineSeconds == 60 || resource.name.endsWith("inbox")';
  const policy = { name: 'slow', condition, resourceTypes: ['google.pubsub.subscriptions'], actionType: 'DENY' };
  cloud.writeText('slow.yaml', JSON.stringify({ ...policy, description: 'No.' }));
  cloud.writeText('infra.yaml', `${CONFIG}policies: [slow.yaml]\n`);
  expect(await night(), log()).toEqual(telling(/1 policy violation/));
  expect(issue()).not.toMatch(/not applied|plan of/i);
  merge(stacks, 'pay', { worker: worker({ ackDeadlineSeconds: 60 }) });
  expect(await night(), log()).toEqual(telling(/pay:worker.*\(blocked\).*20 → 60.*POLICY_VIOLATED, slow/s));
});

test('a change that drift reports is not told twice', async () => {
  const { stacks, cloud, patch, night, log, issue } = await openCompany();
  await patch('subscriptions/worker', { ackDeadlineSeconds: 30 });
  await cloud.outOfBand('DELETE', '/storage/v1/b/acme-site/o/terms.txt');
  await cloud.outOfBand('PUT', `/v1/${DEV}/topics/stray`, {}, 'pubsub');
  await cloud.outOfBand('POST', `/v1/${DEV}/topics/orders:setIamPolicy`, { policy: { bindings: [] } }, 'pubsub');
  merge(stacks, 'pay', { fresh: topic('fresh'), stray: topic('stray'), ann: undefined });
  expect(await night(), log()).toEqual(telling(/terms.*worker.*stray.*fresh/s));
  expect(issue()).toContain('waiting apply job, or merge a pull request that touches stack pay.');
  expect(issue()).not.toMatch(/not applied|plan of/i);

  merge(stacks, 'pay', { worker: worker({ labels: { team: 'web' } }) });
  await night();
  expect(issue()).toMatch(/1 not applied.*labels.team: pay → web/s);
  expect(issue()).not.toContain('30 → 20');
});

test('an entry of ignore covers only its own field, and its effect is told once', async () => {
  const { stacks, cloud, night } = await openCompany();
  const ignoring = (field: string) =>
    cloud.writeText(
      'infra.yaml',
      `${CONFIG}ignore: [{ urn: "*subscriptions/worker", field: ${field}, reason: tuned }]\n`,
    );
  ignoring('labels');
  merge(stacks, 'pay', { worker: worker({ ackDeadlineSeconds: 60 }) });
  expect(await night()).toEqual(telling(/20 → 60/));
  ignoring('ackDeadlineSeconds');
  expect(await night()).toEqual(telling(/Ended, and not undone.*pay:worker/s));
  expect(await night()).toEqual(QUIET);
});

test('an output is a finding until it is published, and then the stack that reads it', async () => {
  const { stacks, cloud, night, log } = await openCompany();
  merge(stacks, 'pay', {}, { ...OUTPUTS, team: 'red' });
  expect(await night(), log()).toEqual(telling(/in stack pay.*output team/s));
  await applyAll(cloud, '--stack pay');
  expect(await night()).toEqual(telling(/in stack cart.*cart:inbox.*blue → red/s));
  await applyAll(cloud, '--stack cart');
  expect(await night()).toEqual(QUIET);
  expect(log()).toContain('is closed');
});

test('a stack that reads an unpublished output is planned with the stack that it needs', async () => {
  const { stacks, cloud, night, log } = await openCompany();
  merge(stacks, 'pay', {}, { ...OUTPUTS, tier: 'red' });
  merge(stacks, 'cart', {
    inbox: [STEPS.cart.inbox[0], { ...STEPS.cart.inbox[1], labels: { of: '{{ needs.pay.outputs.tier }}' } }],
  });
  expect(await night(), log()).toEqual(telling(/cart:inbox.*blue → red.*output tier/s));
  expect(await night()).toEqual(QUIET);
  await applyAll(cloud);
  expect(await night()).toEqual(QUIET);
  expect(log()).toContain('is closed');
});

test('a deferred stack is no failed plan, is told once it can be planned, and is quiet once applied', async () => {
  const { stacks, cloud, night, log } = await openCompany();
  await cloud.outOfBand('POST', `/v1/${DEV}/services/iam.googleapis.com:enable`, {}, 'serviceusage');
  const account = ['iam.serviceAccounts.ensure', { project: 'acme-dev', name: 'pay-app' }] as const;
  merge(stacks, 'pay', { account }, { ...OUTPUTS, id: '{{ steps.account.resource.uniqueId }}' });
  merge(stacks, 'cart', { late: topic('late-{{ needs.pay.outputs.id }}') });
  cloud.writeText('hours.txt', 'Open.');
  expect(await night(), log()).toEqual(telling(/pay:account/));
  expect(log()).not.toMatch(/plan of/i);
  await applyAll(cloud);
  expect(await night()).toEqual(telling(/cart:hours.*cart:late/s));
  await applyAll(cloud);
  await night();
  expect(log()).toContain('is closed');
  expect(await night()).toEqual(QUIET);
});

test('a member that leaves a list is news, even under an entry of ignore', async () => {
  const { stacks, cloud, night, log } = await openCompany();
  await cloud.outOfBand('POST', `/v1/${DEV}/services/bigquery.googleapis.com:enable`, {}, 'serviceusage');
  const sales = (...names: readonly string[]) => {
    const access = names.map((name) => ({ role: 'OWNER', userByEmail: `${name}@acme.example` }));
    return ['bigquery.datasets.ensure', { name: `${DEV}/datasets/sales`, location: 'EU', access }] as const;
  };
  merge(stacks, 'pay', { sales: sales('ann', 'old') });
  await applyAll(cloud);
  cloud.writeText('infra.yaml', `${CONFIG}ignore: [{ urn: "*datasets/sales", reason: theirs }]\n`);
  merge(stacks, 'pay', { sales: sales('ann') });
  expect(await night(), log()).toEqual(telling(/Not applied.*pay:sales.*old@acme.example/s));
});

test('a step that moves to another stack is news once, and ends with its apply', async () => {
  const { stacks, cloud, night, log } = await openCompany();
  merge(stacks, 'pay', { watched: undefined });
  merge(stacks, 'cart', { watched: STEPS.pay.watched });
  expect(await night(), log()).toEqual(telling(/Not applied.*topics\/watched/s));
  expect(log()).not.toContain('to delete');
  expect(await night()).toEqual(QUIET);
  await applyAll(cloud);
  await night();
  expect(log()).toContain('is closed');
});

test.each(FORGES)(
  'on %s, a stack whose plan fails keeps its findings and the issue, and hides no other',
  async (kind) => {
    const { stacks, cloud, night, log, issue } = await openCompany(kind);
    cloud.writeText('hours.txt', 'Open.');
    await night();
    rmSync(join(cloud.folder, 'terms.txt'));
    expect(await night()).toEqual(QUIET);
    expect(log()).toMatch(/The plan of stack cart failed\..*terms\.txt.*Incomplete/s);
    expect(issue()).toMatch(/Found earlier.*cart:hours/s);
    expect(await night()).toEqual(telling(/twice in a row.*the plan of stack cart.*terms\.txt/s));
    merge(stacks, 'pay', { ann: undefined });
    expect(await night()).toEqual(telling(/ann@acme.example/));
    merge(stacks, 'pay');
    cloud.writeText('terms.txt', 'Our terms.');
    expect(await night()).toEqual(QUIET);
    expect(issue()).toMatch(/1 not applied.*cart:hours/s);
  },
);

test.each<[string, (stacks: Stacks) => void, RegExp]>([
  ['broken YAML', ({ cloud }) => cloud.writeText('cart.yaml', 'workflow: [{ canary'), /cart\.yaml:1.*YAML_INVALID/s],
  ['a missing playbook', ({ cloud }) => rmSync(join(cloud.folder, 'cart.yaml')), /CONFIG_INVALID/],
])('a stack that does not load for %s keeps all its findings, and hides no other', async (_, spoil, cause) => {
  const { stacks, cloud, patch, night, log, issue } = await openCompany();
  const fresh = { fresh: topic('fresh') };
  merge(stacks, 'cart', fresh);
  cloud.writeText('hours.txt', 'Open.');
  await patch('subscriptions/inbox', { labels: { of: 'hand' } });
  await cloud.outOfBand('DELETE', '/storage/v1/b/acme-site/o/terms.txt');
  const bindings = [{ role: 'roles/storage.admin', members: ['user:eve@acme.example'] }];
  await cloud.outOfBand('PUT', '/storage/v1/b/acme-site/iam', { bindings });
  await patch('subscriptions/worker', { ackDeadlineSeconds: 30 });
  await night();

  spoil(stacks);
  await patch('subscriptions/worker', { ackDeadlineSeconds: 20 });
  expect(await night(), log()).toEqual(QUIET);
  expect(log()).toMatch(/stack cart failed.*none of its resources was checked.*Incomplete/s);
  expect(log()).toMatch(cause);
  expect(log() + issue()).not.toMatch(/canary|does not list|Revoked|owns nothing/);
  for (const name of ['fresh', 'hours', 'inbox', 'terms', 'eve'])
    expect(issue()).toMatch(RegExp(`Found earlier.*${name}`, 's'));
  expect(issue()).not.toContain('worker');
  expect(await night()).toEqual(telling(/twice in a row.*the plan of stack cart/s));

  merge(stacks, 'pay', { ann: undefined });
  await patch('subscriptions/worker', { ackDeadlineSeconds: 40 });
  expect(await night(), log()).toEqual(telling(/ann@acme.example.*20 → 40/s));
  merge(stacks, 'cart', fresh);
  expect(await night(), log()).toEqual(QUIET);
  expect(issue()).not.toContain('Found earlier');
});

describe.each(['--all', '--stacks cart', '--stack cart', 'cart.yaml --stack cart'])('under %s', (words) => {
  test.each([
    ['a missing module', { step: 'site', use: './site.yaml' }, /site\.yaml does not exist/],
    [
      'a missing variable',
      { step: 'site', action: 'google.pubsub.topics.ensure', input: { name: '{{ env.SITE }}' } },
      /TEMPLATE_UNDEFINED/,
    ],
  ])('a stack with %s is checked for drift, and named as not planned', async (_, step, cause) => {
    const { stacks, patch, night, log, issue } = await openCompany('github', `${words} --unapplied`);
    stacks.writeWorkflow([step], {}, 'cart.yaml');
    await patch('subscriptions/inbox', { labels: { of: 'hand' } });
    expect(await night(), log()).toEqual(telling(/inbox.*hand/s));
    expect(log()).toMatch(/The plan of stack cart failed.*Incomplete/s);
    expect(log()).toMatch(cause);
    expect(log() + issue()).not.toMatch(/No longer declared|none of its resources|does not list/);
  });
});

test('a stack is checked although the one that it needs does not load, and the job fails if none loads', async () => {
  const { cloud, night, log } = await openCompany();
  cloud.writeText('pay.yaml', 'workflow: [{');
  cloud.writeText('hours.txt', 'Open.');
  expect(await night(), log()).toEqual(telling(/cart:hours/));
  expect(log()).not.toMatch(/unmanaged grant|not listed|does not list/);
  cloud.writeText('cart.yaml', 'workflow: [{');
  expect(await night()).toEqual({ code: 3, told: [] });
});

test('a resource that drift could not read keeps its finding, and fails only once', async () => {
  const { stacks, cloud, night, log, issue } = await openCompany();
  merge(stacks, 'pay', {
    worker: worker({ ackDeadlineSeconds: 60 }),
    watched: topic('watched', { labels: { team: 'web' } }),
  });
  await night();
  cloud.deny('subscriptions/worker$');
  merge(stacks, 'pay', { worker: worker({ ackDeadlineSeconds: 60 }) });
  expect(await night()).toEqual(QUIET);
  expect(issue()).toMatch(/Found earlier.*\(1\).*pay:worker/s);
  expect(log()).not.toContain('The plan of');
  cloud.emulator.clearFaults();
  expect(await night()).toEqual(QUIET);
});

test('no secret, free text, markup or mention reaches the issue or the log', async () => {
  const { stacks, night, log, forge } = await openCompany();
  const description = '@octocat #1 <img src=x> [a](https://evil.example) `x` <!-- infra findings: -->';
  const described = (greeting: string) => [web('1')[0], { ...web('1', greeting)[1], description }] as const;
  merge(stacks, 'pay', { web: described('canary two') });
  expect(await night(), log()).toEqual(telling(/GREETING.*\*\*\*redacted\*\*\*/));
  expect(log()).not.toContain('canary');
  merge(stacks, 'pay', { web: described('canary three') });
  expect(await night()).toEqual(telling(/octocat/));
  expect(await night()).toEqual(QUIET);
  const posts = [...forge.issues, ...forge.issueComments].map(({ body }) => body).join('\n');
  expect(readable(posts)).not.toContain('canary');
  expect(posts.replace(/<code>.*?<\/code>/g, '')).not.toMatch(/octocat|evil/);
  expect(posts).not.toMatch(/<img|<!-- infra findings: -->/);
});

test.each([
  ['--stack pay', /in stack pay.*worker.*20 → 60/s],
  ['pay.yaml --stack pay --exclude watched', /1 not applied.*worker/s],
])('ci drift -- %s plans that selection', async (words, says) => {
  const { stacks, cloud, night, log } = await openCompany('github', `${words} --unapplied`);
  cloud.writeText('hours.txt', 'Open.');
  merge(stacks, 'pay', { worker: worker({ ackDeadlineSeconds: 60 }), watched: topic('watched') });
  expect(await night(), log()).toEqual(telling(says));
  expect(log()).not.toContain('hours');
});

test.each([
  'drift --all --unapplied',
  'ci plan -- --all --unapplied',
  'ci orphans --unapplied --all',
  'ci drift -- --from-terraform tf --unapplied',
])('infra %s is refused', async (line) => {
  const { cloud, env } = await openCompany();
  const { code, stdout, stderr } = await cloud.run(line.split(' '), env);
  expect([code, stdout + stderr]).toEqual([3, expect.stringContaining('--unapplied')]);
});

const yandexShop = copying(() => openServices(EVERYTHING, { operationPolls: 0 }));

test('on Yandex Cloud, an applied shop is quiet, and its edits are news once', async () => {
  const cloud = await yandexShop();
  const { night, log, forge } = await openNightsOf('github', cloud, 'playbook.yaml --unapplied');
  expect(await night(), log()).toEqual(QUIET);
  expect(log()).not.toMatch(/not applied|plan of/i);
  const steps = only(edited(EVERYTHING, EDITS), ...Object.keys(EVERYTHING).filter((name) => name !== 'auditor'));
  declareServices(cloud, steps);
  const { told } = await night();
  for (const name of [...Object.keys(EDITS), 'auditor']) expect(told[0]).toContain(`<code>${name}</code>`);
  expect(await night()).toEqual(QUIET);
  await cloud.applied('--prune');
  expect(await night()).toEqual(QUIET);
  expect([forge.issues.length, log()]).toEqual([1, expect.stringContaining('is closed')]);
}, 120_000);

test('on Yandex Cloud, a change by hand is not told twice', async () => {
  const cloud = await yandexShop();
  const { night, log } = await openNightsOf('gitlab', cloud, 'playbook.yaml --unapplied');
  await cloud.yc('iam', 'service-account', 'update', '--name', 'app', '--description', 'By hand');
  expect(await night(), log()).toEqual(telling(/By hand/));
  expect(log()).not.toMatch(/not applied|plan of/i);
}, 120_000);

test('on Yandex Cloud, a night lacks no secret, and names the member of a removed grant', async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB_PASSWORD]\n');
  const mergeShop = (revision: number, grants: YandexSteps) =>
    declareServices(cloud, {
      secret: ['lockbox.secret', { name: 'app' }],
      password: [
        'lockbox.version',
        { lockbox_dependency: 'secret', key: 'db', data: '{{ env.DB_PASSWORD }}' },
        { revision },
      ],
      ...grants,
    });
  mergeShop(1, {
    ann: ['iam.grant', { role: 'viewer', subject: 'userAccount:ajeann00000000000001', folder_id: FOLDER }],
  });
  await applyAll(cloud, 'playbook.yaml');
  const { night, log } = await openNightsOf('github', cloud, 'playbook.yaml --unapplied');
  expect(await night(), log()).toEqual(QUIET);
  expect(log()).not.toMatch(/not applied|plan of/i);
  mergeShop(2, {});
  expect(await night(), log()).toEqual(telling(/2 not applied.*revision.*ajeann00000000000001/s));
  await applyAll(cloud, 'playbook.yaml');
  expect(await night()).toEqual(QUIET);
  expect(log()).toContain('is closed');
});
