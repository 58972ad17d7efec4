import { type CodeEntry, entry, note, warn } from './entry.ts';

export const GOOGLE = {
  REQUEST_REFUSED: entry(
    'provider',
    'The cloud refused the request',
    'The cloud understood the request and refused it.',
  ),
  ALREADY_EXISTS: entry(
    'provider',
    'The resource already exists',
    'The cloud refused the create, because the name is taken.',
  ),
  CERTIFICATE_NOT_ISSUED: entry(
    'provider',
    'The new certificate is not issued yet',
    'The update would take a certificate that serves off a load balancer, before the one that takes its place is issued. See docs/reference/replacing.md.',
  ),
  NOT_EMULATED: warn(
    "The step can't be rehearsed",
    'The emulator lacks this kind of resource. The step may still work on Google.',
  ),
  PROJECT_ID_TAKEN: entry(
    'provider',
    'The project id is taken',
    'Project ids are unique across Google, and are never reused after a delete.',
  ),
  PENDING_DELETION: entry(
    'provider',
    'The resource is pending deletion',
    'The resource was deleted, but the cloud keeps it until its purge date.',
  ),
  FOLDER_NAME_TAKEN: entry(
    'provider',
    'A sibling folder has this name',
    "Two folders under one parent can't have the same display name.",
  ),
  FOLDER_NOT_EMPTY: entry(
    'provider',
    'The folder is not empty',
    'Google deletes a folder only if it contains no active project or folder.',
  ),
  FOLDER_LIMIT: entry(
    'provider',
    'A folder limit is reached',
    'Google allows 10 levels of folders, and at most 300 folders directly under one parent.',
  ),
  PARENT_DELETED: entry(
    'provider',
    'The parent was deleted',
    'The step would create or move the resource into a deleted folder.',
  ),
  LIEN: entry('provider', 'A lien blocks the deletion', 'Google refuses to delete a project that has a lien.'),
  PROJECT_QUOTA: entry(
    'provider',
    'The project quota is used up',
    'Your identity may create no more projects. A deleted project still counts against the quota for 30 days.',
  ),
  BILLING_CAP: entry(
    'provider',
    "The billing account's project cap is reached",
    'Google limits the number of projects that one billing account may be linked to.',
  ),
  BILLING_CLOSED: entry(
    'provider',
    'The billing account is closed',
    'A project can be linked to a closed billing account, but the link does not enable billing.',
  ),
  BILLING_REQUIRED: entry(
    'provider',
    'The API needs billing',
    'Google offers paid APIs and resources only to a project with an open billing account. A plan warns if it creates a project that no step links to one.',
  ),
  API_DISABLED: entry(
    'auth',
    'The API is disabled',
    "The call needs an API that is off in your quota project or in the resource's project. The message says which.",
  ),
  SERVICE_NOT_FOUND: entry(
    'provider',
    'The API is unknown or not shared',
    'Google has no API of this name, or your identity may not enable that API.',
  ),
  SERVICE_HAS_DEPENDENTS: entry(
    'provider',
    'Other APIs depend on it',
    'You are disabling an API that other enabled APIs need. infra does not disable those for you.',
  ),
  SERVICE_IN_USE: entry(
    'provider',
    'The API was used recently',
    'Google refuses to disable an API that was used in the last 30 days.',
  ),
  MEMBER_ALIAS: warn(
    'Google stores the member under another address',
    "The step grants a role to an email alias, and Google stored the member's primary address instead. If the primary address already had the role, infra treats the grant as one that existed before your step, and does not delete it. Otherwise the stack owns the grant.",
  ),
  MEMBER_FORMS_GO: warn(
    'The policy lists the member in another form',
    'You are revoking a role, and the IAM policy lists the member under another name: as `deleted:user:...`, or by its primary address where your step has an alias. infra removes that entry too. If you later restore a deleted member, it does not get the role back.',
  ),
  ROLE_REMAINS: warn(
    'The member keeps the role',
    'The step is meant to revoke a role, but matches no live grant, so the member keeps the role. Either the step and the live grant differ in their IAM condition, or the step spells the role with different capital letters. For a predefined role, the latter blocks the step.',
  ),
  STOPS_WORKLOADS: warn(
    'This stops running services and machines',
    "The step ends the project's billing or disables an API, and Google stops the machines and services that need it.",
  ),
  TERMS_OF_SERVICE: entry(
    'provider',
    'Terms of service are not accepted',
    "A person must accept the API's terms of service in Google's console. A service account can't accept them.",
  ),
  MEMBER_NOT_FOUND: entry(
    'provider',
    'The member does not exist',
    'Google refuses an IAM policy with an unknown user, group or service account.',
  ),
  ROLE_INVALID: entry(
    'provider',
    "The role can't be granted",
    "The role does not exist or can't be granted on this resource.",
  ),
  ORG_POLICY: entry(
    'provider',
    'An organisation policy refuses it',
    'An organisation policy or a VPC Service Controls perimeter forbids this request.',
  ),
  RATE_NEVER_GRANTED: entry(
    'provider',
    'The quota is zero',
    'The project has no quota for this call, so trying again does not help.',
  ),
  DOUBTFUL_VALUE: warn(
    'Google may refuse this value',
    'The step sets a value that is beyond its limits, that a catalogue lacks, that another field rules out, or that Google accepts only in some cases.',
  ),
  VERSION_RETIRED: warn(
    'The cloud has retired this version',
    "By the cloud's schedule, this version is no longer offered, so the create will probably fail.",
  ),
  IDENTITY_PLATFORM_OFF: warn(
    'The project lacks Identity Platform',
    "The project has plain Firebase Authentication. No plan upgrades it, because that changes the bill and can't be undone.",
  ),
  VISITORS_REFUSED: warn(
    "The service refuses its load balancer's visitors",
    'A load balancer signs nobody in, so Cloud Run refuses each request without a token.',
  ),
  REFERENCE_NOT_FOUND: warn(
    'A reference leads to no known resource',
    "The step names a resource that no step declares and no stack owns. A live plan has found that it does not exist. Offline, the warning is only for a step's name in place of its resource's.",
  ),
  AGENT_NOT_CREATED: warn(
    'A role goes to a service agent that may not exist',
    "Google creates the agents of Cloud Storage and of BigQuery's encryption only on request. No step creates this one, and no stack owns it.",
  ),
  REFERENCE_INCOMPLETE: warn(
    'Google takes no such short name here',
    "The value is too short for Google, and does not say enough for infra to complete it. An example is Terraform's spelling of an image, `debian-cloud/debian-12`.",
  ),
  PLACE_MISMATCH: warn(
    "The resource can't work in this place",
    'Google has such a resource only in a region, or it needs a subnet, an address, a disk or a part of its load balancer in its own place. infra never changes a place by itself.',
  ),
  UNSAFE_DEFAULT: warn(
    'The step relies on a default that is not safe',
    "An ingress rule has no source, or a bucket no `location`. A plan refuses such a write with `MISSING_KEY`, and leaves an existing resource as it is. `validate` and an offline plan can't tell which applies, so they warn.",
  ),
  LOGS_NOT_ENABLED: warn(
    'The log settings do not turn logging on',
    'A firewall rule or subnet logs only with `logConfig.enable: true`. In Terraform, the `log_config` block alone turns logging on.',
  ),
  RESTARTS: warn(
    'The machine is restarted',
    'The change needs a stopped machine. Under `allow_restart: true`, `apply` stops the machine, changes it and starts it again.',
  ),
  STARTS_JOB: note(
    'The job runs',
    'A new `runExecutionToken` or `startExecutionToken` starts one execution of a Cloud Run job.',
  ),
  DISCARDS_DATA: warn(
    "A local SSD's data is discarded",
    'The step stops or suspends a machine with a local SSD, and has the option `discardLocalSsd: true`.',
  ),
  RESTART_UNUSED: warn(
    'The key allow_restart has no effect',
    'The step has `allow_restart`, but on Google that key applies only to Compute instances.',
  ),
  MACHINE_STOPPED: warn(
    'The machine is stopped',
    '`apply` leaves a machine stopped if somebody else stopped it, even with `allow_restart`. It starts the machine only if an earlier apply stopped it, or if the step declares its `status`.',
  ),
  BILLING_DISABLED: warn(
    'Billing is not enabled',
    'The project is linked to a billing account, but that account is closed or suspended.',
  ),
  BILLING_LINKED: note(
    'The project is linked to a billing account',
    'Deleting the project also unlinks its billing account. Undeleting the project does not restore the link.',
  ),
  WRITE_ONLY: note(
    'A field is not read back',
    "Google never returns this field, so a plan compares your value with the last applied one. If the value is a secret, the plan can't compare it at all.",
  ),
  REPLACES_PASSWORD: warn(
    'The update replaces any password that was set by hand',
    "Google creates some resources with their container, such as the user `postgres` of a Cloud SQL instance. A stack has created the container, and no apply has sent this step's password since. Google never returns a password, so the plan can't tell whether somebody has set one.",
  ),
  NEWER_VERSION: warn(
    'The secret has a newer version',
    'Somebody added a version to the secret after this step added its own. Applications that read `latest` get the newer version. Steps that refer to this step still get the older one.',
  ),
  FIELD_DROPPED: warn(
    'A removed field is still set in the cloud',
    'You removed a field from the step, but the value that you applied earlier is still set in the cloud.',
  ),
  FIELD_FOLLOWS: note(
    'A derived value changes too',
    "Google derived this value from a field that you change, as a Scheduler job's token gets its audience from the job's address. No step declares the value, so the update changes both.",
  ),
  FIELD_LEFT_BEHIND: warn(
    "A value still matches a changed field's old value",
    "Somebody has set this field, and its value matches another field that you now change, as a push subscription's audience may match its endpoint. infra keeps a person's value, although it may no longer fit.",
  ),
  FIELD_UNLISTED: warn(
    'Google does not list a changed field as changeable',
    "You changed a field that is missing from Google's list of the fields that an update can change. Those lists are often out of date, so `apply` tries the update anyway.",
  ),
  FIELD_MAY_BE_FIXED: warn(
    'A changed field may be immutable',
    "You changed a field for which Terraform's Google provider would replace the resource. Google can often update such a field in place, so `apply` tries that.",
  ),
  FIXED_FIELD_UNKNOWN: warn(
    'An immutable field gets a value that is not known yet',
    "This field can't be updated, and its value is known only after another step has been applied. If that value differs from the live one, `apply` refuses this step.",
  ),
  CREATE_UNFINISHED: warn(
    'A create is not finished',
    "The step has an option that deletes a part of the resource right after the create, such as a GKE cluster's default pool. That part still exists. A later `apply` does not delete it, because it may be in use by now.",
  ),
  EMPTY_NOT_SENT: warn(
    'An empty value is not sent',
    'The step sets a field to `null`, `0`, `false` or `{}`, and the live resource does not show that. Either the log has the value although no apply has sent it, or no update can set it. infra does not replace a resource for this difference.',
  ),
  SOURCE_CHANGED: note(
    'New content is deployed',
    'This resource is deployed from a file in a bucket, as a function is from its archive. Another step changes that file, so the resource is deployed again.',
  ),
  OLDER_SOURCE: warn(
    'The resource was deployed from older content',
    'This resource was deployed from a file in a bucket, and that file has changed since. The plan does not deploy the new content, because none of your steps uploaded it, or because no update can deploy it.',
  ),
  DEPLOYED_ELSEWHERE: note(
    'Somebody else has deployed an image',
    "A container's image has changed in the cloud since the last apply, as after a deploy by another pipeline.",
  ),
  FIELD_MOVED: note(
    'The cloud manages a field by itself',
    'You have let the cloud manage this field, through auto-resize, an autoscaler, auto-upgrade or rotation. infra keeps the live value, even if you edit the declared one.',
  ),
  FAILED_STATE: entry(
    'provider',
    'The resource is in a failed state',
    'The cloud reports that the resource does not work. See docs/reference/readiness.md.',
    'warning',
  ),
  AGENT_DENIED: entry(
    'provider',
    'A service agent of Google lacks a permission',
    'A service agent is an account through which a Google API acts for you. It gets its role some minutes after you enable the API. If it needs a key, image or network of another project, you must grant it a role there yourself.',
  ),
  INSTANCE_STOPPED: entry(
    'refused',
    'The instance is stopped',
    "Google can't read or change the users and databases of a stopped Cloud SQL instance. A new or edited step for one of them is blocked. An unchanged step is not checked, and gets a warning.",
  ),
  SPELLING_LEARNED: warn(
    'Google normalises a value',
    'Google stored your value in another spelling, such as `1024Mi` for `1Gi`. The log records both, so later plans show no difference.',
  ),
  VALUE_MASKED: entry(
    'refused',
    'The update would overwrite a masked value',
    "Google shows stars in place of some values, such as a Slack channel's token. This update replaces an object that has such a value, and the step does not declare it. Google might store the stars, so infra refuses.",
  ),
  DOUBTFUL_MATCH: entry(
    'refused',
    "A list's elements can't be matched",
    "You edited a list whose elements have no names, and infra can't tell which live element each of yours is. An update sends the whole list, including the live fields that you don't declare. A wrong guess would move those fields to another element, so infra refuses.",
  ),
  RESTORES: warn(
    'A deleted resource is restored',
    "A deleted role, identity pool or log bucket still has this name, so Google can't create a new one. `apply` undeletes the old resource, which brings back its contents and grants.",
  ),
  VALUE_NOT_KEPT: entry(
    'provider',
    'The cloud did not keep a declared value',
    'The write succeeded, but when infra read the resource back, a field did not have your value. The cloud ignores that field, or rewrites it in a way that infra does not know.',
  ),
} as const satisfies Record<string, CodeEntry>;
