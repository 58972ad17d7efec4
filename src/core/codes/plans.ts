import { type CodeEntry, entry, note, warn } from './entry.ts';

export const PLANS = {
  CONTENTS_GO: note(
    'Its contents are deleted too',
    "Deleting this resource also deletes the data or resources inside it, such as an instance's databases. The plan has no separate steps for them.",
  ),
  UNBINDS: warn(
    'The policy is unbound before it is deleted',
    "Google can't delete a DNS policy that networks or clusters still use, so infra detaches them first. They then resolve names without the policy.",
  ),
  GRANTS_LOST: warn(
    'Grants are lost with the old resource',
    'Replacing a resource deletes its IAM policy too, and a replaced account loses its roles. The new resource gets only the grants that the playbook declares.',
  ),
  COVERS_NOTHING: warn(
    'An authoritative step covers nothing',
    "An authoritative step removes the grants that it does not list, but this one can't remove any. Either its loop is empty, or it has no members and names a role that does not exist, such as `roles/Editor` for `roles/editor`. Everybody keeps their roles.",
  ),
  REMOVALS_UNKNOWN: warn(
    "An authoritative step's removals are not known",
    "An authoritative step removes the grants that it does not list. This plan can't show which those are, because it did not read the IAM policy, or the resource does not exist yet. A later plan may remove grants.",
  ),
  GRANT_SPARED: note(
    'The grant may be for a member that is unknown until apply',
    'The plan removes this grant. Another step grants the same role to a member whose name is known only after apply. If that turns out to be the same member, `apply` keeps the grant.',
  ),
  REPLACE_ON: note(
    'The step asks for a replacement on this edit',
    'The step lists the field under `replace_on`, so the plan deletes the resource and creates it again.',
  ),
  DELETES_FIRST: warn(
    'The old resource is deleted first',
    "The old and the new resource can't exist at once, as with two subnets of the same range. So for a short time neither exists.",
  ),
  SUCCESSOR_NOT_READY: warn(
    'The new resource does not serve yet',
    'The plan deletes or stops using the old resource before the new one works. For certificates, see docs/reference/replacing.md.',
  ),
  EDIT_NOT_SENT: warn(
    'An edit has no effect on the resource',
    'You edited a value that infra does not send in an update, such as one that is used only when the resource is created. So the live resource stays as it is. The next apply records the edit in the log, which ends the warning. See docs/reference/editing.md.',
  ),
  EDIT_OPEN: warn(
    'An edit has not reached the cloud',
    'No request has the edit, and the live resource does not show it. It blocks nothing, but each plan, apply and `drift` names it until it ends. The apply, `drift` and `--detailed-exitcode` exit with 2. See docs/reference/editing.md.',
  ),
  PROTECTION_UNCHANGED: warn(
    'The protection stays as last applied',
    'An applied `protect: true` stays if you remove the line from the playbook. No edit of `protect` counts in a step that `apply` does not carry out, such as one with `dry_run`.',
  ),
  UNPROTECT_IGNORED: warn(
    'An entry of unprotect does not help',
    "`unprotect` ends only the default protection, and not that of a project, folder, group or key. It does not end `protect: true`, or the cloud's own deletion protection. See docs/reference/deletion.md.",
  ),
  UNPROTECT_DECLARED: warn(
    'An entry of unprotect names a resource that a step declares',
    'The entry has no effect on this plan. But if the step is lost or its name is mistyped, the next prune deletes the resource and its data.',
  ),
  UNPROTECT_DONE: note(
    'An entry of unprotect can go',
    'The stack has deleted the resource that the entry names. If the entry stays, it would also free a later resource of that name.',
  ),
  UNDECIDED: note(
    'Planned without reading the cloud',
    "infra did not read the live resource, because the run is offline or the step has no usable `auth`. So the plan can't say whether the step would change anything.",
  ),
  NOT_TRIED: warn(
    'The step was not tried',
    "`infra exec`, which runs steps without a plan, could not read the resource of a step with `reconcile: report`, so it compared nothing. The step's output still has `status: success`, with `drift: undetermined`, and the exit code stays 0.",
  ),
  PREFLIGHT_REFUSED: entry(
    'auth',
    'The preflight says no',
    "`--preflight` found that one of the plan's writes would fail. An apply with `--preflight` then changes nothing at all. See docs/reference/preflight.md.",
  ),
  PREFLIGHT_UNKNOWN: warn(
    "The preflight can't tell",
    "`--preflight` could not check this write: the cloud can't be asked, or the answer depends on steps that are not applied yet. `apply` goes ahead, and the write may fail.",
  ),
  READ_PERMISSION_MISSING: entry(
    'auth',
    'A permission to read is missing',
    "The caller can read the project, but not this step's resource. An identity that can read it makes another plan, and so refuses this digest.",
    'warning',
  ),
  READ_PERMISSION_PENDING: warn(
    'A permission to read is not granted yet',
    "The caller can't read this step's resource, but another step of the plan grants it a role that may allow that.",
  ),
  RECORD_MISMATCH: note(
    'The log decided the change',
    'The event log is the reason why the plan differs from the one that you confirmed. Either this run uses a different log, or another run has since recorded something for these steps.',
  ),
  ROLLBACK_ON_FAILURE: note(
    'A failure is rolled back',
    'If Yandex Cloud definitely refuses or fails a write, `apply` stops that stack, and deletes the resources that this run created in it. A step that fails before it sends its write starts no rollback.',
  ),
  ROLLBACK_INCOMPLETE: entry(
    'uncertain',
    'The rollback is incomplete',
    'After a failed run on Yandex Cloud, infra did not delete every resource that the run had created. A resource stays if it is in use or protected, if somebody changed its labels, or if the run was stopped. New resources also stay if the old ones that they replace may be gone. The stack still owns them.',
    'warning',
  ),
  ROLLED_BACK: note(
    'The run was rolled back',
    'A write to Yandex Cloud failed, so infra deleted the resources that this run had created in that stack.',
  ),
  NOTHING_TO_ROLL_BACK: note(
    'No run has left a request unfinished',
    '`recover --rollback` undoes only a run that left a request unfinished. The log has no such run.',
  ),
  DANGEROUS_VALUE: warn(
    'An undeclared field has a dangerous value',
    "A field that your step does not set has a risky value, such as a source range of 0.0.0.0/0. The log has no earlier value of it, so `drift` can't tell whether somebody changed it.",
  ),
  DANGEROUS_DRIFT: warn(
    'An undeclared field has changed dangerously',
    'Somebody changed a field that your step does not set. The change opens access, turns off a protection or deletes data. A plain apply does not undo it.',
  ),
  NOT_UNDONE: warn(
    'A known finding has ended without a proven undo',
    'The report of `--known` had this finding, and the value may still be live. `drift` says so once, and exits with 2 if it was dangerous.',
  ),
  DRIFT_ACCEPTED: note(
    'The adoption accepts drift',
    'The resource has changed since the log last recorded it. `infra adopt` records the live values of every step that it covers, and `drift` then takes them for right.',
  ),
  DRIFT_NOT_ACCEPTED: warn(
    "The adoption can't accept a value",
    "The log can't hold a live value that may be secret, such as a variable or a script, nor a custom ACL. It keeps the former value, so `drift` goes on reporting the change.",
  ),
  FOUND_ADOPTED: note(
    'The adoption takes over a found resource',
    'The resource existed before its step, so `destroy` and prunes have left it so far. Once it is adopted, they may delete it.',
  ),
  FOUND_NOT_ADOPTED: note(
    'Found resources are not adopted',
    'These resources existed before their steps, and an apply recorded them as found. Without `--include-found`, `infra adopt` takes one over only if a declared field has a change to accept.',
  ),
  NOT_REVERTED: warn(
    'A changed field is not reverted',
    "`--revert` can't undo somebody's change to this field. Either the log has only a hash of the former value, or no update can change the field, or `apply` does not carry out the step, as with `dry_run`. The other fields are still reverted.",
  ),
  BUG: entry('bug', 'A bug in infra', 'infra hit an internal error.'),
} as const satisfies Record<string, CodeEntry>;
