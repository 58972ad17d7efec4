import { DiagnosticError } from '../core/diagnostics.ts';
import type { InventoryProvider } from '../providers/lifecycle-provider.ts';

export interface InventoryRequest {
  /** A provider that was opened on the scope. */
  readonly reader: InventoryProvider;
  readonly kinds?: readonly string[] | undefined;
}

/** Throws DiagnosticError if the scope can't be read. */
export async function runInventory({ reader, kinds }: InventoryRequest) {
  const discovered = await reader.discoverInventory(kinds);
  if (discovered.kind === 'failed') throw new DiagnosticError([discovered.why]);
  const { providerId, scopeId } = reader.identity;
  const { found: resources, notSearched = [], warnings = [] } = discovered;
  return { provider: providerId, scope: scopeId, resources, notSearched, warnings };
}
