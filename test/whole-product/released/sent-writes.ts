import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { IncomingMessage } from 'node:http';
import type { Host } from '../../../src/cli/host/host.ts';
import { isWrite } from '../../support/cloud/google.ts';
import { BUCKET } from '../../support/scenes/team-project.ts';
import { runnerInside } from '../../support/yc-inside.ts';

const REQUESTS = 'http.server.request.start';
const YC_READ = /^([a-z][a-z-]* )*(get|list|(--)?version)\b/;
/** They only guard a write against a concurrent one. */
const PRECONDITION = /^(etag|fingerprint|labelFingerprint|ifMetagenerationMatch)$/;
const SAME_IN_EACH_COMMAND = / --profile .*| --async|(infra-[a-z]+|managed-by)=[^,]*,/g;

/** The method, the path's last two parts, the query and a JSON body. */
function requestText(method: string, { pathname, searchParams }: URL, body: string): string {
  const query = [...searchParams].flatMap(([key, value]) => (PRECONDITION.test(key) ? [] : `${key}=${value}`));
  const sent = body.startsWith('{')
    ? JSON.stringify(JSON.parse(body), (key, value) => (PRECONDITION.test(key) ? undefined : value))
    : '';
  return [method, pathname.split('/').slice(-2).join('/'), ...query, sent].join(' ').trim();
}

/** The writes that Google's emulator and the fake `yc` get in this process, sorted. The log's bucket does not count. */
export async function recordingWrites<Result>(run: (runnerOf: Host['runnerOf']) => Promise<Result>) {
  const requests: (() => string)[] = [];
  const commands: string[] = [];
  const onRequest = (message: unknown) => {
    const { request } = message as { request: IncomingMessage };
    const { method = '' } = request;
    const url = new URL(request.url ?? '', 'http://127.0.0.1');
    if (!isWrite(`${method} ${url.pathname}`) || url.pathname.includes(`/b/${BUCKET}/`)) return;
    const chunks: Buffer[] = [];
    request.on('data', (chunk) => chunks.push(chunk));
    requests.push(() => requestText(method, url, String(Buffer.concat(chunks))));
  };
  const runnerOf: Host['runnerOf'] = (program) => {
    const runner = runnerInside(program);
    return {
      run: (words, ...rest) => {
        const command = words.join(' ');
        if (!YC_READ.test(command)) commands.push(`yc ${command.replace(SAME_IN_EACH_COMMAND, '')}`);
        return runner.run(words, ...rest);
      },
    };
  };
  subscribe(REQUESTS, onRequest);
  try {
    const result = await run(runnerOf);
    return { result, writes: [...requests.map((text) => text()), ...commands].sort() };
  } finally {
    unsubscribe(REQUESTS, onRequest);
  }
}
