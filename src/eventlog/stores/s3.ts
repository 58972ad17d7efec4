import { createHash } from 'node:crypto';
import aws4 from 'aws4';
import { failure } from '../../core/diagnostics.ts';
import type { S3Bearer } from '../../core/job-sign-in.ts';
import { baseUrlProblem } from '../../core/text/urls.ts';
import type { EnvVars } from '../../core/values/value.ts';
import { mapMembers } from '../../core/values/value.ts';
import type { HttpClient } from '../../http/client.ts';
import { awsCredentials } from './aws-credentials.ts';
import { type AwsSettings, awsSettings } from './aws-settings.ts';
import { ageIn, askBucket, type BucketAnswer } from './bucket-errors.ts';
import type { BucketLocation } from './location.ts';
import { type ObjectStore, TryAgain } from './object-store.ts';
import { isNoSuchObject, rightRegion, s3Refusal } from './s3-refusals.ts';

interface S3Caller {
  readonly env: EnvVars;
  /** The token of a job that `infra ci` has signed in. */
  readonly bearer: S3Bearer | undefined;
  /** The origins that may get that token, beside its own. */
  readonly allowedEndpoints: readonly string[];
}

type Headers = Record<string, string>;

interface Access {
  /** Null for AWS itself. */
  readonly endpoint: string | null;
  /** The remedy for a denied request. */
  readonly hint: string;
  /** The request's headers, with those that authorise it. */
  headersOf(request: Omit<aws4.Request, 'headers'> & { readonly headers: Headers }): Promise<Headers>;
}

export async function openS3(location: BucketLocation, http: HttpClient, caller: S3Caller): Promise<ObjectStore> {
  const { url, prefix } = location;
  const settings = await awsSettings(caller.env);
  const access = tokenAccess(caller, settings) ?? (await keyAccess(caller, settings, http));
  const pathOf = (name: string) => `/${escaped(prefix + name).replaceAll('%2F', '/')}`;
  let bucketRegion = settings.region;

  async function send(region: string, path: string, signal: AbortSignal, body: Buffer | null): Promise<BucketAnswer> {
    const target = new URL(bucketUrl(location, region, access.endpoint) + path);
    const method = body === null ? 'GET' : 'PUT';
    const request = { service: 's3', region, method, host: target.host, path: target.pathname + target.search };
    const headers = await access.headersOf({
      ...request,
      headers: {},
      ...(body && { body, headers: createHeaders(body) }),
    });
    return askBucket(http, location, { url: target, method, headers, body, signal });
  }

  /** A profile's region serves all of a person's work, so the bucket may well be in another. */
  async function ask(path: string, signal: AbortSignal, body: Buffer | null = null): Promise<BucketAnswer> {
    const answer = await send(bucketRegion, path, signal, body);
    const region = settings.isRegionOfProfile ? rightRegion(answer) : null;
    if (region === null) return answer;
    bucketRegion = region;
    return send(region, path, signal, body);
  }

  return {
    url,
    endpoint: bucketUrl(location, settings.region, access.endpoint),
    mayIgnoreConditions: true,
    async create(name, bytes, signal) {
      const answer = await ask(pathOf(name), signal, bytes);
      if (answer.status === 200 || answer.status === 412) return answer.status === 200;
      throw s3Refusal(location, answer, `creating ${name}`, access.hint);
    },
    async get(name, signal) {
      const answer = await ask(pathOf(name), signal);
      if (answer.status === 200) return answer.body;
      if (isNoSuchObject(answer)) return null;
      throw s3Refusal(location, answer, `reading ${name}`, access.hint);
    },
    async list(request, signal) {
      const query = ['list-type=2', `prefix=${escaped(prefix + request.prefix)}`, `max-keys=${request.limit}`];
      if (request.token !== null) query.push(`continuation-token=${escaped(request.token)}`);
      else if (request.after !== null) query.push(`start-after=${escaped(prefix + request.after)}`);
      const answer = await ask(`?${query.join('&')}`, signal);
      if (answer.status !== 200) throw s3Refusal(location, answer, `listing ${request.prefix}`, access.hint);
      const xml = answer.body.toString();
      if (!xml.includes('</ListBucketResult>')) throw new TryAgain('a listing is incomplete');
      const items = (xml.match(/<Contents>.*?<\/Contents>/gs) ?? []).map((item) => ({
        name: textOf(item, 'Key').slice(prefix.length),
        ageMs: ageIn(answer, textOf(item, 'LastModified')),
        ...(textOf(item, 'Size') !== '' && { size: Number(textOf(item, 'Size')) }),
      }));
      return { items, next: textOf(xml, 'NextContinuationToken') || null };
    },
    close: () => http.close(),
  };
}

/** Null without a token, or if the job names keys: its bucket may be in another cloud. */
function tokenAccess({ env, bearer, allowedEndpoints }: S3Caller, settings: AwsSettings): Access | null {
  if (bearer === undefined || env['AWS_ACCESS_KEY_ID'] || env['AWS_PROFILE']) return null;
  const endpoint = settings.endpoint ?? bearer.origin;
  const { origin } = new URL(endpoint);
  const isAllowed = [bearer.origin, ...allowedEndpoints].some((allowed) => URL.parse(allowed)?.origin === origin);
  const problem = baseUrlProblem(endpoint) ?? (isAllowed ? null : `it is neither ${bearer.origin} nor allowed`);
  if (problem !== null) {
    const hint =
      "Unset AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL or the profile's endpoint_url, or give the job that store's keys. To trust it with the token, pass --allow-endpoint.";
    throw failure(
      'ENDPOINT_NOT_ALLOWED',
      `The job's token is not sent to the S3 endpoint ${origin}: ${problem}.`,
      hint,
    );
  }
  return {
    endpoint,
    hint: bearer.accessHint,
    headersOf: async ({ headers }) => ({ ...headers, Authorization: `Bearer ${bearer.token()}` }),
  };
}

async function keyAccess({ env }: S3Caller, { region, endpoint }: AwsSettings, http: HttpClient): Promise<Access> {
  const keys = await awsCredentials(env, region, http);
  return {
    endpoint,
    hint: 'readers need s3:GetObject and s3:ListBucket, writers also s3:PutObject',
    async headersOf(request) {
      const { headers = {} } = aws4.sign(request, await keys());
      return mapMembers(headers, String);
    },
  };
}

function bucketUrl({ bucket }: BucketLocation, region: string, endpoint: string | null): string {
  if (endpoint !== null) return `${endpoint}/${bucket}`;
  const host = `s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`;
  // AWS's certificate does not cover a bucket name with dots.
  return bucket.includes('.') ? `https://${host}/${bucket}` : `https://${bucket}.${host}`;
}

function createHeaders(body: Buffer): Headers {
  const md5 = createHash('md5').update(body).digest('base64');
  return { 'If-None-Match': '*', 'Content-MD5': md5, 'Content-Type': 'application/octet-stream' };
}

/** Signatures need RFC 3986, which reserves five more characters. */
function escaped(text: string): string {
  return encodeURIComponent(text).replace(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function textOf(xml: string, element: string): string {
  const text = new RegExp(`<${element}>([^<]*)<`).exec(xml)?.[1] ?? '';
  return text.replace(/&#?(\w+);/g, (_, name: string) => ENTITIES[name] ?? String.fromCharCode(Number(`0${name}`)));
}
