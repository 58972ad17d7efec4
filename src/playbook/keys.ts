// The keys of a playbook. `infra fmt` writes them in this order, and docs/playbook.md prints the descriptions.

import { didYouMean } from '../core/nearest.ts';
import type { ActionSpec } from '../core/resource.ts';
import { MODIFIER_KEYS } from '../core/step.ts';
import { omit } from '../core/value.ts';
import type { Findings } from './yaml/findings.ts';
import { checkKeys } from './yaml/shape.ts';
import { type Entry, type MapNode, mergeMaps, type TreeNode } from './yaml/tree.ts';

/** Key to description. Null marks a key of NoETL that is accepted with a note and has no effect. */
export type KeyTable = Readonly<Record<string, string | null>>;

const ignored = (...keys: readonly string[]): KeyTable => Object.fromEntries(keys.map((key) => [key, null]));

export const ROOT_KEYS: KeyTable = {
  apiVersion: 'Required: `infra/v1` or `noetl.io/v2`.',
  kind: '`Playbook`. Required with `noetl.io/v2`.',
  metadata: 'Required: `{ name: org }`. The event log knows the playbook by this name.',
  inputs: 'Checked keys of the workload: `{ tier: { type: string, default: dev } }`.',
  data: 'YAML or JSON files for templates: `{ projects: data/projects/*.yaml }`.',
  files: 'Text files for templates: `{ startup: scripts/startup.sh }`.',
  workload: 'Your variables: `{ org: "123456789012" }`.',
  defaults: 'Tool keys for every step: `{ stack: prod, reconcile: enforce }`.',
  ...ignored('keychain', 'executor', 'workbook', 'vars', 'spec', 'tracing'),
  workflow: 'Required: the list of steps.',
  outputs: 'Values for `infra output` and for callers: `{ url: "{{ steps.web.resource.uri }}" }`.',
};

export const STEP_KEYS: KeyTable = {
  step: 'Required: a name that is unique in the playbook.',
  desc: 'A description for the plan.',
  when: 'Skips the step unless it is true: `"{{ workload.env == \'prod\' }}"`.',
  depends_on: 'Steps or addresses that run first: `[folders, "projects[web]"]`.',
  loop: 'One loop, or a list of nested loops.',
  timeout: 'Used if the tool has no `timeout`.',
  spec: "NoETL's admission rules (`policy.admit`) and `next_mode`.",
  use: 'A module: `./modules/queue.yaml`, `"@acme/modules/queue.yaml"` or `infra/postgres`.',
  with: "The module's inputs: `{ project: acme-shop }`.",
  tool: "NoETL's form: the tool keys in a mapping with `kind: provider`.",
  ...ignored('args', 'set', 'vars', 'retry'),
  next: "NoETL's arcs to the following steps: `[{ step: projects }]`.",
};

export const LOOP_KEYS: KeyTable = {
  in: 'Required: a list or a map, such as `"{{ workload.teams }}"`.',
  iterator: 'Required: a name. With `team`, templates read the element as `iter.team`.',
  ...ignored('mode', 'spec'),
};

export const TOOL_KEYS: KeyTable = {
  kind: 'Required on every tool: `provider`. Steps of other kinds are skipped.',
  provider: '`google` or `yandex`. A full action name implies it.',
  runtime: "Google: `rest`. NoETL's `rust-sdk` means the same.",
  service: 'Google: allows a short action. `cloudresourcemanager.googleapis.com` goes with `projects.ensure`.',
  action: 'Required: `google.cloudresourcemanager.projects.ensure`.',
  stack: 'The stack that owns the resource: `prod`.',
  reconcile: '`report` (the default), `enforce` or `adopt`.',
  dry_run: '`true` holds the step: it is planned but not applied.',
  protect: '`true` refuses to delete the resource.',
  replace: '`true` deletes the resource and creates it again when the playbook changes a fixed field.',
  auth: "How to sign in: `{ type: gcp_adc }`, or a credential's name.",
  guard: 'Pins the target: `{ require_org: "123456789012" }`.',
  endpoint: 'Google: another base URL, such as `http://127.0.0.1:8089`. Needs `--allow-endpoint`.',
  settings: 'Yandex: `{ folder_id: b1gexample }`.',
  identity: 'Yandex: the ownership labels, `{ project: acme, owner: platform }`.',
  logical_id: "Yandex: the resource's name within the stack. Derived from the address by default.",
  resource_id: 'Yandex: the id of a live resource to adopt.',
  timeout: 'The time limit of the step: `30s`, `5m`.',
  poll: 'Limits on waiting for an operation: `{ max_attempts: 30, interval_ms: 2000, max_wait_secs: 120 }`. That is the default for folders, projects, services, billing and grants; other kinds wait two hours.',
  confirm: '`infra exec`: the digest that confirms a delete or an adoption.',
  known_desired: '`infra exec`: the recorded state that a report compares with.',
  ...ignored('name', 'desc', 'spec', 'set', 'vars', 'retry', 'args', 'output'),
  version: 'Generic Google kinds: the API version, such as `v1beta1`.',
  options: 'Generic Google kinds: query parameters, such as `{ project: acme-logs }`.',
  allow_restart: 'Compute instances: `true` lets an update stop the machine and start it again.',
  create_only: 'Generic Google kinds: fields that are sent at create and never compared, such as `[settings.tier]`.',
  revision: 'Generic Google kinds: a new value sends the write-only fields again.',
  input: "The action's input: `{ project_id: acme-web }`.",
};

/** The tool keys that may stand on the step itself under `infra/v1`. */
export const SHORT_KEYS: KeyTable = omit(TOOL_KEYS, ['kind', ...Object.keys(STEP_KEYS)]);

const PROVIDER_KEYS: Readonly<Record<string, KeyTable>> = {
  google: omit(TOOL_KEYS, ['settings', 'identity', 'logical_id', 'resource_id']),
  yandex: omit(TOOL_KEYS, ['runtime', 'service', 'endpoint', ...MODIFIER_KEYS]),
};
export const PROVIDERS = Object.keys(PROVIDER_KEYS);
const DEFAULTS_KEYS = [...Object.keys(omit(TOOL_KEYS, ['kind', ...MODIFIER_KEYS])), 'prune'];
/** Merging two of these would give a third that nobody wrote. */
const REPLACED_WHOLE = new Set(['auth', 'endpoint']);

const hasNoEffect = (key: string) => `\`${key}\` belongs to NoETL and has no effect here.`;

export function checkRootKeys(root: MapNode, findings: Findings): void {
  for (const [key, entry] of root.entries) {
    if (ROOT_KEYS[key] === null) findings.add('KEY_IGNORED', hasNoEffect(key), entry);
    if (Object.hasOwn(ROOT_KEYS, key) || key.startsWith('x-')) continue;
    const hint = didYouMean(key, Object.keys(ROOT_KEYS)) ?? 'start keys of your own with `x-`';
    findings.add('UNKNOWN_KEY', `A playbook has no key "${key}".`, entry, { hint });
  }
}

/** Reports unknown keys in a part of a step, and notes NoETL's. `what` names the part. */
export function checkStepKeys(map: MapNode, table: KeyTable, what: string, address: string, findings: Findings): void {
  let hasUnknown = false;
  for (const [key, entry] of map.entries) {
    hasUnknown ||= !Object.hasOwn(table, key);
    if (table[key] === null) findings.add('KEY_IGNORED', hasNoEffect(key), entry, { address });
  }
  if (hasUnknown) checkKeys(map, Object.keys(table), what, findings);
}

export function checkToolKeys(tool: MapNode, provider: string, step: string, findings: Findings): void {
  checkStepKeys(tool, PROVIDER_KEYS[provider] ?? TOOL_KEYS, `The tool of step "${step}" (${provider})`, step, findings);
}

export function checkDefaultsKeys(defaults: MapNode | null, findings: Findings): void {
  if (defaults !== null) checkKeys(defaults, DEFAULTS_KEYS, 'defaults', findings);
}

/** The playbook's defaults override those of infra.yaml. */
export function mergeDefaults(project: MapNode | null, playbook: MapNode | null): MapNode | null {
  if (project === null || playbook === null) return playbook ?? project;
  return mergeMaps(project, playbook, REPLACED_WHOLE);
}

/** Fills a tool from the defaults that its action accepts. Guards add up instead: see `addGuards`. */
export function withDefaults(
  tool: MapNode,
  defaults: MapNode | null,
  action: Pick<ActionSpec, 'provider' | 'inputKeys'>,
): MapNode {
  if (defaults === null) return tool;
  const table = PROVIDER_KEYS[action.provider] ?? TOOL_KEYS;
  const entries = new Map<string, Entry>();
  for (const [key, entry] of defaults.entries) {
    if (typeof table[key] !== 'string' || key === 'guard') continue;
    entries.set(key, key === 'input' ? { ...entry, value: onlyKeys(entry.value, action.inputKeys) } : entry);
  }
  return mergeMaps({ ...defaults, entries }, tool, REPLACED_WHOLE);
}

export function onlyKeys(node: TreeNode, keys: readonly string[]): TreeNode {
  if (node.kind !== 'map') return node;
  return { ...node, entries: new Map([...node.entries].filter(([key]) => keys.includes(key))) };
}
