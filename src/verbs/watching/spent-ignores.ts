// An entry of `ignore` that outlives its grant would hide the grant's return.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { FoundGrants, WithSpentIgnores } from '../../core/documents/reports.ts';
import type { Ignores } from '../../plan/ignore-entries.ts';
import type { DriftIgnore } from '../../playbook/config/project.ts';

/** The URN of each entry of infra.yaml whose grant the search has proven to be gone. */
export function spentIgnores({ ignores }: Ignores, found: FoundGrants | undefined): readonly string[] {
  const urns = new Set(ignores.filter(isExactEntry).map(({ urn }) => urn));
  return [...urns].filter((urn) => found?.searched?.some(({ isGone }) => isGone(urn)));
}

/** Whether the entry is for one whole grant or resource. A star rules that out, also in the mark of a hidden member. */
function isExactEntry({ urn, field, isImplied }: DriftIgnore): boolean {
  return !isImplied && field === null && !urn.includes('*');
}

/** Gives the report a note for each spent entry. Several searches may read the same policy. */
export function withSpentIgnores<Report extends WithSpentIgnores & { readonly diagnostics: readonly Diagnostic[] }>(
  report: Report,
  searches: readonly WithSpentIgnores[],
): Report {
  const all = [...new Set([report, ...searches].flatMap((one) => one.spentIgnores ?? []))];
  const hint = "Remove the entry from ignore in infra.yaml, so that it can't hide the grant's return.";
  const notes = all
    .filter((urn) => !report.spentIgnores?.includes(urn))
    .map((urn) => diagnostic('IGNORE_DONE', 'The live policy does not have this grant.', { urn, hint }));
  return { ...report, spentIgnores: all, diagnostics: [...report.diagnostics, ...notes] };
}
