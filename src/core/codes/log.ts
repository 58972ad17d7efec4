import { type CodeEntry, entry, note, warn } from './entry.ts';

export const LOG = {
  LOG_INVALID: entry(
    'provider',
    "The event log can't be read",
    "A line of the log is broken, the file holds only a part of a log, or the log's server refused the read.",
  ),
  LOG_TOO_NEW: entry(
    'refused',
    'The event log needs a newer release of infra',
    'A newer release has written rows in a format that this one does not know. This release could misread what each stack owns, so it does not use the log, and leaves it unchanged.',
  ),
  LOG_WRITE: entry(
    'provider',
    "The event log can't be written",
    'infra records each request in the event log before it sends it. It could not write to the log, so it sends no further request.',
  ),
  LOG_DENIED: entry(
    'auth',
    "The shared log's store refused",
    'The bucket or database that holds the event log refuses your request. You may lack a role, or your clock may be wrong. Or the store has a problem with billing, its encryption key or a quota.',
  ),
  LOG_UNAVAILABLE: entry(
    'provider',
    "The shared log's store can't be used",
    'The bucket or database that holds the log is missing or full, its encryption key is disabled, TLS failed, or it ignores conditional writes. infra also gives up when requests to it keep failing for 30 seconds (half of INFRA_LEASE_TTL).',
  ),
  LOG_SPLIT: warn(
    'The database has more than one log',
    "Several schemas of the database have a table `infra_objects`. Each is a separate log, so runs that use different schemas see neither each other's resources nor each other's locks.",
  ),
  LOG_DIVERGED: entry(
    'refused',
    'The target log has other rows',
    'The log that you are copying to already has rows that differ from the source, and `infra log copy` never merges or overwrites. The destination must be empty, or hold exactly the first rows of the source.',
  ),
  LEASE_LOST: entry(
    'refused',
    'The run lost its lease',
    "In a shared log, a stack's lock is a lease, which expires unless the run renews it. This lease expired and another run took over, or somebody ran `infra unlock --force`. This run starts no further write.",
  ),
  LEASE_EXPIRED: warn(
    'A lease has expired',
    "The run that locked the stack has stopped renewing its lock: it died, slept or lost the network. The next apply takes the lock, and finds out how that run's unfinished requests ended.",
  ),
  LOG_SKIPPED: note(
    'The shared log was skipped',
    'Your event log is in a bucket or database, and `--offline` and `--untrusted` use no network. So the plan has not read the log, and does not know what the stack owns.',
  ),
  LOG_HAS_SECRETS: warn(
    'Older rows of the log hold secrets',
    'Some rows of the event log have a secret in clear text, as when another tool wrote them. `log copy` copies those secrets too.',
  ),
  OUTPUT_WRITE: entry(
    'provider',
    "The result can't be written",
    'infra could not write an `--out` file or the stored plan. Any changes that the run made in the cloud remain.',
  ),
  LOG_NOT_NAMED: entry(
    'refused',
    'A CI job must name its event log',
    "`apply` or `adopt` runs in CI, and would start a stack in the default log, a file in the job's folder. That folder is usually thrown away. Each later job would then start from an empty log, and never revoke or delete what you remove from the playbook.",
  ),
  LOG_NOT_KEPT: warn(
    'The event log is local in CI',
    "The event log is a file in the CI job's folder, which is thrown away when the job ends. The next job would not know what the stack owns.",
  ),
  STACK_NOT_IN_LOG: warn(
    'The event log may be missing or wrong',
    "The log has nothing of the stack, but resources of its steps exist already. You may be in a fresh clone, or have named another log. Without the stack's log, infra can't rotate a secret or key, and can't revoke or delete what you removed from the playbook.",
  ),
  LOG_INCOMPLETE: warn(
    'The event log may be incomplete',
    'Some rows could not be read, so their resources look unowned and unprotected.',
  ),
  FACT_INVALID: warn(
    'A fact in the log has a missing or invalid field',
    "A fact is the log's record of one resource. If it names no stack, infra assigns it to the stack `<unscoped>`. infra ignores any other invalid fact, so its resource may look unowned.",
  ),
  LOG_TORN: note(
    'The last line of the log is unfinished',
    'A run crashed while it was writing the last line of the event log. infra ignores that line, and the next run that writes moves it to a file beside the log.',
  ),
  NAMESAKE: warn(
    'Another resource has the name',
    'The resource that the stack owned was deleted, and somebody created a new one with the same name. infra does not delete the new resource unless you adopt it.',
  ),
  MANAGED_ELSEWHERE: warn(
    'Another resource manages it',
    'The stack has adopted a resource that Google creates and deletes for another resource, such as a disk of a GKE cluster. If you delete it, you may break that cluster, function or schedule.',
  ),
  FOREIGN_KEYS: note(
    'The log has fields that this version does not know',
    'Another tool has recorded fields in the event log that this version of infra does not know. infra ignores those fields.',
  ),
} as const satisfies Record<string, CodeEntry>;
