import { failure } from '../core/diagnostics.ts';
import type { IdTokenSource, JobIdentity } from '../core/job-sign-in.ts';
import { type EnvVars, textAt } from '../core/values/value.ts';
import type { HttpClient } from '../http/client.ts';
import { ForgeApi } from './api.ts';
import { type Clock, requireVariable } from './forge.ts';

const NO_ID_TOKEN =
  "The job, and any workflow that calls it, needs the permission id-token: write. A fork's pull request gets no ID token even then: push the change to a branch of this repository.";

/** Null if the job asks for no sign-in, because it has credentials of its own. */
export function jobIdentity(env: EnvVars, http: HttpClient, clock: Clock): JobIdentity | null {
  if (!env['INFRA_IDENTITY_PROVIDER'] && !env['INFRA_SERVICE_ACCOUNT']) return null;
  return {
    provider: requireVariable(env, 'INFRA_IDENTITY_PROVIDER'),
    account: (hint) => requireVariable(env, 'INFRA_SERVICE_ACCOUNT', hint),
    idTokenSource: (audience) => sourceOf(env, audience),
    idToken: async (audience) => fetchIdToken(sourceOf(env, audience), http, clock),
  };
}

function sourceOf(env: EnvVars, audience: string): IdTokenSource {
  if (!env['GITHUB_ACTIONS'])
    return { token: requireVariable(env, 'GITLAB_ID_TOKEN', "list it under the job's id_tokens") };
  const url = requireVariable(env, 'ACTIONS_ID_TOKEN_REQUEST_URL', NO_ID_TOKEN);
  return {
    url: `${url}${url.includes('?') ? '&' : '?'}${new URLSearchParams({ audience })}`,
    bearer: requireVariable(env, 'ACTIONS_ID_TOKEN_REQUEST_TOKEN', NO_ID_TOKEN),
  };
}

async function fetchIdToken(source: IdTokenSource, http: HttpClient, clock: Clock): Promise<string> {
  if ('token' in source) return source.token;
  const url = URL.parse(source.url);
  if (url === null) throw failure('USAGE', 'ACTIONS_ID_TOKEN_REQUEST_URL is not a URL.', 'leave it as GitHub sets it');
  const api = new ForgeApi(http, clock, {
    name: 'GitHub',
    base: url.origin,
    graphql: undefined,
    token: source.bearer,
    headers: { accept: 'application/json' },
    // GitHub sets that URL only for a job that has the permission.
    accessHint: 'the job has the permission id-token: write, so run it again',
  });
  const token = textAt(await api.get(url.pathname + url.search), 'value');
  if (token === '')
    throw failure('FORGE_FAILED', "GitHub's response has no ID token for the job.", 'run the job again');
  return token;
}
