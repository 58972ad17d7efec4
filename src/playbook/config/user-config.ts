import { stat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import * as z from 'zod/mini';
import { failure } from '../../core/diagnostics.ts';
import type { GuardSpec } from '../../core/steps/step.ts';
import { type Json, type JsonObject, lazily } from '../../core/values/value.ts';
import { readTextFile } from '../files/playbook-files.ts';
import { GUARD, readGuard } from '../syntax/guard.ts';
import { optional, type ValuesOf, valueType } from '../yaml/key-table.ts';
import { child, type MapNode, scalarOf } from '../yaml/tree.ts';
import { ConfigFile, type ConfigResult, someText, textThat, unreadableConfig } from './config-file.ts';
import { STACK_PATTERN, STACK_PATTERN_WORDS } from './stacks.ts';

/** The credential that a step selects with `credential: NAME`. Keys are written as in the file; paths are absolute. */
export type CallerCredential = Readonly<z.output<ReturnType<typeof anyCredential>>>;

/** A stack's connection, for commands that have no playbook. */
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
  /** By name or pattern. */
  readonly stacks: ReadonlyMap<string, CallerStack>;
  readonly eventlog: string | null;
  readonly exposeEnv: readonly string[];
  readonly publicEnv: readonly string[];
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
  publicEnv: [],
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

const TYPES = ['gcp_adc', 'service_account', 'bearer', 'yc_profile'] as const;
const variableName = () => z.string().check(z.regex(/^[A-Za-z_]\w*$/, 'must be the name of a variable'));
const absolutePath = () => textThat(isAbsolute, 'must be an absolute path');

const anyCredential = () =>
  z.object({
    type: z.enum(TYPES),
    scopes: z.optional(z.array(someText())),
    quota_project: z.optional(someText()),
    impersonate: z.optional(someText()),
    key_file: z.optional(absolutePath()),
    token_file: z.optional(absolutePath()),
    token_env: z.optional(variableName()),
    profile: z.optional(someText()),
  });

const credentialSchema = lazily(() => {
  const { scopes, quota_project, impersonate, token_file, token_env, profile } = anyCredential().shape;
  const google = { scopes, quota_project };
  return z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('gcp_adc'), ...google, impersonate }),
    z.strictObject({ type: z.literal('service_account'), key_file: absolutePath(), ...google, impersonate }),
    z
      .strictObject({ type: z.literal('bearer'), token_file, token_env, ...google })
      .check(
        z.refine(
          (one) => 'token_file' in one !== 'token_env' in one,
          'a bearer has either a token_file or a token_env',
        ),
      ),
    z.strictObject({ type: z.literal('yc_profile'), profile }),
  ]);
});
const stackSchema = lazily(() =>
  z.strictObject({ credential: z.optional(someText()), settings: z.optional(z.record(z.string(), z.custom<Json>())) }),
);

const NAMES = {
  credentials: { form: /^\w[\w.-]{0,99}$/, words: 'a name of letters, digits, "_", "." and "-"' },
  stacks: { form: STACK_PATTERN, words: STACK_PATTERN_WORDS },
};
const named = (key: keyof typeof NAMES, value: () => z.ZodMiniType) =>
  valueType('a mapping', () => z.record(z.string().check(z.regex(NAMES[key].form)), value()));
const VARIABLES = valueType('a list of names', () => z.array(variableName()));
const LOG_URL = valueType('a path or URL', () =>
  someText().check(z.refine(hasNoPassword, 'must have no password in it: use PGPASSWORD')),
);
const ORIGINS = valueType('a list of origins', () =>
  z.array(textThat(isOrigin, 'must be an origin such as http://127.0.0.1:8089, without user and path')),
);

export const CALLER_KEYS = {
  credentials: optional(
    named('credentials', credentialSchema),
    'Your credentials, each under a name that `auth` or `--credential` can give: `{ admin: { type: gcp_adc } }`.',
  ),
  stacks: optional(
    named('stacks', stackSchema),
    'For each stack, or pattern such as `pr-*`: the `credential` and the Yandex `settings` that commands without a playbook use, such as `drift --stack prod`.',
  ),
  eventlog: optional(LOG_URL, 'The event log of your runs: a path, or a URL that contains no password.'),
  expose_env: optional(VARIABLES, 'The secret environment variables that templates may read as `env.<name>`.'),
  public_env: optional(
    VARIABLES,
    'The environment variables that templates may read as plain values. Plans show them, and the event log keeps them.',
  ),
  allow_endpoints: optional(
    ORIGINS,
    "The origins, such as `http://127.0.0.1:8089`, that a playbook's `endpoint` may name without `--allow-endpoint`.",
  ),
  guard: optional(
    GUARD,
    'A guard for all your runs: infra refuses any step outside this organisation, billing account or Yandex folder.',
  ),
};
type CallerFile = ConfigFile<ValuesOf<typeof CALLER_KEYS>>;

export function parseCallerConfig(path: string, text: string): ConfigResult<CallerConfig> {
  const file = new ConfigFile('config.yaml', CALLER_KEYS, path, text);
  return file.result({
    path,
    credentials: Object.setPrototypeOf(Object.fromEntries(readNamed(file, 'credentials', readCredential)), null),
    stacks: readNamed(file, 'stacks', readStack),
    eventlog: file.setting('eventlog'),
    exposeEnv: file.setting('expose_env') ?? [],
    publicEnv: file.setting('public_env') ?? [],
    allowEndpoints: file.setting('allow_endpoints')?.map((url) => new URL(url).origin) ?? [],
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
function readNamed<T>(
  file: CallerFile,
  key: keyof typeof NAMES,
  read: (file: CallerFile, what: string, map: MapNode) => T | null,
) {
  const values = new Map<string, T>();
  for (const [name, entry] of file.map(child(file.root, key), key)?.entries ?? []) {
    if (!NAMES[key].form.test(name)) {
      const detail = `${key}: ${JSON.stringify(name.slice(0, 60))} is not ${NAMES[key].words}.`;
      file.findings.add('CONFIG_INVALID', detail, entry);
    }
    const map = file.map(entry.value, `${key}.${name}`);
    const value = map && read(file, `${key}.${name}`, map);
    if (value !== null) values.set(name, value);
  }
  return values;
}

function readCredential(file: CallerFile, what: string, map: MapNode): CallerCredential | null {
  const node = child(map, 'type');
  if (TYPES.some((type) => type === scalarOf(node))) return file.check(credentialSchema(), what, map);
  return file.findings.add('CONFIG_INVALID', `${what}.type must be one of ${TYPES.join(', ')}.`, node ?? map);
}

function readStack(file: CallerFile, what: string, map: MapNode): CallerStack | null {
  const stack = file.check(stackSchema(), what, map);
  return stack && { credential: stack.credential ?? null, settings: stack.settings ?? null };
}
