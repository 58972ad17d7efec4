import { groupBy } from '../../core/graph.ts';
import type { Inventory, ProviderResource } from '../../core/inventory.ts';
import { alignColumns, block, count, escapeText } from '../text.ts';
import { type HumanOptions, paint } from './style.ts';

/** A longer cell does not widen its column. */
const WIDEST = 64;
/** Healthy states, which are not highlighted. */
const ORDINARY = new Set(['ACTIVE', 'ENABLED', 'READY', 'RUNNING', 'IN_USE', 'UNKNOWN']);

/** One table per kind, then the counts. */
export function renderInventory(inventory: Inventory, options: Pick<HumanOptions, 'color'>): string {
  const where = escapeText(inventory.scope);
  if (inventory.resources.length === 0) return block([`Nothing in ${where}.`]);
  const tables: (readonly string[])[] = [];
  const counts: string[] = [];
  for (const [kind, resources] of groupBy(inventory.resources, (resource) => resource.kind)) {
    const noun = escapeText(kind.replaceAll('_', ' '));
    tables.push([paint(options, 'bold', noun.toUpperCase()), ...tableLines(resources, options), '']);
    // An API's name for a kind, such as storage.buckets, is a plural already.
    counts.push(count(resources.length, noun, kind.includes('.') ? noun : `${noun}s`));
  }
  return block([...tables.flat(), `${counts.join(', ')} in ${where}.`]);
}

function tableLines(resources: readonly ProviderResource[], options: Pick<HumanOptions, 'color'>): readonly string[] {
  const rows = alignColumns([['ID', 'NAME', 'STATUS', ''], ...resources.map(cells)], WIDEST);
  return rows.map(([id, name, status = '', rest], index) => {
    const inked = index === 0 || ORDINARY.has(status.trimEnd()) ? status : paint(options, 'warning', status);
    return `  ${id}  ${name}  ${inked}  ${rest}`;
  });
}

function cells(resource: ProviderResource): readonly string[] {
  const labels = Object.entries(resource.labels).map(([key, value]) => `${key}=${value}`);
  const rest = [...(resource.zone_id === null ? [] : [resource.zone_id]), ...resource.public_addresses, ...labels];
  return [escapeText(resource.id), escapeText(resource.name), escapeText(resource.status), escapeText(rest.join(' '))];
}
