// A run uses one infra.yaml. This finds the others that its caller may have meant, so that no policy is skipped in silence.

import { existsSync, lstatSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { type Diagnostic, detailText, diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { listOf, objectOf, orNull } from '../../core/values/value.ts';
import { CONFIG_NAME, findConfig } from '../../playbook/config/project.ts';
import { type PlaybookFile, readTextFile } from '../../playbook/files/playbook-files.ts';
import { realPath } from '../../playbook/files/unrecorded-path.ts';
import { Findings } from '../../playbook/yaml/diagnostic-collector.ts';
import { literalValue } from '../../playbook/yaml/parse-with-schema.ts';
import { readYaml } from '../../playbook/yaml/read.ts';
import type { Listener } from '../caller.ts';
import type { Configuration, ConfigurationRequest } from './configuration.ts';

type Playbooks = readonly Pick<PlaybookFile, 'fullPath'>[];

const MISSPELT_NAME = 'infra.yml';
/** The details that a run has printed. Some commands open several playbooks. */
const SAID = new WeakMap<Listener, Set<string>>();

/** The commands whose writes a policy or a guard may forbid. */
const JUDGED_COMMANDS: readonly string[] = ['plan', 'apply', 'destroy', 'exec'];

/** Warns at once: the result of an apply comes after its writes. Throws DiagnosticError if those would escape their rules. */
export async function checkUnusedConfigs(
  call: ConfigurationRequest & { readonly listener: Listener; readonly command: string },
  config: Configuration,
  playbooks: Playbooks,
): Promise<void> {
  const said = SAID.getOrInsertComputed(call.listener, () => new Set());
  const found = await unusedConfigs(call, config, playbooks, JUDGED_COMMANDS.includes(call.command));
  throwErrors(found);
  for (const warning of found) {
    if (!said.has(detailText(warning))) call.listener.warnNow(warning);
    said.add(detailText(warning));
  }
}

/**
 * Names the current folder's infra.yaml, and each file with policies or a guard in or above that folder or a playbook's.
 * Whoever gives `--config` has chosen. With `needsRules`, skipped rules are an error, unless a nearer infra.yaml has taken
 * their place.
 */
export async function unusedConfigs(
  { host: { cwd }, flags }: ConfigurationRequest,
  { file, rules }: Configuration,
  playbooks: Playbooks,
  needsRules = false,
): Promise<readonly Diagnostic[]> {
  if (flags.config !== null) return [];
  const starts = new Set([cwd, ...playbooks.flatMap(({ fullPath }) => [fullPath, realPath(fullPath)].map(dirname))]);
  const seen = new Set([file, rules?.path].flatMap((path) => (path ? [realPath(path)] : [])));
  const ofCurrentFolder = findConfig(cwd);
  const found: Diagnostic[] = [];
  const add = (one: Diagnostic, isRefused: boolean) =>
    found.push(needsRules && isRefused && flags.rulesFrom === null ? { ...one, severity: 'error' } : one);
  for (const path of [...starts].flatMap(configsFrom)) {
    if (seen.has(realPath(path))) continue;
    seen.add(realPath(path));
    const [shown, isRuled] = [relative(cwd, path), await hasRules(path)];
    if (basename(path) === MISSPELT_NAME) {
      if (isRuled) add(misspelt(path), true);
    } else if (!existsSync(path)) add(brokenLink(shown), true);
    else if (path === ofCurrentFolder || isRuled)
      add(passedOver(shown, file && relative(cwd, file)), isRuled && file === null);
  }
  return found;
}

/** Up to the repository's root. Outside a repository the folders of other users don't count. */
function configsFrom(start: string): readonly string[] {
  const folders = [start];
  let top = start;
  for (; top !== dirname(top) && !existsSync(join(top, '.git')); top = dirname(top)) folders.push(dirname(top));
  const isTrusted = (path: string) => existsSync(join(top, '.git')) || ownerOf(path) === ownerOf(realPath(start));
  const paths = folders.flatMap((folder) => [join(folder, CONFIG_NAME), join(folder, MISSPELT_NAME)]);
  return paths.filter((path) => ownerOf(path) !== null && (dirname(path) === start || isTrusted(path)));
}

/** Null if nothing has this path. A link is not followed. */
function ownerOf(path: string): number | null {
  // It still throws if a part of the path is a file, or may not be searched.
  return orNull(() => lstatSync(path, { throwIfNoEntry: false }))?.uid ?? null;
}

/** A playbook or a pipeline may be called infra.yml too. An infra.yaml that can't be read may hold anything. */
async function hasRules(path: string): Promise<boolean> {
  const isFile = existsSync(path) && statSync(path).isFile();
  const file = isFile ? await readTextFile(path).catch(() => null) : null;
  if (file === null) return isFile && basename(path) === CONFIG_NAME;
  if (!/policies|guard/.test(file.text)) return false;
  const tree = readYaml(file.text, path, new Findings());
  if (tree === null) return /^(policies|guard):/m.test(file.text);
  const root = objectOf(literalValue(tree));
  const entries = ['stacks', 'environments'].flatMap((key) => Object.values(objectOf(root[key])).map(objectOf));
  const levels = 'workflow' in root ? [] : [root, ...entries];
  return levels.some(({ policies, guard = null }) => guard !== null || listOf(policies).length > 0);
}

function passedOver(unused: string, used: string | null): Diagnostic {
  const loss = `${unused} is not used, so none of its policies, guard and settings hold.`;
  if (used !== null) {
    const hint = `choose with --config: ${used} keeps this run as it is, and ${unused} brings its own event log`;
    return diagnostic('CONFIG_UNUSED', `${loss} This run uses ${used}.`, { hint });
  }
  const why = 'infra looks beside the playbook, and above it only inside a git repository.';
  const hint = `add --config ${unused} to use it and its event log, or --rules-from ${unused} for its policies alone`;
  return diagnostic('CONFIG_UNUSED', `${loss} ${why}`, { hint });
}

function brokenLink(path: string): Diagnostic {
  const detail = `${path} is a symbolic link to a missing file, so none of its policies, guard and settings hold.`;
  return diagnostic('CONFIG_UNUSED', detail, { hint: 'restore the file, or remove the link' });
}

function misspelt(path: string): Diagnostic {
  const detail = `${path} is not read, so its policies and guard don't hold.`;
  return diagnostic('POLICY_UNUSED', detail, { hint: `Rename it to ${CONFIG_NAME}.` });
}
