import { Readable } from 'node:stream';
import { failure } from '../../core/diagnostics.ts';
import type { EnvVars } from '../../core/values/value.ts';
import type { HttpClient } from '../../http/client.ts';

interface AwsKeys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

/** The keys of the environment, else AWS's chain of profiles and roles, which renews them itself. */
export async function awsCredentials(env: EnvVars, region: string, http: HttpClient): Promise<() => Promise<AwsKeys>> {
  const {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_SESSION_TOKEN: sessionToken,
  } = env;
  if (accessKeyId && secretAccessKey)
    return async () => ({ accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) });
  const { defaultProvider } = await import('@aws-sdk/credential-provider-node');
  const requestHandler = { handle: (request: SignInRequest) => signIn(http, request) };
  const provider = defaultProvider({ clientConfig: { requestHandler }, parentClientConfig: { region } });
  const keys = () =>
    provider().catch(() => {
      // The library's message may quote a credential process's output.
      const detail = "AWS's credential chain gave no keys for the s3:// bucket: no variables, usable profile or role.";
      const hint =
        'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE; for a key to Yandex Object Storage, see docs/guides/teams.md';
      throw failure('AUTHENTICATION', detail, hint);
    });
  // Signing in may take longer than a request to the store is allowed to.
  await keys();
  return keys;
}

interface SignInRequest {
  readonly method: string;
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query?: Record<string, string>;
  readonly headers: Record<string, string>;
  readonly body?: string;
}

/** Sends the library's calls to STS and SSO, which would otherwise ignore the proxy. */
async function signIn(http: HttpClient, request: SignInRequest) {
  const { method, protocol, hostname, port = '', path, query, headers, body = null } = request;
  const url = new URL(`${protocol}//${hostname}:${port}${path}?${new URLSearchParams(query)}`);
  const answer = await http.send({ url, method, headers, body });
  if (answer.kind !== 'answered') throw new Error(answer.trouble.text);
  return { response: { statusCode: answer.status, headers: answer.headers, body: Readable.from([answer.body]) } };
}
