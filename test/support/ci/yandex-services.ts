// Stand-ins for Yandex's token exchange and Object Storage. Both judge by the world of a fake `yc`, and each refusal
// echoes the token that it got.
import { createHash, randomBytes } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { accountOfToken, rolesOn } from '../../../src/emulator/yc/world/access.ts';
import { playHosts } from '../cloud/played-hosts.ts';
import type { FakeYcControl } from '../yc-control.ts';
import { GITHUB_KEYS, validClaims } from './id-tokens.ts';

const EXCHANGE_FORM = {
  grant_type: 'urn:ietf:params:oauth:grant-type:token-exchange',
  requested_token_type: 'urn:ietf:params:oauth:token-type:access_token',
  subject_token_type: 'urn:ietf:params:oauth:token-type:id_token',
};
const WRITERS = ['storage.uploader', 'storage.editor', 'storage.admin', 'editor', 'admin'];
const READERS = ['storage.viewer', 'viewer', ...WRITERS];
const EPHEMERAL_KEY = {
  AWS_ACCESS_KEY_ID: 'key-of-the-person',
  AWS_SECRET_ACCESS_KEY: 'secret-of-the-person',
  AWS_SESSION_TOKEN: 'session-of-the-person',
};

interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
}

/** Answers in place of the exchange. Null cuts the connection. */
export type ExchangeFault = (idToken: string) => Answer | null;

/** For one test. Every host but that of the exchange is Object Storage. */
export function startYandexServices(fake: FakeYcControl): Promise<YandexServices> {
  return new YandexServices(fake).start();
}

class YandexServices {
  /** By `bucket/key`. */
  readonly objects = new Map<string, Buffer>();
  /** The ID tokens that came, and the IAM tokens that went. */
  readonly tokens: string[] = [];
  /** Each as its host, and the scheme of its Authorization if it has one. */
  readonly requests: string[] = [];
  /** Each serves one request. */
  readonly exchangeFaults: ExchangeFault[] = [];
  tokenLifeS = 43_200;
  /** Leads a command here. */
  env = { HTTPS_PROXY: '' };
  readonly #fake: FakeYcControl;
  readonly #writtenAt = new Map<string, string>();

  constructor(fake: FakeYcControl) {
    this.#fake = fake;
  }

  /** The variables of an administrator with an ephemeral key. Its signature is not checked. */
  get personEnv(): Readonly<Record<string, string>> {
    const place = { AWS_ENDPOINT_URL_S3: 'https://storage.yandexcloud.net', AWS_REGION: 'ru-central1' };
    return { ...this.env, ...place, ...EPHEMERAL_KEY };
  }

  async start(): Promise<this> {
    const proxy = await playHosts(async (request, response) => {
      const { host, authorization = '' } = request.headers;
      this.requests.push(`${host} ${authorization.split(' ')[0]}`.trim());
      const body = await buffer(request).catch(() => null);
      const answer =
        body && (host === 'auth.yandex.cloud' ? this.#exchange(request, body) : this.#storage(request, body));
      if (answer === null) response.destroy();
      else response.writeHead(answer.status, answer.headers).end(answer.body);
    });
    this.env = { HTTPS_PROXY: proxy };
    return this;
  }

  #exchange({ method, url, headers }: IncomingMessage, body: Buffer): Answer | null {
    if (method !== 'POST' || url !== '/oauth/token') return { status: 404 };
    const form = new URLSearchParams(
      headers['content-type'] === 'application/x-www-form-urlencoded' ? body.toString() : '',
    );
    const [idToken, accountId] = [form.get('subject_token'), form.get('audience')];
    if (!idToken || !accountId || Object.entries(EXCHANGE_FORM).some(([key, value]) => form.get(key) !== value))
      return { status: 400, body: JSON.stringify({ error: 'invalid_request' }) };
    this.tokens.push(idToken);
    const fault = this.exchangeFaults.shift();
    if (fault !== undefined) return fault(idToken);
    // The form of a refusal is not documented. This is OAuth's.
    if (!this.#trusts(accountId, idToken))
      return { status: 400, body: JSON.stringify({ error: 'invalid_grant', error_description: idToken }) };
    const token = `t1.${randomBytes(48).toString('base64url')}.${randomBytes(64).toString('base64url')}`;
    this.tokens.push(token);
    this.#fake.change((state) => {
      state.tokens = { ...state.tokens, [token]: { accountId, expiresAtMs: Date.now() + 1000 * this.tokenLifeS } };
    });
    return {
      status: 200,
      body: JSON.stringify({ access_token: token, token_type: 'Bearer', expires_in: this.tokenLifeS }),
    };
  }

  #trusts(accountId: string, idToken: string): boolean {
    const claims = validClaims(idToken);
    if (claims === null) return false;
    const { services } = this.#fake.state();
    const federations = services['iam workload-identity oidc federation'] ?? {};
    return (services['iam service-account']?.[accountId]?.parts['federated_credentials'] ?? [])
      .filter((credential) => credential['external_subject_id'] === claims.sub)
      .map((credential) => federations[String(credential['federation_id'])]?.row ?? {})
      .some(
        ({ enabled, issuer, jwks_url, audiences }) =>
          enabled === true &&
          issuer === claims.iss &&
          jwks_url === GITHUB_KEYS &&
          [audiences].flat().includes(claims.aud),
      );
  }

  #storage(request: IncomingMessage, body: Buffer): Answer {
    const { method, headers } = request;
    const { pathname, searchParams } = new URL(request.url ?? '', 'https://storage.yandexcloud.net');
    const path = decodeURIComponent(pathname.slice(1));
    const [bucket = ''] = path.split('/');
    const refusal = (status: number, code: string) => ({
      status,
      body: `<Error><Code>${code}</Code><Message>${headers.authorization}</Message></Error>`,
    });
    const folderId = this.#fake.state().services['storage bucket']?.[bucket]?.folderId;
    if (folderId === undefined) return refusal(404, 'NoSuchBucket');
    const sufficient = method === 'GET' ? READERS : WRITERS;
    if (!this.#rolesOf(request, folderId).some((role) => sufficient.includes(role)))
      return refusal(403, 'AccessDenied');
    const object = this.objects.get(path);
    if (method === 'GET' && path === bucket) return { status: 200, body: this.#listing(bucket, searchParams) };
    if (method === 'GET') return object === undefined ? refusal(404, 'NoSuchKey') : { status: 200, body: object };
    if (method !== 'PUT') return refusal(405, 'MethodNotAllowed');
    if (headers['content-md5'] !== createHash('md5').update(body).digest('base64')) return refusal(400, 'BadDigest');
    if (object !== undefined && headers['if-none-match'] === '*') return refusal(412, 'PreconditionFailed');
    this.objects.set(path, body);
    this.#writtenAt.set(path, new Date().toISOString());
    return { status: 200 };
  }

  #rolesOf({ headers }: IncomingMessage, folderId: string): readonly string[] {
    const [scheme, credential = ''] = headers.authorization?.split(' ') ?? [];
    if (credential.startsWith(`Credential=${EPHEMERAL_KEY.AWS_ACCESS_KEY_ID}/`))
      return headers['x-amz-security-token'] === EPHEMERAL_KEY.AWS_SESSION_TOKEN ? ['admin'] : [];
    const state = this.#fake.state();
    const accountId = scheme === 'Bearer' ? accountOfToken(state, credential) : undefined;
    return accountId === undefined ? [] : rolesOn(state, accountId, folderId);
  }

  #listing(bucket: string, query: URLSearchParams): string {
    const after = query.get('continuation-token') ?? query.get('start-after') ?? '';
    const keys = [...this.objects.keys()]
      .filter((path) => path.startsWith(`${bucket}/${query.get('prefix') ?? ''}`))
      .map((path) => path.slice(bucket.length + 1))
      .filter((key) => key > after)
      .sort();
    const page = keys.slice(0, Number(query.get('max-keys') ?? 1000));
    const contents = page.map((key) => {
      const path = `${bucket}/${key}`;
      const at = this.#writtenAt.get(path) ?? new Date(0).toISOString();
      return `<Contents><Key>${key}</Key><LastModified>${at}</LastModified><Size>${this.objects.get(path)?.length}</Size></Contents>`;
    });
    const next = page.length < keys.length ? `<NextContinuationToken>${page.at(-1)}</NextContinuationToken>` : '';
    return `<ListBucketResult>${contents.join('')}${next}</ListBucketResult>`;
  }
}
