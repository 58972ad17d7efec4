import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { FaultAction } from '../../../../../src/emulator/google/options.ts';
import { RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { ApiKind } from '../../../../../src/providers/google/generic/model/collections.ts';
import { NO_RULES } from '../../../../../src/providers/google/generic/model/kind-rules.ts';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { google, project, type Step } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';

const TOPICS = `/v1/${PROJECT}/topics`;
const A_LIST = '[?&](pageSize|maxResults)=';

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);
const topic = (index: number, fields: object = { labels: { team: 'web' } }) =>
  google(`topic_${index}`, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/topic-${index}`, ...fields });
const topics = (count: number, fields?: object) => numbers(count).map((index) => topic(index, fields));

function ofManyKinds(index: number): Step[] {
  const id = `thing-${index}`;
  const labels = { team: 'web' };
  const account = `${PROJECT}/serviceAccounts/${id}@acme-logs.iam.gserviceaccount.com`;
  const record = { name: `${PROJECT}/managedZones/acme/rrsets/${id}.acme.example./A`, rrdatas: ['203.0.113.1'] };
  return [
    topic(index),
    google(`secret_${index}`, 'secretmanager.secrets.ensure', {
      name: `${PROJECT}/secrets/${id}`,
      replication: { automatic: {} },
    }),
    google(`account_${index}`, 'iam.serviceAccounts.ensure', { name: account, displayName: id }),
    google(`address_${index}`, 'compute.addresses.ensure', { name: `${PROJECT}/regions/us-east1/addresses/${id}` }),
    google(`bucket_${index}`, 'storage.buckets.ensure', { name: id, project: 'acme-logs', location: 'EU', labels }),
    google(`record_${index}`, 'dns.managedZones.rrsets.ensure', record),
  ];
}

async function openListed(steps: readonly Step[], pageSize?: number): Promise<Cloud> {
  const seed = { projects: [{ projectId: 'acme-logs', parent: ORG }] };
  const cloud = await (pageSize === undefined ? openProject() : openCloudInside({ seed, pageSize }));
  await applySteps(cloud, steps);
  cloud.resetRequests();
  return cloud;
}

const withFiveTopics = rewinding(() => openListed(topics(5)));

function declareIn(cloud: Cloud, steps: readonly Step[], stack = 'prod'): void {
  cloud.write({ steps, defaults: { stack } });
}

function answerLists(cloud: Cloud, action: FaultAction): void {
  cloud.emulator.addFault({ method: 'GET', path: A_LIST, action });
}

const answer = (body: unknown, status = 200): FaultAction => ({ kind: 'respond', status, body });
const refusal = (code: number, status: string) => answer({ error: { code, status, message: 'no' } }, code);

it('plans and finds drift by one list of each collection, with the results of single reads', async () => {
  const zone = google('zone', 'dns.managedZones.ensure', {
    name: `${PROJECT}/managedZones/acme`,
    dnsName: 'acme.example.',
  });
  const cloud = await openListed([zone, ...numbers(6).flatMap(ofManyKinds)]);
  await cloud.outOfBand('PATCH', `${TOPICS}/topic-1?updateMask=labels`, { labels: { team: 'other' } });
  await cloud.outOfBand('PATCH', '/storage/v1/b/thing-1', { labels: { team: 'other' } });
  await cloud.outOfBand('DELETE', `${TOPICS}/topic-2`);
  const readAll = async () => {
    const results = [];
    const requests = [];
    for (const read of [async () => (await cloud.plan()).plan, () => cloud.json('drift playbook.yaml')]) {
      results.push(await read());
      requests.push(cloud.requests.toSorted());
      cloud.resetRequests();
    }
    return { results, requests };
  };

  const listed = await readAll();
  cloud.deny(A_LIST);
  const alone = await readAll();

  expect(listed.results).toEqual(alone.results);
  expect(listed.results[0].summary).toMatchObject({ create: 1, update: 2 });
  const expected = [
    `GET /compute/v1/${PROJECT}/regions/us-east1/addresses`,
    `GET /dns/v1/${PROJECT}/managedZones/acme`,
    `GET /dns/v1/${PROJECT}/managedZones/acme/rrsets`,
    'GET /storage/v1/b',
    `GET /v1/${PROJECT}/secrets`,
    `GET /v1/${PROJECT}/serviceAccounts`,
    `GET ${TOPICS}`,
    `GET ${TOPICS}/topic-2`,
    `GET /v3/${PROJECT}`,
  ];
  const policies = numbers(6).map((at) => `GET /storage/v1/b/thing-${at}/iam`);
  expect(listed.requests).toEqual([expected, [...expected, ...policies].toSorted()]);
  expect(alone.requests[0]?.length).toBeGreaterThan(36);
});

describe('a resource is read alone', () => {
  const wrong = numbers(5).map((index) => ({ name: `${PROJECT}/topics/topic-${index}`, labels: { team: 'wrong' } }));

  it('after a list that fails, is partial, or has something else than the whole resources', async () => {
    const cloud = await withFiveTopics();
    const expected = (await cloud.plan()).plan;
    const actions = {
      denied: refusal(403, 'PERMISSION_DENIED'),
      missing: refusal(404, 'NOT_FOUND'),
      unimplemented: refusal(501, 'UNIMPLEMENTED'),
      unavailable: refusal(503, 'UNAVAILABLE'),
      'no JSON': answer('<html>'),
      reset: { kind: 'reset' } as const,
      html: answer('Not found', 404),
      empty: answer({}),
      garbage: answer({ topics: [7, null, 'x', {}, { name: 7 }], nextPageToken: 7 }),
      'no list': answer({ topics: { name: 'x' } }),
      endless: answer({ nextPageToken: 'again' }),
      partial: answer({ topics: wrong, unreachable: ['us-east1'] }),
      summaries: answer({ topics: wrong.map(({ name }) => ({ name })) }),
      'of another project': answer({ topics: wrong.map((one) => ({ ...one, name: one.name.replace('logs', 'x') })) }),
    };
    for (const [name, action] of Object.entries(actions)) {
      cloud.emulator.clearFaults();
      cloud.resetRequests();
      answerLists(cloud, action);
      expect((await cloud.plan()).plan, name).toEqual(expected);
      expect(cloud.requests, name).toHaveLength(6);
    }
  });

  it('where few are declared or selected, and by exec', async () => {
    const cloud = await withFiveTopics();
    await cloud.plan('--target', 'topic_1');
    await cloud.json('drift playbook.yaml', '--target', 'topic_1');
    cloud.write({ steps: topics(5), defaults: { stack: 'prod', dry_run: false } });
    expectExit(await cloud.exec(), 0);
    declareIn(cloud, topics(4));
    await cloud.plan('--no-prune');
    expect(cloud.requests).toHaveLength(1 + 1 + 5 + 4);
    expect(cloud.requests).not.toContain(`GET ${TOPICS}`);
  });

  it('beyond the pages that the declared ones are worth', async () => {
    const cloud = await openListed(topics(40), 4);
    declareIn(cloud, topics(40).slice(30));
    expect((await cloud.plan('--no-prune')).plan.summary).toMatchObject({ create: 0, update: 0 });
    expect(cloud.requests.filter((request) => request === `GET ${TOPICS}`)).toHaveLength(2);
  });

  it('where its read has an option that the list would not honour', async () => {
    const acl = [{ entity: 'allUsers', role: 'READER' }];
    const buckets = numbers(5).map((index) =>
      google(`bucket_${index}`, 'storage.buckets.ensure', {
        name: `thing-${index}`,
        project: 'acme-logs',
        location: 'US',
        acl,
      }),
    );
    const cloud = await openListed(buckets);
    await cloud.plan();
    expect(cloud.requests).not.toContain('GET /storage/v1/b');
  });

  it('before its update, so that a stale list overwrites nothing', async () => {
    const cloud = await withFiveTopics();
    answerLists(cloud, answer(await cloud.outOfBand('GET', TOPICS)));
    await cloud.outOfBand('PATCH', `${TOPICS}/topic-0?updateMask=labels`, { labels: { team: 'theirs' } });
    declareIn(cloud, [topic(0, { labels: { team: 'ours' } }), ...topics(5).slice(1)]);
    const { report } = await cloud.converge();
    expect(report.steps[0]).toMatchObject({ outcome: 'refused', diagnostics: [{ code: 'STALE' }] });
    expect(cloud.writes).toEqual([]);

    // A project is read again once the plan's read is old.
    cloud.emulator.clearFaults();
    answerLists(cloud, answer(await cloud.outOfBand('GET', `/v3/projects?parent=${ORG}`)));
    await cloud.outOfBand('PATCH', `/v3/${PROJECT}?updateMask=displayName`, { displayName: 'Theirs' });
    cloud.declare([project('logs', { project_id: 'acme-logs', parent: ORG, display_name: 'Ours' })]);
    let now = Date.now();
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => (now += 6000));
    onTestFinished(() => clock.mockRestore());
    expect((await cloud.converge('--no-prune')).report.steps).toMatchObject([{ outcome: 'refused' }]);
    expect(cloud.writes).toEqual([]);
  });

  it('before its update, which then goes ahead', async () => {
    const cloud = await withFiveTopics();
    declareIn(cloud, [topic(0, { labels: { team: 'ours' } }), ...topics(5).slice(1)]);
    await cloud.applied();
    const [list, own] = [`GET ${TOPICS}`, `${TOPICS}/topic-0`];
    expect(cloud.requests).toEqual([list, list, `GET ${own}`, `PATCH ${own}`, `GET ${own}`]);
  });

  it('before its deletion', async () => {
    const cloud = await withFiveTopics();
    expectExit(await cloud.run(['destroy', 'playbook.yaml']), 0);
    expect(cloud.requests).toContain(`GET ${TOPICS}/topic-0`);
    expect(cloud.requests).not.toContain(`GET ${TOPICS}`);
  });
});

it('follows the pages of a list, also for steps that wait for one another', async () => {
  const chain = topics(20).map((step, index) => (index === 0 ? step : { ...step, depends_on: [`topic_${index - 1}`] }));
  const cloud = await openListed(chain, 7);
  await cloud.plan();
  expect(cloud.requests).toEqual(Array(3).fill(`GET ${TOPICS}`));
});

it('meets a rate limit on a list by asking for it again, not by single reads', async () => {
  const cloud = await withFiveTopics();
  const body = { error: { code: 429, status: 'RESOURCE_EXHAUSTED', message: 'Quota exceeded' } };
  cloud.emulator.addFault({ nth: 1, action: { kind: 'respond', status: 429, body } });
  await cloud.plan();
  expect(cloud.requests).toEqual([`GET ${TOPICS}`, `GET ${TOPICS}`]);
});

it('lists for the drift of resources that no stack owns', async () => {
  const cloud = await withFiveTopics();
  declareIn(cloud, topics(5), 'other');
  cloud.writeText('other.jsonl', '');
  await cloud.json('drift playbook.yaml', '--eventlog', 'other.jsonl');
  expect(cloud.requests).toEqual([`GET ${TOPICS}`]);
});

it('names only kinds that have a read and a list, neither of them with a view', () => {
  const lists = RULE_BOOK.services.flatMap(({ name, wholeLists }) =>
    wholeLists ? { service: name, ...wholeLists } : [],
  );
  const unfit = lists.flatMap(({ service, version, kinds }) =>
    kinds.filter((kind) => {
      const collections = new ApiKind(`${service}.${kind}`, () => NO_RULES).collections(version);
      const hasView = collections.some(({ get, list }) => /view"/i.test(JSON.stringify([get, list])));
      const hasBoth = collections.some((one) => one.kind === kind && one.get !== undefined && one.list !== undefined);
      return hasView || !hasBoth;
    }),
  );
  expect(unfit).toEqual([]);
});
