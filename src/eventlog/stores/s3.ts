import { createHash } from 'node:crypto';
import aws4 from 'aws4';
import { failure } from '../../core/diagnostics.ts';
import type { HttpClient } from '../../http/client.ts';
import { awsCredentials, type Environment } from './aws-credentials.ts';
import { ageIn, askBucket, type BucketAnswer, endpointIn, noBucket } from './bucket.ts';
import type { BucketLocation } from './location.ts';
import { accessDenied, type ObjectStore, TryAgain, unavailable } from './object-store.ts';

export async function openS3(location: BucketLocation, http: HttpClient, env: Environment): Promise<ObjectStore> {
  const { url, prefix } = location;
  const region = env['AWS_REGION'] || env['AWS_DEFAULT_REGION'] || 'us-east-1';
  if (!/^[\w-]+$/.test(region)) throw failure('USAGE', 'AWS_REGION must be a name such as eu-central-1.');
  const endpoint = bucketUrl(location, region, env);
  const keys = await awsCredentials(env, region, http);
  const pathOf = (name: string) => `/${escaped(prefix + name).replaceAll('%2F', '/')}`;

  async function ask(path: string, signal: AbortSignal, body: Buffer | null = null): Promise<BucketAnswer> {
    const target = new URL(endpoint + path);
    const method = body === null ? 'GET' : 'PUT';
    const request = { service: 's3', region, method, host: target.host, path: target.pathname + target.search };
    const signed = aws4.sign({ ...request, ...(body && { body, headers: createHeaders(body) }) }, await keys());
    const headers = Object.fromEntries(Object.entries(signed.headers ?? {}).map(([key, text]) => [key, String(text)]));
    return askBucket(http, location, { url: target, method, headers, body, signal });
  }

  return {
    url,
    endpoint,
    mayIgnoreConditions: true,
    async create(name, bytes, signal) {
      const answer = await ask(pathOf(name), signal, bytes);
      if (answer.status === 200 || answer.status === 412) return answer.status === 200;
      throw refusal(location, answer, `creating ${name}`);
    },
    async get(name, signal) {
      const answer = await ask(pathOf(name), signal);
      if (answer.status === 200) return answer.body;
      if (answer.status === 404 && errorCode(answer) !== 'NoSuchBucket') return null;
      throw refusal(location, answer, `reading ${name}`);
    },
    async list(request, signal) {
      const query = ['list-type=2', `prefix=${escaped(prefix + request.prefix)}`, `max-keys=${request.limit}`];
      if (request.token !== null) query.push(`continuation-token=${escaped(request.token)}`);
      else if (request.after !== null) query.push(`start-after=${escaped(prefix + request.after)}`);
      const answer = await ask(`?${query.join('&')}`, signal);
      if (answer.status !== 200) throw refusal(location, answer, `listing ${request.prefix}`);
      const xml = answer.body.toString();
      if (!xml.includes('</ListBucketResult>')) throw new TryAgain('a listing is incomplete');
      const items = (xml.match(/<Contents>.*?<\/Contents>/gs) ?? []).map((item) => ({
        name: textOf(item, 'Key').slice(prefix.length),
        ageMs: ageIn(answer, textOf(item, 'LastModified')),
      }));
      return { items, next: textOf(xml, 'NextContinuationToken') || null };
    },
    close: () => http.close(),
  };
}

function bucketUrl({ bucket }: BucketLocation, region: string, env: Environment): string {
  const named = endpointIn(env, 'AWS_ENDPOINT_URL_S3') ?? endpointIn(env, 'AWS_ENDPOINT_URL');
  if (named !== null) return `${named}/${bucket}`;
  const host = `s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`;
  // AWS's certificate does not cover a bucket name with dots.
  return bucket.includes('.') ? `https://${host}/${bucket}` : `https://${bucket}.${host}`;
}

function createHeaders(body: Buffer): Record<string, string> {
  const md5 = createHash('md5').update(body).digest('base64');
  return { 'If-None-Match': '*', 'Content-MD5': md5, 'Content-Type': 'application/octet-stream' };
}

/** Signatures need RFC 3986, which reserves five more characters. */
function escaped(text: string): string {
  return encodeURIComponent(text).replace(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
}

const PERMISSIONS = 'check the keys; readers need s3:GetObject and s3:ListBucket, writers also s3:PutObject';

function refusal(location: BucketLocation, answer: BucketAnswer, action: string): Error {
  const { status } = answer;
  const code = errorCode(answer);
  const why = `HTTP ${status}${code && ` (${code})`} when ${action}`;
  if (status === 404) return noBucket(location);
  if (['RequestTimeout', 'BadDigest', 'IncompleteBody'].includes(code)) return new TryAgain(why);
  if (code === 'RequestTimeTooSkewed') return accessDenied(location.url, why, "correct this machine's clock");
  if (status === 401 || status === 403 || code.includes('Token')) return accessDenied(location.url, why, PERMISSIONS);
  if (status === 501) return unavailable(location.url, why, 'the store must support conditional writes');
  const region = /^[a-z0-9-]{1,30}$/.exec(String(answer.headers['x-amz-bucket-region'] ?? ''))?.[0];
  const isElsewhere = region !== undefined && (status === 301 || code === 'AuthorizationHeaderMalformed');
  return unavailable(
    location.url,
    why,
    isElsewhere ? `set AWS_REGION=${region}` : 'check AWS_REGION and AWS_ENDPOINT_URL',
  );
}

/** Nothing else of an error's body is shown: it may repeat the key id and the session token. */
function errorCode({ body }: BucketAnswer): string {
  return /<Code>([A-Z][a-z][A-Za-z]{1,40})<\/Code>/.exec(body.toString())?.[1] ?? '';
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function textOf(xml: string, element: string): string {
  const text = new RegExp(`<${element}>([^<]*)<`).exec(xml)?.[1] ?? '';
  return text.replace(/&#?(\w+);/g, (_, name: string) => ENTITIES[name] ?? String.fromCharCode(Number(`0${name}`)));
}
