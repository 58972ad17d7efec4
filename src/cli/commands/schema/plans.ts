// The schemas of facts, plans and apply reports.
import * as z from 'zod/mini';
import { DANGER_KINDS } from '../../../core/changes/dangers.ts';
import {
  CHANGES,
  FORMAT_VERSION,
  OUTCOMES,
  OUTPUT_CHANGES,
  type OutputChange,
  type PlanStep,
  SUMMARY_KEYS,
  VERDICTS,
} from '../../../core/documents/plan.ts';
import { EDIT_OBSTACLES } from '../../../core/documents/playbook-edit.ts';
import type { ProviderFact } from '../../../core/log/facts.ts';
import {
  count,
  countsOf,
  diagnostics,
  digest,
  executionId,
  json,
  listOf,
  maybeText,
  named,
  notChecked,
  object,
  type Shape,
  source,
  text,
  texts,
} from './parts.ts';

export const differences = z.optional(listOf({ address: text, field: text, then: text, now: text }));
const spellings = listOf({ path: text, sent: text, answered: text });
export const unmanagedFields = listOf({
  path: text,
  before: json,
  actual: json,
  danger: z.nullable(z.enum(DANGER_KINDS)),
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
  step: z.optional(text),
  playbook: z.optional(text),
  playbook_stack: z.optional(text),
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
      }),
    ),
  ),
} satisfies Shape<keyof ProviderFact>;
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
  present: z.union([z.boolean(), z.literal('unknown')]),
  record: z.nullable(z.enum(['own', 'protect', 'tombstone', 'rename', 'release'])),
  depends_on: texts,
  input: object,
  desired: z.nullable(object),
  actual: z.nullable(object),
  recorded: json,
  diff,
  unknown: texts,
  would_call: z.array(
    z.union([z.object({ method: text, url: text, body: z.optional(json) }), z.object({ argv: texts })]),
  ),
  converge: text,
  plan_digest: z.nullable(digest),
  held: maybeText,
  drift: z.nullable(z.enum(VERDICTS)),
  preflight: z.nullable(
    z.object({
      answer: z.enum(['yes', 'no', 'unknown']),
      missing: texts,
      role: maybeText,
      roles: z.optional(texts),
      validated: z.optional(z.boolean()),
      notes: z.optional(texts),
    }),
  ),
  source,
  diagnostics,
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
  kind: maybeText,
  dangers: z.array(z.enum(DANGER_KINDS)),
  danger_details: listOf({ name: z.enum(DANGER_KINDS), path: maybeText, text }),
  reverted: z.optional(z.array(text)),
} satisfies Partial<Shape<keyof PlanStep | 'import' | 'danger_details'>>;
const OUTCOME_KEYS = {
  outcome: z.enum(OUTCOMES),
  resource: json,
  provider_fact: z.nullable(fact),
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
export const undeclared = listOf({ ...RESOURCE_KEYS, step: maybeText, playbook: maybeText });
const playbook = z.object({ path: text, name: text, sha256: text });
export const planSummary = countsOf([...SUMMARY_KEYS, 'undeclared']);

export const outputChanges = z.optional(
  listOf({
    stack: text,
    name: text,
    change: z.enum(OUTPUT_CHANGES),
    before: json,
    after: json,
    unknown: z.boolean(),
    secret: z.boolean(),
    needed_by: texts,
    outcome: z.optional(z.enum(['done', 'kept'])),
  } satisfies Shape<keyof OutputChange>),
);

const playbookEdit = z.object({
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
const PLAN_KEYS = {
  ...ENVELOPE,
  command: z.enum(['plan', 'apply', 'adopt', 'destroy']),
  mode: z.enum(['live', 'offline', 'mixed']),
  target: text,
  digest: z.nullable(digest),
  stack: maybeText,
  stacks: texts,
  playbook,
  playbooks: z.array(playbook),
  other_stacks: z.optional(texts),
  batches: listOf({ request: text, addresses: texts }),
  undeclared,
  outputs: z.optional(object),
  output_changes: outputChanges,
  not_checked: z.optional(notChecked),
  kept: z.optional(listOf({ reason: text, count, entries: texts })),
  replay: z.optional(z.object({ file: text, recorded_at: text })),
  write: z.optional(playbookEdit),
  deferred,
};

export const failure = named('failure', { ...ENVELOPE, error: z.literal(true), differences });
export const plan = z.union([
  named('plan', { ...PLAN_KEYS, summary: planSummary, steps: z.array(plannedStep) }),
  named('applied', {
    ...PLAN_KEYS,
    summary: countsOf([...OUTCOMES, 'undeclared']),
    steps: z.array(appliedStep),
    execution_id: executionId,
    head: maybeText,
  }),
  failure,
]);
