import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';

/**
 * Serves an API whose creates are operations that take `operationMs`, for as long as `body` needs it. The emulator
 * can't stand in: its operations end after a number of polls, so that a client that polls sooner would win.
 */
export async function withSlowCloud({ latencyMs, operationMs }, body) {
  /** By name: the resource, and the time at which its create ends. */
  const created = new Map();
  let traffic = { requests: 0, mostWritesAtOnce: 0 };
  let writesNow = 0;

  function answerTo(method, { pathname, searchParams }, sent) {
    const path = pathname.replace('/v1/', '');
    if (method === 'POST') {
      const name = `${path}/${[...searchParams].find(([key]) => key.endsWith('Id'))[1]}`;
      created.set(name, { resource: { ...JSON.parse(sent), name }, readyAt: performance.now() + operationMs });
      return { name: `${name}/operations/create`, done: false };
    }
    const name = path.replace(/\/operations\/create$/, '');
    const { resource, readyAt = Number.POSITIVE_INFINITY } = created.get(name) ?? {};
    const isReady = performance.now() >= readyAt;
    if (name !== path) return isReady ? { name: path, done: true, response: resource } : { name: path, done: false };
    return isReady ? resource : { error: { code: 404, status: 'NOT_FOUND', message: `${name} was not found.` } };
  }

  const server = createServer(async (request, response) => {
    const isOfWrite = request.method === 'POST' || request.url.includes('/operations/');
    traffic.requests += 1;
    writesNow += Number(isOfWrite);
    traffic.mostWritesAtOnce = Math.max(traffic.mostWritesAtOnce, writesNow);
    const [chunks] = await Promise.all([request.toArray(), setTimeout(latencyMs)]);
    const answer = answerTo(request.method, new URL(request.url, 'http://127.0.0.1'), chunks.join(''));
    writesNow -= Number(isOfWrite);
    response.writeHead(answer.error?.code ?? 200, { 'content-type': 'application/json' }).end(JSON.stringify(answer));
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${server.address().port}`;
  try {
    return await body({
      origin,
      env: { INFRA_BENCH_TOKEN: 'bench', INFRA_ALLOW_ENDPOINT: origin },
      /** Since the last time this was asked. */
      traffic: () => {
        const seen = traffic;
        traffic = { requests: 0, mostWritesAtOnce: 0 };
        return seen;
      },
    });
  } finally {
    server.close();
    server.closeAllConnections();
  }
}
