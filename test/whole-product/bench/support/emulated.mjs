import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inTurn } from './measure.mjs';

/** Both checkouts meet this checkout's emulator, so that only the clients differ. */
const INFRA = fileURLToPath(new URL('../../../../bin/infra.js', import.meta.url));

/** Runs the emulator in a process of its own for as long as `body` needs it. */
export async function withEmulator({ folder }, seed, latencyMs, body) {
  const file = join(folder, 'seed.json');
  writeFileSync(file, JSON.stringify(seed));
  const args = [INFRA, 'emulator', 'google', '--seed', file, '--latency', String(latencyMs)];
  let child;
  try {
    const origin = await inTurn(() => {
      child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
      return firstLine(child);
    });
    return await body({
      origin,
      requests: () => requestsOf(origin),
      env: { INFRA_BENCH_TOKEN: 'bench', INFRA_ALLOW_ENDPOINT: origin },
    });
  } finally {
    child?.kill('SIGTERM');
  }
}

function firstLine(child) {
  return new Promise((done, fail) => {
    let text = '';
    child.stdout.on('data', (chunk) => {
      text += chunk;
      if (text.includes('\n')) done(text.slice(0, text.indexOf('\n')));
    });
    child.on('error', fail);
    child.on('close', () => fail(new Error('the emulator ended before it said where it listens')));
  });
}

/** The calls that came since the last time this was asked: how many, and their paths with the query. */
export async function requestsOf(origin) {
  const answer = await (await fetch(`${origin}/_emulator/requests`)).json();
  const requests = Array.isArray(answer) ? answer : answer.requests;
  await fetch(`${origin}/_emulator/requests`, { method: 'DELETE' });
  const writes = requests.filter(({ method, path }) => method !== 'GET' && !path.endsWith(':getIamPolicy'));
  const paths = requests.map(({ path, query }) => `${path}?${new URLSearchParams(query)}`);
  return { total: requests.length, writes: writes.length, reads: requests.length - writes.length, paths };
}
