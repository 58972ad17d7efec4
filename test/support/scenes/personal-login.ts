// A person with a gcloud login. A proxy on loopback plays Google's token server and host names, and forwards nothing
// but to the realistic emulator.
import { type IncomingMessage, request, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { EmulatorSeed, Principal } from '../../../src/emulator/google/options.ts';
import { isWrite } from '../cloud/google.ts';
import { playHosts } from '../cloud/played-hosts.ts';
import { openRealisticCloud } from '../cloud/realistic.ts';
import { type FakeHostOptions, runInfra } from '../program/cli-host.ts';
import { environment } from '../program/cli-process.ts';

const LOGIN = { type: 'authorized_user', client_id: 'gcloud', client_secret: 'of-gcloud', refresh_token: 'of-login' };
const ACCESS_TOKEN = 'access-token-of-the-person';
const COLLEAGUE: Principal = { name: 'user:colleague@example.com', permissions: '*' };

export const PERSON = 'user:emulator@example.com';

export interface SentCall {
  /** The first label of the host: `run`. */
  readonly api: string;
  /** `METHOD path` */
  readonly request: string;
  readonly quotaProject: string | undefined;
}

interface Person {
  readonly seed: EmulatorSeed;
  /** `quota_project_id` of the login file. */
  readonly quotaProject?: string | undefined;
  /** By default the person may do everything. */
  readonly permissions?: Principal['permissions'];
}

/** For one test. Its commands run in this process, and `cloud.outOfBand` acts as a colleague. */
export async function signIn({ seed, quotaProject, permissions = '*' }: Person) {
  const tokens = { [ACCESS_TOKEN]: { name: PERSON, permissions, login: true }, 'someone-else': COLLEAGUE };
  const cloud = await openRealisticCloud({ seed, tokens, holdsPolls: true });
  onTestFinished(() => cloud.close());
  const file = JSON.stringify({ ...LOGIN, quota_project_id: quotaProject });
  cloud.writeText('.config/gcloud/application_default_credentials.json', file);
  const calls: SentCall[] = [];
  const proxy = await playGoogle(cloud.emulator.url, calls);

  const run = (line: string, options: FakeHostOptions = {}) => {
    const { folder, clock } = cloud;
    const env = environment(folder, { HTTPS_PROXY: proxy, NO_COLOR: '1', ...options.env });
    return runInfra(line.split(' '), {
      ...options,
      cwd: folder,
      home: folder,
      env,
      now: clock.now,
      timing: clock.timing,
    });
  };

  /** Carries out each `gcloud services enable` of an output, and waits until Google has caught up. */
  async function enableAsTold(output: string): Promise<void> {
    const commands = output.replace(/ \\\n +/g, ' ').matchAll(/gcloud services enable ([\w. ]+) --project=([\w-]+)/g);
    for (const [, apis = '', project] of commands) {
      await cloud.outOfBand('POST', `/v1/projects/${project}/services:batchEnable`, { serviceIds: apis.split(' ') });
      cloud.clock.advance(600_000);
    }
  }

  // The audit log is read by POST.
  const writes = () => calls.filter(({ request }) => isWrite(request) && request !== 'POST /v2/entries:list');
  return { cloud, calls, writes, run, enableAsTold };
}

/** Returns the proxy's URL. */
export function playGoogle(emulator: string, calls: SentCall[]): Promise<string> {
  return playHosts((incoming, response) => {
    const { method, url = '', headers } = incoming;
    const api = headers.host?.split('.')[0] ?? '';
    if (api === 'oauth2') return void issueToken(incoming, response);
    calls.push({
      api,
      request: `${method} ${url.split('?')[0]}`,
      quotaProject: headers['x-goog-user-project']?.toString(),
    });
    const forwarded = request(emulator + url, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(forwarded.on('error', () => response.destroy()));
  });
}

async function issueToken(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
  const form = new URLSearchParams(await text(incoming));
  const isValid = (['client_id', 'client_secret', 'refresh_token'] as const).every(
    (key) => form.get(key) === LOGIN[key],
  );
  const body = isValid ? { access_token: ACCESS_TOKEN, expires_in: 3600 } : { error: 'invalid_grant' };
  response.writeHead(isValid ? 200 : 400, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}
