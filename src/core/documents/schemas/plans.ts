// The schemas of facts, plans and apply reports.
import * as z from 'zod/mini';
import { DANGER_KINDS } from '../../changes/dangers.ts';
import type { ProviderFact } from '../../log/facts.ts';
import { CHANGES, FIELD_VERDICTS, FORMAT_VERSION, OUTCOMES, OUTPUT_CHANGES, SUMMARY_KEYS, VERDICTS } from '../enums.ts';
import { EDIT_OBSTACLES } from '../playbook-edit.ts';
import {
  count,
  countsOf,
  diagnostics,
  digest,
  executionId,
  json,
  KNOWN,
  listOf,
  maybeText,
  named,
  notChecked,
  object,
  price,
  prices,
  type Shape,
  source,
  text,
  texts,
} from './parts.ts';

export const difference = z.object({ address: text, field: text, then: text, now: text });
export const differences = z.optional(z.array(difference));
const spellings = listOf({ path: text, sent: text, answered: text });
export const unmanagedFields = listOf({
  path: text,
  before: json,
  actual: json,
  danger: z.nullable(z.enum(DANGER_KINDS)),
  verdict: z.enum(FIELD_VERDICTS),
  /** The fingerprints of the added public SSH keys, as `ssh-keygen -l` prints them. */
  added_keys: z.optional(texts),
  ...KNOWN,
});
export const diff = z.record(text, z.object({ desired: json, actual: json }));

export const FACT_KEYS = {
  urn: text,
  provider: text,
  service: text,
  resource_type: text,
  verb: z.enum(['ensure', 'delete', 'adopt']),
  stack: text,
  desired: json,
  execution_id: executionId,
  outcome: z.enum(['planned', 'changed', 'noop', 'deleted', 'absent', 'adopted']),
  resource_id: z.optional(text),
  origin: z.optional(z.enum(['created', 'adopted', 'found'])),
  protect: z.optional(z.boolean()),
  own_release: z.optional(z.boolean()),
  default_protection: z.optional(z.boolean()),
  guard: z.optional(z.record(text, text)),
  step: z.optional(text),
  playbook: z.optional(text),
  playbook_stack: z.optional(text),
  offered_to: z.optional(text),
  digest: z.optional(digest),
  credential: z.optional(text),
  forgotten: z.optional(z.boolean()),
  shared: z.optional(z.boolean()),
  ephemeral: z.optional(z.boolean()),
  remade: z.optional(z.boolean()),
  creation_mark: z.optional(text),
  authoritative: z.optional(z.enum(['roles', 'policy'])),
  renamed_to: z.optional(text),
  renamed_from: z.optional(text),
  depends_on: z.optional(texts),
  results_of: z.optional(texts),
  memory: z.optional(
    z.partial(
      z.object({
        dropped: listOf({ path: text, prunable: z.boolean() }),
        spellings,
        baseline: z.record(text, json),
        open_changes: listOf({
          path: text,
          mark: maybeText,
          after: z.nullable(z.number()),
          until: z.nullable(z.number()),
        }),
        keys: z.object({ is_stored: z.boolean(), older: z.array(text) }),
        unsent: listOf({ path: text, keys: texts, former: json }),
      }),
    ),
  ),
} satisfies Shape<keyof ProviderFact & string>;
export const fact = named('fact', FACT_KEYS);

const STEP_KEYS = {
  address: text,
  step: text,
  action: text,
  provider: text,
  backend: text,
  urn: maybeText,
  stack: maybeText,
  reconcile: z.nullable(z.enum(['report', 'enforce', 'adopt'])),
  change: z.enum(CHANGES),
  /** Whether the resource exists. `"unknown"` if it was not read, or is not visible to the caller. */
  present: z.union([z.boolean(), z.literal('unknown')]),
  /**
   * What the step records in the log without writing to the cloud. `own`: the stack owns the resource. `protect`: its
   * protection has changed. `tombstone`: it is gone. `rename`: it has a new URN. `release`: the stack stops owning it.
   * `offer`: its step has moved to another stack, which may take it over.
   */
  record: z.nullable(z.enum(['own', 'protect', 'tombstone', 'rename', 'release', 'offer'])),
  depends_on: texts,
  /** The step's input, with its secrets redacted. */
  input: object,
  desired: z.nullable(object),
  actual: z.nullable(object),
  recorded: json,
  diff,
  /** The top-level fields of `desired` whose values are known only after another step has run. */
  unknown: texts,
  would_call: z.array(
    z.union([z.object({ method: text, url: text, body: z.optional(json) }), z.object({ argv: texts })]),
  ),
  converge: text,
  /** The digest with which the user confirms this single delete or adopt step under `infra exec`. */
  plan_digest: z.nullable(digest),
  /** Why the change is shown but will not be applied, such as "reconcile is report", "dry_run" or "no auth". */
  held: maybeText,
  drift: z.nullable(z.enum(VERDICTS)),
  /** Whether the cloud would accept the write. Null without `--preflight`, and for a step that writes nothing. */
  preflight: z.nullable(
    z.object({
      answer: z.enum(['yes', 'no', 'unknown']),
      missing: texts,
      /** The first of `roles`, which are the smallest roles that together have the `missing` permissions. */
      role: maybeText,
      roles: z.optional(texts),
      /** The cloud has validated the request itself, and not only the caller's permissions. */
      validated: z.optional(z.boolean()),
      notes: z.optional(texts),
    }),
  ),
  source,
  diagnostics,
  /** The cloud's own id of the resource, if a read showed it. */
  resource_id: maybeText,
  state: maybeText,
  desc: maybeText,
  import: z.optional(z.boolean()),
  dropped: listOf({ path: text, actual: json }),
  leaves: listOf({
    field: text,
    path: text,
    desired: json,
    actual: json,
    changeable: z.enum(['yes', 'no', 'unknown']),
  }),
  spellings,
  unmanaged_fields: z.optional(unmanagedFields),
  /** The resource's type, as in a fact's `resource_type`. Null for a skipped step without an action. */
  kind: maybeText,
  dangers: z.array(z.enum(DANGER_KINDS)),
  danger_details: listOf({ name: z.enum(DANGER_KINDS), path: maybeText, text }),
  reverted: z.optional(z.array(text)),
  price: z.optional(price),
};
export const OUTCOME_KEYS = {
  outcome: z.enum(OUTCOMES),
  resource: json,
  provider_fact: z.nullable(fact),
  /** The name of the step's long-running operation, finished or not. */
  operation: maybeText,
  duration_ms: z.number(),
};
export const plannedStep = named('plannedStep', STEP_KEYS);
export const appliedStep = named('appliedStep', { ...STEP_KEYS, ...OUTCOME_KEYS });

export const RESOURCE_KEYS = {
  urn: text,
  stack: text,
  resource_type: text,
  last_desired: json,
  protected: z.boolean(),
};
export const undeclaredEntry = z.object({
  ...RESOURCE_KEYS,
  /** The step address and the playbook that last declared the resource. Null if the log does not say. */
  step: maybeText,
  playbook: maybeText,
  /** The resource that manages this one, in words. Such a resource should be forgotten, and not pruned. */
  managed_by: z.optional(z.string()),
  /** The resource existed before the stack owned it. */
  adopted: z.optional(z.literal(true)),
  /** Another stack of infra.yaml that declares it now. `--prune` hands it over. Unset in a run that prunes it. */
  declared_by: z.optional(z.string()),
});
export const undeclared = z.array(undeclaredEntry);
const playbook = z.object({ path: text, name: text, sha256: text });
export const planSummary = countsOf([...SUMMARY_KEYS, 'undeclared']);

export const outputChange = z.object({
  stack: text,
  name: text,
  change: z.enum(OUTPUT_CHANGES),
  /** Null where there is no value. */
  before: json,
  after: json,
  /** `after` has placeholders, because the value is known only after apply. */
  unknown: z.boolean(),
  /** The log gets or has only the output's name. */
  secret: z.boolean(),
  /** Names and patterns of infra.yaml. */
  needed_by: texts,
  /** After an apply. `kept`: the output's steps did not succeed, so the log has the value from before. */
  outcome: z.optional(z.enum(['done', 'kept'])),
});
export const outputChanges = z.optional(z.array(outputChange));

export const playbookEdit = z.object({
  values: listOf({
    address: text,
    path: text,
    source: z.object({ file: text, line: z.int(), column: z.int() }),
    declared: json,
    accepted: json,
    left_alone: z.nullable(z.enum(EDIT_OBSTACLES)),
    shared_with: texts,
    dangers: z.array(z.enum(DANGER_KINDS)),
  }),
  files: texts,
  diff: text,
  written: z.boolean(),
});

export const deferred = z.optional(listOf({ stack: text, reason: text }));

export const ENVELOPE = { format_version: z.literal(FORMAT_VERSION), command: text, diagnostics };
export const PLAN_KEYS = {
  ...ENVELOPE,
  command: z.enum(['plan', 'apply', 'adopt', 'destroy']),
  mode: z.enum(['live', 'offline', 'mixed']),
  prices: z.optional(prices),
  /** The run's destination: `cloud`, `emulator`, or the origin of a custom endpoint. */
  target: text,
  /** Null if the change of an ensure step that is not held could not be decided. */
  digest: z.nullable(digest),
  stack: maybeText,
  stacks: texts,
  playbook,
  /** All playbooks of the plan, in the order given. `playbook` is the first of them. */
  playbooks: z.array(playbook),
  other_stacks: z.optional(texts),
  batches: listOf({ request: text, addresses: texts }),
  undeclared,
  /** The values of the playbook's `outputs`. A stored plan may lack this key. */
  outputs: z.optional(object),
  /** Missing if no stack of the plan publishes outputs. */
  output_changes: outputChanges,
  /** The outputs of unselected stacks that a plan has read. A null `name` is all of them. Missing if there are none. */
  outputs_read: z.optional(listOf({ stack: text, name: maybeText })),
  not_checked: z.optional(notChecked),
  kept: z.optional(listOf({ reason: text, count, entries: texts })),
  replay: z.optional(z.object({ file: text, recorded_at: text })),
  write: z.optional(playbookEdit),
  /** The selected stacks that the plan leaves out. Present only under `--all` and `--stacks`. */
  deferred,
};

export const failure = named('failure', { ...ENVELOPE, error: z.literal(true), differences });
export const planned = named('plan', { ...PLAN_KEYS, summary: planSummary, steps: z.array(plannedStep) });
export const applied = named('applied', {
  ...PLAN_KEYS,
  summary: countsOf([...OUTCOMES, 'undeclared']),
  steps: z.array(appliedStep),
  execution_id: executionId,
  /** The log's last row after the run, as `<sequence>:<hash>`. Null if the log is empty. */
  head: maybeText,
});
export const plan = z.union([planned, applied, failure]);
