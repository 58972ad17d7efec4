// Turns a stored fact into the one that this release would have written. It happens on each read, because the hash
// chain forbids a rewrite. Raise `CHECKPOINT_FORMAT` with any change here: a checkpoint holds migrated facts.

import type { ProviderFact } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { once } from '../../core/values/value.ts';
import { withoutCutSpellings } from './cut-spellings.ts';
import { mayCarryUnrecorded, withUnlistedFields, withUnwatchedFields } from './late-fields.ts';
import { withMarksUnpacked } from './packed-marks.ts';
import { isBefore } from './releases.ts';

interface Migration {
  /** The first release whose rows don't need it. Null: the migration tells that from a table of its own. */
  readonly fixedIn: string | null;
  /** Returns the very same fact if there is nothing to change. */
  migrate(fact: ProviderFact, earlier: Owned | undefined, release: string): ProviderFact;
}

/** They run in this order. */
const MIGRATIONS: readonly Migration[] = [
  { fixedIn: '0.19.0', migrate: withoutCutSpellings },
  { fixedIn: '0.19.0', migrate: withMarksUnpacked },
  { fixedIn: '0.19.0', migrate: withUnlistedFields },
  { fixedIn: null, migrate: withUnwatchedFields },
];

/** A row that names no release may be an export of any. */
const migrationsOf = once((release: string) =>
  MIGRATIONS.filter(({ fixedIn }) => fixedIn === null || release === '' || isBefore(release, fixedIn)),
);

/** `release` wrote the fact's row, and `earlier` is the entry of its URN just before that row. */
export function migrateFact(fact: ProviderFact, release = '', earlier?: Owned): ProviderFact {
  let migrated = fact;
  for (const { migrate } of migrationsOf(release)) migrated = migrate(migrated, earlier, release);
  return migrated;
}

/** Whether a migration may need the earlier entry for the unparsed row of a stack's plain fact. */
export function needsEarlierEntry(urn: string, row: string): boolean {
  return mayCarryUnrecorded(urn) && row.includes('"open_changes"');
}
