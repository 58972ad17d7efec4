import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, detailWithUses } from '../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { Difference } from '../../core/documents/events.ts';
import type { diagnostic, Printed } from '../../core/documents/schemas/parts.ts';
import type { difference, failure } from '../../core/documents/schemas/plans.ts';

export function diagnosticDocument(item: Diagnostic): Printed<typeof diagnostic> {
  const { code, severity, summary, address, urn, operation, retryable } = item;
  const source = item.source && { file: item.source.file, line: item.source.line, column: item.source.column };
  const detail = hintText(detailWithUses(item, item.source));
  const hint = item.hint && hintText(item.hint);
  const reason = item.reason && { reason: item.reason };
  return { code, severity, summary, detail, address, urn, source, hint, operation, retryable, ...reason };
}

/** Puts a command's own keys between those that every report has. */
export function envelope<Command extends string, const Keys extends object>(
  command: Command,
  keys: Keys,
  diagnostics: readonly Diagnostic[],
) {
  return {
    format_version: FORMAT_VERSION,
    command,
    ...keys,
    diagnostics: diagnostics.map(diagnosticDocument),
  } as const;
}

/** `differences` is set when a digest is stale and the reviewed plan is in the store. */
export function failureDocument(
  command: string,
  diagnostics: readonly Diagnostic[],
  differences: readonly Difference[] | null = null,
): Printed<typeof failure> {
  const document = envelope(command, { error: true }, diagnostics);
  return differences === null ? document : { ...document, differences: differences.map(differenceDocument) };
}

export function differenceDocument({ address, field, then, now }: Difference): Printed<typeof difference> {
  return { address, field, then, now };
}

/** Adds diagnostics after those that a document has. */
export function withDiagnostics(
  document: { readonly diagnostics?: readonly object[] },
  more: readonly Diagnostic[],
): object {
  if (more.length === 0) return document;
  return { ...document, diagnostics: [...(document.diagnostics ?? []), ...more.map(diagnosticDocument)] };
}
