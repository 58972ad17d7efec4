// A shared log after years of applies, for tests and the benchmark. Its bucket is in memory, because the emulator's takes
// a request for each object.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { segmentName } from '../../../src/eventlog/shared/segments.ts';

export type Objects = Map<string, Buffer>;

/** The segments that repeat the log's last run `times` times, each time with its own id and digest. */
export function repeatsOfLastRun(objects: Objects, times: number): Objects {
  const names = [...objects.keys()].filter((name) => name.startsWith('log/')).sort();
  const texts = names.map((name) => String(objects.get(name)));
  const run = texts.slice(texts.findLastIndex((text) => text.includes('"action":"take"')));
  const lines = run.join('').trimEnd().split('\n');
  const { digest, execution_id: id } = JSON.parse(lines[0] ?? '');
  let prev: string = JSON.parse(lines.at(-1) ?? '').hash;
  const seal = (line: string) => {
    const open = `${line.slice(0, line.lastIndexOf(',"prev":'))},"prev":"${prev}"`;
    prev = sha256Hex(`${open}}`);
    return `${open},"hash":"${prev}"}`;
  };
  const added: Objects = new Map();
  for (let time = 1; time <= times; time += 1)
    for (const text of run) {
      const rows = text
        .replaceAll(digest, sha256Hex(digest + time))
        .replaceAll(String(id), String(id + time))
        .replace(/(_sequence":)(\d+)/g, (_, key, sequence) => key + (Number(sequence) + time * lines.length));
      added.set(segmentName(names.length + added.size + 1), Buffer.from(rows.replace(/.+/g, seal)));
    }
  return added;
}

/** Serves one bucket as Cloud Storage does. Each request waits for `delay`. */
export async function startLogBucket(delay: () => Promise<unknown>) {
  const objects: Objects = new Map();
  const timeCreated = new Date().toISOString();
  const list = (query: URLSearchParams) => {
    const [prefix, from] = [query.get('prefix') ?? '', query.get('pageToken') ?? query.get('startOffset') ?? ''];
    const names = [...objects.keys()].filter((name) => name.startsWith(prefix) && name >= from).sort();
    const items = names.splice(0, Number(query.get('maxResults'))).map((name) => ({ name, timeCreated }));
    return JSON.stringify({ items, nextPageToken: names[0] });
  };
  const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url ?? '', 'http://127.0.0.1');
    const name = query.get('name') ?? decodeURIComponent(pathname.split('/o/')[1] ?? '');
    const body = await buffer(request);
    await delay();
    if (name === '') return response.end(list(query));
    if (request.method === 'GET') return response.writeHead(objects.has(name) ? 200 : 404).end(objects.get(name));
    if (objects.has(name)) return response.writeHead(412).end();
    objects.set(name, body);
    return response.end('{}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    objects,
    env: { INFRA_EVENTLOG: 'gs://acme-log', STORAGE_EMULATOR_HOST: origin },
    repeatLastRun(times: number): void {
      for (const [name, bytes] of repeatsOfLastRun(objects, times)) objects.set(name, bytes);
    },
    close: async () => server.close().closeAllConnections(),
  };
}
