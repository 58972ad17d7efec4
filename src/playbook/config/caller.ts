import { stat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import * as z from 'zod/mini';
import { failure } from '../../core/diagnostics.ts';
import type { GuardSpec } from '../../core/step.ts';
import type { JsonObject } from '../../core/value.ts';
import { readTextFile } from '../files.ts';
import { readGuard } from '../guard.ts';
import { child, type MapNode, scalarOf } from '../yaml/tree.ts';
import { ConfigFile, type ConfigResult, someText, textThat, unreadableConfig } from './config-file.ts';

/** The credential that a step selects with `credential: NAME`. Keys are spelt as in the file; paths are absolute. */
export interface CallerCredential {
  readonly type: 'gcp_adc' | 'service_account' | 'bearer' | 'yc_profile';
  readonly scopes?: readonly string[] | undefined;
  readonly quota_project?: string | undefined;
  readonly impersonate?: string | undefined;
  readonly key_file?: string | undefined;
  readonly token_file?: string | undefined;
  readonly token_env?: string | undefined;
  readonly profile?: string | undefined;
}

/** A stack's connection, for verbs that have no playbook. */
export interface CallerStack {
  readonly credential: string | null;
  readonly settings: JsonObject | null;
}

/** The caller's config.yaml: settings that no file in a repository may choose. */
export interface CallerConfig {
  /** The file that was read; null: there is none. */
  readonly path: string | null;
  /** By name, without a prototype: a playbook's `credential: constructor` finds nothing. */
  readonly credentials: Readonly<Record<string, CallerCredential>>;
  readonly stacks: ReadonlyMap<string, CallerStack>;
  readonly eventlog: string | null;
  readonly exposeEnv: readonly string[];
  /** Origins such as http://127.0.0.1:8089. */
  readonly allowEndpoints: readonly string[];
  readonly guard: GuardSpec | null;
}

export const NO_CALLER_CONFIG: CallerConfig = {
  path: null,
  credentials: {},
  stacks: new Map(),
  eventlog: null,
  exposeEnv: [],
  allowEndpoints: [],
  guard: null,
};

export interface CallerConfigRequest {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly home: string;
  /** The caller's user id; null where the system has none. */
  readonly uid: number | null;
}

/** A relative XDG_CONFIG_HOME is ignored, as its specification requires. */
export function callerConfigPath({ env, home }: Pick<CallerConfigRequest, 'env' | 'home'>): string {
  const base = env['XDG_CONFIG_HOME'];
  return join(base !== undefined && isAbsolute(base) ? base : join(home, '.config'), 'infra', 'config.yaml');
}

const OTHERS_WRITE = 0o022;

/** Reads the caller's own configuration. A file that others could have written is refused. */
export async function loadCallerConfig(request: CallerConfigRequest): Promise<ConfigResult<CallerConfig>> {
  const path = callerConfigPath(request);
  const info = await stat(path).catch(({ code }: NodeJS.ErrnoException) => code);
  if (info === 'ENOENT' || info === 'ENOTDIR') return { config: NO_CALLER_CONFIG, diagnostics: [] };
  try {
    if (typeof info === 'object' && request.uid !== null) {
      if (info.uid !== request.uid && info.uid !== 0) throw failure('UNSAFE_PATH', `${path} belongs to another user.`);
      if ((info.mode & OTHERS_WRITE) !== 0)
        throw failure('UNSAFE_PATH', `${path} may be written by others.`, `chmod go-w ${path}`);
    }
    return parseCallerConfig(path, (await readTextFile(path)).text);
  } catch (error) {
    return unreadableConfig(error);
  }
}

const KEYS = ['credentials', 'stacks', 'eventlog', 'expose_env', 'allow_endpoints', 'guard'];

export function parseCallerConfig(path: string, text: string): ConfigResult<CallerConfig> {
  const file = new ConfigFile('config.yaml', KEYS, path, text);
  const origin = textThat(isOrigin, 'must be an origin such as http://127.0.0.1:8089, without user and path');
  const noPassword = z.refine<string>(hasNoPassword, 'must have no password in it: use PGPASSWORD');
  return file.result({
    path,
    credentials: Object.setPrototypeOf(Object.fromEntries(readNamed(file, 'credentials', readCredential)), null),
    stacks: readNamed(file, 'stacks', readStack),
    eventlog: file.setting('eventlog', someText().check(noPassword)),
    exposeEnv: file.setting('expose_env', z.array(variableName())) ?? [],
    allowEndpoints: file.setting('allow_endpoints', z.array(origin))?.map((url) => new URL(url).origin) ?? [],
    guard: readGuard(file.root, 'config.yaml', file.findings)?.spec ?? null,
  });
}

function isOrigin(value: string): boolean {
  if (!URL.canParse(value)) return false;
  const url = new URL(value);
  const plain = url.username === '' && url.password === '' && url.search === '' && url.hash === '';
  return plain && (url.protocol === 'http:' || url.protocol === 'https:') && url.pathname === '/';
}

function hasNoPassword(value: string): boolean {
  return !URL.canParse(value) || (new URL(value).password === '' && !/[?&]password=/i.test(value));
}

/** Reads a mapping whose keys are names that the caller chose. */
function readNamed<T>(file: ConfigFile, key: string, read: (file: ConfigFile, what: string, map: MapNode) => T | null) {
  const values = new Map<string, T>();
  for (const [name, entry] of file.map(child(file.root, key), key)?.entries ?? []) {
    if (!/^\w[\w.-]{0,99}$/.test(name)) {
      const detail = `${key}: ${JSON.stringify(name.slice(0, 60))} is not a name of letters, digits, "_", "." and "-".`;
      file.findings.add('CONFIG_INVALID', detail, entry);
    }
    const map = file.map(entry.value, `${key}.${name}`);
    const value = map && read(file, `${key}.${name}`, map);
    if (value !== null) values.set(name, value);
  }
  return values;
}

const variableName = () => z.string().check(z.regex(/^[A-Za-z_]\w*$/, 'must be the name of a variable'));
const absolutePath = () => textThat(isAbsolute, 'must be an absolute path');
const google = () => ({ scopes: z.optional(z.array(someText())), quota_project: z.optional(someText()) });

/** The keys that each type of credential has beside `type`. */
const CREDENTIALS = {
  gcp_adc: () => ({ ...google(), impersonate: z.optional(someText()) }),
  service_account: () => ({ key_file: absolutePath(), ...google(), impersonate: z.optional(someText()) }),
  bearer: () => ({ token_file: z.optional(absolutePath()), token_env: z.optional(variableName()), ...google() }),
  yc_profile: () => ({ profile: z.optional(someText()) }),
};
const TYPES = Object.keys(CREDENTIALS) as readonly CallerCredential['type'][];
const CREDENTIAL_KEYS = ['scopes', 'quota_project', 'impersonate', 'key_file', 'token_file', 'token_env', 'profile'];

function readCredential(file: ConfigFile, what: string, map: MapNode): CallerCredential | null {
  const node = child(map, 'type');
  const type = TYPES.find((known) => known === scalarOf(node));
  if (type === undefined)
    return file.findings.add('CONFIG_INVALID', `${what}.type must be one of ${TYPES.join(', ')}.`, node ?? map);
  const schema = z.strictObject({ type: z.literal(type), ...CREDENTIALS[type]() });
  const credential = file.setting<CallerCredential>(what, schema, ['type', ...CREDENTIAL_KEYS], map);
  if (credential?.type === 'bearer' && (credential.token_file === undefined) === (credential.token_env === undefined))
    return file.findings.add('CONFIG_INVALID', `${what}: a bearer has either a token_file or a token_env.`, map);
  return credential;
}

function readStack(file: ConfigFile, what: string, map: MapNode): CallerStack | null {
  const keys = { credential: z.optional(someText()), settings: z.optional(z.record(z.string(), z.unknown())) };
  const stack = file.setting(what, z.strictObject(keys), Object.keys(keys), map);
  return stack && { credential: stack.credential ?? null, settings: (stack.settings ?? null) as JsonObject | null };
}
