// The schemas of the results of the commands without a plan.
import * as z from 'zod/mini';
import { VERDICTS } from '../../../core/documents/plan.ts';
import {
  count,
  countsOf,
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
import { diff, ENVELOPE, fact, failure, RESOURCE_KEYS, undeclared, unmanagedFields } from './plans.ts';

const ORPHAN_KEYS = { ...RESOURCE_KEYS, last_execution_id: executionId, since: maybeText };
const author = named('author', {
  who: text,
  via: maybeText,
  time: text,
  method: text,
  tool: z.nullable(z.enum(['console', 'gcloud', 'Terraform', 'Google', 'infra'])),
});
const AUTHORED = { changed_by: z.optional(z.nullable(z.array(author))) };
export const orphan = named('orphan', { ...ORPHAN_KEYS, ...AUTHORED });
export const grant = named('grant', {
  resource: text,
  role: text,
  member: text,
  condition: json,
  group: z.optional(maybeText),
  ...AUTHORED,
});
export const access = named('access', {
  role: text,
  resource: text,
  condition: json,
  group: z.optional(maybeText),
  through: texts,
  stack: maybeText,
  playbook: maybeText,
  step: maybeText,
  urn: maybeText,
});
export const unmanaged = named('unmanaged', { urn: maybeText, name: text, kind: maybeText, ...AUTHORED });
export const owned = named('owned', { ...ORPHAN_KEYS, provider: text, resource_id: maybeText });
export const drifted = named('drifted', {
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
export const violation = named('violation', {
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
export const discovered = named('discovered', {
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

const requests = listOf({
  urn: text,
  address: text,
  operation_id: text,
  verdict: z.enum(['found', 'not_found', 'unreadable', 'conflict']),
  resource_id: maybeText,
  hint: maybeText,
});

/** The JSON of the commands without a plan, by `command`. */
const REPORTS: Record<string, Shape> = {
  drift: {
    stacks: z.optional(texts),
    target: text,
    stack: maybeText,
    resources: z.array(drifted),
    summary: countsOf([...VERDICTS, 'ignored', 'undeclared', 'no_baseline']),
    not_checked: z.optional(notChecked),
    left_out: SEARCHED.left_out,
    undeclared,
    grants: z.optional(z.array(grant)),
    violations: z.optional(z.array(violation)),
  },
  orphans: {
    not_checked: z.optional(notChecked),
    target: text,
    stack: maybeText,
    stacks: z.optional(texts),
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
    stacks: z.optional(listOf({ stack: text, needs: texts, playbooks: texts })),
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
    resources: z.optional(z.looseObject({ whole: count, partial: z.optional(count), held: count, left_out: count })),
    held: z.optional(listOf({ address: text, why: z.array(text) })),
    partial: z.optional(listOf({ address: text, why: z.array(text) })),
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
  why: {
    urn: text,
    history: z.array(json),
    member: z.optional(text),
    target: z.optional(text),
    roles: z.optional(z.array(access)),
    memberships: z.optional(z.array(access)),
    searched: z.optional(z.nullable(texts)),
    unsearched_groups: z.optional(texts),
    not_checked: z.optional(notChecked),
  },
  doctor: { checks: listOf({ name: text, status: z.enum(['ok', 'warn', 'fail', 'skipped']), detail: text }) },
};
const reports = Object.entries(REPORTS).map(([command, shape]) =>
  z.object({ ...ENVELOPE, command: z.literal(command), ...shape }),
);
/** Of these commands, only the envelope is described. */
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

export const report = z.union([...reports, answer, execLine, failure]);
