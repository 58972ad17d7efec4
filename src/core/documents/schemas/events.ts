// The schemas of the NDJSON stream and of the log's rows.

import * as z from 'zod/mini';
import { FORMAT_VERSION } from '../enums.ts';
import type { Printed } from './parts.ts';
import {
  count,
  diagnostic,
  digest,
  executionId,
  json,
  maybeText,
  notChecked,
  object,
  SEARCHED,
  type Shape,
  text,
  texts,
} from './parts.ts';
import {
  appliedStep,
  deferred,
  differences,
  fact,
  outputChanges,
  plannedStep,
  planSummary,
  undeclared,
} from './plans.ts';
import { access, discovered, drifted, grant, orphan, owned, pastRun, shown, unmanaged, violation } from './reports.ts';

const STREAM = {
  version: { infra: text, format_version: z.literal(FORMAT_VERSION) },
  plan_start: { playbook: text, steps: count },
  step_planned: { step: plannedStep },
  plan_summary: {
    summary: planSummary,
    digest: z.nullable(digest),
    undeclared,
    not_checked: z.optional(notChecked),
    output_changes: outputChanges,
    deferred,
  },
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
  access_result: { access },
  violation: { violation },
  unmanaged_result: { resource: unmanaged },
  owned_result: { resource: owned },
  show_result: { resource: shown },
  history_result: { run: pastRun },
  inventory_result: { resource: discovered },
  /** `playbook` is the generated playbook as YAML text. */
  import_result: { playbook: text },
  output_result: { outputs: object },
  // A command without events prints its whole result as a summary, and that of `explain` is plain text.
  summary: {
    summary: z.optional(z.union([z.record(text, count), text])),
    execution_id: z.optional(executionId),
    output_changes: outputChanges,
    deferred,
    not_checked: z.optional(notChecked),
    ...SEARCHED,
  },
} satisfies Record<string, Shape>;

/** An event of the stream, without its time and level. */
export type PrintedEvent<Type extends keyof typeof STREAM> = Type extends unknown
  ? { readonly type: Type } & Printed<(typeof STREAM)[Type]>
  : never;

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
  'provider.outcome': {
    intent_sequence: count,
    status: text,
    code: z.nullish(text),
    operation_name: z.nullish(text),
    answer: z.optional(text),
  },
  'stack.outputs': {
    stack: text,
    digest: z.nullable(digest),
    destroyed: z.optional(z.literal(true)),
    outputs: object,
    secrets: texts,
    resources: z.record(text, texts),
    from_reads: z.optional(texts),
  },
  'stack.needs': { stack: text, needed: text, outputs: object, resources: z.record(text, texts) },
  'stack.leftovers': { stack: text, playbook: text, urns: texts },
  'log.note': { note: text, detail: z.optional(json) },
};
const FORMAT =
  'The format of the row. A row without this key has format 1, which this schema describes. infra refuses a log that has a higher one.';
const ROW_KEYS = {
  infra_format: z.optional(z.literal(1)).check(z.describe(FORMAT)),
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

export const event = z.union([...byType(STREAM_KEYS, STREAM), ...byType(ROW_KEYS, ROWS)]);
