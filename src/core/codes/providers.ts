import { type CodeEntry, entry, note, warn } from './entry.ts';

/** Codes that all providers share. */
export const PROVIDERS = {
  NOT_FOUND: entry('provider', 'Not found', 'The cloud reported that the resource does not exist.'),
  NOT_VISIBLE: entry(
    'auth',
    'Not visible',
    'The cloud answered a read with 403. Either the resource does not exist, or you may not see it.',
  ),
  TIMEOUT: entry('provider', 'The call timed out', 'The cloud did not respond before the timeout.'),
  THROTTLED: entry(
    'provider',
    'The cloud is rate limiting requests',
    'The API kept asking infra to slow down. infra retried until the timeout, or until nothing had succeeded for minutes.',
  ),
  CONFLICT: entry(
    'provider',
    'The cloud reports a conflict',
    'Another resource or operation is in the way of the write.',
  ),
  COMMAND_FAILED: entry('provider', 'The command failed', "Yandex Cloud's command-line tool `yc` ended with an error."),
  INVALID_RESPONSE: entry(
    'provider',
    'The response is not valid',
    "The cloud's response does not have the form that the cloud's documents describe.",
  ),
  INCOMPLETE_INVENTORY: entry(
    'provider',
    'The inventory may be incomplete',
    'The cloud has more resources of one kind than infra reads in one list, so some may be missing.',
  ),
  PARTIAL_SEARCH: warn(
    'The search is partial',
    "The search of your cloud for existing resources may have missed some. Without Cloud Asset Inventory, infra searches only the common kinds. You also get this warning when the inventory lists a resource that can't be read, and may be gone.",
  ),
  NO_STATE_READ: note(
    'Only the event log told who owns a resource',
    'The search had neither a playbook nor a Terraform state. So it also lists the resources that Terraform manages, and those of stacks in another event log.',
  ),
  NOT_CARRIED_OVER: warn(
    'A Terraform attribute is not carried over',
    "`infra import --from-terraform` could not put an attribute from Terraform's state into the step that it wrote. Plans won't show changes to that value.",
  ),
  DIFFERS_FROM_STATE: warn(
    "The cloud differs from Terraform's state",
    "`infra import --from-terraform --live` has found a change that was made outside Terraform. The playbook has the live values, so it keeps a change that Terraform's next apply might have undone.",
  ),
  STATE_SKIPPED: warn(
    'A Terraform state is skipped',
    'Among the sources of `--from-terraform`, a file in a folder has zero bytes or is a copy of another state, or an object below an s3:// prefix does not end in `.tfstate`. An older state is a copy if a newer one of its lineage is empty, or has most of its resources.',
  ),
  TYPE_UNIDENTIFIED: warn(
    "A type of Terraform's is unknown",
    "`import --unmanaged --from-terraform` can't tell which of Google's resources a resource of a state is. It may take that resource for unmanaged.",
  ),
  STATES_DENIED: entry(
    'auth',
    "The bucket of Terraform's states refused",
    'The store refuses to list or read a source of `--from-terraform`. You may lack a role, or the bucket has a problem with billing, its encryption key or a quota.',
  ),
  STATES_UNAVAILABLE: entry(
    'provider',
    "The bucket of Terraform's states can't be used",
    'The bucket of a source of `--from-terraform` is missing, a state in it is encrypted with a key that infra lacks, or requests to it kept failing.',
  ),
  AUTHORS_UNREAD: warn(
    "The authors can't be read",
    "`--who` can't say who made a change, because it could not read Google's Admin Activity log or a Yandex resource's operations. In JSON, `changed_by` is null.",
  ),
  IGNORE_DONE: note(
    'An entry of ignore can go',
    'The entry accepts a grant that the live policy does not have. If the entry stays and somebody grants the role again, no report tells you.',
  ),
  GRANTS_UNCHECKED: warn("A resource's grants are unchecked", "`infra` could not read the resource's IAM policy."),
  DANGERS_UNCHECKED: warn(
    "An unmanaged resource's grants are unchecked",
    "`orphans --unmanaged` could not read a finding's policy, so it can't say whether the resource is open to others.",
  ),
  ORPHAN_USERS_UNCHECKED: warn(
    'The users of unmanaged resources are unchecked',
    '`orphans --unmanaged` could not read some live resources or grants, which may use a finding. No clean-up takes such a finding.',
  ),
  METADATA_UNCHECKED: warn(
    "A machine's metadata is unchecked",
    '`yc compute instance get --full` failed, so infra would not notice an added SSH key or an opened serial console.',
  ),
  DEPLOYMENT_UNCHECKED: warn(
    "A function's variables are unchecked",
    "Yandex Cloud shows them only to an editor, and neither the log nor a state has the function's live version.",
  ),
  SCOPE_MISMATCH: entry(
    'provider',
    'The response belongs to another scope',
    'The cloud returned a resource of another folder, project or provider than infra asked for.',
  ),
  UNAVAILABLE: entry(
    'provider',
    'The cloud is not available',
    "infra could not reach the cloud's API, or the API returned a server error.",
  ),
  UNSUPPORTED: entry(
    'provider',
    'Not supported',
    'The cloud or infra has no way to do what the step asks, such as changing an immutable field in place.',
  ),
  NOT_EMPTY: entry(
    'provider',
    'The resource is not empty',
    'The cloud deletes this resource only when it is empty. It has contents that this plan does not delete.',
  ),
  IN_USE: entry(
    'provider',
    'The resource is in use',
    'Another resource depends on the one that you are deleting, and the message names it. An error means that the delete is refused. With a warning, read the message: either infra keeps the resource, or the delete goes ahead and may break the dependent one. See docs/reference/deletion.md.',
  ),
  DELETE_UNCHECKED: warn(
    'The delete may be refused',
    'The plan could not check that the resource is empty and unused.',
  ),
  ADDRESS_LOST: warn(
    'The machine has lost its public address',
    'Yandex Cloud releases a dynamic public address when its machine stops.',
  ),
  ENTRY_LOST: warn(
    "A secret's current version lacks an entry",
    'The step wrote an entry into a Yandex Lockbox secret, but applications no longer get that value. Somebody has removed or overwritten the entry, rolled the secret back, or destroyed its current version. `drift` reports the step as modified.',
  ),
  ENTRY_TAKEN: warn(
    'The step replaces an entry that it has not written',
    "This step writes an entry of a Yandex Lockbox secret that another step of the stack wrote before, or that somebody may have written by hand. Applications that read the entry will get this step's value instead.",
  ),
  ENTRY_STAYS: warn(
    'The entries of a deleted key stay',
    'The key is deleted, but its copy in the Lockbox secret is not. Applications that read the secret get a key that no longer works.',
  ),
  PERMISSION_STAYS: warn(
    'The user keeps a permission that the step lacks',
    'You have added `permissions` to the step of a Yandex database user who already has others. infra revokes only the permissions that this stack has applied, since somebody may rely on the rest.',
  ),
  STILL_HELD: warn(
    'The cloud may hold the network for up to a day',
    'After the last container, function or API gateway on a network is deleted, Yandex Cloud refuses to delete the network for 15 minutes to 24 hours.',
  ),
  SETTINGS_LOST: warn(
    'The update loses settings',
    "This Yandex resource has settings that were made outside infra, such as a container's working directory. The update resets them, because a step can't declare them and `yc` can't send them again.",
  ),
  DOMAINS_LOST: warn(
    'Domains stop being served',
    'The plan deletes or replaces an API gateway to which domains are attached.',
  ),
  INTERRUPTS: warn(
    'The update interrupts work',
    'To make this change, the cloud restarts the resource, such as a database or a cache, replaces the machines of a group or node pool, or removes a public address. On Yandex, a replaced record set and a domain with a new certificate are gone for a moment.',
  ),
  IRREVERSIBLE: warn(
    "The update can't be undone",
    'The cloud makes this change in one direction only, as with a major version of a database. Reverting the playbook does not bring the old value back.',
  ),
  NOT_IN_EFFECT: warn(
    'The change takes more than an apply to be in effect',
    "The cloud stores the new value, but uses it only later. For example, a new startup script runs at the machine's next boot. `apply` does not wait for that. See docs/reference/readiness.md.",
  ),
  REQUEST_OPTION: note(
    'The request does more than the fields show',
    "The request has an option or a value that changes the resource, and that is not among the step's changed fields. Either infra adds it, because the cloud needs it, or it is one of the step's `options`, which each update repeats.",
  ),
  DEFAULT_SECURITY_GROUP: warn(
    'The database has no security group',
    "A new PostgreSQL cluster of Yandex Cloud names no security group. Yandex's pages disagree on whether the network's default group admits everybody, or only its members.",
  ),
  BUILT_IN_PARTS: warn(
    'The create makes further parts',
    "Yandex Cloud can't create a PostgreSQL cluster without a user and a database. So infra adds one of each, named `infra_initial`, which nothing uses. GKE gives a standard cluster without `nodePools` a `default-pool`.",
  ),
  NOT_READY: entry(
    'provider',
    'The resource is not ready',
    "The cloud has not finished setting the resource up, or the step's `until` is still false. This warning becomes an error when the step's time limit ends. Even then the stack owns the resource, and nothing is rolled back.",
  ),
  ACTION_NEEDED: warn(
    'The resource waits for somebody',
    'The resource exists, but works only after somebody acts. A certificate, for example, needs its DNS record. `apply` does not wait for that. See docs/reference/readiness.md.',
  ),
  STATE_UNKNOWN: warn(
    'It is not known whether the resource is ready',
    'The resource is in a state that infra does not know, or Google no longer has the execution of a Cloud Run job that the step started. `apply` does not wait for it.',
  ),
  OUT_OF_SERVICE: warn(
    'The resource is stopped or disabled',
    'The resource exists, and its fields may match your playbook, but the cloud reports that it is not running.',
  ),
  DESTRUCTION_SCHEDULED: warn(
    'A key version is scheduled for destruction',
    'The version has stopped working. After the given time, nobody can decrypt the data that it encrypted. Declaring the key again does not stop the destruction.',
  ),
  VALUE_REMAINS: warn(
    'The value stays readable',
    'You are deleting an entry of a Yandex Lockbox secret. Each new version of a secret copies the entries of the one before, so the value can still be read from versions that others added.',
  ),
  TEMPLATE_NOT_FILLED: warn(
    'A template in a file is not filled',
    "infra evaluates no `{{ }}` in a Yandex machine's user data or Compose file, so the machine gets the template's text.",
  ),
  COMPOSE_IGNORED: warn(
    'The machine ignores its Compose file',
    'On Yandex Cloud, only the family `container-optimized-image`, or an image made from it, runs a Compose file.',
  ),
  SSH_LOGIN: warn(
    'The SSH login may not work as declared',
    "Yandex Cloud's public images give `ssh_public_key` to their default user, and ignore `ssh_username`. If your cloud-init file has a `users` list, the default user is not created unless that list has the entry `default`. Users and keys stay on a boot disk, also under a new machine. Turning OS Login off locks you out of a machine without a key.",
  ),
} as const satisfies Record<string, CodeEntry>;
