import { type CodeEntry, entry, note, warn } from './entry.ts';

export const REFUSALS = {
  GUARD: entry(
    'refused',
    'The guard refuses this target',
    'A `guard` limits where infra may act. The step, or its live resource, is in an organisation, billing account or Yandex folder that the guard does not allow.',
  ),
  CONFIRM_REQUIRED: entry('refused', 'A confirmation is required', 'infra changes nothing until you confirm a plan.'),
  DIGEST_STALE: entry(
    'refused',
    'The confirmed plan no longer holds',
    "The playbook, the cloud or the log has changed since the plan, another release of infra made the plan, or the digest is another plan's. `apply` sent nothing.",
  ),
  PLAN_TOO_OLD: entry(
    'refused',
    'The confirmed plan is too old',
    'The plan that you confirmed is older than `--max-age` allows.',
  ),
  STALE: entry(
    'refused',
    'The resource changed since the plan',
    '`apply` found that the resource has changed since the plan, or that another run is deleting it or taking ownership of it. Or the cloud has changed a result that the step was planned with. So `apply` did not touch the resource.',
  ),
  BLOCKED: entry(
    'refused',
    'The step is blocked',
    'infra does not carry the step out, because something else has to happen first. The `reason` says what.',
  ),
  AMBIGUOUS: entry(
    'refused',
    'More than one resource matches',
    'Several live resources have the name that the step gives.',
  ),
  PROTECTED: entry(
    'refused',
    'The resource is protected',
    "infra won't delete the resource. Some resources, such as data, are protected by default. Others have `protect: true` in their step, or had it at the last apply. The cloud's own deletion protection also counts. See docs/reference/deletion.md.",
  ),
  OTHER_PLAYBOOK: entry(
    'refused',
    'Another playbook of the stack has this resource',
    "The step would delete, rename, move or take over a resource that another playbook of the same stack manages. On Yandex Cloud this also happens when two playbooks have a step of the same name, because the step's name identifies the resource.",
  ),
  NOT_OURS: entry(
    'refused',
    'The resource is not owned by this stack',
    'The event log does not show that this stack created or adopted the resource, or it shows that another stack owns it.',
  ),
  NOT_REPLACEABLE: entry(
    'refused',
    "The resource can't be replaced",
    "infra can't safely delete the resource and create it again. It has contents or dependent resources, the cloud reserves its name after a delete, or the step lacks an input that the create needs. See docs/reference/replacing.md.",
  ),
  KEY_NOT_STORED: entry(
    'refused',
    "The key's secret has no way into Secret Manager",
    "Google returns a key's secret only once. So the same apply needs a step `google.secretmanager.secrets.versions.ensure` whose `data` refers to it.",
  ),
  KEY_GOES: warn(
    'A key is deleted',
    "The step rotates a key. `apply` makes a new key, updates the steps that use it, and then deletes this step's earlier keys. Anything else that still uses an earlier key loses access.",
  ),
  UNOWNED_KEYS: warn(
    'Other keys stay valid',
    'The step makes a key beside keys that the event log does not have. Somebody made them by hand, or the log was lost. infra never deletes them.',
  ),
  USERS_LOSE_ACCESS: warn(
    'A password or key stops working for some users',
    "The plan changes a password or a key, and does not update everything that uses it. It is not blocked, because a leak can't wait.",
  ),
  KEY_STAYS: warn(
    'The old key is not deleted yet',
    '`apply` deletes a rotated key only after every resource that uses it has the new key. One of them does not have it yet, or the run has stopped, so both keys work for now. Once all have the new key, the next apply deletes the old one, and makes no further key.',
  ),
  SELF_LOCKOUT: entry(
    'refused',
    'The change would lock the caller out',
    "After this change, you could no longer edit this IAM policy, or nobody could. For example, the change removes a project's last owner. See docs/reference/grants.md.",
  ),
  LAST_OWNER: entry(
    'refused',
    'The dataset would have no owner',
    'BigQuery refuses a change after which a dataset has no owner. A grant under a condition, or to a deleted member, does not count.',
  ),
  POLICY_TOO_LARGE: entry(
    'refused',
    'The IAM policy would be too large',
    'Google allows 1,500 members in an IAM policy, and counts a member again for each role and audit exemption. At most 250 may be groups and domains; for that limit each group counts once. The plan only warns. If Google then refuses the policy, none of its new grants is added.',
  ),
  UNKNOWN_AGENT: entry(
    'refused',
    'An account is named like a service agent',
    "An authoritative step removes the grants that it does not list, except those of Google's service agents. This account looks like an agent, but is not on Google's list. infra can't tell whether it is a new agent or a stranger's account.",
  ),
  WILDCARD: entry(
    'refused',
    'A wildcard in a destroy target',
    "The resource's name contains a wildcard, such as `*`. A step that deletes or changes a resource must name exactly one.",
  ),
  POLICY_DOWNGRADED: entry(
    'refused',
    'The policy was read without its conditions',
    'Google returned the IAM policy in an old format that hides conditions, with a role named `*_withcond_*`. Writing that policy back would erase the conditions, so infra refuses.',
  ),
  LOCK_HELD: entry('refused', 'The stack is locked', 'Another run holds the lock of this stack.'),
  LOCK_STALE: entry(
    'refused',
    'A dead process left its lock',
    'The process that locked the stack has ended without removing its lock.',
  ),
  CHAIN_BROKEN: entry(
    'refused',
    "The event log's chain is broken",
    'Each row of the log has a hash that covers the row before it. One hash does not match, so somebody has edited or removed rows.',
  ),
  UNSAFE_PATH: entry(
    'refused',
    'The path is not safe to use',
    'The path contains a symbolic link, belongs to another user, or gives other users too many permissions.',
  ),
  UNSAFE_FILE: entry(
    'usage',
    'The file is not safe to send',
    "A `user_data_file` or `docker_compose_file` must be a regular file that you own, and that only you and your group can write. It must be below the playbook's folder or an `--allow-path`, with no symbolic link on the way. A bucket object's `file` must not contain the run's access token.",
  ),
  EMULATOR_NOT_ASKED: note(
    'The emulator is not read',
    "`--offline` and `--untrusted` read no live resources, not even those of the emulator. With either flag, `--emulator` only selects the emulator's event log and stored plans.",
  ),
  EMULATOR_VARIABLE: note(
    "An emulator's variable is set",
    'Steps ignore `PUBSUB_EMULATOR_HOST` and its like. `STORAGE_EMULATOR_HOST` moves only `gs://` logs and states.',
  ),
  FILE_NOT_READ: note(
    'A file was not read',
    '`--untrusted` is for playbooks that you have not reviewed. So the plan does not open or check the local files that a step would send.',
  ),
  UNKNOWN_STACK: warn('Nothing is owned by this stack', 'The event log has no resource of this stack.'),
  OTHER_TARGET: warn(
    'The stack owns resources elsewhere',
    'A run looks at only one of the real cloud, the emulator or a custom endpoint. This stack also has resources in another of them, which were not checked.',
  ),
  OTHER_PLAYBOOK_INVALID: warn(
    'Another playbook of infra.yaml does not load',
    "A playbook under `playbooks` has an error, so infra can't tell which resources it still declares.",
  ),
  OTHER_RESOURCE: note(
    'The step now means another resource',
    "The step's name or place differs from your last apply, as after a new `region` in `defaults`. Nothing is moved or copied from the old resource to the new one. If the playbook prunes, as it does by default under `reconcile: enforce`, `apply` deletes the old one, unless it is protected or still declared.",
  ),
  SKIPPED_BUT_OWNED: note(
    "A skipped step's resource stays",
    '`when` skips the step, but the stack still owns its resource, and pruning leaves that alone. For a grant or a membership this is a warning, because the member keeps the access.',
  ),
  STALE_AFTER_EARLIER: warn(
    'An earlier environment makes the same change',
    'A stack of an earlier environment declares the same API or grant, as when both use one project. Its apply makes the change, and the digest of this plan is then refused.',
  ),
  NO_PLAYBOOK: warn(
    'No playbook covers these resources',
    "The stack owns these resources, but infra can't find the playbook that applied them, so no prune deletes them. That playbook may be in another repository that uses the same log and stack. It may also have been renamed or removed, or be missing from infra.yaml. Or it is another stack's playbook, in which one step named this `stack`.",
  ),
  MIX_UP: entry(
    'refused',
    'The plan looks like a mix-up',
    "The plan would delete what a wrong stack, wrong variables or a wrong playbook would: most of the playbook's resources, all of a loop's, or those of a step that now names another project or resource. Or `--workload` names another stack's file. Nothing of the plan is applied. See docs/reference/deletion.md.",
  ),
  NOT_PRUNED: warn(
    'The undeclared resource is not deleted',
    'The resource is no longer in the playbook, but it stays, for example because it is protected or a leftover. See docs/reference/deletion.md.',
  ),
  STAYS_PUBLIC: warn(
    'A kept resource stays public',
    'This run keeps a resource that you asked to delete, and that resource is open to everybody. A grant makes it public, or one of its last applied fields does.',
  ),
  MAYBE_RENAMED: warn(
    'Was it renamed?',
    "The step now gives another name or parent than at your last apply, as when you edit a folder's display name. Or you have renamed both a Yandex resource and its step. So the plan creates a new, empty resource. You may have meant to rename or move the old one.",
  ),
  LOOP_WITHOUT_KEYS: warn(
    "The loop's elements have no keys",
    "A Yandex resource, or a key on Google, belongs to its step's address. An element without a `key`, `id` or `name` has its position there, so it can't move in the list. Nor can infra tell a new title from another element in that position. The plan that creates the loop's first resources warns, and so does one that renames an element.",
  ),
  NOT_RENAMED: warn(
    'The new title means another resource',
    'A new `displayName` or `title` renames only a resource that the stack created or adopted, that nothing else declares, and that an update can change as the step asks. Otherwise the old resource keeps its title.',
  ),
  FORMER_RESOURCE: warn(
    'A former resource of this step stays',
    "This step builds its resource's name from a value that a `describe` or `list` step reads, and that value has changed. The stack still owns the earlier resource, and `destroy` leaves it.",
  ),
  PREDECESSOR_STAYS: warn(
    'The old resource may be in the way of the new one',
    "The step now names a new resource, and the cloud refused to create it while the old one still exists. A prune deletes the old resource only after the new one exists. So if the cloud can't have both, you must delete the old one first.",
  ),
  STACK_NEEDED: entry(
    'refused',
    'Another stack needs this stack',
    "Another stack reads this stack's outputs (`needs` in infra.yaml), directly or through a third stack, and still owns resources. So `destroy` deletes nothing in this stack.",
  ),
  API_NOT_DISABLED: note(
    'The API is not disabled',
    'A prune, `destroy` or clean-up disables no API of a project that stays, because a service that infra does not manage may need it. A prune or `destroy` only stops managing it.',
  ),
  STILL_OWNED: warn(
    'This destroy leaves a resource behind',
    'The stack owns the resource, or an interrupted run was creating it, but this `destroy` does not delete it. For example, you have removed its step, and did not pass `--prune` to `destroy`. `destroy` will exit 2.',
  ),
  STEP_MOVED: warn(
    'The step has moved to another stack',
    'The stack that owns this resource no longer declares it, and this stack does. Ownership moves to this stack once an apply of the old stack prunes it.',
  ),
  OTHER_STACK: warn(
    'Another stack owns this resource',
    'The event log shows that another stack has created, adopted or also applied this resource.',
  ),
  ADOPT_ABSENT: entry(
    'refused',
    'There is nothing to adopt',
    'Adopting records the values of a live resource, and this resource does not exist.',
  ),
} as const satisfies Record<string, CodeEntry>;
