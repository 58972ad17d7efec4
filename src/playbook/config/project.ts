import { existsSync } from 'node:fs';
import { realpath, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as z from 'zod/mini';
import { failure, shortList } from '../../core/diagnostics.ts';
import { isInside } from '../../core/file-paths.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { orNull } from '../../core/values/value.ts';
import { readTextFile } from '../files/playbook-files.ts';
import { GUARD, type GuardLevel, readGuard } from '../syntax/guard.ts';
import { checkDefaultsKeys } from '../syntax/keys.ts';
import { readTime } from '../syntax/scalars.ts';
import { MAPPING } from '../syntax/value-types.ts';
import { optional, type ValuesOf, valueType } from '../yaml/key-table.ts';
import { child, entryOf, type MapNode } from '../yaml/tree.ts';
import { ConfigFile, type ConfigResult, someText, textThat, unreadableConfig } from './config-file.ts';
import { checkLinks, ENVIRONMENTS, readLayout, type StackLayout } from './environments.ts';
import { entryOfStack, GLOBS, readStacks, STACKS, SWITCH } from './stacks.ts';

export const CONFIG_NAME = 'infra.yaml';

/** A known deviation that drift shows as ignored. */
export interface DriftIgnore {
  /** A URN, `*` for any run of characters. */
  readonly urn: string;
  /** Null: every field. */
  readonly field: string | null;
  readonly reason: string;
  /** A date, or null for no end. */
  readonly until: string | null;
  /** It follows from the pipeline's access, and infra.yaml does not have it. */
  readonly isImplied?: boolean;
}

/** Lets the resources that match `urn` break one policy. */
export interface Exemption extends Omit<DriftIgnore, 'field'> {
  readonly policy: string;
}

/** infra.yaml. It may be untrusted, so it can't choose credentials. */
export interface ProjectConfig extends StackLayout {
  /** Absolute. */
  readonly path: string;
  /** The folder that `.infra` and relative paths belong to; absolute. */
  readonly folder: string;
  readonly playbooks: readonly string[];
  readonly stack: string | null;
  /** No stack changes or claims another stack's resource without `--take-over`. Null if it is not written. */
  readonly exclusive: boolean | null;
  readonly defaults: MapNode | null;
  readonly guard: GuardLevel | null;
  readonly ignore: readonly DriftIgnore[];
  /** Undefined if the file lacks the key. */
  readonly ignoreLength: number | undefined;
  /** Patterns of files, and `infra/baseline`. */
  readonly policies: readonly string[];
  readonly exempt: readonly Exemption[];
  /** Folders below this file in which playbooks may read files. */
  readonly allowPaths: readonly string[];
  readonly parallelism: number | null;
  /** An absolute path inside the folder. */
  readonly eventlog: string | null;
}

export interface ProjectConfigRequest {
  /** Absolute. */
  readonly cwd: string;
  /** The search starts in this playbook's folder. Null: in the current folder. */
  readonly playbook: string | null;
  /** `--config`. */
  readonly override: string | null;
  /** The running release, which `requires` must admit. Without it, that key is not checked. */
  readonly version?: string;
  /** It is the file that a pull request changes, and perhaps repairs. So its entries need not fit each other. */
  readonly isBeforeChange?: boolean;
}

/** Reads infra.yaml from beside the playbook or above it, up to the repository's root. No config if there is none. */
export async function loadProjectConfig(request: ProjectConfigRequest): Promise<ConfigResult<ProjectConfig>> {
  const { cwd, playbook, override } = request;
  const start = playbook === null ? cwd : dirname(resolve(cwd, playbook));
  const path = override === null ? findConfig(start) : resolve(cwd, override);
  if (path === null) return { config: null, diagnostics: [] };
  try {
    if (override === null) await requireSameOwner(path, request);
    return await parseProjectConfig(path, (await readTextFile(path)).text, request);
  } catch (error) {
    return unreadableConfig(error);
  }
}

/** Outside a repository, parent folders don't count: other people may control them. */
export function findConfig(start: string): string | null {
  let nearest: string | null = null;
  for (let folder = start; ; folder = dirname(folder)) {
    if (existsSync(join(folder, CONFIG_NAME))) nearest ??= join(folder, CONFIG_NAME);
    if (existsSync(join(folder, '.git'))) return nearest;
    if (folder === dirname(folder)) return nearest === join(start, CONFIG_NAME) ? nearest : null;
  }
}

async function requireSameOwner(path: string, { cwd, playbook }: ProjectConfigRequest): Promise<void> {
  const [config, owner] = await Promise.all([stat(path), stat(resolve(cwd, playbook ?? '.')).catch(() => null)]);
  if (owner === null || owner.uid === config.uid) return;
  const detail = `${path} and the ${playbook === null ? 'current folder' : 'playbook'} belong to different users.`;
  throw failure('CONFIG_INVALID', detail, 'pass it with --config if you trust it');
}

const TEXT = valueType('a string', someText);
const PARALLELISM = valueType('a whole number', () => z.int().check(z.gte(1), z.lte(1000)));
const exception = () => {
  const date = textThat((text) => readTime(text) !== null, 'must be a date such as 2030-12-31 that the calendar has');
  return { urn: someText(), reason: someText(), until: z.optional(date) };
};
/** The key is null once a person has removed its last entry. */
const IGNORES = valueType('a list', () =>
  z.nullable(z.array(z.strictObject({ ...exception(), field: z.optional(someText()) }))),
);
const EXEMPTIONS = valueType('a list', () => z.array(z.strictObject({ policy: someText(), ...exception() })));
const isPlainFolder = (path: string) => !/^$|^~|(^|\/)[./]|[\\*?:]/.test(path.replace(/^\.\//, ''));
const FOLDERS = valueType('a list of folders', () =>
  z.array(
    textThat(isPlainFolder, 'must be a folder below infra.yaml, without a wildcard or a name that starts with a dot'),
  ),
);

export const PROJECT_KEYS = {
  requires: optional(TEXT, 'The releases of infra that may work here, as a semver range: `">=0.7"`.'),
  playbooks: optional(GLOBS, "The repository's playbooks: `[org/*.yaml]`."),
  stack: optional(TEXT, 'The stack for steps that set none.'),
  stacks: optional(STACKS, 'The stacks, by name or pattern: `{ prod: { workload: [envs/prod.yaml] } }`.'),
  environments: optional(
    ENVIRONMENTS,
    'Groups of stacks, in an order: `{ prod: { stacks: ["prod-*"], after: [staging] } }`.',
  ),
  exclusive: optional(
    SWITCH,
    "`false`: a stack may claim another stack's resource. `true`: not even a co-owner may change it.",
  ),
  defaults: optional(MAPPING, 'Tool keys for every playbook, except `auth` and `endpoint`.'),
  ignore: optional(IGNORES, 'Drift to ignore: `[{ urn, field, reason, until }]`.'),
  policies: optional(GLOBS, 'The rules that no write may break: `[infra/baseline, policies/*.yaml]`.'),
  exempt: optional(EXEMPTIONS, 'Resources that may break a policy: `[{ policy, urn, reason, until }]`.'),
  guard: optional(GUARD, 'Pins the target. A playbook can only tighten it.'),
  allow_paths: optional(
    FOLDERS,
    'Folders below this file in which playbooks may read files too: `[functions]`. `--untrusted` ignores this key.',
  ),
  parallelism: optional(PARALLELISM, 'The number of requests at once, in all. It replaces the default bounds.'),
  eventlog: optional(TEXT, 'The event log: a file inside this folder, or a `gs://` or `s3://` bucket.'),
};
type ProjectFile = ConfigFile<ValuesOf<typeof PROJECT_KEYS>>;

/** A file that is picked up automatically must not choose where credentials go. */
export const REFUSED_DEFAULTS = ['auth', 'endpoint'];

export async function parseProjectConfig(
  path: string,
  text: string,
  { version, isBeforeChange }: Pick<ProjectConfigRequest, 'version' | 'isBeforeChange'> = {},
): Promise<ConfigResult<ProjectConfig>> {
  const file = new ConfigFile(CONFIG_NAME, PROJECT_KEYS, path, text);
  const range = child(file.root, 'requires');
  // Another release's keys would only hide the cause, so this error stands alone.
  const refusal = range && version ? await (await import('./requires.ts')).whyOtherRelease(range, version) : [];
  if (refusal.length > 0) return { config: null, diagnostics: refusal };
  const [stack, stacks] = [file.setting('stack'), readStacks(file)];
  const layout = readLayout(file, stacks);
  if (!isBeforeChange) checkLinks(file, layout, stacks);
  if (stack !== null) warnOfUnlistedStack(file, stack, layout);
  const ignore = readIgnores(file);
  return file.result({
    path,
    folder: dirname(path),
    playbooks: file.setting('playbooks') ?? [],
    stack,
    ...layout,
    exclusive: file.setting('exclusive'),
    defaults: readDefaults(file),
    ignore,
    ignoreLength: child(file.root, 'ignore') === null ? undefined : ignore.length,
    policies: file.setting('policies') ?? [],
    exempt: (file.setting('exempt') ?? []).map(({ until = null, ...exemption }) => ({ ...exemption, until })),
    guard: readGuard(file.root, CONFIG_NAME, file.findings),
    allowPaths: file.setting('allow_paths') ?? [],
    parallelism: file.setting('parallelism'),
    eventlog: await readEventlog(file, dirname(path)),
  });
}

/** Only a warning: the log may know the stack, and a run may name another one. */
function warnOfUnlistedStack({ root, findings }: ProjectFile, stack: string, { stacks }: StackLayout): void {
  if (stacks.size === 0 || entryOfStack(stacks, stack) !== null) return;
  const names = [...stacks.keys()];
  const detail = `The default stack "${stack}" is not under \`stacks\`, so a run in it has no stack's variables or guard. The stacks are ${shortList(names)}.`;
  const hint = didYouMean(stack, names) ?? 'name one of them, or add it to `stacks`';
  findings.add('STACK_UNLISTED', detail, child(root, 'stack'), { hint });
}

function readIgnores(file: ProjectFile): readonly DriftIgnore[] {
  const ignores = file.setting('ignore') ?? [];
  return ignores.map(({ urn, field = null, reason, until = null }) => ({ urn, field, reason, until }));
}

function readDefaults(file: ProjectFile): MapNode | null {
  const defaults = file.map(child(file.root, 'defaults'), 'defaults');
  const hint = 'it belongs in the playbook or in ~/.config/infra/config.yaml';
  for (const entry of REFUSED_DEFAULTS.flatMap((key) => entryOf(defaults, key) ?? []))
    file.findings.add('CONFIG_INVALID', `defaults.${entry.key} is not accepted in ${CONFIG_NAME}.`, entry, { hint });
  checkDefaultsKeys(defaults, file.findings);
  return defaults;
}

/** Accepts a file inside the folder, or a bucket. With a server, infra.yaml could choose who gets the caller's password. */
async function readEventlog(file: ProjectFile, folder: string): Promise<string | null> {
  const value = file.setting('eventlog');
  if (value === null) return null;
  if (/^(gs|s3):\/\/[^/@:?#]+(\/[^?#]*)?$/.test(value)) return value;
  const path = eventlogPath(value, folder);
  if (path !== null && isInside(path, folder) && (await staysInside(path, folder))) return path;
  const detail = `eventlog in ${CONFIG_NAME} must be a file inside its folder, or a gs:// or s3:// bucket without user or query.`;
  const hint = 'give PostgreSQL and other logs with --eventlog, INFRA_EVENTLOG or ~/.config/infra/config.yaml';
  return file.findings.add('CONFIG_INVALID', detail, child(file.root, 'eventlog'), { hint });
}

function eventlogPath(value: string, folder: string): string | null {
  if (!value.startsWith('file:'))
    return /^[a-z][a-z0-9+.-]*:/i.test(value) || value === '-' ? null : resolve(folder, value);
  // The URL may have an escape that no path can have.
  return URL.parse(value)?.host === '' ? orNull(() => fileURLToPath(value)) : null;
}

/** Whether the part of the path that exists stays inside the folder once symbolic links are resolved. */
async function staysInside(path: string, folder: string): Promise<boolean> {
  const root = await realpath(folder).catch(() => folder);
  for (let part = path; isInside(part, folder); part = dirname(part)) {
    const real = await realpath(part).catch(() => null);
    if (real !== null) return isInside(real, root);
  }
  return true;
}
