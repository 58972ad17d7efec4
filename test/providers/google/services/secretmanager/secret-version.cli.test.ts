import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import {
  confirmedWrites,
  deviations,
  expectGuarded,
  planSteps,
  refusalOf,
} from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, FOREIGN_PROJECT, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const ENSURE = 'secretmanager.secrets.versions.ensure';
const SECRET = `${PROJECT}/secrets/db`;
const ADD = `POST /v1/${SECRET}:addVersion`;
const secret = google(
  'secret',
  'secretmanager.secrets.ensure',
  { name: SECRET, replication: { automatic: {} } },
  { protect: false },
);
const version = (tool = {}, input = {}) =>
  google('v', ENSURE, { secret: SECRET, generate: { length: 24 }, ...input }, tool);

const addByHand = (cloud: Cloud) => cloud.outOfBand('POST', `/v1/${SECRET}:addVersion`, { payload: { data: 'eA==' } });
const disable = (cloud: Cloud, number: number) =>
  cloud.outOfBand('POST', `/v1/${SECRET}/versions/${number}:disable`, {});
const idInUse = async (cloud: Cloud) => stepAt((await cloud.plan()).plan, 'v').resource_id;

async function payload(cloud: Cloud): Promise<string> {
  const answer = (await cloud.outOfBand('GET', `/v1/${SECRET}/versions/latest:access`)) as {
    payload: { data: string };
  };
  return atob(answer.payload.data);
}

async function openWith(...steps: Parameters<typeof applySteps>[1]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, [...steps, secret]);
  return cloud;
}

it('generates letters and digits, which no plan reads and no log holds', async () => {
  const cloud = await openWith(version({}, { secret: '{{ steps.secret.resource.name }}' }));
  expect(await deviations(cloud)).toEqual([]);
  expect(cloud.requests.filter((request) => request.includes(':'))).toEqual([ADD]);
  const value = await payload(cloud);
  expect(value).toMatch(/^[A-Za-z\d]{24}$/);
  for (const form of [value, btoa(value)]) expect(JSON.stringify(cloud.rows)).not.toContain(form);
});

it('adds a version for a new revision alone, and updates its users in the same plan', async () => {
  const user = google('user', 'pubsub.topics.ensure', {
    name: `${PROJECT}/topics/user`,
    labels: { v: '{{ steps.v.resource.version }}' },
  });
  const cloud = await openWith(version(), user);
  expect((await applySteps(cloud, [secret, version({}, { generate: {} }), user])).writes).toEqual([]);
  const { writes } = await applySteps(cloud, [secret, version({ revision: 2 }), user]);
  expect(writes).toMatchObject([{ path: `/v1/${SECRET}:addVersion` }, { body: { topic: { labels: { v: '2' } } } }]);
  expect((await applySteps(cloud, [secret, version({}, { revision: '2' }), user])).writes).toEqual([]);
});

it('keeps its version if the revision is removed, and leaves no open edit', async () => {
  const cloud = await openWith(version({ revision: 2 }));
  expect(codesOf(stepAt(await planSteps(cloud, [secret, version()]), 'v').diagnostics)).toEqual([]);
  expect((await applySteps(cloud, [secret, version()])).writes).toEqual([]);
  expectExit(await cloud.drift(), 0);
});

it('takes over the newest enabled version, and is blocked if all are disabled', async () => {
  const cloud = await openWith();
  await addByHand(cloud);
  await disable(cloud, 1);
  expect(stepAt(await planSteps(cloud, [secret, version({ revision: 7 })]), 'v').change).toBe('blocked');
  for (let count = 0; count < 10; count += 1) await addByHand(cloud);
  await disable(cloud, 11);
  expect(await confirmedWrites(cloud, 'adopt')).toEqual([]);
  expect(await idInUse(cloud)).toBe(`${SECRET}/versions/10`);
});

it("keeps its own version beside somebody's newer one, and notices when it is disabled", async () => {
  const cloud = await openWith(version());
  await addByHand(cloud);
  expect(stepAt((await cloud.plan()).plan, 'v')).toMatchObject({
    change: 'none',
    diagnostics: [{ code: 'NEWER_VERSION' }],
  });
  await disable(cloud, 1);
  expect(await deviations(cloud)).toEqual(['missing']);
  expect(stepAt((await cloud.plan()).plan, 'v').change).toBe('blocked');
  await applySteps(cloud, [secret, version({ revision: 2 })]);
  expect(await idInUse(cloud)).toBe(`${SECRET}/versions/3`);
});

it.each([
  ['arrived', 'resetAfter', false, []],
  ['arrived, and was recovered', 'resetAfter', true, []],
  ['never arrived', 'reset', false, [ADD]],
] as const)('resumes a rotation whose request %s with exactly one new version', async (_, kind, recovers, writes) => {
  const cloud = await openWith(version());
  await addByHand(cloud);
  const { digest } = await planSteps(cloud, [secret, version({ revision: 2 })]);
  cloud.emulator.addFault({ path: ':addVersion', action: { kind } });
  cloud.emulator.addFault({ path: '/versions$', nth: 3, action: { kind: 'respond', status: 400, body: 'no' } });
  expect(stepAt((await cloud.apply(digest)).report, 'v').outcome).toBe('uncertain');
  cloud.emulator.clearFaults();
  cloud.resetRequests();
  if (recovers) expectExit(await cloud.run(['recover', 'playbook.yaml']), 0);
  expectExit(await cloud.apply(digest), 0);
  expect(cloud.writes).toEqual(writes);
  expect(await idInUse(cloud)).toBe(`${SECRET}/versions/3`);
});

it('does not repeat the request after a 503', async () => {
  const cloud = await openWith();
  const { digest } = await planSteps(cloud, [secret, version()]);
  const body = { error: { code: 503, status: 'UNAVAILABLE', message: 'later' } };
  cloud.emulator.addFault({ path: ':addVersion', action: { kind: 'respond', status: 503, body } });
  cloud.resetRequests();
  await cloud.apply(digest);
  expect(cloud.writes).toEqual([ADD]);
});

it('is disabled by destroy, and then starts afresh instead of taking an older version', async () => {
  const cloud = await openWith(version());
  await applySteps(cloud, [version({ revision: 2 })], { prune: false });
  // The secret has left the playbook, and stays.
  expect(await confirmedWrites(cloud, 'destroy', 2)).toEqual([`POST /v1/${SECRET}/versions/2:disable`]);
  expect(await confirmedWrites(cloud, 'destroy', 2)).toEqual([]);
  await applySteps(cloud, [version()], { prune: false });
  expect(await idInUse(cloud)).toBe(`${SECRET}/versions/3`);
});

it.each([SECRET, 'db', '{{ steps.secret.resource.name }}'])('comes before a service that reads %s', async (name) => {
  const env = [{ name: 'DB', valueSource: { secretKeyRef: { secret: name, version: 'latest' } } }];
  const service = {
    name: `${PROJECT}/locations/us-east1/services/app`,
    template: { containers: [{ image: 'app', env }] },
  };
  const plan = await planSteps(await openProject(), [google('app', 'run.services.ensure', service), version(), secret]);
  expect(stepAt(plan, 'app').depends_on).toContain('v');
});

it.each([
  [version({}, { generate: null }), 'MISSING_KEY'],
  [version({}, { data: 'text' }), 'INPUT_CONFLICT'],
  [version({ revision: 1 }, { revision: 2 }), 'INPUT_CONFLICT'],
  [version({}, { generate: { length: 0 } }), 'INVALID_VALUE'],
  [version({}, { secret: 'db' }), 'INVALID_VALUE'],
  [version({ options: {} }), 'UNKNOWN_KEY'],
])('refuses bad input %#', async (step, code) => {
  expect(codesOf(await refusalOf(await openProject(), [step]))).toEqual([code]);
});

it('obeys the guard', async () => {
  await expectGuarded(await openProject(), version({}, { secret: `${FOREIGN_PROJECT}/secrets/db` }));
});
