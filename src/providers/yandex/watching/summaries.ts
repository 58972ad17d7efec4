// The telling fields in the line of an unmanaged resource.

import { summaryOf } from '../../kit/summary.ts';
import { kindOf } from '../actions.ts';
import { API_KEYS } from '../yc/undeclarable-kinds.ts';
import { isDeclarable, type Listed } from '../yc/undeclarable-reads.ts';

/** For all kinds that no step can declare. */
const SIZES = '{resource_preset_id}, {disk_size:gb} GB {disk_type_id}, {storage_size:gb} GB stored';

export function summaryOfListed(live: Listed): string | null {
  const lastUse = live.lastUsedAt && `last used ${live.lastUsedAt.slice(0, 10)}`;
  return [tellingFields(live), lastUse].filter(Boolean).join(', ') || null;
}

function tellingFields(live: Listed): string | null {
  // A key has no name, and uses only its account.
  if (live.kind === API_KEYS.kind) return `of the service account ${live.uses.join(', ')}`;
  const [template = '', fields] = isDeclarable(live)
    ? [kindOf(live.kind).watching.summary, { ...live.fields, address: live.publicAddresses[0] ?? null }]
    : [SIZES, live.sizes];
  return summaryOf(`${template}, {status:state}`, { ...fields, status: live.status });
}
