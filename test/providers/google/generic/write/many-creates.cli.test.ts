import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { objectOf } from '../../../../../src/core/values/value.ts';
import type { FaultAction } from '../../../../../src/emulator/google/options.ts';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const TOPICS = `/v1/${PROJECT}/topics`;
const A_LIST = '[?&](pageSize|maxResults)=';
const labels = { team: 'web' };

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);
const topic = (index: number) =>
  google(`topic_${index}`, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/topic-${index}`, labels });
const bucket = (index: number) =>
  google(`bucket_${index}`, 'storage.buckets.ensure', {
    name: `thing-${index}`,
    project: 'acme-logs',
    location: 'US',
    labels,
  });
const secret = (index: number) =>
  google(`secret_${index}`, 'secretmanager.secrets.ensure', {
    name: `${PROJECT}/secrets/thing-${index}`,
    replication: { automatic: {} },
  });
const topics = (count: number) => numbers(count).map(topic);

async function cloudFor(steps: readonly Step[], defaults = {}): Promise<Cloud> {
  const cloud = await openProject();
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 }, ...defaults } });
  return cloud;
}

const answer = (body: unknown, status = 200): FaultAction => ({ kind: 'respond', status, body });
const answerLists = (cloud: Cloud, action: FaultAction) =>
  cloud.emulator.addFault({ method: 'GET', path: A_LIST, action });
const readsOfTopics = (cloud: Cloud) => cloud.reads.filter((request) => request.includes('/topics/'));

describe('a list shows absence', () => {
  it('once one read agrees with it, and gives the plan of single reads', async () => {
    const cloud = await cloudFor([...topics(8), ...numbers(8).map(secret)]);
    await cloud.outOfBand('PUT', `${TOPICS}/topic-0`, { labels });
    cloud.resetRequests();
    const { plan } = await cloud.plan();
    expect(cloud.requests.toSorted()).toEqual([
      `GET /v1/${PROJECT}/secrets`,
      `GET /v1/${PROJECT}/secrets/thing-0`,
      `GET ${TOPICS}`,
      `GET ${TOPICS}/topic-1`,
    ]);
    expect(plan.summary).toMatchObject({ create: 15 });
    cloud.deny(A_LIST);
    expect((await cloud.plan()).plan).toEqual(plan);
  });

  it('only if it is complete and sound', async () => {
    const cloud = await cloudFor(topics(8));
    const actions = {
      denied: answer({ error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } }, 403),
      missing: answer({ error: { code: 404, status: 'NOT_FOUND', message: 'no' } }, 404),
      partial: answer({ unreachable: ['us-east1'] }),
      unfinished: answer({ nextPageToken: 'more' }),
      'a token that is no text': answer({ nextPageToken: 7 }),
      'no list': answer({ topics: { name: 'x' } }),
      'an entry that is no object': answer({ topics: [7] }),
      'an entry without a name': answer({ topics: [{ labels }] }),
      'of another project': answer({ topics: [{ name: 'projects/other/topics/x' }] }),
    };
    for (const [name, action] of Object.entries(actions)) {
      cloud.emulator.clearFaults();
      cloud.resetRequests();
      answerLists(cloud, action);
      await cloud.plan();
      expect(readsOfTopics(cloud), name).toHaveLength(8);
    }
  });

  it('not if the read finds what the list lacks, or is refused', async () => {
    const cloud = await cloudFor(topics(8));
    for (const index of [0, 5]) await cloud.outOfBand('PUT', `${TOPICS}/topic-${index}`, { labels });
    answerLists(cloud, answer({}));
    expect((await cloud.plan()).plan.summary).toMatchObject({ create: 6 });
    cloud.deny('/topics/');
    cloud.resetRequests();
    await cloud.plan();
    expect(readsOfTopics(cloud)).toHaveLength(8);
  });

  it('of no resource that the log owns', async () => {
    const cloud = await cloudFor([topic(5)]);
    await cloud.applied();
    cloud.write({ steps: topics(8), defaults: { stack: 'prod' } });
    answerLists(cloud, answer({}));
    expect(stepAt((await cloud.plan()).plan, 'topic_5').change).toBe('none');
  });

  it.each([
    ['few steps', topics(7), {}],
    ['steps that only report', topics(8), { reconcile: 'report' }],
    ['steps that adopt', topics(8), { reconcile: 'adopt' }],
  ])('not for %s', async (_, steps, defaults) => {
    const cloud = await cloudFor(steps, defaults);
    await cloud.plan();
    expect(readsOfTopics(cloud)).toHaveLength(steps.length);
  });

  it('not for drift', async () => {
    const cloud = await cloudFor(topics(8));
    cloud.writeText('empty.jsonl', '');
    await cloud.run(['drift', 'playbook.yaml', '--eventlog', 'empty.jsonl']);
    expect(readsOfTopics(cloud)).toHaveLength(8);
  });

  it('of no bucket, since another project may have its name', async () => {
    const cloud = await cloudFor(numbers(8).map(bucket));
    await cloud.outOfBand('POST', '/storage/v1/b?project=their-project', { name: 'thing-5' });
    expect(codesOf(stepAt((await cloud.plan()).plan, 'bucket_5').diagnostics)).toEqual(['ALREADY_EXISTS']);
  });
});

describe('a resource that a lagging list hides', () => {
  async function hiding(theirs: object): Promise<Cloud> {
    const cloud = await cloudFor(topics(8));
    await cloud.outOfBand('PUT', `${TOPICS}/topic-5`, { labels: theirs });
    answerLists(cloud, answer({}));
    return cloud;
  }

  it.each([labels, { team: 'theirs' }])('is neither changed nor owned: %o', async (theirs) => {
    const cloud = await hiding(theirs);
    const { report } = await cloud.converge();
    expect(stepAt(report, 'topic_5')).toMatchObject({
      outcome: 'refused',
      provider_fact: null,
      diagnostics: [{ code: 'STALE' }],
    });
    expect(report.summary).toMatchObject({ changed: 7 });
    expect(await cloud.outOfBand('GET', `${TOPICS}/topic-5`)).toMatchObject({ labels: theirs });
    expect(stepAt((await cloud.plan('--target', 'topic_5')).plan, 'topic_5').present).toBe(true);
  });

  it('is not owned if a slow apply reads it again, and finds it as declared', async () => {
    const cloud = await hiding(labels);
    cloud.resetRequests();
    const start = Date.now();
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => start + 6000 * cloud.writes.length);
    onTestFinished(() => clock.mockRestore());
    const { report } = await cloud.apply((await cloud.plan()).plan.digest, '--parallelism=1');
    expect(stepAt(report, 'topic_5')).toMatchObject({ outcome: 'refused', provider_fact: null });
  });

  it.each([{ team: 'theirs' }, { ...labels, by: 'hand' }])(
    'is neither changed nor owned when the refusal of its create gets lost: %o',
    async (theirs) => {
      const cloud = await hiding(theirs);
      cloud.emulator.addFault({ method: 'PUT', path: 'topic-5', action: { kind: 'resetAfter' } });
      expect(stepAt((await cloud.converge()).report, 'topic_5').outcome).toBe('refused');
      expect(await cloud.outOfBand('GET', `${TOPICS}/topic-5`)).toMatchObject({ labels: theirs });
      expect(stepAt((await cloud.plan('--target', 'topic_5')).plan, 'topic_5').recorded).toBeNull();
    },
  );

  it('is not owned if it is as declared, and older than the create whose refusal got lost', async () => {
    const cloud = await cloudFor(numbers(8).map(secret));
    const theirs = await cloud.outOfBand('POST', `/v1/${PROJECT}/secrets?secretId=thing-5`, {
      replication: { automatic: {} },
    });
    const older = { ...objectOf(theirs), createTime: new Date(Date.now() - 120_000).toISOString() };
    answerLists(cloud, answer({}));
    cloud.emulator.addFault({ method: 'GET', path: 'secrets/thing-5', action: answer(older) });
    cloud.emulator.addFault({ method: 'POST', path: 'thing-[56]', action: { kind: 'resetAfter' } });
    const { report } = await cloud.converge();
    expect(stepAt(report, 'secret_5')).toMatchObject({ outcome: 'refused', provider_fact: null });
    expect(stepAt(report, 'secret_6')).toMatchObject({ outcome: 'changed', provider_fact: { origin: 'created' } });
  });
});

it('owns a resource whose create worked and lost its answer', async () => {
  const cloud = await cloudFor(topics(8));
  cloud.emulator.addFault({ method: 'PUT', path: 'topic-5', action: { kind: 'resetAfter' } });
  const { report } = await cloud.converge();
  expect(stepAt(report, 'topic_5')).toMatchObject({ outcome: 'changed', provider_fact: { origin: 'created' } });
});

describe('the answer of a create stands for the read after it', () => {
  /** The requests of the apply, from its first write on. */
  async function applyCountingReads(cloud: Cloud) {
    const result = await cloud.converge();
    expectExit(result, 0);
    const requests = cloud.requests.slice(cloud.requests.findIndex((request) => !request.startsWith('GET')));
    return { report: result.report, reads: requests.filter((request) => request.startsWith('GET')) };
  }

  it('among fifty creates, with the facts of a read', async () => {
    const cloud = await cloudFor([...topics(48), bucket(0), secret(0)]);
    const many = await applyCountingReads(cloud);
    expect(many.reads).toEqual([]);
    expect((await cloud.plan()).plan.summary).toMatchObject({ none: 50 });

    const few = await applyCountingReads(await cloudFor([topic(0), bucket(0), secret(0)]));
    expect(few.reads).toHaveLength(3);
    for (const { address, provider_fact: fact } of few.report.steps)
      expect(stepAt(many.report, address).provider_fact).toEqual({
        ...fact,
        execution_id: expect.any(Number),
        digest: many.report.digest,
        creation_mark: fact?.creation_mark && expect.any(String),
      });
  });

  it('unless a step waits for the resource, or its kind appears late', async () => {
    const subscription = google('subscription', 'pubsub.subscriptions.ensure', {
      name: `${PROJECT}/subscriptions/siem`,
      topic: `${PROJECT}/topics/topic-7`,
    });
    const { reads } = await applyCountingReads(await cloudFor([...topics(50), subscription]));
    expect(reads).toEqual([`GET ${TOPICS}/topic-7`, `GET /v1/${PROJECT}/subscriptions/siem`]);
  });

  it('unless it lacks the name or a declared value', async () => {
    const cloud = await cloudFor(topics(50), { poll: { max_attempts: 1 } });
    const answers = { 'topic-11': { labels }, 'topic-12': { name: `${PROJECT}/topics/topic-12` } };
    for (const [path, body] of Object.entries(answers))
      cloud.emulator.addFault({ method: 'PUT', path, action: answer(body) });
    const { report } = await cloud.converge();
    expect(report.summary).toMatchObject({ changed: 48, uncertain: 2 });
  });
});
