// Lists and maps of results are known entry by entry. A filter that only moves the entries leaves the unknown ones
// unread, and a path into one result of a loop gives a reference to just that member.
import type { Rendered } from '../../core/secrets/secret.ts';
import type { Known } from './known-values.ts';
import { attributeOf } from './list-filters.ts';
import { childOf } from './path-lookup.ts';
import { awaitedBy, isPending } from './pending-values.ts';

export const READS_OUTLINE = ['first', 'last', 'list', 'values', 'items', 'dict2items', 'length'];
const READS_ATTRIBUTE = ['selectattr', 'rejectattr', 'sort', 'unique', 'min', 'max', 'join', 'sum'];

const isSettled = (value: Rendered | undefined) => awaitedBy(value).length === 0;

/** Whether the filter gives the same result whatever the pending members of its operand turn out to be. */
export function leavesPendingUnread(filter: string, value: Rendered, args: ReadonlyMap<string, Rendered>): boolean {
  if (![...args.values()].every(isSettled)) return false;
  if (READS_OUTLINE.includes(filter)) return true;
  if (!Array.isArray(value)) return false;
  const items = value as readonly Known[];
  if (filter === 'dict' || filter === 'items2dict') {
    const key = filter === 'dict' ? 0 : String(args.get('key_name') ?? 'key');
    return items.every((item) => !isPending(item) && isSettled(childOf(item, key)));
  }
  const attribute = args.get('attribute') as Known | undefined;
  if (attribute === undefined || args.has('0')) return false;
  if (filter === 'map' && !args.has('default')) return true;
  return [...READS_ATTRIBUTE, 'map'].includes(filter) && items.every((item) => isSettled(attributeOf(item, attribute)));
}
