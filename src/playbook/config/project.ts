import { realpath, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as z from 'zod/mini';
import { type Diagnostic, diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import type { ProjectDefaults } from '../defaults.ts';
import { readTextFile } from '../files.ts';
import { isInside } from '../globs.ts';
import { type GuardLevel, readGuard } from '../guard.ts';
import { checkDefaultsKeys } from '../keys.ts';
import { readTime } from '../scalars.ts';
import { Findings } from '../yaml/findings.ts';
import { asMap, checkShape, literalValue } from '../yaml/shape.ts';
import { child, type MapNode, type TreeNode } from '../yaml/tree.ts';
import { parseConfig, readSetting } from './settings.ts';

const CONFIG_NAME = 'infra.yaml';

/** A known deviation that drift shows as ignored. */
export interface DriftIgnore {
  /** A URN, `*` for any run of characters. */
  readonly urn: string;
  /** Null: every field. */
  readonly field: string | null;
  readonly reason: string;
  /** A date, or null for no end. */
  readonly until: string | null;
}

/** infra.yaml. It may be untrusted, so it can't choose credentials. */
export interface ProjectConfig extends ProjectDefaults {
  /** Absolute. */
  readonly path: string;
  /** The folder that `.infra` and relative paths belong to; absolute. */
  readonly folder: string;
  readonly playbooks: readonly string[];
  readonly stack: string | null;
  readonly ignore: readonly DriftIgnore[];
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
}

export interface ProjectConfigResult {
  /** Null when there is none, or when a diagnostic is an error. */
  readonly config: ProjectConfig | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** Finds and reads infra.yaml: beside the playbook or above it, up to the repository's root. */
export async function loadProjectConfig(request: ProjectConfigRequest): Promise<ProjectConfigResult> {
  const named = request.override === null ? null : resolve(request.cwd, request.override);
  const path = named ?? (await findConfig(startOf(request)));
  if (path === null) return { config: null, diagnostics: [] };
  const foreign = named === null ? await refuseForeign(path, request) : null;
  if (foreign !== null) return { config: null, diagnostics: [foreign] };
  return readTextFile(path).then(
    ({ text }) => parseProjectConfig(path, text),
    (error: unknown) => ({ config: null, diagnostics: diagnosticsOf(error) }),
  );
}

function startOf({ cwd, playbook }: ProjectConfigRequest): string {
  return playbook === null ? cwd : dirname(resolve(cwd, playbook));
}

/** Outside a repository, parent folders are not searched: other people may control them. */
async function findConfig(start: string): Promise<string | null> {
  const found: string[] = [];
  for (let folder = start; ; folder = dirname(folder)) {
    if (await exists(join(folder, CONFIG_NAME))) found.push(join(folder, CONFIG_NAME));
    if (await exists(join(folder, '.git'))) return found[0] ?? null;
    if (folder === dirname(folder)) return found.find((path) => dirname(path) === start) ?? null;
  }
}

async function exists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}

async function refuseForeign(path: string, request: ProjectConfigRequest): Promise<Diagnostic | null> {
  const beside = request.playbook === null ? request.cwd : resolve(request.cwd, request.playbook);
  const [config, owner] = await Promise.all([stat(path), stat(beside).catch(() => null)]);
  if (owner === null || owner.uid === config.uid) return null;
  const what = request.playbook === null ? 'the current folder' : 'the playbook';
  return diagnostic('CONFIG_INVALID', `${path} and ${what} belong to different users.`, {
    hint: 'pass it with --config if you trust it',
  });
}

const KEYS = new Set(['playbooks', 'stack', 'defaults', 'ignore', 'guard', 'parallelism', 'eventlog']);
const IGNORE_KEYS = ['urn', 'field', 'reason', 'until'];
// Schemas are built when a file needs them: building them all slows every start.
const text = () => z.string().check(z.minLength(1));
const date = () =>
  z
    .string()
    .check(z.refine((value) => readTime(value) !== null, 'must be a date such as 2030-12-31 that the calendar has'));
const ignoreSchema = () =>
  z.array(z.strictObject({ urn: text(), field: z.optional(text()), reason: text(), until: z.optional(date()) }));

export async function parseProjectConfig(path: string, content: string): Promise<ProjectConfigResult> {
  const findings = new Findings();
  const root = parseConfig({ path, text: content }, CONFIG_NAME, KEYS, findings);
  if (root === null) return { config: null, diagnostics: findings.list() };
  const folder = dirname(path);
  const config: ProjectConfig = {
    path,
    folder,
    playbooks: readSetting(root, 'playbooks', z.array(text()), findings) ?? [],
    stack: readSetting(root, 'stack', text(), findings),
    defaults: readDefaults(child(root, 'defaults'), findings),
    ignore: readIgnores(root, findings),
    guard: readProjectGuard(child(root, 'guard'), findings),
    parallelism: readSetting(root, 'parallelism', z.int().check(z.gte(1), z.lte(1000)), findings),
    eventlog: await readEventlog(child(root, 'eventlog'), folder, findings),
  };
  return { config: findings.failed ? null : config, diagnostics: findings.list() };
}

function readIgnores(root: MapNode, findings: Findings): readonly DriftIgnore[] {
  const ignores = readSetting(root, 'ignore', ignoreSchema(), findings, IGNORE_KEYS) ?? [];
  return ignores.map(({ urn, field, reason, until }) => ({ urn, field: field ?? null, reason, until: until ?? null }));
}

/** Refuses auth and endpoint: a file that is picked up automatically must not choose where credentials go. */
function readDefaults(node: TreeNode | null, findings: Findings): MapNode | null {
  const defaults = node === null ? null : asMap(node, 'defaults', findings, 'CONFIG_INVALID');
  if (defaults === null) return null;
  for (const key of ['auth', 'endpoint']) {
    const entry = defaults.entries.get(key);
    if (entry === undefined) continue;
    findings.add('CONFIG_INVALID', `defaults.${key} is not accepted in ${CONFIG_NAME}.`, entry, {
      hint: 'it belongs in the playbook or in your own config.yaml',
    });
  }
  checkDefaultsKeys(defaults, findings);
  return defaults;
}

function readProjectGuard(node: TreeNode | null, findings: Findings): GuardLevel | null {
  return node === null ? null : readGuard(node, CONFIG_NAME, findings);
}

/** Accepts only a file inside the folder, so that infra.yaml can't send the log elsewhere. */
async function readEventlog(node: TreeNode | null, folder: string, findings: Findings): Promise<string | null> {
  if (node === null) return null;
  const value = checkShape(text(), literalValue(node), node, [], 'eventlog', findings, 'CONFIG_INVALID');
  if (value === null) return null;
  const path = eventlogPath(value, folder);
  if (path !== null && isInside(path, folder) && (await staysInside(path, folder))) return path;
  const detail = `eventlog in ${CONFIG_NAME} must be a file inside its folder.`;
  findings.add('CONFIG_INVALID', detail, node, {
    hint: 'give other logs with --eventlog, INFRA_EVENTLOG or your own config.yaml',
  });
  return null;
}

function eventlogPath(value: string, folder: string): string | null {
  if (value.startsWith('file:')) {
    if (!URL.canParse(value) || new URL(value).host !== '') return null;
    return fileURLToPath(value);
  }
  return /^[a-z][a-z0-9+.-]*:/i.test(value) || value === '-' ? null : resolve(folder, value);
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
