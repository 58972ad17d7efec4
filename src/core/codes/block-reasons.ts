/** The values of a `BLOCKED` diagnostic's `reason`. `infra explain` and docs/reference/errors.md show them. */
export const BLOCK_REASONS = {
  dependency: {
    explanation: 'The step depends on a step that is blocked, has failed, is uncertain or was not started.',
    remedy: 'Fix the step that the message names, and plan again.',
  },
  held_dependency: {
    explanation: 'The step needs a value from another step, which `apply` will not carry out.',
    remedy:
      'Let that step be applied, for example with `reconcile: enforce`, or give this one `reconcile: report` too.',
  },
  earlier_failure: {
    explanation:
      'Another step has failed, and the run has stopped, because of `--fail-fast` or to roll a Yandex stack back.',
    remedy: 'Fix that step, and run the same command again.',
  },
  earlier_environment: {
    explanation:
      "This step's environment comes `after` another one, as prod after staging, and a step there has not succeeded.",
    remedy: 'Fix that step, and apply again. To go ahead without it, pass `--env` with only the later environment.',
  },
  unknown_value: {
    explanation:
      "The resource's name, its parent or another input comes from another step, and that value is still unknown.",
    remedy: 'Apply the step that gives the value, and plan again.',
  },
  not_ready: {
    explanation: 'A Yandex resource that the step needs has a status in which it cannot be used.',
    remedy: 'Apply again when it is ready. If it has failed, delete or replace it first.',
  },
  still_needed: {
    explanation:
      'It is too early to delete this resource. Another resource still uses it, or another step of its stack has not succeeded.',
    remedy: 'The message names a step. Apply that step beforehand, or in the same plan.',
  },
  foreign_contents: {
    explanation:
      'The resource that you are deleting, such as a folder, contains a resource that the stack does not own.',
    remedy: 'Move or delete the inner resource, or adopt it.',
  },
  declared_contents: {
    explanation: 'A delete step would take along data that an ensure step declares, such as a table of its dataset.',
    remedy: 'Remove the delete step. Removing the ensure step instead deletes its data.',
  },
  unreadable_resource: {
    explanation: 'infra must read a resource to plan this step, and the read failed or was not made.',
    remedy: 'Use a credential that can read it, and plan without `--offline`.',
  },
  open_request: {
    explanation: 'A request for the resource is still running, or its outcome is not known.',
    remedy: 'Wait for the other run. If none is running, run `infra recover`.',
  },
  unreadable_log: {
    explanation:
      'Part of the event log is unreadable. That part may say that the resource is protected, so nothing is deleted.',
    remedy: 'Repair or remove the broken lines. `infra log verify` finds them.',
  },
  log_storage: {
    explanation: 'The step would delete the bucket, database or project that holds the event log of this run.',
    remedy: 'Move the log with `infra log copy`, and point `--eventlog` at the copy.',
  },
  disabled_version: {
    explanation:
      'Somebody has disabled or destroyed the secret version that this step manages. infra adds no new version by itself, because that would make the secret readable again.',
    remedy: "Enable the version, or change the step's `revision`.",
  },
  loop_without_keys: {
    explanation:
      'The elements of the loop have no keys, or only the numbers of a `range`, so infra tells them apart by position. This position now names a different resource than at the last apply.',
    remedy:
      'Restore the order, or give every element a `key`. An old element keeps its resource if that is its former position, as in `key: 0`.',
  },
  title_taken: {
    explanation:
      "The step has a new `displayName` or `title` that is taken, by another step's resource or by one that no stack owns. The step would overwrite that resource.",
    remedy:
      "Choose a title that is free. To manage the other resource, give the step its `name`, or rename the step if the resource is another step's.",
  },
  reused_step: {
    explanation:
      'The step has the name of a removed step, whose resource has another title and holds data or users. A rename would hand those to the new step.',
    remedy: 'Give the step another name. To rename the resource, apply the step with the old title first.',
  },
  deployed_code: {
    explanation:
      "The step now means a new resource, and a pipeline has deployed other code to the old one. The new one would start with the playbook's image or source, which is under `create_only`.",
    remedy: 'Write the deployed image or source into the step, or list the old resource under `unprotect`.',
  },
  blocked_steps: {
    explanation: '`infra ci` fails the job of a plan that has blocked steps.',
    remedy: 'Fix the problems that the plan lists.',
  },
} as const satisfies Record<string, { readonly explanation: string; readonly remedy: string }>;

export type BlockReason = keyof typeof BLOCK_REASONS;
