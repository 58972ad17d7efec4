import { createHash } from 'node:crypto';
import aws4 from 'aws4';
import type { HttpClient } from '../../http/client.ts';
import { awsCredentials, type Environment } from './aws-credentials.ts';
import { awsSettings } from './aws-settings.ts';
import { ageIn, askBucket, type BucketAnswer } from './bucket-errors.ts';
import type { BucketLocation } from './location.ts';
import { type ObjectStore, TryAgain } from './object-store.ts';
import { isNoSuchObject, rightRegion, s3Refusal } from './s3-refusals.ts';

export async function openS3(location: BucketLocation, http: HttpClient, env: Environment): Promise<ObjectStore> {
  const { url, prefix } = location;
  const settings = await awsSettings(env);
  const keys = await awsCredentials(env, settings.region, http);
  const pathOf = (name: string) => `/${escaped(prefix + name).replaceAll('%2F', '/')}`;
  let bucketRegion = settings.region;

  async function send(region: string, path: string, signal: AbortSignal, body: Buffer | null): Promise<BucketAnswer> {
    const target = new URL(bucketUrl(location, region, settings.endpoint) + path);
    const method = body === null ? 'GET' : 'PUT';
    const request = { service: 's3', region, method, host: target.host, path: target.pathname + target.search };
    const signed = aws4.sign({ ...request, ...(body && { body, headers: createHeaders(body) }) }, await keys());
    const headers = Object.fromEntries(Object.entries(signed.headers ?? {}).map(([key, text]) => [key, String(text)]));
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
    endpoint: bucketUrl(location, settings.region, settings.endpoint),
    mayIgnoreConditions: true,
    async create(name, bytes, signal) {
      const answer = await ask(pathOf(name), signal, bytes);
      if (answer.status === 200 || answer.status === 412) return answer.status === 200;
      throw s3Refusal(location, answer, `creating ${name}`);
    },
    async get(name, signal) {
      const answer = await ask(pathOf(name), signal);
      if (answer.status === 200) return answer.body;
      if (isNoSuchObject(answer)) return null;
      throw s3Refusal(location, answer, `reading ${name}`);
    },
    async list(request, signal) {
      const query = ['list-type=2', `prefix=${escaped(prefix + request.prefix)}`, `max-keys=${request.limit}`];
      if (request.token !== null) query.push(`continuation-token=${escaped(request.token)}`);
      else if (request.after !== null) query.push(`start-after=${escaped(prefix + request.after)}`);
      const answer = await ask(`?${query.join('&')}`, signal);
      if (answer.status !== 200) throw s3Refusal(location, answer, `listing ${request.prefix}`);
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

function bucketUrl({ bucket }: BucketLocation, region: string, endpoint: string | null): string {
  if (endpoint !== null) return `${endpoint}/${bucket}`;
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

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function textOf(xml: string, element: string): string {
  const text = new RegExp(`<${element}>([^<]*)<`).exec(xml)?.[1] ?? '';
  return text.replace(/&#?(\w+);/g, (_, name: string) => ENTITIES[name] ?? String.fromCharCode(Number(`0${name}`)));
}
