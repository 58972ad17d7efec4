// The schemas of the results of the commands without a plan.

import * as z from 'zod/mini';
import { DANGER_KINDS } from '../../changes/dangers.ts';
import type { ExactJson } from '../../values/value.ts';
import { AUTHOR_TOOLS, VERDICTS } from '../enums.ts';
import type { Printed } from './parts.ts';
import {
  count,
  countsOf,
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
  SEARCHED,
  type Shape,
  source,
  text,
  texts,
} from './parts.ts';
import { diff, ENVELOPE, fact, failure, RESOURCE_KEYS, undeclared, unmanagedFields } from './plans.ts';

const ORPHAN_KEYS = {
  ...RESOURCE_KEYS,
  last_execution_id: executionId,
  /** The time at which the stack began to own the resource. Null if the log's rows have no times. */
  since: maybeText,
};
export const author = named('author', {
  /** The person, service account or federated identity that made the change. */
  who: text,
  /** The service account that `who` impersonated for the change, if any. */
  via: maybeText,
  /** The time of the change, in RFC 3339. */
  time: text,
  method: text,
  /** The tool that made the change, according to the request itself. The cloud does not verify it. */
  tool: z.nullable(z.enum(AUTHOR_TOOLS)),
});
export const AUTHORED = {
  /** The changes, newest first. Null if the cloud's audit log can't be read. Missing without `--who`. */
  changed_by: z.optional(z.nullable(z.array(author))),
};
const TERRAFORM_PLACE = { state: text, address: text };
export const inTerraform = named('inTerraform', {
  ...TERRAFORM_PLACE,
  /** The other states or addresses that have the same resource. */
  also_in: z.optional(listOf(TERRAFORM_PLACE)),
  /** Set if a lock file lies beside one of the states, so that Terraform may be running. */
  locked: z.optional(z.boolean()),
});
export const orphan = named('orphan', { ...ORPHAN_KEYS, price: z.optional(price), ...AUTHORED, ...KNOWN });
export const grant = named('grant', {
  resource: text,
  role: text,
  member: text,
  condition: json,
  group: z.optional(maybeText),
  /** Under `--from-terraform`: the binding or policy that the grant breaks, or else the resource that it is on. */
  terraform: z.optional(inTerraform),
  ...AUTHORED,
  ...KNOWN,
});
export const access = named('access', {
  role: text,
  resource: text,
  condition: json,
  /** For a membership: `resource` as a member, such as `group:admins@acme.example`. Null if the address is not known. */
  group: z.optional(maybeText),
  /** The groups that lead from the member to this role, the member's own group first. Empty for a direct one. */
  through: texts,
  /** These four are null if no stack owns it. */
  stack: maybeText,
  playbook: maybeText,
  step: maybeText,
  urn: maybeText,
});
export const unmanaged = named('unmanaged', {
  urn: maybeText,
  name: text,
  kind: maybeText,
  /** Null if the cloud does not tell. */
  created_at: maybeText,
  /** Its telling fields, for people: `2000 GB pd-ssd`. */
  summary: maybeText,
  labels: z.record(text, text),
  /** `address` is a step's or Terraform's. Null if no user is known, and the users could not be checked. */
  used_by: z.nullable(listOf({ urn: maybeText, stack: maybeText, address: maybeText })),
  /** The dangers that a plan would give its create, with those of its grants. Both keys are missing if it has none. */
  dangers: z.optional(z.array(z.enum(DANGER_KINDS))),
  danger_details: z.optional(listOf({ kind: z.enum(DANGER_KINDS), text })),
  price: z.optional(price),
  ...AUTHORED,
  ...KNOWN,
});
const OWNED_KEYS = { ...ORPHAN_KEYS, provider: text, resource_id: maybeText };
export const owned = named('owned', { ...OWNED_KEYS, step: maybeText, stacks: texts });
const { last_desired: _applied, ...SHOWN_KEYS } = OWNED_KEYS;
export const shown = named('shown', {
  ...SHOWN_KEYS,
  /** The address of the step that last applied the resource. */
  step: maybeText,
  /** Every stack that owns the resource. */
  stacks: texts,
  /** Only for a resource that was named. */
  live: z.optional(object),
});
const writeOutcome = z.enum(['done', 'failed', 'uncertain']);
const COMMIT_KEYS = {
  /** The commit of the run's playbook. */
  commit: text,
  /** A file that the run has read differed from that commit. */
  has_edits: z.boolean(),
};
export const pastRun = named('pastRun', {
  execution_id: executionId,
  /** The time of the run's last change. Another tool's log may lack this and the next three. */
  time: maybeText,
  actor: maybeText,
  target: maybeText,
  digest: maybeText,
  /** Only if the run has recorded its commit. */
  commit: z.optional(COMMIT_KEYS.commit),
  has_edits: z.optional(COMMIT_KEYS.has_edits),
  stacks: texts,
  /** The worst outcome among the changes. */
  outcome: writeOutcome,
  changes: listOf({
    urn: text,
    stack: text,
    step: maybeText,
    change: z.enum(['create', 'update', 'move', 'undelete', 'delete', 'adopt', 'forget']),
    outcome: writeOutcome,
    /** The error code of a request that did not succeed. */
    code: maybeText,
    /** The declared values that differ from those of the previous apply. A repair of drift has only the path. */
    /** `is_open`: the run has recorded the edit, and it did not reach the cloud. */
    fields: listOf({ path: text, before: z.optional(json), after: z.optional(json), is_open: z.optional(z.boolean()) }),
  }),
});
export const drifted = named('drifted', {
  urn: text,
  stack: text,
  drift: z.enum(VERDICTS),
  /** The names of the fields that differ. */
  fields: texts,
  diff,
  desired: json,
  actual: json,
  /** Why the resource could not be checked, if `drift` is `unchecked`. */
  why: maybeText,
  /** If `ignore` in infra.yaml covers every difference of the resource: the reason that it gives. Otherwise null. */
  ignored: maybeText,
  /** By field, the reason that infra.yaml gives for ignoring it. Filled in even if other differences are not ignored. */
  ignored_fields: z.record(text, text),
  purge_time: maybeText,
  unmanaged_fields: unmanagedFields,
  /** For an owned resource that is missing or modified: the run that wrote its last fact. */
  last_execution_id: z.optional(executionId),
  /** Beside other drift: the changed fields that a pipeline has deployed. They are no news. */
  deployed_fields: z.optional(texts),
  /** The paths of the recorded edits that have not reached the cloud. They make the resource `modified`. */
  open_edits: z.optional(texts),
  price: z.optional(price),
  /** Under `--from-terraform`: the state that the resource was compared with, and its address there. */
  terraform: z.optional(inTerraform),
  ...AUTHORED,
  ...KNOWN,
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
  ...KNOWN,
});
export const discovered = named('discovered', {
  provider_id: text,
  scope_id: text,
  kind: text,
  id: text,
  name: maybeText,
  /** The status in the cloud's own words, or `UNKNOWN` if the cloud reports none. */
  status: text,
  zone_id: maybeText,
  labels: z.record(text, text),
  public_addresses: texts,
});

export const request = z.object({
  urn: text,
  address: text,
  /** The nonce of the request: the random id that its intent has in the log. */
  operation_id: text,
  /** The result of the last search for the request's resource. */
  verdict: z.enum(['found', 'not_found', 'unreadable', 'conflict']),
  /** The cloud's id of the resource, from the read or from the log. */
  resource_id: maybeText,
  hint: maybeText,
});
const requests = z.array(request);

/** Rows of the log, with every digit of their integers. */
const rows = z.array<z.ZodMiniType<ExactJson>>(json);

/** The JSON of the commands without a plan, by `command`. */
const REPORTS = {
  drift: {
    /** Present only under `--all` and `--stacks`, which leave `stack` null. */
    stacks: z.optional(texts),
    target: text,
    stack: maybeText,
    /** Under `--from-terraform`: the states that count. */
    states: z.optional(texts),
    /** A state could not be read, so the command has failed. The report has the other states. */
    error: z.optional(z.literal(true)),
    resources: z.array(drifted),
    prices: z.optional(prices),
    summary: countsOf([...VERDICTS, 'ignored', 'undeclared', 'no_baseline']),
    not_checked: z.optional(notChecked),
    left_out: SEARCHED.left_out,
    undeclared,
    grants: z.optional(z.array(grant)),
    /** The live resources' violations of policies. Present only if the run has policies. */
    violations: z.optional(z.array(violation)),
  },
  orphans: {
    not_checked: z.optional(notChecked),
    target: text,
    stack: maybeText,
    stacks: z.optional(texts),
    /** Under `--from-terraform`: the states that count. */
    states: z.optional(texts),
    orphans: z.array(orphan),
    prices: z.optional(prices),
    conflicts: listOf({ urn: text, stacks: texts }),
    /** Owned URNs that name the same resource. If the log has no cloud id, `resource_id` is the name in the URN. */
    aliases: listOf({ resource_id: text, urns: texts }),
    grants: z.array(grant),
    unmanaged: z.optional(z.array(unmanaged)),
    /** The `name` of each unmanaged resource whose dangers could not all be read. */
    unread_dangers: z.optional(texts),
    ...SEARCHED,
  },
  forget: {
    target: text,
    digest,
    urn: maybeText,
    urns: z.optional(z.array(text)),
    stack: text,
    forgotten: z.boolean(),
    provider_fact: z.nullable(fact),
    provider_facts: z.optional(z.array(fact)),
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
  validate: { valid: z.literal(true), playbooks: texts, stacks: texts, steps: count, unchecked: texts },
  show: { target: text, stack: maybeText, resources: z.array(shown) },
  history: { stack: maybeText, since: maybeText, until: maybeText, runs: z.array(pastRun) },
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
    unmanaged: z.optional(listOf({ address: text, standing: text })),
    not_checked: z.optional(notChecked),
    plan: z.optional(
      z.looseObject({ steps: count, as_declared: count, differing: listOf({ address: text, change: text }) }),
    ),
  },
  'log copy': { from: text, to: text, rows: count, copied: count, head: maybeText },
  'log show': { rows },
  'log verify': { ok: z.boolean(), rows: count, first_bad: z.nullable(object), head: maybeText },
  'log owned': {
    target: text,
    stack: maybeText,
    /** The past time, in RFC 3339, for which ownership is listed. Null means now. */
    at: maybeText,
    owned: z.array(owned),
    /** The number of forgotten or deleted resources. */
    tombstoned: count,
  },
  why: {
    urn: text,
    history: rows,
    /** Of those runs in `history` that have recorded one. */
    commits: z.optional(listOf({ execution_id: executionId, ...COMMIT_KEYS })),
    member: z.optional(text),
    target: z.optional(text),
    roles: z.optional(z.array(access)),
    memberships: z.optional(z.array(access)),
    searched: z.optional(z.nullable(texts)),
    unsearched_groups: z.optional(texts),
    not_checked: z.optional(notChecked),
  },
  doctor: { checks: listOf({ name: text, status: z.enum(['ok', 'warn', 'fail', 'skipped']), detail: text }) },
} satisfies Record<string, Shape>;

/** The JSON of a command without a plan. */
export type Report<Command extends keyof typeof REPORTS> = Printed<typeof ENVELOPE> &
  Printed<(typeof REPORTS)[Command]> & { readonly command: Command };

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
