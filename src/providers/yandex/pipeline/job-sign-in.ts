// Keyless sign-in: `infra ci` trades the job's ID token for a service account's IAM token. The provider never does.
// That token lasts up to 12 hours, so it is not renewed.
//
// The pipeline assumes these things, which Yandex does not document. After each comes what happens if it is wrong.
// - Each version of `yc` has a download address, as package managers assume. The install step fails.
// - `yc` takes a token beside an empty profile. The first read fails.
// - Object Storage honours a conditional write that has a Bearer token. The apply fails with LOG_UNAVAILABLE.
// - The derived roles allow all that `infra` sends. A job is refused, or its digest is stale.
// - `yc` prints federations and credentials with the field names of the API. The bootstrap fails.
// The form of a refused token exchange is undocumented too.
import { steadyBackoff } from '../../../core/backoff.ts';
import { advice, finished } from '../../../core/command-hints.ts';
import { type DiagnosticError, failure } from '../../../core/diagnostics.ts';
import { type JobAccess, REACHING_THE_LOG } from '../../../core/job-sign-in.ts';
import { type JsonObject, objectOf, orNull, textAt } from '../../../core/values/value.ts';
import type { Answered, Unanswered } from '../../../http/client.ts';
import type { JobSignInRequest } from '../../job-sign-in.ts';

/** No setting moves it. */
const EXCHANGE = new URL('https://auth.yandex.cloud/oauth/token');
const OBJECT_STORAGE = 'https://storage.yandexcloud.net';

/** The whole text is the ID token's audience. */
const PROVIDER = /^yandex:[\w./-]+$/;
const ACCOUNT_ID = /^[a-z0-9]{20}$/;
/** Yandex may change a token's form, so this asks only for one that fits a header and a variable. */
const TOKEN = /^[\w.~+/=-]{20,}$/;
/** Of RFC 6749 and RFC 8693. Nothing else of a response is shown: it could echo a token. */
const OAUTH_ERROR = /^(invalid_(request|client|grant|scope|target)|unauthorized_client|unsupported_grant_type)$/;

const RETRIES = 4;
const BACKOFF = { firstMs: 1000, longestMs: 30_000 };

const SET_ACCOUNT = advice`apply the bootstrap, and set the repository's variable INFRA_ACCOUNTS to the result of ${finished('infra output bootstrap.yaml accounts')}`;
const STORAGE_ROLES =
  "on the bucket's folder, the job's account needs storage.viewer to read, and storage.uploader to write";
const AFTER_FAILURE = advice`\`log copy\` and \`recover\` need a key of your own (docs/guides/teams.md#yandex-object-storage). ${REACHING_THE_LOG}`;

type Result = Answered<Buffer> | Unanswered;

export async function signInJob(request: JobSignInRequest): Promise<JobAccess> {
  const { identity } = request;
  if (!PROVIDER.test(identity.provider)) {
    const detail = `The identity provider "${identity.provider}" is not yandex:<name>.`;
    throw failure('USAGE', detail, "write it as the federation's audiences have it");
  }
  const account = identity.account(SET_ACCOUNT).trim();
  if (!ACCOUNT_ID.test(account))
    throw failure('USAGE', 'INFRA_SERVICE_ACCOUNT is not the id of a service account.', SET_ACCOUNT);
  const idToken = await identity.idToken(identity.provider);
  const result = await exchange(request, account, idToken);
  const iamToken =
    result.kind === 'answered' && result.status === 200 ? textAt(jsonIn(result.body), 'access_token') : '';
  if (!TOKEN.test(iamToken)) throw notSignedIn(result, account, idToken);
  const token = () => iamToken;
  return {
    env: {},
    tokens: { yc: token, s3: { token, origin: OBJECT_STORAGE, accessHint: STORAGE_ROLES } },
    afterFailure: AFTER_FAILURE,
  };
}

async function exchange({ http, wait }: JobSignInRequest, account: string, idToken: string): Promise<Result> {
  const form = new URLSearchParams({
    grant_type: 'urn:ietf:params:oauth:grant-type:token-exchange',
    requested_token_type: 'urn:ietf:params:oauth:token-type:access_token',
    subject_token_type: 'urn:ietf:params:oauth:token-type:id_token',
    subject_token: idToken,
    audience: account,
  });
  const headers = { 'content-type': 'application/x-www-form-urlencoded', 'user-agent': 'infra' };
  for (let retry = 0; ; retry += 1) {
    const result = await http.send({ url: EXCHANGE, method: 'POST', headers, body: form.toString() });
    if (!isTransient(result) || retry === RETRIES) return result;
    const askedMs = (result.kind === 'answered' && 1000 * Number(result.headers['retry-after'])) || 0;
    const pauseMs = Math.max(steadyBackoff(retry, BACKOFF), Math.min(askedMs, BACKOFF.longestMs));
    await wait(pauseMs / 1000, `${EXCHANGE.host} gave no usable response`);
  }
}

function isTransient(result: Result): boolean {
  if (result.kind !== 'answered') return !result.trouble.isPermanent;
  return result.status >= 500 || [408, 429].includes(result.status);
}

/** The form of a refusal is not documented, so each failure names the claims that Yandex compares. */
function notSignedIn(result: Result, account: string, idToken: string): DiagnosticError {
  const claims = jsonIn(Buffer.from(idToken.split('.')[1] ?? '', 'base64url'));
  const claim = (name: string) => JSON.stringify(claims[name]) ?? '(unreadable)';
  const detail = [
    `${EXCHANGE.host} gave the job no token of the service account ${account}: ${reasonOf(result)}.`,
    `The job's ID token has the subject ${claim('sub')}, the audience ${claim('aud')} and the issuer ${claim('iss')}.`,
  ].join(' ');
  if (result.kind !== 'answered') return failure('AUTHENTICATION', detail, result.trouble.hint ?? 'run the job again');
  const again = isTransient(result) ? 'Run the job again. ' : '';
  const hint = `${again}The account needs a federated credential with exactly that subject, in an enabled federation with that audience and issuer. If the bootstrap has others, correct it and apply it.`;
  return failure('AUTHENTICATION', detail, hint);
}

function reasonOf(result: Result): string {
  if (result.kind !== 'answered') return result.trouble.text;
  const error = textAt(jsonIn(result.body), 'error');
  return `HTTP ${result.status}${OAUTH_ERROR.test(error) ? ` (${error})` : ''}`;
}

/** Empty unless the bytes are a JSON object. */
function jsonIn(bytes: Buffer): JsonObject {
  return objectOf(orNull(() => JSON.parse(bytes.toString())));
}
