import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { infra } from '../support/program/cli-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROBOT = 'robot@acme-admin.iam.gserviceaccount.com';
const DELEGATE = 'delegate@acme-admin.iam.gserviceaccount.com';
const PERSON = {
  type: 'authorized_user',
  client_id: 'i',
  client_secret: 's',
  refresh_token: 'r',
  quota_project_id: 'personal',
};
const TOKENS = {
  access_token: 'of-person',
  expires_in: 3600,
  accessToken: 'of-robot',
  expireTime: '2100-01-01T00:00:00Z',
};
const CERTIFICATE =
  'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -subj /CN=test -addext subjectAltName=DNS:*.googleapis.com';

/** A proxy on loopback that forwards nothing: it answers inside each tunnel itself. */
async function behindProxy(status = 200) {
  const cwd = temporaryFolder();
  execFileSync('openssl', CERTIFICATE.split(' '), { cwd, stdio: 'ignore' });
  writeFileSync(join(cwd, 'adc.json'), JSON.stringify(PERSON));
  mkdirSync(join(cwd, '.config/infra'), { recursive: true });
  writeFileSync(
    join(cwd, '.config/infra/config.yaml'),
    'credentials: { person: { type: gcp_adc }, token: { type: bearer, token_env: TOKEN } }',
  );
  const tunnels: IncomingMessage[] = [];
  const calls: (Pick<IncomingMessage, 'url' | 'headers'> & { body: string })[] = [];
  const [key, cert] = ['key.pem', 'cert.pem'].map((file) => readFileSync(join(cwd, file)));
  const google = createTlsServer({ key, cert }, async (request, response) => {
    calls.push({ url: request.url, headers: request.headers, body: await text(request) });
    const answer = request.url?.endsWith(':testIamPermissions') ? {} : TOKENS;
    response.setHeader('content-type', 'application/json').end(JSON.stringify(answer));
  });
  const proxy = createServer().on('connect', (request, socket) => {
    tunnels.push(request);
    socket.write(`HTTP/1.1 ${status} -\r\n\r\n`);
    google.emit('connection', socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const env = {
    HTTPS_PROXY: `http://me:p%40ssword@127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    NODE_EXTRA_CA_CERTS: join(cwd, 'cert.pem'),
    GOOGLE_APPLICATION_CREDENTIALS: join(cwd, 'adc.json'),
    TOKEN: 'of-variable',
  };
  const doctor = (flags: string, more = {}) =>
    infra(`doctor --provider google --credential ${flags}`.split(' '), { cwd, env: { ...env, ...more } });
  return { tunnels, calls, doctor, env };
}

it('sign-in, impersonation and API calls all go through the proxy', async () => {
  const { tunnels, calls, doctor } = await behindProxy();
  expectExit(await doctor(`person --impersonate ${DELEGATE},${ROBOT} --from projects/acme-web`), 0);
  expect([...new Set(tunnels.map(({ url }) => url?.split('.')[0]))]).toEqual([
    'oauth2',
    'iamcredentials',
    'cloudresourcemanager',
  ]);
  for (const { headers } of tunnels) expect(headers['proxy-authorization']).toBe(`Basic ${btoa('me:p@ssword')}`);
  expect(calls[1]?.url).toContain(ROBOT);
  expect(calls[1]?.body).toContain(`"delegates":["projects/-/serviceAccounts/${DELEGATE}"]`);
  const permissionTest = calls.at(-1);
  expect(permissionTest?.headers.authorization).toBe('Bearer of-robot');
  expect(permissionTest?.headers).not.toHaveProperty('x-goog-user-project');
  expect(permissionTest?.body).toContain('projects.get');
  expect(permissionTest?.body).not.toMatch(/folders|create/);
});

it('a bearer token impersonates the account that the environment names', async () => {
  const { calls, doctor } = await behindProxy();
  expectExit(await doctor('token', { GOOGLE_IMPERSONATE_SERVICE_ACCOUNT: ROBOT }), 0);
  expect(calls.slice(0, 2).map(({ headers }) => headers.authorization)).toEqual([
    'Bearer of-variable',
    'Bearer of-robot',
  ]);
});

it.each(['token', `token --impersonate ${ROBOT}`])(
  'an untrusted certificate gets a hint and no token: %s',
  async (flags) => {
    const { calls, doctor } = await behindProxy();
    expect((await doctor(flags, { NODE_EXTRA_CA_CERTS: '' })).stdout).toContain('NODE_EXTRA_CA_CERTS');
    expect(calls).toEqual([]);
  },
);

it('a proxy that refuses is asked once, and its password is not printed', async () => {
  const { tunnels, doctor } = await behindProxy(407);
  const { stdout, stderr } = await doctor('token');
  expect(stdout).toContain('HTTPS_PROXY');
  expect(stdout + stderr).not.toMatch(/p(@|%40)ssword/);
  expect(tunnels).toHaveLength(1);
});

it("Google's library adds no warning of its own to a sign-in", async () => {
  const { doctor } = await behindProxy();
  expect((await doctor(`person --impersonate ${ROBOT}`)).stderr).toBe('');
});

it("a sign-in names the proxy's refusal, and not its password", async () => {
  const { doctor } = await behindProxy(407);
  const { stdout, stderr } = await doctor('person');
  expect(stdout).toMatch(/HTTP 407:.*HTTPS_PROXY/s);
  expect(stdout + stderr).not.toMatch(/p(@|%40)ssword/);
});

/** A federated credential file, whose own token comes over plain http from loopback. */
async function federated() {
  const issuer = createServer((_request, response) => response.end('of-issuer'));
  await once(issuer.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void issuer.close());
  return {
    type: 'external_account',
    audience: '//iam.googleapis.com/locations/global/workforcePools/staff/providers/sso',
    subject_token_type: 'urn:ietf:params:oauth:token-type:jwt',
    token_url: 'https://sts.googleapis.com/v1/token',
    credential_source: { url: `http://127.0.0.1:${(issuer.address() as AddressInfo).port}/token` },
  };
}

const impersonating = () => ({
  type: 'impersonated_service_account',
  service_account_impersonation_url: `https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/${ROBOT}:generateAccessToken`,
  source_credentials: PERSON,
});

const LOGINS = [
  ['a person', () => PERSON, 'oauth2.'],
  ['a federated file', federated, 'sts.'],
  ['an impersonating file', impersonating, 'oauth2.'],
] as const;

it.each(LOGINS)('%s signs in through a proxy that is written as host:port', async (_name, login, host) => {
  const { tunnels, doctor, env } = await behindProxy();
  writeFileSync(env.GOOGLE_APPLICATION_CREDENTIALS, JSON.stringify(await login()));
  expectExit(await doctor('person', { HTTPS_PROXY: new URL(env.HTTPS_PROXY).host }), 0);
  expect(tunnels[0]?.url).toContain(host);
});

it.each(LOGINS)('%s survives a handshake that is answered before Node has looked', async (_name, login, host) => {
  const { tunnels, doctor, env } = await behindProxy();
  writeFileSync(env.GOOGLE_APPLICATION_CREDENTIALS, JSON.stringify(await login()));
  const late = join(temporaryFolder(), 'late.cjs');
  writeFileSync(
    late,
    `const { prototype } = require('node:http').ClientRequest, { onSocket } = prototype;
    prototype.onSocket = function (...all) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
      onSocket.apply(this, all);
    };`,
  );
  expectExit(await doctor('person', { NODE_OPTIONS: `--require ${late}` }), 0);
  expect(tunnels.filter(({ url }) => url?.startsWith(host))).toHaveLength(1);
});
