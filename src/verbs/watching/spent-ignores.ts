// An entry of `ignore` that outlives its grant would hide the grant's return.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type FoundGrants, isSpentIgnore } from '../../core/documents/reports.ts';
import type { Ignores } from '../../plan/ignore-entries.ts';
import type { DriftIgnore } from '../../playbook/config/project.ts';

/** A note for each entry of infra.yaml whose grant the search has proven to be gone. */
export function spentIgnores({ ignores }: Ignores, found: FoundGrants | undefined): readonly Diagnostic[] {
  const urns = new Set(ignores.filter(isExactEntry).map(({ urn }) => urn));
  const gone = [...urns].filter((urn) => found?.searched?.some(({ isGone }) => isGone(urn)));
  const hint = "Remove the entry from ignore in infra.yaml, so that it can't hide the grant's return.";
  return gone.map((urn) => diagnostic('IGNORE_DONE', 'The live policy does not have this grant.', { urn, hint }));
}

/** The mark of a hidden member has stars too. */
function isExactEntry({ urn, field, isImplied }: DriftIgnore): boolean {
  return !isImplied && field === null && !urn.includes('*');
}

/** `--unmanaged` and `--grants` may read the same policy. */
export function withSpentIgnoresOnce(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const notes = new Map(diagnostics.filter(isSpentIgnore).map((note) => [note.urn, note]));
  return [...diagnostics.filter((one) => !isSpentIgnore(one)), ...notes.values()];
}
