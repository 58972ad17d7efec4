import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { isLaterVersion } from '../../../../../src/providers/google/generic/input/newer-names.ts';
import { type Cloud, codesOf, expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, openProjectWith, PROJECT } from '../../../../support/cloud/resources.ts';
import { policy, setPolicies } from '../../../../support/scenes/policies.ts';
import { beside, stateOf, stored } from '../../../../support/scenes/terraform-states.ts';

const TOPIC = `${PROJECT}/topics/audit`;
const topic = (fields: object, unchecked?: unknown, keys = {}) =>
  google('it', 'pubsub.topics.ensure', { name: TOPIC, ...fields }, { unchecked, ...keys });
const deleting = (condition: object) => ({ lifecycle: { rule: [{ action: { type: 'Delete' }, condition }] } });
const bucket = (fields: object, unchecked?: string[]) =>
  google(
    'it',
    'storage.buckets.ensure',
    { name: 'b/acme-files', project: 'acme-logs', location: 'EU', ...fields },
    { unchecked },
  );
const ENCODED = `{ schemaSettings: { schema: projects/elsewhere/schemas/event, encoding: "{{ 'CBOR' if iter.n == 'a' else 'JSON' }}" } }`;
const codesIn = (document: unknown) => [...new Set(JSON.stringify(document).match(/(?<="code":")[A-Z_]+/g))];
const SHORT_IMPORT = `import --from ${PROJECT} --kind storage.buckets --stack shop --out shop.yaml`;
const IMPORT = `${SHORT_IMPORT} --no-short`;

async function withLiveBucket(fields: object) {
  const cloud = await openProject();
  const body = { name: 'acme-files', location: 'EU', ...fields };
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', body, 'storage');
  return cloud;
}

test.each([
  [/^did you mean "labels"\? .* of 20\d\d-\d\d, .*"unchecked" lets it through\.$/, topic({ lables: {} })],
  [/unchecked: \[warmth, depth\]$/, topic({ warmth: 1, depth: 2 }, ['warmth'])],
  [/^did you mean "kmsKeyName"/, topic({ kms_key_name: 'k' }, ['kms_key_name'])],
  [/^did you mean "JSON"\?$/, topic({ schemaSettings: { encoding: 'json' } }, ['schemaSettings'])],
  [/lists the fields$/, topic({ '*': 1 }, ['*'])],
  [
    /console or CLI/,
    google('it', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-logs' }, { unchecked: ['warmth'] }),
  ],
  [
    /^did you mean "lifecycle\.rule\.condition\.isLive"\? That is `lifecycle: \{ rule: \[.*`\. If it is newer [^[]* "unchecked"[^[]*$/,
    bucket({ lifecycle: { rule: [{ action: { type: 'Delete' }, condition: { age: 30 }, isLive: false }] } }),
  ],
  [/^did you mean "lifecycle\.rule\.condition\.age"\? /, bucket({ lifecycle: { rule: [{ action: { age: 30 } }] } })],
  [
    /^did you mean "iamConfiguration\.publicAccessPrevention"\? /,
    bucket({ iamConfiguration: { uniformBucketLevelAccess: { publicAccessPrevention: 'enforced' } } }),
  ],
  [/^did you mean "iamConfiguration\.\w+\.enabled"\? /, bucket({ iamConfiguration: { enabled: true } })],
  [/^did you mean "labels", directly under "input"\? /, topic({ schemaSettings: { labels: {} } })],
  [/^remove it/, topic({ state: 'ACTIVE' }, ['state'])],
])('refuses input with the hint %s', async (hint, step) => {
  const cloud = await openProject();
  cloud.declare([step]);
  const { failure } = await cloud.fail(['plan', 'playbook.yaml', '--offline']);
  expect(failure.diagnostics).toMatchObject([{ hint: expect.stringMatching(hint) }]);
});

test('defaults cannot have the key', async () => {
  const cloud = await openProject();
  cloud.declare([topic({})], { unchecked: ['warmth'] });
  expect(codesOf((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics)).toEqual(['UNKNOWN_KEY']);
});

test('the create has a newer field, the plan names it and an idle entry, and a destroy works', async () => {
  const cloud = await openProject();
  const { plan, writes } = await applySteps(cloud, [topic({ warmth: { ratio: 0.5 } }, ['warmth', 'labels'])]);
  expect(writes).toMatchObject([{ body: { warmth: { ratio: 0.5 } } }]);
  expect(JSON.stringify(plan)).toMatch(/INPUT_UNCHECKED/);
  expect(JSON.stringify(plan)).toMatch(/UNCHECKED_UNUSED/);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain("can't judge their dangers: warmth.");
  expectExit(await destroyAll(cloud), 0);
});

test('a really new field with a common name works with the key, and then has no further warning', async () => {
  const cloud = await openProject();
  cloud.declare([bucket({ logging: { enabled: true } }, ['logging.enabled'])]);
  const { report } = await cloud.apply((await cloud.plan()).plan.digest);
  expect(await cloud.outOfBand('GET', '/storage/v1/b/acme-files', undefined, 'storage')).toHaveProperty(
    'logging.enabled',
    true,
  );
  const { plan, stdout } = await cloud.plan();
  expect(plan.steps).toMatchObject([{ change: 'none' }]);
  for (const document of [report, plan]) expect(codesIn(document)).toEqual(['INPUT_UNCHECKED']);
  expect(stdout).not.toMatch(/did you mean|Not checked/);
});

test.each([
  ['an omitted field', '{ warmth: "{{ 1 if iter.n == \'a\' else omit }}" }', 'warmth', 'a, b', false],
  [
    'a field that only another stack may have',
    '{ warmth: "{{ 1 if iter.n == \'a\' else omit }}" }',
    'warmth',
    'b',
    false,
  ],
  ['a newer value', ENCODED, 'schemaSettings.encoding', 'a, b', false],
  ['no newer value', ENCODED, 'schemaSettings.encoding', 'b, c', true],
])('in a loop with %s, an entry is idle only if no round can need it', async (_, fields, entry, rounds, isIdle) => {
  const cloud = await openProject();
  const input = { ...parse(fields), name: `${TOPIC}-{{ iter.n }}` };
  cloud.declare([{ ...topic(input, [entry]), loop: { in: rounds.split(', '), iterator: 'n' } }]);
  expect(codesIn((await cloud.plan()).plan).includes('UNCHECKED_UNUSED')).toBe(isIdle);
});

test.each([
  ['a field', { warmth: 1 }, {}, 'warmth'],
  ['a member', { warmth: { ratio: 1, depth: 2 } }, { warmth: { depth: 2 } }, 'warmth.ratio'],
])('the advice to let go of %s that is newer works', async (_, before, after, path) => {
  const cloud = await openProjectWith([topic(before, ['warmth'])]);
  const unchecked = 'warmth' in after ? ['warmth'] : undefined;
  cloud.declare([topic(after, unchecked)], { dropped_fields: 'keep' });
  const { hint } = (await cloud.plan()).plan.steps[0]?.diagnostics.find(({ code }) => code === 'FIELD_DROPPED') ?? {};
  expect(hint).toContain(`write create_only: [${path}] and unchecked: [warmth].`);
  cloud.declare([topic(after, ['warmth'], { create_only: [path] })]);
  expect(codesIn((await cloud.plan()).plan)).toEqual(unchecked ? ['INPUT_UNCHECKED'] : []);
  await cloud.applied();
  expect(await cloud.outOfBand('GET', `/v1/${TOPIC}`, undefined, 'pubsub')).toMatchObject(before);
});

test('a known field keeps its danger', async () => {
  const input = { name: `${PROJECT}/global/firewalls/ssh`, allowed: [{ IPProtocol: 'tcp', ports: ['22'] }], warmth: 1 };
  const rule = (range: string) =>
    google(
      'it',
      'compute.firewalls.ensure',
      { ...input, sourceRanges: [range] },
      { unchecked: ['warmth', 'sourceRanges'] },
    );
  const cloud = await openProjectWith([rule('10.0.0.0/8')]);
  cloud.declare([rule('0.0.0.0/0')]);
  expect((await cloud.json('plan playbook.yaml')).steps[0].dangers).not.toHaveLength(0);
});

test('a short import writes a newer condition, and its plan changes nothing', async () => {
  const cloud = await withLiveBucket(deleting({ age: 30, isUnread: false }));
  expectExit(await beside(cloud, SHORT_IMPORT), 0);
  expect(cloud.readText('shop.yaml')).toMatch(/unchecked:.*lifecycle\.rule\.condition\.isUnread.*isUnread: false/s);
  expect((await cloud.planOf('shop.yaml')).plan.steps).toMatchObject([{ change: 'none' }]);
});

test('a policy is judged as without the key', async () => {
  const cloud = await openProject();
  setPolicies(cloud, [policy('custom.team', 'pubsub.googleapis.com/Topic', "resource.labels.team == 'none'")]);
  const verdictOn = async (fields: object, unchecked?: string[]) => {
    cloud.declare([topic({ labels: { team: 'none' }, ...fields }, unchecked)]);
    const { code, stdout } = await cloud.plan();
    return { code, namesPolicy: stdout.includes('About custom.team.') };
  };
  const usual = await verdictOn({});
  expect(usual.namesPolicy).toBe(true);
  expect(usual.code).not.toBe(0);
  expect(await verdictOn({ warmth: 1 }, ['warmth', 'labels'])).toEqual(usual);
});

const SECRET = 'swordfish'.repeat(4);
const SECRETS = [
  { relayPassword: SECRET },
  { relaySecret: SECRET },
  { credentials: { a: SECRET } },
  { relay: `ghp_${SECRET}` },
];

test.each(SECRETS)('refuses the literal %j without showing it', async (fields) => {
  const cloud = await openProject();
  cloud.declare([topic(fields, Object.keys(fields))]);
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
  expect([code, stderr]).toEqual([3, expect.stringContaining('looks like a secret')]);
  expect(stdout + stderr).not.toContain(SECRET);
});

test.each(['relayPassword', 'relaySecret'])('sends %s from the environment, and never shows it', async (key) => {
  const cloud = await openProject();
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [RELAY]');
  cloud.declare([topic({ [key]: '{{ env.RELAY }}' }, [key])]);
  const run = (line: string) => cloud.run([...line.split(' '), '--format', 'json'], { RELAY: SECRET });
  const planned = await run('plan playbook.yaml');
  expectExit(planned, 0);
  const later = [
    await run(`apply playbook.yaml --confirm ${JSON.parse(planned.stdout).digest}`),
    await run('drift playbook.yaml'),
    await run('log show'),
  ];
  for (const ended of later) expectExit(ended, 0);
  expect(JSON.stringify([planned, later, cloud.rows])).not.toContain(SECRET);
  expect(await cloud.outOfBand('GET', `/v1/${TOPIC}`, undefined, 'pubsub')).toMatchObject({ [key]: SECRET });
});

test.each([
  ['a list', (name: string, value: string) => [{ name, value }]],
  ['a map', (name: string, value: string) => ({ [name]: value })],
])('a secret stays hidden after somebody renames its entry in %s', async (_, relays) => {
  const cloud = await openProject();
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [HOOK_TOKEN]');
  cloud.declare([topic({ relays: relays('main', '{{ env.HOOK_TOKEN }}') }, ['relays'])]);
  const run = (line: string, env = {}) => cloud.run([...line.split(' '), '--format', 'json'], env);
  const { digest } = JSON.parse((await run('plan playbook.yaml', { HOOK_TOKEN: SECRET })).stdout);
  expectExit(await run(`apply playbook.yaml --confirm ${digest}`, { HOOK_TOKEN: SECRET }), 0);
  const renamed = { topic: { relays: relays('primary', SECRET) }, updateMask: 'relays' };
  await cloud.outOfBand('PATCH', `/v1/${TOPIC}`, renamed, 'pubsub');
  const rotated = { HOOK_TOKEN: 'another-value-1' };
  const planned = await run('plan playbook.yaml --record tape.json', rotated);
  const later = [
    await run('drift playbook.yaml'),
    await run('show playbook.yaml'),
    await run(`apply playbook.yaml --confirm ${JSON.parse(planned.stdout).digest}`, rotated),
  ];
  expect(later.map(({ code }) => code)).toEqual([expect.any(Number), 0, 0]);
  expect(cloud.readText('tape.json')).toContain('primary');
  expect(JSON.stringify([planned, later, cloud.readText('tape.json'), cloud.rows])).not.toContain(SECRET);
});

test.each([
  ['COLD', true],
  ['512Mi', true],
  ['Tk7q2m9x4k1', false],
  ['two words', false],
])('the live string %s in a newer member is shown: %s', async (live, isShown) => {
  const cloud = await openProjectWith([topic({ warmth: 'Declared text 1' }, ['warmth'])]);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--record', 'tape.json', '--detailed-exitcode']), 0);
  expect(cloud.readText('tape.json')).toMatch(/"exchanges".*Declared text 1/s);
  await setWarmth(cloud, live);
  const [drift, plan] = [await cloud.drift(), await cloud.plan('--record', 'tape.json')];
  expectExit(drift, 2);
  const texts = [JSON.stringify(drift), JSON.stringify(plan), cloud.readText('tape.json')];
  cloud.declare([google('read', 'pubsub.topics.describe', { name: TOPIC })]);
  texts.push(JSON.stringify(await cloud.apply((await cloud.plan()).plan.digest)));
  expect(texts.map((text) => text.includes(live))).toEqual([isShown, isShown, isShown, isShown]);
});

test("Google's spelling of a newer string is still learned", async () => {
  const cloud = await openProjectWith([topic({})]);
  const body = { name: TOPIC, relay: `${PROJECT}/topics/relay-1` };
  cloud.declare([topic({ relay: 'relay-1' }, ['relay'])]);
  const { digest } = (await cloud.plan()).plan;
  cloud.emulator.addFault({
    method: 'GET',
    path: '/topics/audit',
    nth: 3,
    action: { kind: 'respond', status: 200, body },
  });
  expect(codesIn((await cloud.apply(digest)).report)).toContain('SPELLING_LEARNED');
});

test.each(SECRETS)('no import or plan has the live %j', async (fields) => {
  const cloud = await withLiveBucket({ ...fields, ...deleting({ age: 30, ...fields }) });
  const imported = await beside(cloud, IMPORT);
  const text = cloud.readText('shop.yaml');
  expect(text).toContain('Left as it is: lifecycle.rule');
  expect(text).not.toContain('age: 30');
  expect((await cloud.planOf('shop.yaml')).plan.steps.filter(({ change }) => change === 'update')).toEqual([]);
  cloud.declare([bucket({ lifecycle: { rule: [] } })]);
  expect(JSON.stringify([imported, text, await cloud.plan()])).not.toContain(SECRET);
});

test("an update keeps a rule's newer condition", async () => {
  const cloud = await withLiveBucket(deleting({ age: 30, unreadForDays: 9 }));
  const { writes } = await applySteps(cloud, [bucket(deleting({ age: 40 }))]);
  expect(writes).toMatchObject([{ body: deleting({ age: 40, unreadForDays: 9 }) }]);
});

const STATE = stateOf([
  stored('storage_bucket.files', {
    id: 'acme-files',
    name: 'acme-files',
    project: 'acme-logs',
    location: 'EU',
    lifecycle_rule: [{ action: [{ type: 'Delete' }], condition: [{ age: 30 }] }],
  }),
]);

test('beside a state, a newer condition is not checked, and no drift', async () => {
  const cloud = await withLiveBucket(deleting({ age: 30, unreadForDays: 9 }));
  cloud.writeText('tf.json', STATE);
  const { code, stdout } = await beside(cloud, 'drift --from-terraform tf.json');
  expect([code, stdout]).toEqual([0, expect.stringMatching(/Not checked.*unreadForDays/s)]);
});

test('a live import of a state writes a newer condition, and names a newer field', async () => {
  const cloud = await withLiveBucket({ warmth: 1, relayPassword: SECRET, ...deleting({ age: 30, unreadForDays: 9 }) });
  cloud.writeText('tf.json', STATE);
  const imported = await beside(
    cloud,
    'import --no-short --from-terraform tf.json --live --stack shop --out shop.yaml',
  );
  const text = cloud.readText('shop.yaml');
  expect(text).toMatch(/unchecked:.*lifecycle\.rule\.condition\.unreadForDays/s);
  expect(text).toContain('unreadForDays: 9');
  expect(text).toContain('Left as it is: warmth');
  expect(JSON.stringify([imported, text])).not.toContain(SECRET);
  expect((await cloud.planOf('shop.yaml')).plan.steps).toMatchObject([{ change: 'none' }]);
});

test.each([
  ['replace_on', 'replace'],
  ['create_only', 'none'],
])('%s takes a newer field, whose edit is then planned as %s', async (key, change) => {
  const step = (ratio: number) => topic({ warmth: { ratio } }, ['warmth'], { [key]: ['warmth.ratio'] });
  const cloud = await openProjectWith([step(1)]);
  cloud.declare([step(2)]);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change }]);
  await cloud.applied();
});

test.each(['replace_on', 'create_only'])('%s refuses a typo below an entry', async (key) => {
  const cloud = await openProject();
  cloud.declare([topic({}, ['schemaSettings'], { [key]: ['schemaSettings.encodng'] })]);
  expect((await cloud.fail(['plan', 'playbook.yaml'])).stderr).toContain('did you mean "encoding"');
});

const setWarmth = (cloud: Cloud, warmth: string) =>
  cloud.outOfBand('PATCH', `/v1/${TOPIC}`, { topic: { warmth }, updateMask: 'warmth' }, 'pubsub');

test('a number equals its string, and an entry of ignore takes a newer field', async () => {
  const cloud = await openProjectWith([topic({ warmth: 5 }, ['warmth'])]);
  await setWarmth(cloud, '5');
  expectExit(await cloud.drift(), 0);
  await setWarmth(cloud, '6');
  expectExit(await cloud.drift(), 2);
  cloud.writeText('infra.yaml', 'ignore: [{ urn: "*", field: warmth, reason: agreed }]');
  expectExit(await cloud.drift(), 0);
});

test.each([false, 0])('a newer %j is sent, missed and cleared, if Google returns it', async (zero) => {
  const step = (warmth: unknown) => bucket({ warmth }, ['warmth']);
  const cloud = await openProjectWith([bucket({})]);
  expect((await applySteps(cloud, [step(zero)])).writes).toMatchObject([{ body: { warmth: zero } }]);
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-files', { warmth: null }, 'storage');
  expectExit(await cloud.drift(), 2);
  await cloud.applied();
  expect((await applySteps(cloud, [step(null)])).writes).toMatchObject([{ body: { warmth: null } }]);
});

const NOT_CHECKED = /Not checked: (IAM \(--grants\), )?1 unreturned value \(warmth\)/;

test.each([false, '0', {}])(
  'a newer %j that Google omits is sent once with a warning, and is not checked',
  async (warmth) => {
    const cloud = await openProjectWith([topic({})]);
    const codesOfApply = async (fields: object) => {
      cloud.declare([topic({ warmth, ...fields }, ['warmth'])]);
      const { digest } = (await cloud.plan()).plan;
      cloud.resetRequests();
      const { report, code } = await cloud.apply(digest);
      expect([code, cloud.writes.length]).toEqual([0, 1]);
      return codesIn(report);
    };
    cloud.emulator.addFault({
      method: 'PATCH',
      nth: 1,
      action: { kind: 'respond', status: 200, body: { name: TOPIC } },
    });
    expect(await codesOfApply({})).toContain('UNCHECKED_NOT_RETURNED');
    for (const verb of ['plan', 'drift']) {
      const { code, stdout } = await cloud.run([verb, 'playbook.yaml']);
      expect([code, stdout.replace(/\s+/g, ' ')]).toEqual([0, expect.stringMatching(NOT_CHECKED)]);
    }
    expect(await codesOfApply({ labels: { team: 'shop' } })).toEqual(['INPUT_UNCHECKED']);
  },
);

test('a create warns of a newer false in a list that Google omits', async () => {
  const cloud = await openProject();
  cloud.declare([bucket(deleting({ age: 30, isUnread: false }), ['lifecycle.rule.condition.isUnread'])]);
  const { digest } = (await cloud.plan()).plan;
  const body = { name: 'acme-files', location: 'EU', ...deleting({ age: 30 }) };
  const omitAt = (nth: number) =>
    cloud.emulator.addFault({
      method: 'GET',
      path: '/b/acme-files',
      nth,
      action: { kind: 'respond', status: 200, body },
    });
  omitAt(2);
  expect(codesIn((await cloud.apply(digest)).report)).toContain('UNCHECKED_NOT_RETURNED');
  omitAt(1);
  expect((await cloud.json('plan playbook.yaml')).not_checked).toMatchObject([{ reason: 'unreturned_values' }]);
});

test('an entry is needed for a value that a result gives', async () => {
  const encoding = "{{ 'CBOR' if steps.files.resource.timeCreated else '' }}";
  const schemaSettings = { schema: 'projects/elsewhere/schemas/event', encoding };
  const steps = [{ ...bucket({}), step: 'files' }, topic({ schemaSettings }, ['schemaSettings.encoding'])];
  const { plan } = await applySteps(await openProject(), steps);
  expect(JSON.stringify(plan).match(/\w*UNCHECKED\w*/g)).toEqual(['INPUT_UNCHECKED']);
});

test.each([
  ['POSTGRES_29', true],
  ['MYSQL_8_5', true],
  ['POSTGRES_16', false],
  ['POSTGRES_170', false],
  ['POSTGRE_29', false],
  ['POSTGRES_29_X', false],
])('%s is a later version: %s', (value, expected) => {
  expect(isLaterVersion(value, ['POSTGRES_9_6', 'POSTGRES_15', 'POSTGRES_17', 'MYSQL_8_4'])).toBe(expected);
});

test('a later version needs the key only for a replacement', async () => {
  const input = { name: `${PROJECT}/global/sslPolicies/tls`, minTlsVersion: 'TLS_1_9' };
  const cloud = await openProject();
  const { plan } = await applySteps(cloud, [google('it', 'compute.sslPolicies.ensure', input)]);
  expect(JSON.stringify(plan)).toContain('DOUBTFUL_VALUE');
  const blocked = await cloud.plan('--replace', 'it');
  expect(blocked.plan.steps).toMatchObject([{ change: 'blocked' }]);
  expect(blocked.stdout).toContain('unchecked: [minTlsVersion]');
  cloud.declare([google('it', 'compute.sslPolicies.ensure', input, { unchecked: ['minTlsVersion'] })]);
  await cloud.applied('--replace', 'it');
});

test('a newer value may have been a restriction, so an open value after it is a danger', async () => {
  const name = `${PROJECT}/locations/europe-west1/services/app`;
  const service = (ingress: string, image: string) =>
    google(
      'it',
      'run.services.ensure',
      { name, ingress, template: { containers: [{ image }] } },
      { unchecked: ['ingress'] },
    );
  const cloud = await openProjectWith([service('INGRESS_TRAFFIC_MESH', 'acme.example/app:1')]);
  const dangersWith = async (ingress: string) => {
    cloud.declare([service(ingress, 'acme.example/app:2')]);
    return (await cloud.json('plan playbook.yaml')).steps[0].dangers ?? [];
  };
  expect(await dangersWith('INGRESS_TRAFFIC_ALL')).toEqual(['public-access']);
  expect(await dangersWith('INGRESS_TRAFFIC_MESH')).toEqual([]);
  expect(await dangersWith('INGRESS_TRAFFIC_NONE')).toEqual([]);
});

test('GKE gets a newer field under the name that its updates use', async () => {
  const name = `${PROJECT}/locations/europe-west1/clusters/prod`;
  const steps = (warmth: unknown, networkConfig: object, depth: unknown) => [
    google(
      'cluster',
      'container.clusters.ensure',
      { name, initialNodeCount: 1, warmth, networkConfig },
      { unchecked: ['warmth', 'networkConfig.isMeshed', 'networkConfig.hops'] },
    ),
    google(
      'pool',
      'container.clusters.nodePools.ensure',
      { name: `${name}/nodePools/work`, config: { depth } },
      { unchecked: ['config.depth'] },
    ),
  ];
  const cloud = await openProjectWith(steps(undefined, { isMeshed: true, hops: 1 }, undefined));
  for (const [warmth, network, depth, sent] of [
    [
      { enabled: true },
      { isMeshed: true, hops: 2 },
      { level: 2 },
      [{ enabled: true }, { desiredHops: 2 }, { level: 2 }],
    ],
    [null, { isMeshed: null, hops: 2 }, null, [{}, { desiredIsMeshed: false }, {}]],
  ] as const) {
    const { writes } = await applySteps(cloud, steps(warmth, network, depth));
    expect(writes.map(({ body }) => body)).toEqual([
      { update: { desiredWarmth: sent[0] } },
      { update: sent[1] },
      { depth: sent[2] },
    ]);
  }
});

test('a later version works through a shipped module, whose user is not told to edit it', async () => {
  const place = { project: 'acme-logs', region: 'europe-west1' };
  const cloud = await openProjectWith([
    { step: 'net', use: 'infra/network', with: place },
    { step: 'db', use: 'infra/postgres', protect: false, with: { ...place, version: 29, deletion_protection: false } },
  ]);
  const { plan } = await cloud.plan('--replace', 'db/instance');
  const refusal = plan.steps.flatMap((step) => step.diagnostics).find(({ detail }) => detail.includes('creates none'));
  expect(refusal?.hint).toMatch(/^A shipped module takes no "unchecked"/);
});
