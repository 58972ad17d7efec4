import type { Diagnostic } from '../../../core/diagnostics.ts';
import { type Inventory, type ProviderResource, partialListLines } from '../../../core/documents/inventory.ts';
import { count, escapeText } from '../../text.ts';
import { type Entry, entry, type Section, type View, view } from '../view.ts';

/** Healthy states, which are not highlighted. */
const ORDINARY = new Set(['ACTIVE', 'ENABLED', 'READY', 'RUNNING', 'IN_USE', 'UNKNOWN']);

/** One table per kind, then the counts. */
export function inventoryView(inventory: Inventory & { readonly diagnostics?: readonly Diagnostic[] }): View {
  const sections: Section[] = [];
  const counts: string[] = [];
  for (const [kind, resources] of Map.groupBy(inventory.resources, (resource) => resource.kind)) {
    const noun = escapeText(kind.replaceAll('_', ' '));
    sections.push({ layout: 'table', title: noun, columns: ['Id', 'Name', 'Status', ''], entries: resources.map(row) });
    // An API's name for a kind, such as storage.buckets, is a plural already.
    counts.push(count(resources.length, noun, kind.includes('.') ? noun : `${noun}s`));
  }
  const { scope, notSearched = [], diagnostics = [] } = inventory;
  const place = `${diagnostics.length === 0 ? '' : 'what could be listed of '}${escapeText(scope)}`;
  return view({
    sections,
    diagnostics,
    summary: `${counts.join(', ') || 'Nothing'} in ${place}.`,
    closing: partialListLines(notSearched).map(escapeText),
  });
}

function row({ id, name, status, zone_id, public_addresses, labels }: ProviderResource): Entry {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  const rest = [...(zone_id === null ? [] : [zone_id]), ...public_addresses, ...pairs];
  const details = [name, status, rest.join(' ')].map(escapeText);
  return entry(escapeText(id), { details, sign: ORDINARY.has(status) ? '' : escapeText(status), ink: 'warning' });
}
