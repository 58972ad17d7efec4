import { existsSync } from 'node:fs';
import { lstat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { type Diagnostic, diagnostic, failure, throwErrors } from '../../core/diagnostics.ts';
import type { GuardSpec } from '../../core/steps/step.ts';
import { type Json, type JsonObject, once } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import type { ConfigResult } from '../../playbook/config/config-file.ts';
import { cycleIn, layoutUnder } from '../../playbook/config/environments.ts';
import { CONFIG_NAME, type DriftIgnore, loadProjectConfig, type ProjectConfig } from '../../playbook/config/project.ts';
import { entryOfStack, type StackSettings } from '../../playbook/config/stacks.ts';
import {
  type CallerConfig,
  callerConfigPath,
  loadCallerConfig,
  NO_CALLER_CONFIG,
} from '../../playbook/config/user-config.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import type { EnvListing } from '../../playbook/render/environment-variables.ts';
import { literalValue } from '../../playbook/yaml/parse-with-schema.ts';
import { child } from '../../playbook/yaml/tree.ts';
import type { Flags } from '../flags.ts';
import type { System } from '../system/system.ts';
import { VERSION } from '../version.ts';

/** infra.yaml, the caller's config.yaml and the environment, combined. */
export interface Configuration {
  /** Full path of infra.yaml; null where there is none. */
  readonly file: string | null;
  readonly stack: string | null;
  readonly parallelism: number | null;
  readonly eventlog: string | null;
  readonly project: ProjectConfig | null;
  /** The infra.yaml whose `policies` and `exempt` hold: that of `--rules-from`, else `project`. */
  readonly rules: ProjectConfig | null;
  readonly credentials: CallerConfig['credentials'];
  /** Environment variables that playbooks may see, with their values. */
  readonly env: JsonObject;
  readonly envListing: EnvListing;
  readonly allowedEndpoints: readonly string[];
  /** The caller's own guard. */
  readonly guard: GuardSpec | null;
  /** Each stack's credential and settings, for commands without a playbook. */
  readonly stacks: CallerConfig['stacks'];
  /** The entry of `stacks` in infra.yaml for the run's stack; null if it has none. */
  readonly selected: (StackSettings & { readonly name: string }) | null;
  /** The selected stack's, else the top level's. Globs, relative to the folder of infra.yaml. */
  readonly playbooks: readonly string[];
  readonly ignore: readonly DriftIgnore[];
  readonly notices: readonly Diagnostic[];
}

export interface ConfigurationRequest {
  readonly host: System;
  readonly flags: Flags;
  /** The checkout is a pull request's base, which that pull request may repair. */
  readonly isBeforeChange?: boolean;
  /** The job only compares this checkout with its own, so its `requires` may name another release. */
  readonly isOtherCheckout?: boolean;
}

/** Looks for infra.yaml from the playbook's folder, or else the current one. Throws the problems of both files. */
export async function readConfiguration(
  { host, flags, isBeforeChange = false, isOtherCheckout = false }: ConfigurationRequest,
  playbook?: string,
): Promise<Configuration> {
  const [project, caller] = await Promise.all([
    loadProjectConfig({
      cwd: host.cwd,
      playbook: playbook ?? null,
      override: flags.config,
      ...(!isOtherCheckout && { version: VERSION }),
      isBeforeChange,
    }),
    loadCallerConfig({ env: host.env, home: host.home, uid: host.uid }),
  ]);
  const notices = [...project.diagnostics, ...caller.diagnostics];
  throwErrors(notices);
  const { config: rules, diagnostics } =
    flags.rulesFrom === null ? { ...project, diagnostics: [] } : await readRules(host, flags.rulesFrom);
  const own = project.config === rules ? rules : project.config && withEphemeralOf(rules, project.config);
  const placed =
    own && rules && own !== rules ? withEnvironmentsOf(rules, own, isBeforeChange) : { project: own, warnings: [] };
  const combined = combine(host, placed.project, caller.config ?? NO_CALLER_CONFIG);
  const config = { ...combined, rules, notices: [...notices, ...diagnostics, ...placed.warnings] };
  return selectStack(config, flags.stack ?? config.stack);
}

/** The change that brings the first infra.yaml finds none in the protected branch. Any other missing file is a typo. */
async function readRules({ cwd }: System, path: string): Promise<ConfigResult<ProjectConfig>> {
  const full = resolve(cwd, path);
  if (basename(full) === CONFIG_NAME && !existsSync(full) && existsSync(dirname(full))) {
    const detail = `--rules-from ${path} does not exist, so no policy of infra.yaml holds, and no stack is ephemeral.`;
    return { config: null, diagnostics: [diagnostic('POLICY_UNUSED', detail)] };
  }
  const rules = await loadProjectConfig({ cwd, playbook: null, override: path, isBeforeChange: true });
  if (rules.config === null && existsSync(full)) {
    const detail = `The rules of --rules-from ${path} can't be read, so even a pull request that fixes them fails this check.`;
    const hint = 'fix them in a pull request, and have an administrator merge it without the check';
    throwErrors([...rules.diagnostics, diagnostic('CONFIG_INVALID', detail, { hint })]);
  }
  throwErrors(rules.diagnostics);
  return rules;
}

/** A stack is ephemeral only if both files say so. */
function withEphemeralOf(rules: ProjectConfig | null, project: ProjectConfig): ProjectConfig {
  const stacks = new Map<string, StackSettings>();
  for (const [name, settings] of project.stacks) {
    const before = rules && (rules.stacks.get(name) ?? entryOfStack(rules.stacks, name));
    stacks.set(name, { ...settings, isEphemeral: settings.isEphemeral && before?.isEphemeral === true });
  }
  // Without its own entry, a stack would fall to an ephemeral pattern.
  for (const [name, before] of rules?.stacks ?? []) {
    const fallback =
      stacks.has(name) || before.isEphemeral ? null : entryOfStack(project.stacks, name.replaceAll('*', '0'));
    if (fallback?.isEphemeral === true) stacks.set(name, { ...fallback, isEphemeral: false });
  }
  return { ...project, stacks };
}

/** Warns of each stack that the change moves into or out of an environment. Throws DiagnosticError. */
function withEnvironmentsOf(rules: ProjectConfig, proposed: ProjectConfig, isBeforeChange: boolean) {
  const project = { ...proposed, ...layoutUnder(rules, proposed) };
  const cycle = isBeforeChange ? null : cycleIn(project);
  if (cycle !== null) {
    const hint = 'change the environments in one pull request, and the needs in the next';
    throw failure('CONFIG_INVALID', `With the environments of --rules-from: ${cycle.detail}`, hint);
  }
  const warnings = [...project.stacks].flatMap(([stack, { environment }]) => {
    if (environment === proposed.stacks.get(stack)?.environment) return [];
    const place = environment === null ? 'no environment' : `the environment ${environment}`;
    const detail = `The stack ${stack} stays in ${place}, because --rules-from supplies each environment's stacks.`;
    return diagnostic('CONFIG_UNUSED', detail, { hint: 'merge this change; the next plan has the new place' });
  });
  return { project, warnings };
}

/** The configuration of a run in this stack. */
export function selectStack(config: Omit<Configuration, 'selected' | 'playbooks'>, name: string | null): Configuration {
  const settings = name === null ? null : settingsOfStack(config, name);
  const selected = name === null || settings === null ? null : { ...settings, name };
  return { ...config, selected, playbooks: selected?.playbooks ?? config.project?.playbooks ?? [] };
}

/** Whether infra.yaml has the playbooks of the selected stack. */
export function listsPlaybooks(config: Configuration): boolean {
  return config.playbooks.length > 0 && (config.selected !== null || stackNames(config).length === 0);
}

export function settingsOfStack({ project }: Pick<Configuration, 'project'>, stack: string): StackSettings | null {
  return project && entryOfStack(project.stacks, stack);
}

export function isEphemeralIn(config: Configuration): (stack: string) => boolean {
  return once((stack) => settingsOfStack(config, stack)?.isEphemeral === true);
}

/** For a report, so that it calls no resource protected that a destroy would delete. */
export function withEphemeralStacks(state: LogState, config: Configuration): LogState {
  return { ...state, model: { ...state.model, isEphemeral: isEphemeralIn(config) } };
}

/** The names and patterns under `stacks` of infra.yaml. */
export function stackNames({ project }: Pick<Configuration, 'project'>): readonly string[] {
  return [...(project?.stacks.keys() ?? [])];
}

function combine({ env, home }: System, project: ProjectConfig | null, caller: CallerConfig) {
  const allowed = env['INFRA_ALLOW_ENDPOINT']?.match(/[^\s,]+/g) ?? [];
  const origins = allowed.map((word) => endpointOrigin(word, 'INFRA_ALLOW_ENDPOINT'));
  const names = [...new Set([...caller.exposeEnv, ...caller.publicEnv])];
  return {
    file: project?.path ?? null,
    stack: project?.stack ?? null,
    parallelism: project?.parallelism ?? null,
    // The caller's config wins, because anyone may have written infra.yaml.
    eventlog: caller.eventlog ?? project?.eventlog ?? null,
    project,
    credentials: caller.credentials,
    env: Object.fromEntries(names.flatMap((name) => (env[name] === undefined ? [] : [[name, env[name]]]))),
    envListing: { file: fromHome(callerConfigPath({ env, home }), home), names, publicNames: caller.publicEnv },
    allowedEndpoints: [...caller.allowEndpoints, ...origins],
    guard: caller.guard,
    stacks: caller.stacks,
    ignore: project?.ignore ?? [],
  };
}

/** A message may be posted in a pull request, where the user's name does not belong. */
function fromHome(path: string, home: string): string {
  return path.startsWith(home + sep) ? `~${path.slice(home.length)}` : path;
}

/** A value under `defaults` of infra.yaml, without rendering its templates. */
export function literalDefault({ project }: Configuration, key: string): Json {
  const node = child(project?.defaults ?? null, key);
  return node === null ? null : literalValue(node);
}

/** Throws DiagnosticError (USAGE) unless `word` is an http(s) URL without credentials. */
export function endpointOrigin(word: string, where: string): string {
  const url = URL.parse(word);
  if (url?.username === '' && url.password === '' && ['http:', 'https:'].includes(url.protocol)) return url.origin;
  throw failure('USAGE', `${where}: an origin is written like http://127.0.0.1:8089, without user and password.`);
}

/** The files that `playbooks:` of infra.yaml names, relative to the current folder. */
export async function configuredPaths(cwd: string, { file, playbooks }: Configuration): Promise<readonly string[]> {
  if (file === null) return [];
  const folder = dirname(file);
  const paths = (await expandGlobs(folder, playbooks)).map((path) => join(folder, path));
  return paths.filter((path) => path !== file).map((path) => relative(cwd, path));
}

/** A playbook that `playbooks:` misses by a typo or behind a symbolic link would have its resources pruned. */
export async function refuseMissedPlaybooks({ file, playbooks }: Configuration): Promise<void> {
  if (file === null) return;
  const problems: string[] = [];
  for (const pattern of playbooks) {
    const found = await expandGlobs(dirname(file), [pattern], (link) => {
      if (/\.(ya?ml|json)$/.test(link)) problems.push(`${link} is a symbolic link, which is not followed`);
      return lstat(join(dirname(file), link));
    });
    if (found.length === 0) problems.push(`"${pattern}" matches no file`);
  }
  const hint = 'Correct or remove the entry.';
  throwErrors(
    problems.map((problem) => diagnostic('CONFIG_INVALID', `In playbooks: of infra.yaml, ${problem}.`, { hint })),
  );
}
