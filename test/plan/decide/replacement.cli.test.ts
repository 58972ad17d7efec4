import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { methodsOf, OURS, REFUSE, REPLACE, ROLE, THEIRS, TOPIC, topic, zone } from '../support/replacing.ts';

const grant = google('grant', 'iam.bindings.ensure', { resource: '{{ steps.it.resource }}', role: ROLE, member: OURS });
const reader = google('reader', 'pubsub.topics.ensure', { name: TOPIC, labels: { of: 'n{{ steps.it.resource.id }}' } });
const network = google('it', 'compute.networks.ensure', {
  project: 'acme-logs',
  name: 'main',
  autoCreateSubnetworks: false,
});

const withTopic = rewinding(() => openProjectWith([topic()]));
const withGrant = rewinding(() => openProjectWith([topic(), grant]));
const withZone = rewinding(() => openProjectWith([zone('a.example.')]));
const withReader = rewinding(() => openProjectWith([network, reader]));
const changesOf = async (cloud: Cloud) => (await cloud.plan()).plan.steps.map(({ change }) => change);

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
    const cloud = await openProjectWith([
      google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
      google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 32 } }),
      google('it', 'run.services.ensure', {
        name: `${PROJECT}/locations/europe-west1/services/web`,
        template: { containers: [{ image: 'web', env }] },
      }),
    ]);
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
    const cloud = await openProjectWith([zone('a.example.', { replace: true })]);
    await applySteps(cloud, [zone('b.example.', { replace: true })]);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST']);
  });

  it('replaces nothing if somebody else changed it', async () => {
    const cloud = await openProjectWith([zone('a.example.', { replace: true })]);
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
    const cloud = await openProjectWith([
      sink,
      google('grant', 'iam.bindings.ensure', { resource: PROJECT, role: ROLE, member }),
    ]);
    const { report } = await cloud.converge(...REPLACE, '--prune');
    expect(report.steps.map(({ change }) => change)).toEqual(['replace', 'create']);
    expect(stepAt(report, 'grant').provider_fact).toMatchObject({ origin: 'created' });
    expect(await changesOf(cloud)).toEqual(['none', 'none']);
  });
});
