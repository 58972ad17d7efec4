// `--docs`: downloads Google's public discovery documents, without a credential, and keeps them in the user's cache.

import { mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { orNull } from '../../core/values/value.ts';
import { HttpClient, type Trouble } from '../../http/client.ts';
import { readProxy } from '../../http/proxy.ts';
import {
  type Api,
  type Describe,
  descriptionsIn,
  discoveryUrl,
} from '../../providers/google/describe/field-descriptions.ts';
import { cacheFolder, type System } from '../system/system.ts';

/** An older copy is used only if the download fails. */
const FRESH_MS = 30 * 24 * 60 * 60 * 1000;
const REQUEST_MS = 30_000;

export interface DocsRequest {
  readonly host: Pick<System, 'env' | 'home' | 'now'>;
  warn(warning: Diagnostic): void;
}

type Loaded = { readonly texts: ReadonlyMap<string, string> } | Pick<Trouble, 'text' | 'hint'>;

/** Runs `build` twice: first to learn which APIs it describes, and then with their descriptions. */
export async function withDescriptions<T>({ host, warn }: DocsRequest, build: (describe: Describe) => T): Promise<T> {
  const apis = new Map<string, Api>();
  build(({ collection }) => void apis.set(`${collection.service} ${collection.version}`, collection));
  await using http = new HttpClient({ requestMs: REQUEST_MS }, readProxy(host.env));
  const loading = [...apis].map(async ([name, api]) => ({ name, ...(await load(host, http, api)) }));
  const loaded = await Promise.all(loading);
  const failed = loaded.filter((one) => 'text' in one);
  for (const [cause, same] of Map.groupBy(failed, ({ text }) => text)) {
    const detail = `The fields of ${same.map(({ name }) => name).join(', ')} have no descriptions: ${cause}.`;
    warn(diagnostic('DOCS_UNAVAILABLE', detail, { hint: same[0]?.hint ?? null }));
  }
  const texts = new Map(loaded.flatMap((one) => ('texts' in one ? [...one.texts] : [])));
  return build(({ typeName }, key) => texts.get(`${typeName}.${key}`));
}

async function load(host: DocsRequest['host'], http: HttpClient, api: Api): Promise<Loaded> {
  const path = join(cacheFolder(host), 'discovery', `${api.service}.${api.version}.json`);
  const cached = await readCached(path, api).catch(() => null);
  if (cached !== null && host.now() - cached.savedAt < FRESH_MS) return cached;
  const response = await http.send({ url: discoveryUrl(api), method: 'GET', headers: {}, body: null });
  if (response.kind !== 'answered') return cached ?? response.trouble;
  if (response.status !== 200) return cached ?? { text: `Google answered with HTTP ${response.status}` };
  const texts = parse(response.body, api);
  if (texts === null) return cached ?? { text: 'the response is no discovery document' };
  // A cache that can't be written, or a half-written copy, only costs another download.
  await save(path, response.body).catch(() => {});
  return { texts };
}

async function readCached(path: string, api: Api) {
  const texts = parse(await readFile(path), api);
  return texts && { texts, savedAt: (await stat(path)).mtimeMs };
}

async function save(path: string, document: Buffer): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeFile(path, document);
}

function parse(document: Buffer, api: Api) {
  return orNull(() => descriptionsIn(JSON.parse(document.toString()), api));
}
