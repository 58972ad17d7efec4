import { expect, it } from 'vitest';
import { REDACTED } from '../../../../../src/core/values/redaction-marks.ts';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { Stacks } from '../../../../support/cloud/stacks.ts';
import { openWatched, service } from '../../../../support/scenes/secrets.ts';

const SECRET = `${PROJECT}/secrets/db`;

function steps(revision: number, database = 'shop') {
  const pinned = {
    name: 'PINNED',
    valueSource: { secretKeyRef: { secret: 'db', version: '{{ steps.password.resource.version }}' } },
  };
  const env = [
    { name: 'DSN', value: `app:{{ steps.password.value }}@{{ steps.db.resource.name }}/${database}` },
    { name: 'LOUD', value: '{{ steps.password.value | upper }}' },
    pinned,
  ];
  return [
    google('secret', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } }),
    google('password', 'secretmanager.secrets.versions.ensure', { secret: SECRET, generate: {} }, { revision }),
    google('db', 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/db`, settings: { tier: 'db-f1-micro' } }),
    google('user', 'sqladmin.instances.users.ensure', {
      name: `${PROJECT}/instances/db/users/app`,
      password: '{{ steps.password.value }}',
    }),
    { ...service({}, { env }), depends_on: 'user' },
  ];
}

async function open() {
  const watched = await openWatched();
  const bodies = (pattern: RegExp) =>
    watched.cloud.emulator.requests
      .filter(({ method, path }) => method !== 'GET' && pattern.test(path))
      .map(({ body }) => Object(body));
  const payloads = () => bodies(/:addVersion/).map(({ payload }) => Buffer.from(payload.data, 'base64').toString());
  const expectVersionInUse = async (version: number) => {
    const password = payloads().at(-1) ?? '';
    expect(payloads()).toHaveLength(version);
    expect(bodies(/\/users/).at(-1)).toMatchObject({ password });
    expect(await watched.liveVariables()).toMatchObject({
      DSN: `app:${password}@db/shop`,
      LOUD: password.toUpperCase(),
    });
    expect(watched.leaks(new RegExp(payloads().join('|'), 'i'))).toEqual([]);
  };
  watched.write(steps(1));
  return { ...watched, expectVersionInUse };
}

it('updates the users of a payload in the plan that adds a version, and reads it only to apply', async () => {
  const { cloud, run, write, applyWatched, expectClean, expectVersionInUse } = await open();
  await applyWatched();
  await expectVersionInUse(1);
  write(steps(2));
  expect((await applyWatched()).summary).toMatchObject({ update: 3 });
  await expectVersionInUse(2);
  expect(JSON.stringify(cloud.rows.at(-1))).toContain(`${SECRET}/versions/2`);
  cloud.resetRequests();
  await expectClean();
  expectExit(await run('drift', 'playbook.yaml'), 0);
  expect(cloud.requests.join()).not.toContain(':access');
});

it('sees an edit of the text around a payload', async () => {
  const { write, applyWatched, liveVariables } = await open();
  await applyWatched();
  write(steps(1, 'orders'));
  expect((await applyWatched()).summary).toMatchObject({ update: 1 });
  expect((await liveVariables())['DSN']).toMatch(/\/orders$/);
});

it.each([1, 2])('resumes under the same digest when version %i could not be read', async (version) => {
  const { cloud, run, plan, write, applyWatched, expectClean, expectVersionInUse } = await open();
  if (version === 2) await applyWatched();
  write(steps(version));
  const { digest } = await plan();
  cloud.emulator.addFault({
    path: ':access',
    times: 1,
    action: { kind: 'respond', status: 400, body: { error: { message: 'no' } } },
  });
  expect((await run('apply', '--confirm', digest)).text).toContain('could not be read');
  expectExit(await run('apply', '--confirm', digest), 0);
  await expectVersionInUse(version);
  await expectClean();
});

it.each([1, 2])('resumes a run that died after it had sent version %i', async (version) => {
  const { cloud, run, write, applyWatched, expectClean, expectVersionInUse } = await open();
  if (version === 2) await applyWatched();
  write(steps(version));
  const { digest } = await applyWatched();
  const rows = cloud.readText('.infra/eventlog.jsonl').trimEnd().split('\n');
  cloud.writeText('cut.jsonl', `${rows.slice(0, -2).join('\n')}\n`);
  expectExit(await run('apply', '--confirm', digest, '--eventlog', 'cut.jsonl'), 0);
  await expectVersionInUse(version);
  await expectClean('--eventlog', 'cut.jsonl');
});

it('sends the payload to a resource that no fact says has it', async () => {
  const { applyWatched, expectVersionInUse } = await open();
  await applyWatched();
  expect((await applyWatched('--eventlog', 'other.jsonl')).summary).toMatchObject({ update: 2 });
  await expectVersionInUse(1);
});

it('carries secrets into project metadata and into another version', async () => {
  const { cloud, env, run, write, applyWatched, leaks } = await openWatched();
  const item = (key: string, value: string) =>
    google(key, 'compute.projects.metadata.ensure', { project: 'acme-logs', key, value });
  for (const revision of [1, 2]) {
    env['DB_PASSWORD'] = `canary-number-${revision}`;
    const version = (id: string, data: string, tool = {}) => [
      google(`${id}_secret`, 'secretmanager.secrets.ensure', {
        name: `${SECRET}-${id}`,
        replication: { automatic: {} },
      }),
      google(id, 'secretmanager.secrets.versions.ensure', { secret: `${SECRET}-${id}`, data }, tool),
    ];
    write([
      ...version('password', '{{ env.DB_PASSWORD }}', { revision }),
      ...version('dsn', 'app:{{ steps.password.value }}'),
      item('direct', '{{ env.DB_PASSWORD }}'),
      item('derived', '{{ steps.dsn.value }}'),
    ]);
    await applyWatched();
    const sent = cloud.emulator.requests.findLast(({ path }) => path.endsWith('setCommonInstanceMetadata'));
    expect(Object(sent?.body).items).toEqual(
      expect.arrayContaining([
        { key: 'direct', value: env['DB_PASSWORD'] },
        { key: 'derived', value: `app:${env['DB_PASSWORD']}` },
      ]),
    );
  }
  expectExit(await run('drift', 'playbook.yaml', '--format', 'json'), 0);
  await run('destroy', 'playbook.yaml', '--format', 'json');
  expect(leaks()).toEqual([]);
});

it('gives the payload of a described version, and follows latest', async () => {
  const { cloud, write, applyWatched, expectVersionInUse } = await open();
  for (const revision of [1, 2]) {
    cloud.write({ steps: steps(revision).slice(0, 2), defaults: { stack: 'base', poll: { interval_ms: 1 } } });
    await applyWatched('--eventlog', 'base.jsonl');
    const latest = google('password', 'secretmanager.secrets.versions.describe', { name: `${SECRET}/versions/latest` });
    const env = { DSN: 'app:{{ steps.password.value }}@db/shop', LOUD: '{{ steps.password.value | upper }}' };
    write([latest, ...steps(1).slice(2, 4), service(env)]);
    await applyWatched();
    await expectVersionInUse(revision);
  }
});

/** A database user whose password is a described version of a secret that somebody else has made. */
async function openReader() {
  const { cloud } = await open();
  const byHand = (method: string, path: string, body?: object) =>
    cloud.outOfBand(method, `/v1/${path}`, body, 'secretmanager');
  const make = async (password: string) => {
    await byHand('POST', `${PROJECT}/secrets?secretId=db`, { replication: { automatic: {} } });
    await byHand('POST', `${SECRET}:addVersion`, { payload: { data: Buffer.from(password).toString('base64') } });
  };
  await make('the-first-password');
  const latest = google('password', 'secretmanager.secrets.versions.describe', { name: `${SECRET}/versions/latest` });
  cloud.declare([latest, ...steps(1).slice(2, 4)]);
  await cloud.applied();
  const recreate = () => byHand('DELETE', SECRET).then(() => make('the-second-password'));
  /** Applies, and returns the passwords that it has sent. */
  const sent = async () => {
    cloud.resetRequests();
    await cloud.applied();
    return cloud.emulator.requests.flatMap(({ body }) => Object(body).password ?? []);
  };
  return { cloud, recreate, sent };
}

it('sends the password again after the owner of a described secret has recreated it', async () => {
  const { recreate, sent } = await openReader();
  await recreate();
  expect(await sent()).toEqual(['the-second-password']);
  expect(await sent()).toEqual([]);
});

it('sends nothing for the hidden time that 0.16.0 logged of a described version, and logs the time', async () => {
  const { cloud, recreate, sent } = await openReader();
  const { digest } = (await cloud.plan()).plan;
  new Stacks(cloud).rewriteFacts((fact) => {
    const hidden = Object.keys(fact.memory?.used_versions ?? {}).map((name) => [name, REDACTED]);
    return hidden.length === 0
      ? fact
      : { ...fact, memory: { ...fact.memory, used_versions: Object.fromEntries(hidden) } };
  });
  expect(await cloud.plan('--detailed-exitcode')).toMatchObject({ code: 0, plan: { digest } });
  expect(await sent()).toEqual([]);
  await recreate();
  expect(await sent()).toEqual(['the-second-password']);
});

it.each([
  ['{{ steps.password.value }}@{{ steps.db.resource.privateIp }}', 3],
  ['{{ (steps.password.value ~ steps.db.resource.privateIp) | upper }}', 3],
  ["{{ steps.password.value ~ steps.db.resource.privateIp | default('') }}", 0],
])('checks the results in the secret %s before any write', async (DSN, code) => {
  const { run, write } = await open();
  write([...steps(1).slice(0, 3), service({ DSN })]);
  const ended = await run('plan', 'playbook.yaml', '--offline');
  expectExit(ended, code);
  expect(ended.text.includes('never has "resource.privateIp"')).toBe(code === 3);
});

it("names only the secret's field, and each source once, when a new version meets a fixed resource", async () => {
  const { run, write, applyWatched } = await open();
  const template = google('template', 'compute.instanceTemplates.ensure', {
    name: `${PROJECT}/global/instanceTemplates/web`,
    properties: {
      disks: [{ boot: true, initializeParams: { diskType: 'pd-ssd' } }],
      metadata: { items: [{ key: 'startup-script', value: '{{ steps.password.value ~ steps.password.value }}' }] },
    },
  });
  write([...steps(1).slice(0, 2), template]);
  await applyWatched();
  write([...steps(2).slice(0, 2), template]);
  const { text } = await run('plan', 'playbook.yaml');
  expect(text.match(/\S+(?= can't be changed)/g)).toEqual(['properties.metadata.items.value']);
  expect(text).not.toContain('versions/1, projects');
});

it('needs no variable for drift and destroy of a secret that also has a payload', async () => {
  const { env, run, write, applyWatched } = await open();
  write([
    ...steps(1).slice(0, 2),
    service({ DSN: '{{ env.DB_PASSWORD ~ env.CI_COMMIT_SHA ~ steps.password.value }}' }),
  ]);
  await applyWatched();
  delete env['DB_PASSWORD'];
  expectExit(await run('drift', 'playbook.yaml'), 0);
  expect((await run('destroy', 'playbook.yaml')).text).toContain('Digest:');
});
