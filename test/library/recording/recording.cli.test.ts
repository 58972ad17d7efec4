import { expect, it } from 'vitest';
import { advice, infra } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { withRecordedDiagnostics, withReplayedDiagnostics } from '../../../src/library/recording/diagnostics.ts';
import { Concealer } from '../../../src/library/recording/hide-secrets.ts';
import { type Cloud, codesOf, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { folder, google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { CANARY, container, openWatched, service } from '../../support/scenes/secrets.ts';
import { declareWorkflow, NET, openConverged, SUB } from '../../support/scenes/yandex.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const JSON_FORMAT = ['--format', 'json'];
const topic = (id: string, labels = {}) =>
  google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}`, labels });
const withoutDigests = (steps: readonly object[]) => steps.map((step) => ({ ...step, plan_digest: null }));

/** Replays in an empty folder, as a maintainer would: without the log, a credential or a configuration. */
function replayElsewhere({ folder: reporter }: Pick<Cloud, 'folder'>, ...flags: string[]) {
  const files = [`${reporter}/playbook.yaml`, '--replay', `${reporter}/bug.json`];
  return infraInside(['plan', ...files, ...flags], { cwd: temporaryFolder(), env: { PATH: '' } });
}

const decisions = ({ steps }: { steps: Record<string, unknown>[] }) =>
  steps.map(({ address, change, diff, record, would_call }) => ({ address, change, diff, record, would_call }));

it('replays a plan with its ownership and pages, offline and without a digest', async () => {
  const cloud = await openProject();
  const many = Array.from({ length: 12 }, (_, index) => topic(`topic${index}`));
  const team = folder('team', { parent: ORG, display_name: 'team' });
  await applySteps(cloud, [team, topic('old'), topic('edited', { tier: 'a' }), ...many]);
  cloud.write({ steps: [team, topic('edited', { tier: 'b' }), topic('new'), ...many], defaults: { stack: 'prod' } });
  const live = JSON.parse(
    (await cloud.run(['plan', 'playbook.yaml', '--prune', '--record', 'bug.json', ...JSON_FORMAT])).stdout,
  );
  expect(live).toMatchObject({ digest: expect.any(String), summary: { create: 1, update: 1, delete: 1 } });

  cloud.resetRequests();
  const ended = await cloud.run(['plan', 'playbook.yaml', '--prune', '--replay', 'bug.json', ...JSON_FORMAT]);
  expectExit(ended, 0);
  const replayed = JSON.parse(ended.stdout);
  expect(replayed).toMatchObject({
    digest: null,
    mode: 'offline',
    summary: live.summary,
    replay: { file: 'bug.json' },
  });
  expect(replayed.steps).toEqual(withoutDigests(live.steps));

  const elsewhere = await replayElsewhere(cloud, '--prune', '--untrusted', '--detailed-exitcode');
  expectExit(elsewhere, 2);
  expect(elsewhere.stdout).toContain('Plan: 1 to create, 1 to change, 1 to delete');
  expect(elsewhere.stdout).toMatch(/No digest: .* replayed/);
  expect((await replayElsewhere(cloud, '--prune', '--format', 'ndjson')).stdout).not.toMatch(/digest":"/);
  expect(cloud.requests).toEqual([]);
});

it('records a refusal, and replays it with the same exit code', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('closed')] });
  cloud.deny('topics');
  const live = await cloud.run(['plan', 'playbook.yaml', '--record', 'bug.json', ...JSON_FORMAT]);
  const replayed = await cloud.run(['plan', 'playbook.yaml', '--replay', 'bug.json', ...JSON_FORMAT]);
  expect(replayed.code).toBe(live.code);
  expect(JSON.parse(replayed.stdout).steps).toEqual(JSON.parse(live.stdout).steps);
  expect(JSON.parse(live.stdout).steps[0].diagnostics).not.toEqual([]);
});

it('says which read a recording lacks, and never takes it for an absent resource', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('first')] });
  await cloud.run(['plan', 'playbook.yaml', '--record', 'bug.json']);
  cloud.write({ steps: [topic('first'), topic('second')] });
  const ended = await replayElsewhere(cloud, ...JSON_FORMAT);
  expectExit(ended, 3);
  const second = stepAt<{ address: string; change: string; diagnostics: [] }>(JSON.parse(ended.stdout), 'second');
  expect(second.change).toBe('blocked');
  expect(codesOf(second.diagnostics)).toContain('NOT_RECORDED');
});

it("keeps tokens, declared secrets, payloads and other people's variables out of the file", async () => {
  const { cloud, env, run, watchedJson, write, applyWatched, api, leaks } = await openWatched();
  const secret = `${PROJECT}/secrets/db`;
  const declared = { DB_PASSWORD: '{{ env.DB_PASSWORD }}', DSN: 'x-{{ env.PLAIN | secret }}', MODE: 'fast' };
  write([
    google('secret', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('password', 'secretmanager.secrets.versions.ensure', { secret, data: '{{ env.DB_PASSWORD | upper }}' }),
    service(declared, { args: ['--login', '{{ steps.password.value }}'] }),
  ]);
  await applyWatched();
  const [app] = (await api('GET')).template.containers;
  await api('PATCH', { template: { containers: [app] }, annotations: { 'acme/api-token': `${CANARY}-theirs` } });
  const live = await watchedJson('plan', 'playbook.yaml', '--record', 'bug.json');
  expect(leaks(/canary|token-of-the-test/i)).toEqual([]);
  expect(cloud.readText('bug.json')).toContain('"fast"');

  Object.assign(env, { DB_PASSWORD: 'any other value', PLAIN: 'and another one' });
  expect(decisions(await watchedJson('plan', 'playbook.yaml', '--replay', 'bug.json'))).toEqual(decisions(live));

  await api('PATCH', { template: { containers: [container({ INNOCENT: `${CANARY}-3` })] } });
  await run('plan', 'playbook.yaml', '--record', 'bug.json');
  expect(cloud.readText('bug.json')).not.toMatch(/canary/i);
});

it('hides the commands, scripts, bodies and secret addresses that the playbook does not have', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/locations/europe-west1/jobs/nightly`;
  cloud.write({ steps: [google('job', 'cloudscheduler.jobs.ensure', { name, schedule: '0 3 * * *' })] });
  const kept = { selfLink: 'https://www.googleapis.com/compute/v1/projects/p', uri: 'https://web-abc.a.run.app/' };
  // The table does not describe a job's status, so its members don't count as newer, and only these rules hide them.
  const status = {
    ...kept,
    annotations: { applied: `{"env":"${CANARY}"}` },
    containers: [{ args: ['--token', CANARY], command: ['sh', '-c', `login ${CANARY}`] }],
    steps: [{ env: [`NPM=${CANARY}`], script: `echo ${CANARY}` }],
    userEnvVars: { FOO: CANARY },
    config: { metadata: { foo: CANARY } },
    httpTarget: { body: CANARY },
    pushEndpoint: `https://web-abc.a.run.app/?t=${CANARY}`,
    labels: { url: `https://hooks.example/services/${CANARY}`, chat: `https://chat.googleapis.com/v1/x?k=${CANARY}` },
    source: `main:\n  - call: ${CANARY}`,
  };
  const body = { name, status };
  cloud.emulator.addFault({ method: 'GET', path: 'jobs/nightly', action: { kind: 'respond', status: 200, body } });
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--record', 'bug.json']), 0);
  expect(cloud.readText('bug.json')).not.toContain(CANARY);
  for (const address of Object.values(kept)) expect(cloud.readText('bug.json')).toContain(address);
});

it('replays the change that undoes hidden arguments', async () => {
  const { cloud, watchedJson, write, applyWatched, api } = await openWatched();
  write([service({}, { args: ['serve', '--port=80'] })]);
  await applyWatched();
  await api('PATCH', { template: { containers: [container({}, { args: ['serve', CANARY] })] } });
  expect(await watchedJson('plan', 'playbook.yaml', '--record', 'bug.json')).toMatchObject({ summary: { update: 1 } });
  expect(cloud.readText('bug.json')).not.toContain(CANARY);
  expect(await watchedJson('plan', 'playbook.yaml', '--replay', 'bug.json')).toMatchObject({ summary: { update: 1 } });
});

it("hides the variables that another stack has written into the team's log", async () => {
  const { cloud, run, write, applyWatched } = await openWatched();
  write([service({ INNOCENT: `${CANARY}-theirs` })]);
  await applyWatched();
  cloud.write({ steps: [topic('mine')], defaults: { stack: 'other' } });
  await run('plan', 'playbook.yaml', '--record', 'bug.json');
  expect(cloud.readText('bug.json')).toContain('INNOCENT');
  expect(cloud.readText('bug.json')).not.toContain(CANARY);
});

it("keeps the cloud's spelling of an applied text, but only for the playbook's own stacks", () => {
  const spelt = (stack: string) => {
    const spellings = [{ path: 'script', sent: `echo ${stack}`, answered: `echo  ${stack};` }];
    return { stack, step: null, lastDesired: {}, memory: { spellings } };
  };
  const log = { owned: [spelt('mine'), spelt(CANARY)], tombstones: [], open_intents: [], diagnostics: [] } as never;
  const concealer = new Concealer({ steps: [], stacks: new Set(['mine']), env: {} }, log);
  const live = { script: 'echo  mine;' };
  expect(concealer.conceal(live, live)).toEqual(live);
  expect(concealer.log.owned.map(({ memory }) => memory?.spellings?.length)).toEqual([1, undefined]);
});

it('records a hint as text, and its parts unless a secret spans them', () => {
  const hint = advice`Then run ${infra('recover')}.`;
  const why = diagnostic('LOG_TORN', 'Line 2 is no row.', { hint, unread: { hidesFacts: true } });
  const recorded = (secret: string) => withRecordedDiagnostics({ why }, (text) => text.includes(secret));
  expect(recorded('other').why).toMatchObject({ hint: 'Then run infra recover.', advice: hint, hidesFacts: true });
  expect(withReplayedDiagnostics(recorded('other'))).toEqual({ why });
  expect(recorded('run infra').why).not.toHaveProperty('advice');
});

it('replays a playbook that reads variables on a machine that has none', async () => {
  const { cloud, env, watchedJson, write, applyWatched } = await openWatched();
  // The password is also part of a public text.
  env['PLAIN'] = 'shop';
  const variables = { DB_PASSWORD: '{{ env.DB_PASSWORD }}', PIN: '{{ env.PLAIN | secret }}' };
  write([service({ ...variables, RELEASE: 'v-{{ env.CI_COMMIT_SHA }}' })]);
  await applyWatched();
  env['CI_COMMIT_SHA'] = '543210fedcba';
  const live = await watchedJson('plan', 'playbook.yaml', '--record', 'bug.json');
  expect(JSON.parse(cloud.readText('bug.json')).env).toEqual({
    DB_PASSWORD: null,
    PLAIN: null,
    CI_COMMIT_SHA: '543210fedcba',
  });
  for (const flags of [[], ['--untrusted']]) {
    const replayed = await replayElsewhere(cloud, ...flags, ...JSON_FORMAT);
    expectExit(replayed, 0);
    expect(decisions(JSON.parse(replayed.stdout))).toEqual(decisions(live));
    expect(replayed.stderr).toContain('env.DB_PASSWORD, env.PLAIN');
  }
});

it('hides a field that only its API marks as secret', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/locations/global/keys/maps`;
  cloud.write({ steps: [google('key', 'apikeys.keys.ensure', { name })] });
  const body = { name, keyString: CANARY };
  cloud.emulator.addFault({ method: 'GET', path: 'keys/maps', action: { kind: 'respond', status: 200, body } });
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--record', 'bug.json']), 0);
  expect(cloud.readText('bug.json')).toContain('"keyString": "***redacted***"');
});

it('replays a plan of Yandex Cloud without yc', async () => {
  const cloud = await openConverged([NET]);
  declareWorkflow(cloud, [NET, SUB]);
  const live = await cloud.run(['plan', 'playbook.yaml', '--record', 'bug.json', ...JSON_FORMAT]);
  const replayed = await replayElsewhere(cloud, ...JSON_FORMAT);
  expectExit(replayed, 0);
  expect(decisions(JSON.parse(replayed.stdout))).toEqual(decisions(JSON.parse(live.stdout)));
  expect(JSON.parse(replayed.stdout).summary).toMatchObject({ none: 1, create: 1 });
});

it.each([
  [['--replay', 'missing.json'], 'missing.json does not exist'],
  [['--replay', 'playbook.yaml'], 'playbook.yaml is not a recording'],
  [['--replay', 'plan.json'], '"kind" is missing or wrong'],
  [['--record', 'no/folder.json'], "--record no/folder.json can't be written"],
  [['--record', 'playbook.yaml'], 'playbook.yaml is no recording'],
  [['--record', 'bug.json', '--offline'], '--record needs a plan that reads the cloud'],
  [['--record', 'bug.json', '--replay', 'plan.json'], '--record needs a plan that reads the cloud'],
])('refuses %j before any request', async (flags, words) => {
  const cloud = await openProject();
  cloud.write({ steps: [topic('first')] });
  cloud.writeText('plan.json', '{ "format_version": "1.0" }');
  const ended = await cloud.run(['plan', 'playbook.yaml', ...flags]);
  expectExit(ended, 3);
  expect(ended.stderr.replace(/\s+/g, ' ')).toContain(words);
  expect(cloud.requests).toEqual([]);
});
