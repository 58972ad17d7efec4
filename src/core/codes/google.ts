import { type CodeEntry, entry, note, warn } from './entry.ts';

export const GOOGLE = {
  REQUEST_REFUSED: entry(
    'provider',
    'The cloud refused the request',
    'The request was understood and refused; the detail has the reason.',
  ),
  ALREADY_EXISTS: entry(
    'provider',
    'The resource already exists',
    'A resource with this identity exists already. `infra adopt` takes it over.',
  ),
  NOT_EMULATED: warn(
    "The step can't be rehearsed",
    'The emulator does not serve this kind, so the step fails under --emulator. It may well work on Google.',
  ),
  PROJECT_ID_TAKEN: entry(
    'provider',
    'The project id is taken',
    'Project ids are globally unique and never reused. Someone else has this one, or its project was deleted.',
  ),
  PENDING_DELETION: entry(
    'provider',
    'The resource is pending deletion',
    'It was deleted and can be undeleted until its purge date: set undelete: true.',
  ),
  FOLDER_NAME_TAKEN: entry(
    'provider',
    'A sibling folder has this name',
    'Folder names are unique under a parent. `was: { display_name: old }` renames the folder "old", which needs the new name to be free.',
  ),
  FOLDER_NOT_EMPTY: entry(
    'provider',
    'The folder is not empty',
    'A folder can be deleted only when nothing active is inside.',
  ),
  FOLDER_LIMIT: entry('provider', 'A folder limit is reached', 'Folders nest 10 deep and have at most 300 children.'),
  PARENT_DELETED: entry('provider', 'The parent was deleted', 'The destination is pending deletion.'),
  LIEN: entry('provider', 'A lien blocks the deletion', 'A lien was placed on the project; remove it first.'),
  PROJECT_QUOTA: entry(
    'provider',
    'The project quota is used up',
    'This identity may create no more projects. Deleted projects count for 30 days.',
  ),
  BILLING_CAP: entry(
    'provider',
    "The billing account's project cap is reached",
    'A billing account may be linked to a limited number of projects.',
  ),
  BILLING_CLOSED: entry(
    'provider',
    'The billing account is closed',
    'A closed account can be linked but does not enable billing.',
  ),
  BILLING_REQUIRED: entry('provider', 'The service needs billing', 'The project has no open billing account.'),
  API_DISABLED: entry(
    'auth',
    'The API is disabled',
    "Enable the API in the project that the detail names. Depending on the API, that is your quota project or the resource's own project.",
  ),
  SERVICE_NOT_FOUND: entry(
    'provider',
    'The service is unknown or not shared',
    'No such service, or the caller may not enable it.',
  ),
  SERVICE_HAS_DEPENDENTS: entry(
    'provider',
    'Other services depend on it',
    'Disabling the service would break other enabled services. Disable those first.',
  ),
  SERVICE_IN_USE: entry(
    'provider',
    'The service was used recently',
    'Google refuses to disable a service that was used in the last 30 days. --allow-used-services skips that check.',
  ),
  STOPS_WORKLOADS: warn(
    'This stops running workloads',
    'Unlinking billing, linking to a closed billing account and disabling a service stop the workloads that depend on them.',
  ),
  TERMS_OF_SERVICE: entry(
    'provider',
    'Terms of service are not accepted',
    "A person has to accept them in the console; a service account can't.",
  ),
  MEMBER_NOT_FOUND: entry('provider', 'The member does not exist', 'A principal in the policy does not exist.'),
  ROLE_INVALID: entry(
    'provider',
    "The role can't be granted",
    "The role does not exist or can't be granted on this resource.",
  ),
  ORG_POLICY: entry(
    'provider',
    'An organisation policy refuses it',
    'A constraint of the organisation or a perimeter forbids this.',
  ),
  RATE_NEVER_GRANTED: entry('provider', 'The quota is zero', 'The quota for this call was never granted.'),
  DOUBTFUL_VALUE: warn(
    'Google may refuse this value',
    'Google accepts the value only in some cases, or its documentation leaves the question open.',
  ),
  OPEN_TO_EVERYBODY: warn(
    'The firewall rule is open to everybody',
    'Google gives an ingress rule without any source the range 0.0.0.0/0.',
  ),
  LOGS_NOT_ENABLED: warn(
    'The log settings do not turn logging on',
    'A firewall rule or subnet logs only with `logConfig.enable: true`. In Terraform, the `log_config` block alone turns logging on.',
  ),
  RESTARTS: warn(
    'The machine is restarted',
    'The change needs a stopped machine, and the step has `allow_restart: true`.',
  ),
  RESTART_UNUSED: warn('The key allow_restart has no effect', 'infra stops and starts only Compute instances.'),
  MACHINE_STOPPED: warn('The machine is stopped', 'A machine that infra may restart is not running.'),
  BILLING_DISABLED: warn('Billing is not enabled', 'The project is linked, but the account is closed or suspended.'),
  BILLING_LINKED: note(
    'The project is linked to a billing account',
    'Deleting a project cuts its billing link, and undeleting it does not bring the link back.',
  ),
  WRITE_ONLY: note(
    'A field is not read back',
    'Google takes this field and does not answer it, so a plan compares it with the last applied value, or not at all if it is a secret. To send it again, change `revision:` beside `input:`.',
  ),
  NEWER_VERSION: warn(
    'The secret has a newer version',
    'A step keeps the version that its fact names. Somebody has added another one since.',
  ),
  FIELD_DROPPED: warn(
    'A field left the playbook and is still live',
    'infra applied this field earlier. It stays until `--prune` or a declared `null` clears it. To leave it to others, name it in `create_only`.',
  ),
  FIELD_UNLISTED: warn(
    'Google does not list a changed field as changeable',
    'The update method names the fields that it takes. Such lists go out of date, so the plan warns and does not block.',
  ),
  FIELD_MAY_BE_FIXED: warn(
    'A changed field may be fixed',
    "Terraform's provider replaces the resource to change this field. The provider is often only cautious, so the plan warns and does not block.",
  ),
  FIXED_FIELD_UNKNOWN: warn(
    'A fixed field gets a value that is not known yet',
    'The value comes from a step that has not run, and may be the live one. So the plan does not block, and `apply` checks the field before it writes.',
  ),
  FIELD_MOVED: note(
    'Google sets a field as the playbook asks',
    'Auto-resize, an autoscaler, auto-upgrade or rotation sets the value. infra keeps the live one, also after an edit of the declared one.',
  ),
  FAILED_STATE: entry(
    'provider',
    'The resource is in a failed state',
    'A cloud stores the declared fields even if the resource does not work with them. A plan deploys it again if its kind allows that. Otherwise it blocks the step, or only warns if the state can pass. Drift reports it as modified.',
    'warning',
  ),
  AGENT_DENIED: entry(
    'provider',
    'A service agent of Google lacks a permission',
    'An API acts through an account of its own, which gets its role some minutes after the API is enabled. For a key, an image or a network in another project, you grant it the role.',
  ),
  INSTANCE_STOPPED: entry(
    'refused',
    'The instance is stopped',
    'Google can neither read nor change the users and databases of a stopped instance. A step that is as it was last applied is left unchecked, with a warning. Any other is blocked until the instance runs.',
  ),
  SPELLING_LEARNED: warn(
    'Google spells a value differently',
    'The write succeeded, and Google answers another text. The fact records the pair, and plans see no difference while both texts stay.',
  ),
  DOUBTFUL_MATCH: entry(
    'refused',
    "A list's elements can't be matched",
    'An update writes a list whole, with the live values that the playbook does not manage. Without keys they could end up in the wrong element.',
  ),
  RESTORES: warn(
    'A deleted resource is restored',
    'Google keeps the name of a deleted role, pool or log bucket for some time. The create undeletes it, with its contents and grants.',
  ),
  VALUE_NOT_KEPT: entry(
    'provider',
    'Google did not keep a declared value',
    'The write succeeded, but the resource shows another value. Google ignores the field or spells the value differently.',
  ),
} as const satisfies Record<string, CodeEntry>;
