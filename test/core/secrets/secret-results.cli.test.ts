// A result that is marked secret goes to the cloud, and nowhere else. The log has its origin, and notes when it changes.
import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, type Step, yamlText } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { filesBelow, leaksOf } from '../../support/safety/canary.ts';
import { container, SERVICE, service } from '../../support/scenes/secrets.ts';
import {
  declareServices,
  EVERYTHING,
  only,
  openServices,
  openYcWithKnobs,
} from '../../support/yandex-services/steps.ts';

const [FIRST, SECOND] = ['k7q2m9x4w8-first', 'z3v6n1b5c0-second'];
const TEXT = 'h8j2d4f6g1-text';
const TOPIC = `${PROJECT}/topics/seeds`;
const INSTANCE = `${PROJECT}/instances/main`;

const topic = (seed: string, team = 'shop') =>
  google('source', 'pubsub.topics.ensure', { name: TOPIC, labels: { seed, team } });
const instance = google('instance', 'sqladmin.instances.ensure', {
  name: INSTANCE,
  region: 'europe-west1',
  databaseVersion: 'POSTGRES_16',
  settings: { edition: 'ENTERPRISE', tier: 'db-f1-micro' },
});
const user = (password: string, step = 'user') =>
  google(step, 'sqladmin.instances.users.ensure', { name: `${INSTANCE}/users/${step}`, password });
const SEED = '{{ steps.source.resource.labels.seed | secret }}';

async function changes(cloud: AnyCloud): Promise<readonly string[]> {
  const { plan } = await cloud.plan();
  return plan.steps.flatMap(({ address, change, record }) =>
    ['none', 'read'].includes(change) && record === null ? [] : address,
  );
}

/** The steps that an apply has written. */
async function written(cloud: AnyCloud, ...flags: readonly string[]): Promise<readonly string[]> {
  const { steps } = await cloud.applied(...flags);
  return steps.flatMap(({ address, outcome }) => (outcome === 'changed' ? address : []));
}

/** Leaves the log as a kill just after the last request would. */
function killAfterRequest(cloud: AnyCloud): void {
  const lines = cloud.readText('.infra/eventlog.jsonl').split('\n');
  const intent = lines.findLastIndex((line) => line.includes('"provider.intent"'));
  writeFileSync(cloud.logFile, `${lines.slice(0, intent + 1).join('\n')}\n`);
}

interface Scene {
  readonly cloud: AnyCloud;
  /** Declares `source` with these labels, and the database users `user` and `other`, whose password is the seed. */
  declareSeed(seed: string, team?: string): void;
}

async function onGoogle(): Promise<Scene> {
  const cloud = await openProject();
  return {
    cloud,
    declareSeed: (...labels) => cloud.declare([topic(...labels), instance, user(SEED), user(SEED, 'other')]),
  };
}

async function onYandex(): Promise<Scene> {
  const cloud = await openYcWithKnobs();
  const userOf = (name: string) => ['postgresql.user', { cluster_dependency: 'pg', name, password: SEED }] as const;
  const declareSeed = (seed: string, team = 'shop') =>
    declareServices(cloud, {
      ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'),
      source: ['iam.service_account', { name: 'seeds', labels: { seed, team } }],
      user: userOf('app'),
      other: userOf('other'),
    });
  return { cloud, declareSeed };
}

describe.each([
  ['Google', onGoogle],
  ['Yandex', onYandex],
])('a secret result in a write-only field on %s', (_, open) => {
  async function withFirstSeed() {
    const scene = await open();
    scene.declareSeed(FIRST);
    await scene.cloud.applied();
    return scene;
  }

  it("is in none of its user's rows or reports, which have its origin, and is not checked", async () => {
    const { cloud } = await withFirstSeed();
    const rows = cloud.rows.filter((row) => JSON.stringify(row).includes('"step":"user"'));
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'user').desired?.['@sources']).toEqual([
      { name: 'password', from: [expect.objectContaining({ '@result': 'resource.labels.seed' })] },
    ]);
    expect(rows).not.toEqual([]);
    expect(JSON.stringify([rows, stepAt(plan, 'user')])).not.toContain(FIRST);
    expect(await changes(cloud)).toEqual([]);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toMatch(/Not checked.*secret/s);
  });

  it('is no drift', async () => {
    const { cloud } = await withFirstSeed();
    expectExit(await cloud.drift(), 0);
  });

  it('is sent again when a write changes it, and not for another edit of its source', async () => {
    const { cloud, declareSeed } = await withFirstSeed();
    declareSeed(FIRST, 'web');
    expect(await written(cloud)).toEqual(['source']);
    declareSeed(SECOND, 'web');
    expect((await written(cloud)).toSorted()).toEqual(['other', 'source', 'user']);
    expect(await changes(cloud)).toEqual([]);
  });

  it('stays pending for each user that --target leaves out, also over another write of its source', async () => {
    const { cloud, declareSeed } = await withFirstSeed();
    declareSeed(SECOND);
    expect(await written(cloud, '--target', 'source')).toEqual(['source']);
    declareSeed(SECOND, 'web');
    expect(await written(cloud, '--target', 'source')).toEqual(['source']);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
    expect(stdout).toMatch(/the source of the secret in password has changed: resource\.labels\.seed of /);
    expect(await written(cloud, '--target', 'user')).toEqual(['user']);
    expect(await changes(cloud)).toEqual(['other']);
    expect(await written(cloud)).toEqual(['other']);
    declareSeed(SECOND, 'ops');
    expect(await written(cloud)).toEqual(['source']);
    expect(JSON.stringify(cloud.rows.filter((row) => row['type'] === 'provider.fact').at(-1))).not.toContain('pending');
  });

  it('stays pending if the write of its source is killed', async () => {
    const { cloud, declareSeed } = await withFirstSeed();
    declareSeed(SECOND);
    await cloud.applied('--target', 'source');
    killAfterRequest(cloud);
    await cloud.applied('--target', 'source');
    expect((await written(cloud)).toSorted()).toEqual(['other', 'user']);
    expect(await changes(cloud)).toEqual([]);
  });
});

it("a Lockbox version is kept although its marker is a digest of the result's value, as up to 0.16.0", async () => {
  const cloud = await openServices({
    source: ['iam.service_account', { name: 'seeds', labels: { seed: FIRST } }],
    secret: ['lockbox.secret', { name: 'app' }],
    copy: ['lockbox.version', { lockbox_dependency: 'secret', key: 'seed', data: SEED }],
  });
  cloud.fake.change(({ services }) => {
    const version = Object.values(services['lockbox secret'] ?? {})[0]?.parts['versions']?.at(-1) ?? {};
    const description = String(version['description']).replace(
      /(spec\W)\w+/,
      (_, key) => key + 'a'.repeat(_.length - key.length),
    );
    expect(description).not.toBe(version['description']);
    Object.assign(version, { description });
  });
  expect(await changes(cloud)).toEqual([]);
});

const OLD = `${SERVICE}-old`;
const VARIABLE = 'steps.old.resource.template.containers[0].env[0].value';
const described = google('old', 'run.services.describe', { name: OLD });

async function makeOld(cloud: Cloud, value: string): Promise<void> {
  const body = { description: TEXT, template: { containers: [container({ SENTRY: value })] } };
  await cloud.outOfBand('POST', `/v2/${SERVICE.replace(/\/web$/, '')}?serviceId=web-old`, body, 'run');
}

/** A project with somebody's service, whose variable is `FIRST` and whose description is `TEXT`. */
async function besideOld(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await makeOld(cloud, FIRST);
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB_USER]\n');
  cloud.declare([described, ...steps]);
  return cloud;
}

async function liveVariable(cloud: Cloud): Promise<string | undefined> {
  const live = await cloud.outOfBand('GET', `/v2/${SERVICE}`, undefined, 'run');
  return (live as { template: { containers: { env: { value: string }[] }[] } }).template.containers[0]?.env[0]?.value;
}

/** Plans and applies. Returns where a secret is printed or stored, other than in the playbook. */
async function leaksOfApply(cloud: Cloud, secrets = [FIRST, SECOND]): Promise<readonly string[]> {
  const env = { DB_USER: 'app' };
  const text = await cloud.run(['plan', 'playbook.yaml', '-v'], env);
  const plan = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], env);
  const argv = ['apply', 'playbook.yaml', '--confirm', JSON.parse(plan.stdout).digest, '--format', 'json'];
  const apply = await cloud.run(argv, env);
  expectExit(apply, 0);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode'], env), 0);
  const printed = { text: text.stdout + text.stderr, plan: plan.stdout, apply: apply.stdout + apply.stderr };
  return leaksOf(secrets, { ...printed, ...filesBelow(`${cloud.folder}/.infra`) });
}

describe('which results are secret', () => {
  const SENTRY = "selectattr('name', 'eq', 'SENTRY') | map(attribute='value') | first";

  it.each([
    ['the filter, through a join', 'a-{{ steps.old.resource.description | secret }}-b', `a-${TEXT}-b`],
    [
      'a variable, in a URL that env makes secret',
      `db://{{ env.DB_USER | secret }}:{{ ${VARIABLE} }}@db`,
      `db://app:${FIRST}@db`,
    ],
    ['a variable, in a URL that its form makes secret', `db://app:{{ ${VARIABLE} }}@db`, `db://app:${FIRST}@db`],
    [
      'an object with variables',
      `{{ env.DB_USER | secret }}/{{ (steps.old.resource.template.containers | first).env | ${SENTRY} }}`,
      `app/${FIRST}`,
    ],
    [
      'the filter inside a rendered text',
      "{{ ('a-{' ~ '{ text | secret }' ~ '}') | render({'text': steps.old.resource.description}) }}",
      `a-${TEXT}`,
    ],
  ])('%s', async (_, value, sent) => {
    const cloud = await besideOld(service({ DSN: value }));
    expect(await leaksOfApply(cloud, [sent.includes(TEXT) ? TEXT : FIRST])).toEqual([]);
    expect(await liveVariable(cloud)).toBe(sent);
  });

  it("a module's secret input, also after a join", async () => {
    const cloud = await besideOld({
      step: 'app',
      use: './app.yaml',
      with: { dsn: '{{ steps.old.resource.description }}' },
    });
    const [inputs, workflow] = [{ dsn: { type: 'string', secret: true } }, [service({ DSN: 'a-{{ workload.dsn }}' })]];
    cloud.writeText('app.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'app' }, inputs, workflow }));
    expect(await leaksOfApply(cloud, [TEXT])).toEqual([]);
    expect(await liveVariable(cloud)).toBe(`a-${TEXT}`);
  });

  it.each([
    `db://app:${SECOND}@{{ env.DB_USER }}`,
    `db://app:${SECOND}@{{ env.DB_USER | secret }}`,
    `db://app:${SECOND}@{{ steps.old.resource.uri | secret }}`,
    `db://{{ env.DB_USER }}:${SECOND}@{{ steps.old.resource.uri }}`,
    `db://{{ env.DB_USER | secret }}:${SECOND}@db`,
    `{{ 'db://%s:${SECOND}@db' | format(env.DB_USER) }}`,
    `{{ 'db://app:${SECOND}@' ~ env.DB_USER }}`,
    `host={{ steps.old.resource.uri | upper | secret }} password=${SECOND}`,
  ])('a written password is not stored with the plan: %s', async (value) => {
    expect(await leaksOfApply(await besideOld(service({ DSN: value })))).toEqual([]);
  });

  it('a password from --set beside a variable is neither stored nor repeated', async () => {
    const cloud = await besideOld(service({ DSN: 'db://app:{{ workload.word }}@{{ env.DB_USER }}' }));
    const ended = await cloud.run(['plan', 'playbook.yaml', '--set', `word=${SECOND}`], { DB_USER: 'app' });
    expectExit(ended, 0);
    expect(leaksOf([SECOND], { stdout: ended.stdout, ...filesBelow(`${cloud.folder}/.infra`) })).toEqual([]);
  });

  it("a plan is stored although a variable's password happens to be a word of the playbook", async () => {
    const cloud = await besideOld(service({ DSN: 'postgres://app:{{ env.DB_USER | secret }}@db' }));
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], { DB_USER: 'postgres' });
    expectExit(await cloud.run(['apply', '--confirm', JSON.parse(stdout).digest], { DB_USER: 'postgres' }), 0);
  });

  it.each([
    'db://app:{{ WORD }}@db',
    'db://app:a-{{ WORD }}@db',

    'host=db password={{ WORD }}',
    '-----BEGIN PRIVATE KEY-----\n{{ WORD }}',
  ])('a plan is stored if only the text around a secret is written: %j', async (value) => {
    const cloud = await besideOld(service({ DSN: value.replace('WORD', 'steps.old.resource.description | secret') }));
    const { plan } = await cloud.plan();
    expectExit(await cloud.run(['apply', '--confirm', String(plan.digest)]), 0);
  });

  it('a host beside a password stays public', async () => {
    const cloud = await besideOld(service({ DSN: `db://app:{{ ${VARIABLE} }}@{{ steps.old.resource.uri }}` }));
    const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
    expect(stdout).toMatch(/comes from resource\.template\S+\.value of \S+web-old,\s+https:/);
  });

  it("a template's error does not quote one", async () => {
    const cloud = await besideOld(service({ DSN: '{{ steps.old.resource.description | fromjson | secret }}' }));
    const { code, stdout, stderr } = await cloud.converge();
    expect(code).not.toBe(0);
    expect(stdout).toContain('fails on a secret result');
    expect(leaksOf([TEXT], { stdout, stderr })).toEqual([]);
  });
});

describe("a secret that picks from a loop's results", () => {
  const ALL = 'steps.each | values';
  const topics = (seed: string) => ({
    ...google('each', 'pubsub.topics.ensure', {
      name: `${TOPIC}-{{ item }}`,
      labels: { seed: `${seed}-{{ item }}`, team: '{{ item }}' },
    }),
    loop: ['a', 'b'],
  });
  const SEEDS = "map(attribute='resource.labels.seed')";

  it.each([
    [`${ALL} | ${SEEDS} | join(',')`, 'x-a,x-b', 'y-a,y-b'],
    [`${ALL} | selectattr('resource.labels.team', 'eq', 'b') | ${SEEDS} | first`, 'x-b', 'y-b'],
    [`(steps.each | map_values(attribute='resource.labels.seed')).a`, 'x-a', 'y-a'],
    [`${ALL} | map(attribute='resource.labels.host', default='none') | join(',')`, 'none,none', 'none,none'],
    [`${ALL} | ${SEEDS} | list | length`, '2', '2'],
  ])('follows %s', async (expression, first, second) => {
    for (const value of [`{{ env.DB_USER | secret }}@{{ ${expression} }}`, `app@{{ ${expression} | secret }}`]) {
      const cloud = await besideOld();
      for (const [seed, sent] of Object.entries({ x: first, y: second })) {
        cloud.declare([topics(seed), service({ DSN: value })]);
        expect(await leaksOfApply(cloud)).toEqual([]);
        expect(await liveVariable(cloud)).toBe(`app@${sent}`);
      }
    }
  });

  const reads = { ...described, step: 'each', loop: ['a'] };

  it.each([
    ['a variable', "'resource.template.containers.0.env.0.value') | first", FIRST],
    ['a marked field', "'resource.description') | first | secret", TEXT],
  ])('shows and stores no secret result: %s', async (_, picked, sent) => {
    const cloud = await besideOld();
    cloud.declare([reads, service({ DSN: `db://app:{{ ${ALL} | map(attribute=${picked} }}@db` })]);
    expect(await leaksOfApply(cloud, [sent])).toEqual([]);
    expect(await liveVariable(cloud)).toBe(`db://app:${sent}@db`);
  });

  it.each(['', ", default='none'"])("is not sent without the values of a loop's versions%s", async (fallback) => {
    const secret = google('secret', 'secretmanager.secrets.ensure', {
      name: `${PROJECT}/secrets/{{ item }}`,
      replication: { automatic: {} },
    });
    const version = google('each', 'secretmanager.secrets.versions.ensure', {
      parent: `${PROJECT}/secrets/{{ item }}`,
      generate: {},
    });
    const picked = `{{ 'a' | secret }}{{ ${ALL} | selectattr('urn') | map(attribute='value'${fallback}) | join }}`;
    const cloud = await besideOld({ ...secret, loop: ['a'] }, { ...version, loop: ['a'] }, service({ DSN: picked }));
    const { stdout } = await cloud.converge();
    expect(stdout).toContain('a filter or a copy of the result does not have it');
    expect(cloud.writes.filter((write) => write.includes('/services'))).toEqual([]);
  });
});

describe('a secret with a result that its step lacks', () => {
  const HOST = 'steps.old.resource.labels.host';

  it.each([
    ['by its form', `db://app:${SECOND}@{{ ${HOST} | default('main') }}`, `db://app:${SECOND}@main`],
    ['by the filter', `{{ ${HOST} | default('main') | secret }}`, 'main'],
    ['by a variable', `{{ env.DB_USER | secret }}@{{ ${HOST} if ${HOST} is defined else 'main' }}`, 'app@main'],
  ])('takes its default, if it is secret %s', async (_, value, sent) => {
    const cloud = await besideOld(service({ DSN: value }));
    expect(await leaksOfApply(cloud)).toEqual([]);
    expect(await liveVariable(cloud)).toBe(sent);
    expectExit(await cloud.run(['drift', 'playbook.yaml'], { DB_USER: 'app' }), 0);
  });

  it.each([`{{ ${HOST} | secret }}`, `db://app:${SECOND}@{{ ${HOST} if steps.old.resource.uri else 'main' }}`])(
    'blocks the plan without a default: %s',
    async (value) => {
      const cloud = await besideOld(service({ DSN: value }));
      expect(stepAt((await cloud.plan()).plan, 'web')).toMatchObject({
        change: 'blocked',
        diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'TEMPLATE_UNDEFINED' })]),
      });
    },
  );
});

describe("a module's input from a secret result", () => {
  async function withModule(input: object, given: string, value: string, live = 'false'): Promise<Cloud> {
    const cloud = await openProject();
    await makeOld(cloud, live);
    cloud.declare([described, { step: 'app', use: './app.yaml', with: { given } }]);
    const [inputs, workflow] = [{ given: input }, [service({ DSN: value })]];
    cloud.writeText('app.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'app' }, inputs, workflow }));
    return cloud;
  }
  const [PLAIN, MARKED] = [`{{ ${VARIABLE} }}`, `{{ ${VARIABLE} | secret }}`];
  const [WHOLE, CHOICE] = ['{{ workload.given }}', "{{ 'on' if workload.given else 'off' }}"];
  const NONE = '{{ steps.old.resource.labels.host | default(none) }}';
  const FLAGS = { type: 'array', items: { type: 'boolean' } };
  const SETTINGS = {
    type: 'object',
    properties: { on: { type: 'boolean' }, token: { type: 'string', default: 'no' } },
  };
  const MARKED_MEMBER = `{{ {'on': ${VARIABLE} | secret} }}`;
  const BESIDE_MARKED = `{{ {'on': ${VARIABLE}, 'token': steps.old.resource.description | secret} }}`;
  const OF_MEMBER = "{{ 'on' if workload.given.on else 'off' }}";

  it.each([
    ['converts a secret input', { type: 'boolean', secret: true }, PLAIN, CHOICE, 'false', 'off'],
    ['converts a marked result', { type: 'boolean' }, MARKED, CHOICE, 'false', 'off'],
    ['stays a string in a variable', { type: 'integer', secret: true }, PLAIN, WHOLE, '5432', '5432'],
    ['takes the default for null', { type: 'string', secret: true, default: SECOND }, NONE, WHOLE, FIRST, SECOND],
    ['converts a marked member of a map', SETTINGS, MARKED_MEMBER, OF_MEMBER, 'false', 'off'],
    ['converts a member beside a marked one', SETTINGS, BESIDE_MARKED, OF_MEMBER, 'false', 'off'],
    ['takes the default of a member', SETTINGS, MARKED_MEMBER, '{{ workload.given.token }}', 'false', 'no'],
    ['converts an element', FLAGS, `{{ [${VARIABLE} | secret] }}`, CHOICE.replace('given', 'given[0]'), 'false', 'off'],
  ])('%s', async (_, input, given, value, live, sent) => {
    const cloud = await withModule(input, given, value, live);
    expect(await leaksOfApply(cloud)).toEqual([]);
    expect(await liveVariable(cloud)).toBe(sent);
  });

  it.each([
    ['error', { type: 'boolean', secret: true }, PLAIN],
    ['error', { type: 'boolean' }, MARKED],
    ['error', SETTINGS, MARKED_MEMBER],
    ['error', SETTINGS, BESIDE_MARKED],
    ['warning', { type: 'string', secret: true, enum: ['a'] }, PLAIN],
  ])('gives the %s of a mismatch with %j, without the value', async (severity, input, given) => {
    const cloud = await withModule(input, given, CHOICE, FIRST);
    const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
    expect(stdout + stderr).toContain(`${severity}[INVALID_VALUE]`);
    expect(leaksOf([FIRST], { stdout, stderr })).toEqual([]);
  });

  it.each([
    ['the flag', `${VARIABLE} | secret, 'token': 'a'`],
    ['its neighbour', `${VARIABLE}, 'token': steps.old.resource.description | secret`],
  ])('is converted and checked in a map that a loop opens, if %s is marked', async (_, members) => {
    const withLoop = async (live: string) => {
      const cloud = await withModule({}, `{{ {'web': {'on': ${members}}} }}`, '', live);
      const $value = { name: 'DSN', value: "{{ 'on' if iter.one.value.on else 'off' }}" };
      const env = [{ $loop: { in: '{{ workload.given }}', iterator: 'one' }, $value }];
      const template = { containers: [{ ...container({}), env }] };
      const workflow = [google('web', 'run.services.ensure', { name: SERVICE, template })];
      const inputs = { given: { type: 'object', properties: { web: SETTINGS } } };
      cloud.writeText('app.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'app' }, inputs, workflow }));
      return cloud;
    };
    const cloud = await withLoop('false');
    await cloud.applied();
    expect(await liveVariable(cloud)).toBe('off');
    const { stdout, stderr } = await (await withLoop('no')).run(['plan', 'playbook.yaml']);
    expect(stdout + stderr).toContain('error[INVALID_VALUE]');
  });
});

describe('a secret result of a describe step', () => {
  const MARKED = `{{ ${VARIABLE} | secret }}`;
  const setByHand = (cloud: Cloud, value: string) =>
    cloud.outOfBand('PATCH', `/v2/${OLD}`, { template: { containers: [container({ SENTRY: value })] } }, 'run');
  const remake = async (cloud: Cloud, value: string) => {
    await cloud.outOfBand('DELETE', `/v2/${OLD}`, undefined, 'run');
    await makeOld(cloud, value);
  };

  it('is compared in memory where the cloud returns the field', async () => {
    const cloud = await besideOld(service({ DSN: MARKED }), instance, user(MARKED));
    await cloud.applied();
    await setByHand(cloud, SECOND);
    expect(await changes(cloud)).toEqual(['web']);
    expect(await leaksOfApply(cloud)).toEqual([]);
    expect(await liveVariable(cloud)).toBe(SECOND);
  });

  it('is sent again for a source that was made again, unless the field is seen to have it', async () => {
    const cloud = await besideOld(service({ DSN: MARKED }), instance, user(MARKED));
    await cloud.applied();
    await remake(cloud, FIRST);
    expect(await written(cloud)).toEqual(['user']);
    expect(await changes(cloud)).toEqual([]);
  });

  it.each([
    ['describe', { name: TOPIC }, SEED],
    ['list', { project: PROJECT }, '{{ steps.source.resource.topics[0].labels.seed | secret }}'],
  ])("is sent again after another stack's write has changed what %s reads", async (verb, input, password) => {
    const cloud = await openProject();
    const applyOwner = (seed: string) => {
      cloud.declare([topic(seed)], { stack: 'owner' }, 'owner.yaml');
      return cloud.confirm('apply owner.yaml');
    };
    await applyOwner(FIRST);
    cloud.declare([google('source', `pubsub.topics.${verb}`, input), instance, user(password)]);
    await cloud.applied();
    await applyOwner(SECOND);
    expect(await written(cloud)).toEqual(['user']);
    expect(JSON.stringify(cloud.emulator.requests.findLast(({ method }) => method === 'PUT'))).toContain(SECOND);
    expect(await changes(cloud)).toEqual([]);
  });

  it('reaches the cloud under exec, whose facts a plan agrees with', async () => {
    const cloud = await besideOld(instance, user(MARKED));
    cloud.declare([described, instance, user(MARKED)], { dry_run: false });
    expectExit(await cloud.exec(), 0);
    expect(JSON.stringify(cloud.emulator.requests.findLast(({ method }) => method === 'POST'))).toContain(FIRST);
    expect(JSON.stringify(cloud.rows)).not.toContain(FIRST);
    expect(await changes(cloud)).toEqual([]);
  });
});

describe('a secret result that is unknown in the plan', () => {
  const steps = (...labels: Parameters<typeof topic>) => [topic(...labels), service({ DSN: SEED })];

  it.each(['quick', 'slow'] as const)('updates a variable in a %s apply, or turns out equal', async (pace) => {
    const quick = await openProject();
    const cloud = pace === 'slow' ? quick.slow : quick;
    cloud.declare(steps(FIRST));
    await cloud.applied();
    cloud.declare(steps(SECOND));
    expect(await written(cloud)).toEqual(['source', 'web']);
    expect(await liveVariable(cloud)).toBe(SECOND);

    const etag = '{{ steps.source.resource.labels | length | string | secret }}';
    cloud.declare([topic(SECOND), service({ DSN: etag }), instance, user(etag)]);
    await cloud.applied();
    cloud.declare([topic(SECOND, 'web'), service({ DSN: etag }), instance, user(etag)]);
    expect(await written(cloud)).not.toContain('web');
    expect(await changes(cloud)).toEqual([]);
  });
});

describe('a value with results that is secret by its form', () => {
  const backend = google('backend', 'run.services.ensure', { name: OLD, template: { containers: [container({})] } });
  const URI = 'steps.backend.resource.uri';
  const PASSWORD = 'p4x8r2t6y0-word';

  it.each([
    ['a URL', service({ UPSTREAM: `db://app:${PASSWORD}@{{ steps.backend.resource.uid }}/shop` })],
    ['a URL with a filter', service({ UPSTREAM: `db://app:${PASSWORD}@{{ ${URI} | basename }}/shop` })],
    ['a formatted URL', service({ UPSTREAM: `{{ 'db://app:${PASSWORD}@%s' | format(${URI}) }}` })],
    ['an argument', service({}, { args: [`--db-password=${PASSWORD}{{ ${URI} | length }}`] })],
  ])('%s is hidden while its result is unknown, and afterwards', async (_, step) => {
    const cloud = await openProject();
    cloud.declare([backend, step]);
    expect(await leaksOfApply(cloud, [PASSWORD])).toEqual([]);
    expect(JSON.stringify(await cloud.outOfBand('GET', `/v2/${SERVICE}`, undefined, 'run'))).toContain(PASSWORD);
  });

  it.each([
    [
      'a string',
      service({ UPSTREAM: `{{ ${URI} | replace('https://', 'https://app:' ~ workload.half ~ workload.half ~ '@') }}` }),
    ],
    [
      'a computed list',
      service({}, { env: `{{ [{'name': 'DB_PASSWORD', 'value': workload.half ~ workload.half}] if ${URI} else [] }}` }),
    ],
  ])('%s that only the real result shows as secret is hidden before it is logged', async (_, step) => {
    const cloud = await openProject();
    cloud.write({ steps: [backend, step], workload: { half: 'k7q2m9' }, defaults: { poll: { interval_ms: 1 } } });
    expect(await leaksOfApply(cloud, ['k7q2m9k7q2m9'])).toEqual([]);
    expect(await liveVariable(cloud)).toContain('k7q2m9k7q2m9');
  });

  it('follows its result, and drift notices a change by hand', async () => {
    const cloud = await openProject();
    const web = service({ UPSTREAM: `db://app:${PASSWORD}@{{ steps.source.resource.labels.seed }}` });
    cloud.declare([topic('one'), web]);
    await cloud.applied();
    cloud.declare([topic('two'), web]);
    await cloud.applied();
    expect(await liveVariable(cloud)).toBe(`db://app:${PASSWORD}@two`);
    expectExit(await cloud.drift(), 0);
    const template = { containers: [container({ UPSTREAM: 'db://elsewhere' })] };
    await cloud.outOfBand('PATCH', `/v2/${SERVICE}`, { template }, 'run');
    expectExit(await cloud.drift(), 2);
  });

  it('an option that only names a secret stays public', async () => {
    const cloud = await openProject();
    const box = google('box', 'secretmanager.secrets.ensure', {
      name: `${PROJECT}/secrets/db`,
      replication: { automatic: {} },
    });
    cloud.declare([box, service({}, { args: ['--api-key={{ steps.box.resource.name }}'] })]);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('--api-key=');
  });

  const UPSTREAM = `db://app:${PASSWORD}@{{ steps.account.resource.status }}`;
  const TIMER = {
    type: 'timer',
    cron_expression: '0 3 * * ? *',
    container_dependency: 'container',
    service_account_dependency: 'account',
  };

  it.each([
    ['a variable', { environment: { UPSTREAM } }, {}],
    ["a trigger's payload", {}, { payload: UPSTREAM }],
  ])('on Yandex, %s is refused like the written-out one, without its password', async (_, ofContainer, ofTimer) => {
    const cloud = await openYcWithKnobs();
    declareServices(cloud, {
      account: ['iam.service_account', { name: 'app' }],
      container: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', ...ofContainer }],
      timer: ['serverless.trigger', { name: 'nightly', ...TIMER, ...ofTimer }],
    });
    const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
    expect(leaksOf([PASSWORD], { stdout, stderr, ...filesBelow(`${cloud.folder}/.infra`) })).toEqual([]);
    expect(stdout + stderr).toContain('SECRET_MISPLACED');
  });
});
