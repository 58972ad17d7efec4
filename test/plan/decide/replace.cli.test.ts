import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { google, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const TOPIC = `${PROJECT}/topics/audit`;
const ROLE = 'roles/pubsub.publisher';
const [OURS, THEIRS] = ['group:sec@acme.example', 'user:eve@acme.example'];
const REFUSE = {
  kind: 'respond',
  status: 400,
  body: { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } },
} as const;
const REPLACE = ['--replace', 'it'];

const topic = (tool = {}) => google('it', 'pubsub.topics.ensure', { name: TOPIC }, tool);
const grant = google('grant', 'iam.bindings.ensure', { resource: '{{ steps.it.resource }}', role: ROLE, member: OURS });
const zone = (dnsName?: string, tool = {}) =>
  google('it', 'dns.managedZones.ensure', { project: 'acme-logs', name: 'acme', ...(dnsName && { dnsName }) }, tool);
const reader = google('reader', 'pubsub.topics.ensure', { name: TOPIC, labels: { of: 'n{{ steps.it.resource.id }}' } });
const network = google('it', 'compute.networks.ensure', {
  project: 'acme-logs',
  name: 'main',
  autoCreateSubnetworks: false,
});

async function given(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps);
  cloud.resetRequests();
  return cloud;
}

const withTopic = rewinding(() => given(topic()));
const withGrant = rewinding(() => given(topic(), grant));
const withZone = rewinding(() => given(zone('a.example.')));
const withReader = rewinding(() => given(network, reader));

const methodsOf = (cloud: Cloud) => cloud.writes.map((write) => write.split(' ')[0]);
const changesOf = async (cloud: Cloud) => (await cloud.plan()).plan.steps.map(({ change }) => change);

async function expectBlocked(cloud: Cloud, code: string, words: string): Promise<void> {
  const step = stepAt((await cloud.plan(...REPLACE)).plan, 'it');
  expect(step).toMatchObject({ change: 'blocked', would_call: [] });
  expect(step.diagnostics).toContainEqual(expect.objectContaining({ code, detail: expect.stringContaining(words) }));
}

describe('--replace', () => {
  it('deletes and then creates, with an intent and a fact each', async () => {
    const cloud = await withZone();
    cloud.declare([zone('b.example.')]);
    const { plan } = await cloud.plan(...REPLACE);
    expect(plan.summary).toMatchObject({ replace: 1, create: 0, delete: 0 });
    expect(plan.steps).toMatchObject([{ change: 'replace', would_call: [{ method: 'DELETE' }, { method: 'POST' }] }]);
    const logged = cloud.rows.length;
    expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 0);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST']);
    expect(cloud.rows.slice(logged)).toMatchObject([
      { operation: 'delete' },
      { status: 'done' },
      { provider_fact: { verb: 'delete', outcome: 'deleted' } },
      { operation: 'create' },
      { status: 'done' },
      { provider_fact: { verb: 'ensure', origin: 'created' } },
    ]);
    expect(await changesOf(cloud)).toEqual(['none']);
  });

  it('never repeats under its digest, and a new request has a new one', async () => {
    const cloud = await withTopic();
    const { report } = await cloud.converge(...REPLACE);
    expectExit(await cloud.apply(report.digest, ...REPLACE), 0);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'PUT']);
    expect((await cloud.converge(...REPLACE)).report.digest).not.toBe(report.digest);
    expectExit(await cloud.apply(report.digest, ...REPLACE), 0);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'PUT', 'DELETE', 'PUT']);
  });

  it('shows in the text, and stays in the suggested command', async () => {
    const cloud = await withTopic();
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--no-save', ...REPLACE]);
    expect(stdout).toMatch(/± it: replace .*1 to replace.*infra apply playbook.yaml --replace it /s);
  });

  it.each([[['--replace', 'nope']], [[...REPLACE, '--exclude', 'it']]])('refuses %j', async (flags) => {
    const cloud = await withTopic();
    const { failure } = await cloud.fail(['plan', 'playbook.yaml', ...flags]);
    expect(failure.diagnostics).toMatchObject([{ detail: expect.stringContaining(flags[1] ?? '') }]);
  });

  it('leaves a held step alone', async () => {
    const cloud = await withTopic();
    const { report } = await cloud.converge(...REPLACE, '--reconcile', 'report');
    expect(report.steps).toMatchObject([{ change: 'replace', outcome: 'held' }]);
    expect(cloud.writes).toEqual([]);
  });

  it('updates a step that reads a value of the new resource', async () => {
    const cloud = await withReader();
    const { report } = await cloud.converge(...REPLACE);
    expect(stepAt(report, 'reader')).toMatchObject({ change: 'update', unknown: ['labels'], outcome: 'changed' });
    expect(await changesOf(cloud)).toEqual(['none', 'none']);
  });

  it('says that the old resource is gone when the create fails, and resumes', async () => {
    const cloud = await withReader();
    cloud.emulator.addFault({ method: 'POST', path: '/networks', nth: 1, action: REFUSE });
    const { report } = await cloud.converge(...REPLACE);
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['failed', 'blocked']);
    expect(stepAt(report, 'it').diagnostics.at(-1)?.code).toBe('PARTLY_DONE');
    expectExit(await cloud.apply(report.digest, ...REPLACE), 0);
    expect(methodsOf(cloud).filter((method) => method === 'DELETE')).toHaveLength(1);
    expect(await changesOf(cloud)).toEqual(['none', 'none']);
  });

  it('creates nothing when the delete fails', async () => {
    const cloud = await withTopic();
    cloud.emulator.addFault({ method: 'DELETE', action: REFUSE });
    expect((await cloud.converge(...REPLACE)).report.steps).toMatchObject([{ outcome: 'failed' }]);
    expect(methodsOf(cloud)).toEqual(['DELETE']);
  });

  it("names its secrets, and deletes nothing if one can't be read", async () => {
    const secret = `${PROJECT}/secrets/db`;
    const env = [{ name: 'DB_PASSWORD', value: '{{ steps.password.value }}' }];
    const cloud = await given(
      google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
      google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 32 } }),
      google('it', 'run.services.ensure', {
        name: `${PROJECT}/locations/europe-west1/services/web`,
        template: { containers: [{ image: 'web', env }] },
      }),
    );
    cloud.emulator.addFault({ path: ':access', nth: 1, action: REFUSE });
    const { report } = await cloud.converge(...REPLACE);
    expect(stepAt(report, 'it')).toMatchObject({ outcome: 'failed', diagnostics: [{ code: 'SECRET_USED' }, {}] });
    expect(cloud.writes).toEqual([]);
    expectExit(await cloud.apply(report.digest, ...REPLACE), 0);
    expect(await changesOf(cloud)).toEqual(['none', 'none', 'none']);
  });

  it('is asked for when an apply leaves it out', async () => {
    const cloud = await withTopic();
    const { plan } = await cloud.plan(...REPLACE);
    const { failure } = await cloud.fail(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
    expect(failure.diagnostics[0]?.hint).toContain('planned with --replace');
  });

  it('resumes operations that were left running', async () => {
    const cloud = await openProject(3);
    await applySteps(cloud, [network]);
    cloud.declare([network], { poll: { interval_ms: 1, max_attempts: 1 } });
    cloud.resetRequests();
    let applied = await cloud.converge(...REPLACE);
    expect(applied.report.steps).toMatchObject([{ outcome: 'pending' }]);
    for (let run = 0; run < 8 && applied.code !== 0; run += 1)
      applied = await cloud.apply(applied.report.digest, ...REPLACE);
    expectExit(applied, 0);
    expect(cloud.writes.filter((write) => write.includes('/networks'))).toHaveLength(2);
  });
});

describe('a changed fixed field', () => {
  it('blocks the step, and the hint offers the flag', async () => {
    const cloud = await withZone();
    cloud.declare([zone('b.example.')]);
    expect(stepAt((await cloud.plan()).plan, 'it').diagnostics[0]?.hint).toContain('--replace it');
  });

  it('replaces under replace: true', async () => {
    const cloud = await given(zone('a.example.', { replace: true }));
    await applySteps(cloud, [zone('b.example.', { replace: true })]);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST']);
  });

  it('replaces nothing if somebody else changed it', async () => {
    const cloud = await given(zone('a.example.', { replace: true }));
    await cloud.outOfBand('DELETE', `/dns/v1/${PROJECT}/managedZones/acme`);
    await cloud.outOfBand('POST', `/dns/v1/${PROJECT}/managedZones`, {
      name: 'acme',
      dnsName: 'b.example.',
      description: '',
    });
    expect(await changesOf(cloud)).toEqual(['blocked']);
  });
});

describe('grants', () => {
  const grantOthers = (cloud: Cloud) =>
    cloud.outOfBand('POST', `/v1/${TOPIC}:setIamPolicy`, {
      policy: { bindings: [{ role: ROLE, members: [OURS, THEIRS] }] },
    });

  it.each([[[]], [['--target', 'it']]])('are made again if declared, and listed if not %j', async (flags) => {
    const cloud = await withGrant();
    await grantOthers(cloud);
    const { report } = await cloud.converge(...REPLACE, ...flags);
    const lost = stepAt(report, 'it').diagnostics.find(({ code }) => code === 'GRANTS_LOST');
    expect(lost?.detail).toBe(`This plan does not make these grants again: ${ROLE} for ${THEIRS}.`);
    expect(stepAt(report, 'grant')).toMatchObject({ change: 'create', outcome: 'changed' });
    expect(await changesOf(cloud)).toEqual(['none', 'none']);
  });

  it('that appear after the review make the digest stale', async () => {
    const cloud = await withGrant();
    const { plan } = await cloud.plan(...REPLACE);
    await grantOthers(cloud);
    expect((await cloud.fail(['apply', '--confirm', plan.digest ?? ''])).failure.diagnostics[0]?.code).toBe(
      'DIGEST_STALE',
    );
    expect(cloud.writes).toEqual([]);
  });

  it('are pruned after the replacement', async () => {
    const cloud = await withGrant();
    cloud.declare([topic()]);
    const { report } = await cloud.converge(...REPLACE, '--prune');
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['changed', 'absent']);
  });

  it('to an identity that is known only afterwards are not pruned', async () => {
    const sink = google('it', 'logging.sinks.ensure', {
      parent: ORG,
      name: 'all',
      destination: 'storage.googleapis.com/acme',
    });
    const member = '{{ steps.it.resource.writerIdentity }}';
    const cloud = await given(sink, google('grant', 'iam.bindings.ensure', { resource: PROJECT, role: ROLE, member }));
    const { report } = await cloud.converge(...REPLACE, '--prune');
    expect(report.steps.map(({ change }) => change)).toEqual(['replace', 'create']);
    expect(stepAt(report, 'grant').provider_fact).toMatchObject({ origin: 'created' });
    expect(await changesOf(cloud)).toEqual(['none', 'none']);
  });
});

describe('a replacement is blocked', () => {
  const subscription = google('sub', 'pubsub.subscriptions.ensure', {
    name: `${PROJECT}/subscriptions/all`,
    topic: TOPIC,
  });
  const role = google('it', 'iam.roles.ensure', {
    name: `${PROJECT}/roles/reader`,
    includedPermissions: ['iam.roles.get'],
  });
  const bucket = google('it', 'storage.buckets.ensure', { name: 'acme-audit', project: 'acme-logs', location: 'eu' });

  it.each([
    ['by protect: true', [topic({ protect: true })], 'PROTECTED', 'protected'],
    ["by a kind's default protection", [bucket], 'PROTECTED', 'protected'],
    ['by a resource that uses it', [topic(), subscription], 'NOT_REPLACEABLE', 'subscriptions/all'],
    ['by a reserved name', [role], 'NOT_REPLACEABLE', '7 days'],
    [
      'for a project',
      [project('it', { project_id: 'acme-new', parent: ORG }, { protect: false })],
      'NOT_REPLACEABLE',
      '30 days',
    ],
    [
      'for a grant',
      [google('it', 'iam.bindings.ensure', { resource: PROJECT, role: ROLE, member: OURS })],
      'NOT_REPLACEABLE',
      'this kind',
    ],
  ])('%s', async (_, steps, code, words) => {
    await expectBlocked(await given(...steps), code, words);
  });

  it('by a declared user only once that exists', async () => {
    const cloud = await withTopic();
    cloud.declare([topic(), subscription]);
    expect((await cloud.plan(...REPLACE)).plan.summary).toMatchObject({ replace: 1, create: 1 });
    await cloud.outOfBand('PUT', `/v1/${PROJECT}/subscriptions/all`, { topic: TOPIC });
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'subscriptions/all');
  });

  it('unless the stack made it', async () => {
    const cloud = await openProject();
    await cloud.outOfBand('PUT', `/v1/${TOPIC}`, {});
    cloud.declare([topic()]);
    await expectBlocked(cloud, 'NOT_OURS', 'does not show');
    await cloud.converge();
    await expectBlocked(cloud, 'NOT_OURS', 'found as declared');
    expect((await cloud.plan(...REPLACE, '--include-found')).plan.summary).toMatchObject({ replace: 1 });
    cloud.declare([topic()], { stack: 'other' });
    await expectBlocked(cloud, 'NOT_OURS', '"prod" owns it');
  });

  it("by contents that nobody declares, or that can't be listed", async () => {
    const cloud = await withZone();
    const record = { name: 'www.a.example.', type: 'A', rrdatas: ['203.0.113.1'] };
    await cloud.outOfBand('POST', `/dns/v1/${PROJECT}/managedZones/acme/rrsets`, record);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'www.a.example.');
    cloud.deny('/rrsets');
    await expectBlocked(cloud, expect.any(String), "can't be listed");
  });

  it('when the delete takes a disk along that the create attaches', async () => {
    const place = `${PROJECT}/zones/europe-west1-b`;
    const disk = google(
      'disk',
      'compute.disks.ensure',
      { name: `${place}/disks/boot`, sizeGb: 10 },
      { protect: false },
    );
    const disks = [{ boot: true, autoDelete: true, source: `${place}/disks/boot` }];
    const input = { name: `${place}/instances/vm`, machineType: `${place}/machineTypes/e2-small`, disks };
    const cloud = await given(disk, google('it', 'compute.instances.ensure', input, { protect: false }));
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'disks/boot along');
  });

  it('when the create lacks an input', async () => {
    const cloud = await withZone();
    cloud.declare([zone()]);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'needs dnsName');
  });

  it('when the create lacks an input that no read shows', async () => {
    const bucket = google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-files' });
    const object = (input = {}) =>
      google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-files', name: 'a', ...input }, { protect: false });
    const cloud = await given(bucket, object({ content: 'text' }));
    cloud.declare([bucket, object()]);
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'needs content');
  });
});

describe('records that cannot exist together', () => {
  const record = (type: string, value: string, tool = {}) =>
    google(
      'www',
      'dns.managedZones.rrsets.ensure',
      { project: 'acme-logs', zone: 'acme', name: 'www.a.example.', type, rrdatas: [value] },
      tool,
    );
  const [A, CNAME] = [record('A', '203.0.113.1'), record('CNAME', 'cdn.example.')];
  const withRecord = rewinding(() => given(zone('a.example.'), A));

  async function editedTo(...steps: readonly Step[]): Promise<Cloud> {
    const cloud = await withRecord();
    cloud.declare([zone('a.example.'), ...steps]);
    return cloud;
  }

  it('are swapped by a delete and then a create, which resumes', async () => {
    const cloud = await editedTo(CNAME);
    expect(stepAt((await cloud.plan()).plan, 'www').diagnostics).toMatchObject([{ code: 'CONFLICT' }]);
    cloud.emulator.addFault({ method: 'POST', nth: 1, action: REFUSE });
    const { report } = await cloud.converge('--prune');
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['noop', 'deleted', 'failed']);
    expect(stepAt(report, 'www').diagnostics[0]?.code).toBe('DELETES_FIRST');
    expectExit(await cloud.apply(report.digest, '--prune'), 0);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST', 'POST']);
  });

  it('keep the old one if a dependency of the new one fails', async () => {
    const cloud = await editedTo({ ...topic(), step: 'first' }, { ...CNAME, depends_on: ['first'] });
    cloud.emulator.addFault({ method: 'PUT', action: REFUSE });
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['PUT']);
  });

  it('are the only ones whose delete goes first', async () => {
    const cloud = await editedTo(record('AAAA', '2001:db8::1'));
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['POST', 'DELETE']);
  });
});
