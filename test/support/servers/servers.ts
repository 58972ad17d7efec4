import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import aws4 from 'aws4';
import pg from 'pg';
import { expect, vi } from 'vitest';
import { closeAfterwards } from '../opened.ts';
import { ensureBuilt, startInfra } from '../program/cli-process.ts';
import type { Variables } from '../scenes/team.ts';
import { BUCKET, createBucket, SEED } from '../scenes/team-project.ts';

export const LONG_WAIT = { timeout: 120_000, interval: 50 };
export const PASSWORD = 'test-password-4711';

export interface StoreServer {
  /** The variables that select a new, empty log. */
  newLog(name: string): Promise<Variables>;
  /** Ends the server without letting it save anything, and starts it again on the same data and port. */
  crashAndRestart(): Promise<void>;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function program(name: string): string {
  const debian = '/usr/lib/postgresql';
  const versions = existsSync(debian) ? readdirSync(debian).map((version) => join(debian, version, 'bin')) : [];
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), ...versions];
  const found = folders.map((folder) => join(folder, name)).find(existsSync);
  if (found === undefined) throw new Error(`${name} is not in PATH: see test/support/servers/README.md`);
  return found;
}

const dataFolder = () => mkdtempSync(join(tmpdir(), 'infra-server-'));

/** Runs a server until the test file ends, then removes its folder. Returns `crashAndRestart`. */
async function supervise(
  folder: string,
  start: () => ChildProcess,
  ping: () => Promise<unknown>,
  signal: NodeJS.Signals = 'SIGKILL',
) {
  let child = start();
  const crash = async () => {
    if (child.kill(signal)) await once(child, 'exit');
  };
  closeAfterwards({ close: () => crash().then(() => rmSync(folder, { recursive: true, force: true })) });
  await vi.waitFor(ping, LONG_WAIT);
  return async () => {
    await crash();
    child = start();
    await vi.waitFor(ping, LONG_WAIT);
  };
}

/** It also offers TLS, under a certificate that nobody trusts by default. */
export async function startPostgres() {
  const [folder, port] = [dataFolder(), await freePort()];
  // PostgreSQL refuses to run as root.
  const nobody = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined;
  if (nobody) chownSync(folder, nobody.uid, nobody.gid);
  const options = { ...nobody, cwd: folder };
  const run = (name: string, words: string) =>
    execFileSync(program(name), words.split(' '), { ...options, stdio: 'pipe' });
  writeFileSync(join(folder, 'password'), PASSWORD);
  run('initdb', '--no-sync --no-locale -E UTF8 -U admin -A scram-sha-256 --pwfile password data');
  run(
    'openssl',
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout data/server.key -out data/server.crt',
  );
  const sql = async (text: string, database = 'postgres') => {
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'admin', password: PASSWORD, database });
    await client.connect();
    return (await client.query(text).finally(() => client.end())).rows;
  };
  const words = ['-D', 'data', '-h', '127.0.0.1', '-p', String(port), '-k', '', '-c', 'ssl=on'];
  const start = () => spawn(program('postgres'), words, { ...options, stdio: 'ignore' });
  const urlOf = (login: string, database: string) => `postgres://${login}@127.0.0.1:${port}/${database}`;
  return {
    sql,
    urlOf,
    certificate: join(folder, 'data/server.crt'),
    // SIGQUIT ends all of its processes at once, and the next start recovers from the write-ahead log.
    crashAndRestart: await supervise(folder, start, () => sql('SELECT 1'), 'SIGQUIT'),
    async newLog(name: string) {
      await sql(`CREATE DATABASE ${name}`);
      return { INFRA_EVENTLOG: urlOf('admin', name), PGPASSWORD: PASSWORD };
    },
  };
}

export async function startMinio() {
  const [folder, host] = [dataFolder(), `127.0.0.1:${await freePort()}`];
  const env = {
    HOME: folder,
    MINIO_UPDATE: 'off',
    MINIO_BROWSER: 'off',
    MINIO_ROOT_USER: 'admin',
    MINIO_ROOT_PASSWORD: PASSWORD,
  };
  const start = () =>
    spawn(program('minio'), ['server', '--address', host, join(folder, 'data')], { env, stdio: 'ignore' });
  const put = async (path: string, body = '') => {
    const request = { service: 's3', region: 'us-east-1', method: 'PUT', host, path, body };
    const headers = aws4.sign(request, { accessKeyId: 'admin', secretAccessKey: PASSWORD }).headers as Variables;
    return (await fetch(`http://${host}${path}`, { method: 'PUT', headers, body })).status;
  };
  const ensureBucket = async () => expect([200, 409]).toContain(await put(`/${BUCKET}`));
  const access = { AWS_ENDPOINT_URL: `http://${host}`, AWS_ACCESS_KEY_ID: 'admin', AWS_SECRET_ACCESS_KEY: PASSWORD };
  return {
    crashAndRestart: await supervise(folder, start, ensureBucket),
    access,
    upload: async (name: string, text: string) => expect(await put(`/${BUCKET}/${name}`, text)).toBe(200),
    newLog: async (name: string) => ({ ...access, INFRA_EVENTLOG: `s3://${BUCKET}/${name}` }),
  };
}

export async function startCloudStorage(): Promise<StoreServer> {
  await ensureBuilt();
  const [cwd, port] = [dataFolder(), await freePort()];
  const origin = `http://127.0.0.1:${port}`;
  writeFileSync(join(cwd, 'seed.json'), JSON.stringify(SEED));
  const words = ['emulator', 'google', '--port', String(port), '--seed', 'seed.json', '--state', 'state.json'];
  const crashAndRestart = await supervise(
    cwd,
    () => startInfra(words, { cwd }).child,
    () => fetch(origin),
  );
  await createBucket(origin);
  return {
    crashAndRestart,
    newLog: async (name) => ({ STORAGE_EMULATOR_HOST: origin, INFRA_EVENTLOG: `gs://${BUCKET}/${name}` }),
  };
}
