// The keys of a playbook. `infra fmt` writes them in this order, and docs/reference/playbook.md prints the descriptions.

import * as z from 'zod/mini';
import { CLOUD_NAMES, isCloudName, VOCABULARIES } from '../../core/cloud-names.ts';
import { advice, finished, type Hint } from '../../core/command-hints.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import { MODIFIER_KEYS } from '../../core/steps/step.ts';
import { FOREIGN_WORKFLOW_KEYS, pointerFor } from '../../core/terraform-habit-hints.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { keysIn } from '../../core/value-paths.ts';
import { omit, once } from '../../core/values/value.ts';
import { inputSchema } from '../modules/inputs.ts';
import { isTemplate } from '../template/compiler.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { ignored, type Key, type KeyTable, optional, required, valueType } from '../yaml/key-table.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import {
  child,
  type Entry,
  entryOf,
  filled,
  type MapNode,
  mapNode,
  mergeMaps,
  scalarOf,
  type TreeNode,
} from '../yaml/tree.ts';
import { AUTH, ENDPOINT } from './auth-and-endpoint.ts';
import { GUARD } from './guard.ts';
import { NEXT } from './next-routes.ts';
import {
  ANYTHING,
  BOOLEAN,
  COLLECTION,
  choice,
  DRY_RUN,
  DURATION,
  FILESETS,
  FLAG,
  ITERATOR,
  MAPPING,
  METADATA,
  NAME,
  PATHS_BY_NAME,
  POLL,
  STEP_NAME,
  STEP_NAMES,
  TEXT,
  TEXTS,
  URNS,
} from './value-types.ts';

const INPUTS = valueType('a mapping', () => z.record(z.string(), inputSchema()));
const WORKFLOW = valueType('a list of steps', () => z.array(z.unknown()));

export const ROOT_KEYS = {
  apiVersion: required(
    choice('noetl.io/v2', 'infra/v1'),
    '`infra/v1`, or `noetl.io/v2` for a playbook written for the workflow tool NoETL.',
  ),
  kind: optional(choice('Playbook'), 'Always `Playbook`. The key is required only with `apiVersion: noetl.io/v2`.'),
  metadata: required(METADATA, 'the name under which the event log knows the playbook, as `{ name: org }`.'),
  inputs: optional(
    INPUTS,
    'Declares variables with a type and a default, and has their values checked: `{ tier: { type: string, default: dev } }`.',
  ),
  data: optional(
    PATHS_BY_NAME,
    'YAML or JSON files that templates read as `data.<name>`: `{ projects: data/projects/*.yaml }`.',
  ),
  files: optional(
    PATHS_BY_NAME,
    'Text files that templates read as `files.<name>`: `{ startup: scripts/startup.sh }`.',
  ),
  filesets: optional(
    FILESETS,
    'Folders whose files steps upload or pack, and that templates read as `filesets.<name>`: `{ site: { folder: public } }`.',
  ),
  workload: optional(MAPPING, 'Your variables, which templates read as `workload.<name>`: `{ org: "123456789012" }`.'),
  defaults: optional(
    MAPPING,
    'Settings that every step gets unless it has its own: `{ stack: prod, reconcile: enforce }`.',
  ),
  unprotect: optional(
    URNS,
    'The exact URNs of resources that a prune or `destroy` may delete although they are leftovers, or protected by default: `["google:storage:buckets:b/acme-uploads"]`. An entry counts only in the stack that owns the resource, so a playbook of several stacks needs an entry for each. A module can\'t have this key.',
  ),
  ...ignored('keychain', 'executor', 'workbook', 'vars', 'spec', 'tracing'),
  workflow: optional(WORKFLOW, 'The list of steps. Only a playbook with `outputs` may have none.'),
  outputs: optional(
    MAPPING,
    'Values that `infra output` prints, and that a playbook which uses this module can read: `{ url: "{{ steps.web.resource.uri }}" }`.',
  ),
} satisfies KeyTable;

const UNTIL = optional(
  ANYTHING,
  'For `ensure` steps: a condition on the live `resource`. `apply` waits until it holds, and so do the steps that need this one: `"{{ resource.status.isStable }}"`. A field that the resource lacks counts as false. Without a `timeout`, `apply` waits for 30 minutes.',
);

export const STEP_KEYS = {
  step: required(STEP_NAME, 'a name that is unique in the playbook.'),
  desc: optional(ANYTHING, 'A description that the plan shows with the step.'),
  when: optional(
    ANYTHING,
    'A condition. If it is false, the step is skipped, and its resources stay as they are: `"{{ workload.env == \'prod\' }}"`.',
  ),
  enabled: optional(
    ANYTHING,
    'With `false`, the step declares nothing, so the resources that it made are pruned: `"{{ not infra.ephemeral }}"`.',
  ),
  depends_on: optional(
    STEP_NAMES,
    'The steps that must run before this step, by name or address: `[folders, "projects[web]"]`.',
  ),
  loop: optional(
    COLLECTION,
    'Repeats the step for each element of a list or map: `[web, ops]`, `{ web: 80 }`, `"{{ workload.teams }}"`. Templates read `item`, or `item.key` and `item.value` of a map. `{ in: LIST, iterator: NAME }` calls the element `iter.NAME`, and a list of such loops nests them. An empty list, or data with the key `in` or `iterator`, needs this long form.',
  ),
  timeout: optional(DURATION, 'The time limit of the step. A `timeout` under `tool` wins over it.'),
  until: UNTIL,
  spec: optional(
    MAPPING,
    'Only for playbooks written for the workflow tool NoETL: `policy.admit` has rules that decide whether the step runs, and `next_mode` says whether one or all steps of `next` follow.',
  ),
  use: optional(
    TEXT,
    'The module whose steps run in place of this step: `./modules/queue.yaml`, `"@acme/modules/queue.yaml"` or `infra/postgres`.',
  ),
  with: optional(MAPPING, 'The inputs for the module that `use` names: `{ project: acme-shop }`.'),
  tool: optional(
    ANYTHING,
    'Only for playbooks written for the workflow tool NoETL: a map with `kind: provider`, which holds `action`, `input` and the other tool keys.',
  ),
  ...ignored('args', 'set', 'vars', 'retry'),
  next: optional(
    NEXT,
    'Only for playbooks written for the workflow tool NoETL: the steps that follow this step, as in `[{ step: projects }]`.',
  ),
} satisfies KeyTable;

export const LOOP_KEYS = {
  in: required(COLLECTION, 'the list or map to loop over, such as `"{{ workload.teams }}"`.'),
  iterator: required(
    ITERATOR,
    'a name for the current element. With `team`, templates read the element as `iter.team`.',
  ),
  ...ignored('mode', 'spec'),
} satisfies KeyTable;

export const TOOL_KEYS = {
  kind: optional(
    choice('provider'),
    'Only for playbooks written for the workflow tool NoETL. infra runs the steps whose `tool` has `kind: provider`, and skips the others.',
  ),
  provider: optional(
    choice(...CLOUD_NAMES),
    `The cloud: \`${CLOUD_NAMES.join('` or `')}\`. Not needed if \`action\` starts with the name of the cloud.`,
  ),
  runtime: optional(
    choice('rest', 'rust-sdk'),
    "Has no effect, and is accepted for playbooks of the workflow tool NoETL. Both values, `rest` and `rust-sdk`, make infra call Google's REST APIs.",
  ),
  service: optional(
    TEXT,
    'Google: the API, so that `action` can be short. With `cloudresourcemanager.googleapis.com`, the action may be just `projects.ensure`.',
  ),
  action: optional(
    TEXT,
    'The kind of resource, and what to do with it. Required, in the step or in `defaults`: `google.cloudresourcemanager.projects.ensure`.',
  ),
  stack: optional(NAME, 'The stack that owns the resource, such as `prod`.'),
  project: optional(
    TEXT,
    'Google: the project of a resource with a short name, such as `acme-shop`. Templates read it as `infra.project`.',
  ),
  region: optional(
    TEXT,
    'Google: the region of a regional resource with a short name, such as `europe-west1`. Templates read it as `infra.region`.',
  ),
  zone: optional(
    TEXT,
    "Google: the zone of a zonal resource with a short name, such as `europe-west1-b`. In `defaults`, also a Yandex step's `zone_id`. Templates read it as `infra.zone`.",
  ),
  labels: optional(
    MAPPING,
    "Labels for each resource that can have some, such as `{ team: shop }`. They are added to those from further out, and the input's own labels win.",
  ),
  reconcile: optional(
    choice('report', 'enforce', 'adopt'),
    'What `apply` does about a difference: `report` (the default) only shows it, `enforce` changes the cloud, and `adopt` records the live values. It does not hold a delete step; `dry_run` does.',
  ),
  dry_run: optional(DRY_RUN, 'With `true`, plans show the step, but `apply` does not carry it out.'),
  protect: optional(
    FLAG,
    'With `true`, infra refuses to delete the resource until you have applied `false`. `false` also ends the default protection of data.',
  ),
  replace: optional(
    FLAG,
    "With `true`, an edit of a field that can't be changed in place deletes the resource and creates it again.",
  ),
  dropped_fields: optional(
    choice('keep', 'clear'),
    'With `keep`, a field that you remove from the step stays in the cloud. With `clear`, `apply` clears it even if the playbook does not prune.',
  ),
  replace_on: optional(
    TEXTS,
    'Input fields whose edit deletes the resource and creates it again, such as `["metadata.items[startup-script]"]`. Adding or removing a listed field is an edit too, but adding `replace_on` itself replaces nothing. If a value is known only after apply and turns out unchanged, the resource stays. On Yandex, `user_data_file` covers the file\'s content.',
  ),
  auth: optional(
    AUTH,
    'How the step signs in: `{ type: gcp_adc }`, or the name of a credential in ~/.config/infra/config.yaml.',
  ),
  guard: optional(
    GUARD,
    'Refuses the step if it would act outside this organisation, billing account or Yandex folder: `{ require_org: "123456789012" }`. An owned resource without a change is not checked. A prune must pass the guard with which its step was last applied.',
  ),
  endpoint: optional(
    ENDPOINT,
    'Google: a base URL that gets the requests in place of Google, such as `http://127.0.0.1:8089`. The run must allow the URL with `--allow-endpoint`.',
  ),
  settings: optional(
    MAPPING,
    'Yandex: the folder of the resource and other settings for `yc`, as `{ folder_id: b1gexample }`.',
  ),
  identity: optional(
    MAPPING,
    'Yandex: the values of the labels by which infra recognises its own resources, as `{ project: acme, owner: platform }`.',
  ),
  logical_id: optional(
    NAME,
    "For Yandex resources and Google's service account and HMAC keys: the id by which infra recognises the resource. By default it is made from the step's name, so set it to the old id if you rename a Yandex step. To point a key's step at another key that you own, write the end of that key's URN, such as `prod.key`.",
  ),
  resource_id: optional(NAME, 'Yandex: the id of an existing resource that the step should adopt.'),
  timeout: optional(DURATION, 'The time limit of the step, such as `30s` or `5m`.'),
  until: UNTIL,
  poll: optional(
    POLL,
    'How often and how long `apply` polls a long-running operation. By default it waits up to two hours: `{ max_attempts: 30, interval_ms: 2000, max_wait_secs: 120 }`.',
  ),
  confirm: optional(ANYTHING, "Only for `infra exec`: the digest that confirms this step's delete or adoption."),
  known_desired: optional(
    ANYTHING,
    'Only for `infra exec`: the last applied values, with which `reconcile: report` compares the live resource.',
  ),
  ...ignored('name', 'desc', 'spec', 'set', 'vars', 'retry', 'args', 'output'),
  version: optional(TEXT, 'For most Google kinds: the API version, such as `v1beta1`.'),
  options: optional(
    MAPPING,
    "For most Google kinds: query parameters for the API's requests, such as `{ project: acme-logs }`.",
  ),
  allow_restart: optional(BOOLEAN, 'Compute instances: `true` lets an update stop the machine and start it again.'),
  create_only: optional(
    TEXTS,
    'For most Google kinds: fields that are sent only when the resource is created, and whose later changes are ignored, such as `[settings.tier]`. Brackets name one element of a list, which the step need not declare: `["template.containers.env[GIT_SHA]"]`.',
  ),
  shared_lists: optional(
    TEXTS,
    'For most Google kinds: lists that others add to, such as `[access]`. The step adds and removes only its own elements.',
  ),
  unchecked: optional(
    TEXTS,
    "Paths of `input` where a field or value that is newer than infra's tables is sent as written, such as `[template.scaling.warmPoolRatio]`. On Yandex: only a platform or a disk's type. The key does not work where infra defines the inputs, as for a project, folder, grant or secret version. A GKE cluster's unchecked field `x` is updated as `desiredX`.",
  ),
  revision: optional(
    TEXT,
    'Any string or number. A new value makes `apply` resend the write-only fields, such as a password, or make a new secret version or key.',
  ),
  input: optional(MAPPING, 'The fields of the resource, or the other input of the action: `{ project_id: acme-web }`.'),
} satisfies KeyTable;

/** The tool keys that may stand on the step itself under `infra/v1`. */
export const SHORT_KEYS: KeyTable = omit<Key>(TOOL_KEYS, ['kind', ...Object.keys(STEP_KEYS)]);

/** All the keys of a step that has its tool's keys on itself. */
export const SHORT_STEP_KEYS: KeyTable = { ...STEP_KEYS, ...SHORT_KEYS };

/** The tool keys, without those that only other clouds take. */
const keysOf = once((provider: string): KeyTable => {
  if (!isCloudName(provider)) return TOOL_KEYS;
  const { ownKeys } = VOCABULARIES[provider];
  const ofOthers = CLOUD_NAMES.flatMap((name) => VOCABULARIES[name].ownKeys).filter((key) => !ownKeys.includes(key));
  return omit<Key>(TOOL_KEYS, ofOthers);
});

/** Whether any tool of the provider may have the key. */
export function takesKey(provider: string, key: string): boolean {
  return Object.hasOwn(keysOf(provider), key);
}

export const DEFAULTS_KEYS = {
  ...omit<Key>(TOOL_KEYS, ['kind', 'until', 'replace_on', ...MODIFIER_KEYS]),
  prune: optional(
    FLAG,
    '`false` keeps the resources and fields that leave the playbook. `true` also deletes the leftovers, which the default holds.',
  ),
} satisfies KeyTable;

/** Merging two of these would give a third that nobody wrote. */
const REPLACED_WHOLE = new Set(['auth', 'endpoint']);

export function hasEffect(table: KeyTable, key: string): boolean {
  return Object.hasOwn(table, key) && table[key] !== null;
}

const ignoredNote = (key: string) => `\`${key}\` belongs to NoETL and has no effect here.`;

export function checkRootKeys(root: MapNode, findings: Findings): void {
  const table: KeyTable = ROOT_KEYS;
  for (const [key, entry] of root.entries) {
    if (table[key] === null) findings.add('KEY_IGNORED', ignoredNote(key), entry);
    if (Object.hasOwn(ROOT_KEYS, key) || key.startsWith('x-')) continue;
    const shared = hasEffect(DEFAULTS_KEYS, key) && key !== 'input' ? 'write it under `defaults`' : null;
    const hint =
      pointerFor('playbookKey', key) ??
      shared ??
      didYouMean(key, keysWithEffect(table)) ??
      'start keys of your own with `x-`';
    const strayKey = { key: FOREIGN_WORKFLOW_KEYS.includes(key) ? 'workflow' : key, inner: [] };
    findings.add('UNKNOWN_KEY', `A playbook has no key "${key}".`, entry, { hint, inPlaybook: { strayKey } });
  }
}

const keysWithEffect = (table: KeyTable) => Object.keys(table).filter((key) => table[key] !== null);

/** `step` is undefined for `defaults`. If the key turns out to be a field of the step's action, it gets another hint. */
export function refuseUnknownKeys(
  map: MapNode,
  table: KeyTable,
  what: string,
  step: string | undefined,
  findings: Findings,
): void {
  for (const [key, entry] of map.entries) {
    if (Object.hasOwn(table, key)) continue;
    const hint = unknownKeyHint(key, table);
    const strayKey = { key, inner: keysIn(literalValue(entry.value)), step, isBesideInput: 'input' in table };
    findings.add('UNKNOWN_KEY', `${what} has no key "${key}".`, entry, { hint, inPlaybook: { strayKey } });
  }
}

function unknownKeyHint(key: string, table: KeyTable): Hint {
  const known = keysWithEffect(table);
  const near = didYouMean(key, known);
  if (table === LOOP_KEYS) return near ?? `keys: ${known.join(', ')}`;
  const listing = (subject: string) => advice`\`${finished(`infra explain ${subject}`)}\` lists the keys`;
  if (table === DEFAULTS_KEYS) {
    if (hasEffect(SHORT_STEP_KEYS, key)) return 'write it on each step that needs it';
    return pointerFor('sharedKey', key) ?? near ?? listing('defaults');
  }
  if (key === 'prune') return 'write it under `defaults`';
  if (!known.includes('action')) return pointerFor('stepKey', key) ?? near ?? `keys: ${known.join(', ')}`;
  if (hasEffect(TOOL_KEYS, key)) return "remove it: only another cloud's steps take it";
  if (hasEffect(STEP_KEYS, key)) return 'write it on the step, beside `tool`';
  return pointerFor('stepKey', key) ?? pointerFor('sharedKey', key) ?? near ?? listing('step');
}

/** Reports unknown keys in a part of a step, and notes NoETL's. `what` names the part. */
export function checkStepKeys(map: MapNode, table: KeyTable, what: string, address: string, findings: Findings): void {
  let hasUnknown = false;
  for (const entry of map.entries.values()) {
    const { key } = entry;
    hasUnknown ||= !Object.hasOwn(table, key);
    if (table[key] === null) findings.add('KEY_IGNORED', ignoredNote(key), entry, { address });
  }
  if (hasUnknown) refuseUnknownKeys(map, table, what, address, findings);
}

export function checkToolKeys(tool: MapNode, provider: string, step: string, findings: Findings): void {
  checkStepKeys(tool, keysOf(provider), `The tool of step "${step}" (${provider})`, step, findings);
}

export function checkDefaultsKeys(defaults: MapNode | null, findings: Findings): void {
  if (defaults !== null) refuseUnknownKeys(defaults, DEFAULTS_KEYS, 'defaults', undefined, findings);
}

/** The playbook's defaults override those of infra.yaml. */
export function mergeDefaults(project: MapNode | null, playbook: MapNode | null): MapNode | null {
  if (project === null || playbook === null) return playbook ?? project;
  return mergeTools(project, playbook);
}

const LABEL_INPUTS = ['labels', 'userLabels', 'resourceLabels'];

/** Labels add up even if one side is a template, whose keys are known only once it is rendered. */
function mergeTools(under: MapNode, over: MapNode): MapNode {
  const merged = mergeMaps(under, over, REPLACED_WHOLE);
  const input = entryOf(merged, 'input');
  const layered = LABEL_INPUTS.flatMap((key): Entry[] => {
    const [beneath, own] = [filled(under, 'input', key), entryOf(child(over, 'input'), key)];
    if (beneath === null || own === undefined || scalarOf(own.value) === null) return [];
    const isPlain = (node: TreeNode) => node.kind === 'map' && node.beneath === undefined;
    if (isPlain(beneath) && isPlain(own.value)) return [];
    const isUsable = own.value.kind === 'map' || isTemplate(String(scalarOf(own.value)));
    return isUsable ? [{ ...own, value: { ...own.value, beneath } }] : [];
  });
  if (input?.value.kind !== 'map' || layered.length === 0) return merged;
  const value = mapNode([...input.value.entries.values(), ...layered], input.value);
  return { ...merged, entries: new Map(merged.entries).set('input', { ...input, value }) };
}

/** Fills a tool from the defaults that its action accepts. Guards add up instead: see `addGuards`. */
export function withDefaults(
  tool: MapNode,
  defaults: MapNode | null,
  action: Pick<ActionSpec, 'provider' | 'inputKeys'>,
): MapNode {
  if (defaults === null) return tool;
  const table = keysOf(action.provider);
  const entries = new Map<string, Entry>();
  for (const [key, entry] of defaults.entries) {
    if (!hasEffect(table, key) || key === 'guard') continue;
    entries.set(key, key === 'input' ? { ...entry, value: onlyKeys(entry.value, action.inputKeys) } : entry);
  }
  return mergeTools({ ...defaults, entries }, tool);
}

export function onlyKeys(node: TreeNode, keys: readonly string[]): TreeNode {
  if (node.kind !== 'map') return node;
  return { ...node, entries: new Map([...node.entries].filter(([key]) => keys.includes(key))) };
}
