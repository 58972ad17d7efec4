import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { expect, test, vi } from 'vitest';
import { ensureBuilt, infra } from '../../support/program/cli-process.ts';
import { machine, startCloud, type Variables } from '../../support/scenes/team.ts';
import { topic } from '../../support/scenes/team-project.ts';
import { PASSWORD, startMinio, startPostgres } from '../../support/servers/servers.ts';

const [cloud, postgres, minio] = await Promise.all([startCloud(), startPostgres(), startMinio(), ensureBuilt()]);
const fresh = (variables: Variables) => machine(cloud, variables, [topic('one')]);
const planOn = (url: string) => fresh({ INFRA_EVENTLOG: url, PGPASSWORD: PASSWORD }).run('plan', 'p.yaml');

test('PostgreSQL: a plan needs SELECT and makes no table, and an apply needs INSERT of two columns', async () => {
  const log = await postgres.newLog('roles');
  const sql = (text: string) => postgres.sql(text, 'roles');
  await fresh(log).plan();
  expect(await sql("SELECT to_regclass('infra_objects') AS found")).toEqual([{ found: null }]);
  await fresh(log).plan('--share');
  await sql(`CREATE USER ada PASSWORD '${PASSWORD}'; GRANT SELECT ON infra_objects TO ada`);
  const ada = fresh({ ...log, INFRA_EVENTLOG: postgres.urlOf('ada', 'roles') });
  expect((await ada.apply()).code).toBe(4);
  await sql('GRANT INSERT (name, body) ON infra_objects TO ada');
  expect((await ada.apply()).code).toBe(0);
  expect(await sql("SELECT DISTINCT created_by FROM infra_objects WHERE name LIKE 'log/%'")).toEqual([
    { created_by: 'ada' },
  ]);
});

test('PostgreSQL: a wrong or missing password exits with 4, a missing database with 6', async () => {
  const wrong = await planOn(postgres.urlOf('admin:hunter2', 'postgres'));
  expect(wrong).toMatchObject({ code: 4, text: expect.not.stringContaining('hunter2') });
  expect((await fresh({ INFRA_EVENTLOG: postgres.urlOf('admin', 'postgres') }).run('plan', 'p.yaml')).code).toBe(4);
  expect((await planOn(postgres.urlOf('admin', 'missing'))).code).toBe(6);
});

test('PostgreSQL: sslmode=require verifies the authority and the name', async () => {
  const url = `${postgres.urlOf('admin', 'postgres')}?sslmode=require`;
  const trusting = `${url}&sslrootcert=${postgres.certificate}`;
  expect(await planOn(url)).toMatchObject({ code: 6, text: expect.stringContaining('TLS failed') });
  expect((await planOn(trusting)).code).toBe(0);
  expect((await planOn(trusting.replace('127.0.0.1', 'localhost'))).text).toContain('ALTNAME');
});

test("PostgreSQL: sslmode=verify-ca verifies the server's own authority, and not the name", async () => {
  const url = `${postgres.urlOf('admin', 'postgres').replace('127.0.0.1', 'localhost')}?sslmode=verify-ca`;
  const trusting = `${url}&sslrootcert=${postgres.certificate}`;
  const stranger = join(fresh({}).cwd, 'stranger.pem');
  writeFileSync(stranger, rootCertificates[0] ?? '');
  expect((await planOn(trusting)).code).toBe(0);
  for (const refused of [url, `${url}&sslrootcert=${stranger}`])
    expect(await planOn(refused)).toMatchObject({ code: 6, text: expect.stringContaining('authority that signed') });
  const { json } = await planOn(trusting.replace('verify-ca', 'verify-full'));
  expect(json.diagnostics).toMatchObject([{ hint: expect.stringMatching(/^(?!.*disable).*verify-ca/) }]);
});

test.each([
  ['ALTER USER me NOLOGIN', 4, 'LOGIN'],
  ["ALTER USER me VALID UNTIL '2001-01-01'", 4, 'may have expired'],
  ['REVOKE CONNECT ON DATABASE me FROM PUBLIC', 4, 'GRANT CONNECT'],
  ['ALTER USER me CONNECTION LIMIT 0', 6, 'no free connection'],
  ['CREATE TABLE infra_objects (id int); GRANT SELECT ON infra_objects TO me', 6, 'other columns'],
])('PostgreSQL: after %s, the refusal has its own remedy', async (statement, code, words) => {
  await postgres.sql('DROP DATABASE IF EXISTS me');
  await postgres.sql(`DROP USER IF EXISTS me; CREATE USER me PASSWORD '${PASSWORD}'`);
  const log = { ...(await postgres.newLog('me')), INFRA_EVENTLOG: postgres.urlOf('me', 'me'), INFRA_LEASE_TTL: '3s' };
  await postgres.sql(statement, 'me');
  expect(await fresh(log).run('plan', 'p.yaml')).toMatchObject({ code, text: expect.stringContaining(words) });
});

test('PostgreSQL: the suggested command leaves the password out', async () => {
  const url = postgres.urlOf(`admin:${PASSWORD}`, 'postgres');
  const { stdout, stderr } = await infra(['plan', 'p.yaml', '--emulator', '--eventlog', url], { cwd: fresh({}).cwd });
  expect(stdout).toContain(postgres.urlOf('admin', 'postgres'));
  expect(stdout + stderr).not.toContain(PASSWORD);
});

test('S3: a prefix may need escapes; wrong keys exit with 4, a missing bucket with 6', async () => {
  const log = await minio.newLog("r&d's (ü) a+b/prod");
  expect((await fresh(log).apply()).code).toBe(0);
  expect((await fresh(log).run('log', 'owned')).json.owned).toHaveLength(1);
  for (const variable of ['AWS_SECRET_ACCESS_KEY', 'AWS_ACCESS_KEY_ID', 'AWS_SESSION_TOKEN']) {
    const refused = await fresh({ ...log, [variable]: 'wrong' }).run('log', 'owned');
    expect(refused).toMatchObject({ code: 4, text: expect.stringContaining(variable) });
  }
  const missing = await fresh({ ...log, INFRA_EVENTLOG: 's3://missing' }).run('plan', 'p.yaml');
  expect(missing).toMatchObject({ code: 6, text: expect.stringContaining('log copy') });
});

test('S3: without keys, AWS_PROFILE signs in, also through a role', async () => {
  const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key, ...log } = await minio.newLog('profile');
  const profiles = [
    `[base]\naws_access_key_id=${id}\naws_secret_access_key=${key}`,
    '[role]\nsource_profile=base\nrole_arn=arn:aws:iam::123456789012:role/log',
  ];
  for (const [AWS_PROFILE, code] of Object.entries({ base: 0, role: 0, missing: 4 })) {
    // This log is new, so the other tests' topic would get a warning.
    const laptop = machine(cloud, { ...log, AWS_PROFILE }, [topic('unapplied')]);
    mkdirSync(join(laptop.cwd, '.aws'));
    writeFileSync(join(laptop.cwd, '.aws/credentials'), profiles.join('\n'));
    expect(await laptop.start('plan', 'p.yaml').ended, AWS_PROFILE).toMatchObject({
      code,
      stderr: expect.not.stringMatching(/warn/i),
    });
  }
});

test("S3: a profile's endpoint_url serves the log and the role's sign-in", async () => {
  const {
    AWS_ACCESS_KEY_ID: id,
    AWS_SECRET_ACCESS_KEY: key,
    AWS_ENDPOINT_URL: url,
    ...log
  } = await minio.newLog('own');
  const place = `region = ru-central1\nendpoint_url = ${url}`;
  const profiles = [
    `[profile base]\naws_access_key_id = ${id}\naws_secret_access_key = ${key}\n${place}`,
    `[profile role]\nsource_profile = base\nrole_arn = arn:aws:iam::123456789012:role/log\n${place}`,
  ];
  for (const AWS_PROFILE of ['base', 'role']) {
    // A request that missed the endpoint would end at this proxy.
    const laptop = fresh({ ...log, AWS_PROFILE, HTTPS_PROXY: cloud.url });
    mkdirSync(join(laptop.cwd, '.aws'));
    writeFileSync(join(laptop.cwd, '.aws/config'), profiles.join('\n'));
    expect(await laptop.start('plan', 'p.yaml', '--share').ended, AWS_PROFILE).toMatchObject({ code: 0 });
  }
});

test('S3: a clock that is an hour late is named', async () => {
  const laptop = fresh(await minio.newLog('clock'));
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() - 3_600_000 });
  const result = await laptop.run('plan', 'p.yaml').finally(() => vi.useRealTimers());
  expect(result).toMatchObject({ code: 4, text: expect.stringContaining("this machine's clock") });
});
