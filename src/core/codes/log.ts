import { type CodeEntry, entry, note, warn } from './entry.ts';

export const LOG = {
  LOG_INVALID: entry(
    'provider',
    "The event log can't be read",
    'A line is broken, the file is not a whole log, or the server refused.',
  ),
  LOG_WRITE: entry(
    'provider',
    "The event log can't be written",
    'infra logs each request before sending it, so it sends nothing more. Check disk space and permissions.',
  ),
  LOG_DENIED: entry(
    'auth',
    "The shared log's store refused",
    'The store does not accept the identity, or does not let it do this. The message says whether the cause is roles, billing, a key, a quota or the clock.',
  ),
  LOG_UNAVAILABLE: entry(
    'provider',
    "The shared log's store can't be used",
    'The bucket or database is missing or full, its key is disabled, TLS failed, conditional writes are ignored, or the store kept failing for half of INFRA_LEASE_TTL.',
  ),
  LOG_SPLIT: warn(
    'The database has more than one log',
    'Each schema with a table `infra_objects` is a log of its own, with its own ownership and leases. Name the right one with `?schema=`.',
  ),
  LOG_DIVERGED: entry(
    'refused',
    'The target log has other rows',
    '`log copy` never merges or overwrites. Its target must be empty or a beginning of its source.',
  ),
  LEASE_LOST: entry(
    'refused',
    'The run lost its lease',
    'Another run broke the lease after it expired, or somebody ran `infra unlock --force`. The next apply settles the open requests.',
  ),
  LEASE_EXPIRED: warn(
    'A lease has expired',
    'Its holder died, slept or lost the network. The next apply of the stack breaks the lease and settles the open requests.',
  ),
  LOG_SKIPPED: note('The shared log was skipped', '`--offline` and `--untrusted` use no network and no credentials.'),
  LOG_HAS_SECRETS: warn(
    'Older rows of the log hold secrets',
    'Earlier releases and other tools recorded some secrets. `log copy` copies byte for byte, so every reader of the copy can see them.',
  ),
  OUTPUT_WRITE: entry(
    'provider',
    "The result can't be written",
    'An output file or the stored plan could not be written: check disk space and permissions. Changes that the run made remain.',
  ),
  LOG_NOT_KEPT: warn(
    'The event log is local in CI',
    'The working folder of a CI job is thrown away, and ownership with it. Use a shared log.',
  ),
  LOG_INCOMPLETE: warn(
    'The event log may be incomplete',
    'Resources that only the missing rows record look unowned and unprotected. Read the whole log before you delete anything.',
  ),
  FACT_INVALID: warn(
    'A fact in the log has a missing or invalid field',
    'A fact without a stack counts for `<unscoped>`. Any other invalid fact is ignored, so its resource may look unowned.',
  ),
  LOG_TORN: note(
    'The last line of the log is unfinished',
    'A crash cut the line short, so it is ignored. The next write moves it to a file beside the log.',
  ),
  NAMESAKE: warn(
    'Another resource has the name',
    'The owned resource is gone, and another one now has its name. infra does not count the new one as made by the stack until you adopt it.',
  ),
  FOREIGN_KEYS: note(
    'The log has fields that this version does not know',
    'Another tool recorded desired fields that infra does not manage for this kind of resource. They are ignored.',
  ),
} as const satisfies Record<string, CodeEntry>;
