// A server on loopback that stands before the Google emulator, for tests and the benchmark. It delays each call, counts
// the writes in flight, and refuses writes as a rate limit does.
import { once } from 'node:events';
import { Agent, createServer, request } from 'node:http';
import { pipeline } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const ERRORS = {
  429: { status: 'RESOURCE_EXHAUSTED', message: 'Resource has been exhausted (e.g. check quota).' },
  403: { message: 'Slow down.', errors: [{ domain: 'usageLimits', reason: 'rateLimitExceeded' }] },
};

export async function startFront(
  target,
  { latencyMs, sleep = setTimeout, allows = () => true, status = 429, headers, onRequest },
) {
  const agent = new Agent({ keepAlive: true });
  const calls = [];
  const inFlight = new Set();

  async function serve(asked, answer) {
    const call = describe(asked);
    if (call.isWrite) inFlight.add(call);
    const ofApi = [...inFlight].filter(({ api }) => api === call.api);
    const inProject = ofApi.filter(({ project }) => project === call.project).length;
    const isRefused = call.isWrite && !allows(call.api);
    calls.push({ ...call, isRefused, writesInFlight: { all: inFlight.size, ofApi: ofApi.length, inProject } });
    const body = await buffer(asked);
    onRequest?.(asked, body);
    if (latencyMs > 0) await sleep(latencyMs);
    inFlight.delete(call);
    if (isRefused) {
      answer.writeHead(status, { 'content-type': 'application/json', ...headers });
      return answer.end(JSON.stringify({ error: { code: status, ...ERRORS[status] } }));
    }
    const options = { agent, method: asked.method, headers: { ...asked.headers, host: new URL(target).host } };
    const [answered] = await once(request(target + asked.url, options).end(body), 'response');
    pipeline(answered, answer.writeHead(answered.statusCode, answered.headers), () => undefined);
  }

  const server = createServer((asked, answer) => void serve(asked, answer).catch(() => answer.destroy()));
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = async () => {
    server.close();
    server.closeAllConnections();
    agent.destroy();
  };
  return { url: `http://127.0.0.1:${server.address().port}`, calls, close };
}

function describe({ method, url, headers }) {
  return {
    api: headers['x-forwarded-host']?.split('.')[0] ?? '',
    project: /(?:projects\/|project=)([^/&:]+)/.exec(url)?.[1] ?? '',
    isWrite: method !== 'GET' && !url.includes(':getIamPolicy'),
  };
}

export function tokenBucket(perSecond, now) {
  let [tokens, filledAt] = [perSecond, now()];
  return () => {
    tokens = Math.min(perSecond, tokens + ((now() - filledAt) / 1000) * perSecond);
    filledAt = now();
    if (tokens < 1) return false;
    tokens -= 1;
    return true;
  };
}

export function fixedWindow(perSecond, now) {
  let [second, count] = [null, 0];
  return () => {
    const current = Math.floor(now() / 1000);
    [second, count] = [current, current === second ? count + 1 : 1];
    return count <= perSecond;
  };
}
