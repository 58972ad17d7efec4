// The schemas of what infra prints and logs. Later versions add keys, so no object here refuses unknown ones.

import * as z from 'zod/mini';
import { DANGER_KINDS } from '../../core/changes/dangers.ts';
import type { StreamEvent } from '../../core/documents/events.ts';
import { CHANGES, FORMAT_VERSION, OUTCOMES, type PlanStep, SUMMARY_KEYS, VERDICTS } from '../../core/documents/plan.ts';
import { EDIT_OBSTACLES } from '../../core/documents/playbook-edit.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import {
  count,
  countsOf,
  diagnostic,
  diagnostics,
  digest,
  executionId,
  json,
  listOf,
  maybeText,
  named,
  notChecked,
  object,
  SEARCHED,
  type Shape,
  source,
  text,
  texts,
} from './parts.ts';

const differences = z.optional(listOf({ address: text, field: text, then: text, now: text }));
const spellings = listOf({ path: text, sent: text, answered: text });
const unmanagedFields = listOf({ path: text, before: json, actual: json, danger: z.nullable(z.enum(DANGER_KINDS)) });
const diff = z.record(text, z.object({ desired: json, actual: json }));

const FACT_KEYS = {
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
  step: z.optional(text),
  playbook: z.optional(text),
  digest: z.optional(digest),
  credential: z.optional(text),
  forgotten: z.optional(z.boolean()),
  shared: z.optional(z.boolean()),
  ephemeral: z.optional(z.boolean()),
  renamed_to: z.optional(text),
  renamed_from: z.optional(text),
  depends_on: z.optional(texts),
  memory: z.optional(
    z.partial(
      z.object({ dropped: listOf({ path: text, prunable: z.boolean() }), spellings, baseline: z.record(text, json) }),
    ),
  ),
} satisfies Shape<keyof ProviderFact>;
const fact = named('fact', FACT_KEYS);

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
} satisfies Partial<Shape<keyof PlanStep | 'import' | 'danger_details'>>;
const OUTCOME_KEYS = {
  outcome: z.enum(OUTCOMES),
  resource: json,
  provider_fact: z.nullable(fact),
  operation: maybeText,
  duration_ms: z.number(),
};
const plannedStep = named('plannedStep', STEP_KEYS);
const appliedStep = named('appliedStep', { ...STEP_KEYS, ...OUTCOME_KEYS });

const RESOURCE_KEYS = { urn: text, stack: text, resource_type: text, last_desired: json, protected: z.boolean() };
const undeclared = listOf({ ...RESOURCE_KEYS, step: maybeText, playbook: maybeText });
const playbook = z.object({ path: text, name: text, sha256: text });
const planSummary = countsOf([...SUMMARY_KEYS, 'undeclared']);

const playbookEdit = z.object({
  values: listOf({
    address: text,
    path: text,
    source: z.object({ file: text, line: z.int(), column: z.int() }),
    declared: json,
    accepted: json,
    left_alone: z.nullable(z.enum(EDIT_OBSTACLES)),
    dangers: z.array(z.enum(DANGER_KINDS)),
  }),
  files: texts,
  diff: text,
  written: z.boolean(),
});

const ENVELOPE = { format_version: z.literal(FORMAT_VERSION), command: text, diagnostics };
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
  batches: listOf({ request: text, addresses: texts }),
  undeclared,
  outputs: z.optional(object),
  not_checked: z.optional(notChecked),
  replay: z.optional(z.object({ file: text, recorded_at: text })),
  write: z.optional(playbookEdit),
};

const failure = named('failure', { ...ENVELOPE, error: z.literal(true), differences });
const plan = z.union([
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

const ORPHAN_KEYS = { ...RESOURCE_KEYS, last_execution_id: executionId, since: maybeText };
const author = named('author', {
  who: text,
  via: maybeText,
  time: text,
  method: text,
  tool: z.nullable(z.enum(['console', 'gcloud', 'Terraform', 'Google', 'infra'])),
});
const AUTHORED = { changed_by: z.optional(z.nullable(z.array(author))) };
const orphan = named('orphan', { ...ORPHAN_KEYS, ...AUTHORED });
const grant = named('grant', { resource: text, role: text, member: text, condition: json, ...AUTHORED });
const unmanaged = named('unmanaged', { urn: maybeText, name: text, kind: maybeText, ...AUTHORED });
const owned = named('owned', { ...ORPHAN_KEYS, provider: text, resource_id: maybeText });
const drifted = named('drifted', {
  urn: text,
  stack: text,
  drift: z.enum(VERDICTS),
  fields: texts,
  diff,
  desired: json,
  actual: json,
  why: maybeText,
  ignored: maybeText,
  ignored_fields: z.record(text, text),
  purge_time: maybeText,
  unmanaged_fields: unmanagedFields,
  ...AUTHORED,
});
const violation = named('violation', {
  urn: text,
  stack: text,
  address: maybeText,
  code: z.enum(['POLICY_VIOLATED', 'POLICY_UNDECIDED']),
  policy: text,
  description: text,
  severity: z.enum(['error', 'warning']),
  why: maybeText,
  exempted: maybeText,
});
const discovered = named('discovered', {
  provider_id: text,
  scope_id: text,
  kind: text,
  id: text,
  name: maybeText,
  status: text,
  zone_id: maybeText,
  labels: z.record(text, text),
  public_addresses: texts,
});

const STREAM: Record<StreamEvent['type'], Shape> = {
  version: { infra: text, format_version: z.literal(FORMAT_VERSION) },
  plan_start: { playbook: text, steps: count },
  step_planned: { step: plannedStep },
  plan_summary: { summary: planSummary, digest: z.nullable(digest), undeclared, not_checked: z.optional(notChecked) },
  lock_acquired: { stacks: texts },
  step_start: { address: text, action: text, change: text, urn: maybeText },
  step_progress: { address: text, message: text },
  operation: { address: text, operation: text, attempt: count },
  step_outcome: { step: appliedStep },
  fact: { provider_fact: fact, target: z.optional(text) },
  diagnostic: { diagnostic, differences },
  drift_result: { resource: drifted },
  orphan_result: { orphan },
  grant_result: { grant },
  violation: { violation },
  unmanaged_result: { resource: unmanaged },
  owned_result: { resource: owned },
  inventory_result: { resource: discovered },
  import_result: { playbook: text },
  output_result: { outputs: object },
  // A verb without events prints its whole answer as a summary, and that of `explain` is a text.
  summary: {
    summary: z.optional(z.union([z.record(text, count), text])),
    execution_id: z.optional(executionId),
    not_checked: z.optional(notChecked),
    ...SEARCHED,
  },
};
const STREAM_KEYS = { '@timestamp': text, '@level': z.enum(['info', 'warn', 'error']) };

const ROWS: Record<string, Shape> = {
  'provider.fact': { provider_fact: fact },
  'provider.intent': {
    address: text,
    urn: text,
    stack: text,
    operation: text,
    operation_id: text,
    provider_fact: fact,
  },
  'provider.outcome': { intent_sequence: count, status: text, code: z.nullish(text), operation_name: z.nullish(text) },
  'log.note': { note: text, detail: z.optional(json) },
};
const ROW_KEYS = {
  global_sequence: count,
  recorded_at: text,
  execution_id: executionId,
  actor: z.object({ user: text, host: text }),
  infra: text,
  target: text,
  prev: text,
  hash: digest,
};

function byType(common: Shape, shapes: Readonly<Record<string, Shape>>) {
  return Object.entries(shapes).map(([type, shape]) => z.object({ type: z.literal(type), ...common, ...shape }));
}

const requests = listOf({
  urn: text,
  address: text,
  operation_id: text,
  verdict: z.enum(['found', 'not_found', 'unreadable', 'conflict']),
  resource_id: maybeText,
  hint: maybeText,
});

/** The JSON of the verbs without a plan, by `command`. */
const REPORTS: Record<string, Shape> = {
  drift: {
    target: text,
    stack: maybeText,
    resources: z.array(drifted),
    summary: countsOf([...VERDICTS, 'ignored', 'undeclared', 'no_baseline']),
    not_checked: z.optional(notChecked),
    undeclared,
    grants: z.optional(z.array(grant)),
    violations: z.optional(z.array(violation)),
  },
  orphans: {
    not_checked: z.optional(notChecked),
    target: text,
    stack: maybeText,
    orphans: z.array(orphan),
    conflicts: listOf({ urn: text, stacks: texts }),
    aliases: listOf({ resource_id: text, urns: texts }),
    grants: z.array(grant),
    unmanaged: z.optional(z.array(unmanaged)),
    ...SEARCHED,
  },
  forget: {
    target: text,
    digest,
    urn: text,
    stack: text,
    forgotten: z.boolean(),
    provider_fact: z.nullable(fact),
    head: maybeText,
  },
  recover: {
    target: text,
    resolved: requests,
    unresolved: requests,
    rolled_back: requests,
    abandoned: requests,
    head: maybeText,
  },
  graph: {
    playbooks: listOf({ path: text }),
    steps: listOf({
      address: text,
      step: text,
      action: text,
      provider: text,
      urn: maybeText,
      stack: maybeText,
      depends_on: texts,
      after: texts,
      source,
    }),
  },
  output: { outputs: object },
  inventory: { resources: z.array(discovered), not_searched: z.optional(texts) },
  import: {
    provider: text,
    playbook: text,
    steps: count,
    left_out: listOf({ why: text, what: json }),
    not_searched: z.optional(texts),
    resources: z.optional(z.looseObject({ whole: count, held: count, left_out: count })),
    held: z.optional(listOf({ address: text, why: z.array(text) })),
    removed: z.optional(text),
    not_checked: z.optional(notChecked),
    plan: z.optional(
      z.looseObject({ steps: count, as_declared: count, differing: listOf({ address: text, change: text }) }),
    ),
  },
  'log copy': { from: text, to: text, rows: count, copied: count, head: maybeText },
  'log show': { rows: z.array(json) },
  'log verify': { ok: z.boolean(), rows: count, first_bad: z.nullable(object), head: maybeText },
  'log owned': { target: text, stack: maybeText, at: maybeText, owned: z.array(owned), tombstoned: count },
  why: { urn: text, history: z.array(json) },
  doctor: { checks: listOf({ name: text, status: z.enum(['ok', 'warn', 'fail', 'skipped']), detail: text }) },
};
const reports = Object.entries(REPORTS).map(([command, shape]) =>
  z.object({ ...ENVELOPE, command: z.literal(command), ...shape }),
);
/** Of these verbs, only the envelope is described. */
const answer = z.object({
  format_version: ENVELOPE.format_version,
  command: z.enum(['explain', 'emulator', 'unlock', 'init']),
});

const execLine = z.object({
  step: text,
  status: z.enum(['success', 'error']),
  data: object,
  error: z.optional(z.object({ kind: text, code: text, message: text })),
});

export const RESULT_SCHEMAS = {
  plan,
  report: z.union([...reports, answer, execLine, failure]),
  fact: z.object(FACT_KEYS),
  event: z.union([...byType(STREAM_KEYS, STREAM), ...byType(ROW_KEYS, ROWS)]),
};
