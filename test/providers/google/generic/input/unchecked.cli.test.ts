import { expect, test } from 'vitest';
import { isLaterVersion } from '../../../../../src/providers/google/generic/input/newer-names.ts';
import { codesOf, expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, openProjectWith, PROJECT } from '../../../../support/cloud/resources.ts';
import { policy, setPolicies } from '../../../../support/scenes/policies.ts';
import { beside, stateOf, stored } from '../../../../support/scenes/terraform-states.ts';

const TOPIC = `${PROJECT}/topics/audit`;
const topic = (fields: object, unchecked?: unknown) =>
  google('it', 'pubsub.topics.ensure', { name: TOPIC, ...fields }, { unchecked });
const deleting = (condition: object) => ({ lifecycle: { rule: [{ action: { type: 'Delete' }, condition }] } });
const bucket = (fields: object) =>
  google('it', 'storage.buckets.ensure', { name: 'b/acme-files', project: 'acme-logs', location: 'EU', ...fields });
const IMPORT = `import --from ${PROJECT} --kind storage.buckets --stack shop --out shop.yaml`;

async function withLiveBucket(fields: object) {
  const cloud = await openProject();
  const body = { name: 'acme-files', location: 'EU', ...fields };
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', body, 'storage');
  return cloud;
}

test.each([
  [/^did you mean "labels"\? .* of 20\d\d-\d\d, .*unchecked: \[lables\]$/, topic({ lables: {} })],
  [/unchecked: \[warmth, depth\]$/, topic({ warmth: 1, depth: 2 }, ['warmth'])],
  [/^did you mean "kmsKeyName"/, topic({ kms_key_name: 'k' }, ['kms_key_name'])],
  [/^did you mean "JSON"\?$/, topic({ schemaSettings: { encoding: 'json' } }, ['schemaSettings'])],
  [/lists the fields$/, topic({ '*': 1 }, ['*'])],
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
  expectExit(await beside(cloud, `${IMPORT} --short`), 0);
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
  expect(JSON.stringify([planned, later])).not.toContain(SECRET);
  expect(await cloud.outOfBand('GET', `/v1/${TOPIC}`, undefined, 'pubsub')).toMatchObject({ [key]: SECRET });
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

test('beside a state, a newer condition is not checked, and no drift', async () => {
  const cloud = await withLiveBucket(deleting({ age: 30, unreadForDays: 9 }));
  const lifecycle_rule = [{ action: [{ type: 'Delete' }], condition: [{ age: 30 }] }];
  const values = { id: 'acme-files', name: 'acme-files', project: 'acme-logs', location: 'EU', lifecycle_rule };
  cloud.writeText('tf.json', stateOf([stored('storage_bucket.files', values)]));
  const { code, stdout } = await beside(cloud, 'drift --from-terraform tf.json');
  expect([code, stdout]).toEqual([0, expect.stringMatching(/Not checked.*unreadForDays/s)]);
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
