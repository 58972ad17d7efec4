import type { PlanStep } from '../../../core/documents/plan.ts';
import { escapeText } from '../../text.ts';
import { type EntryDetail, fieldDetail } from '../details.ts';
import type { Detail } from '../view.ts';

const NAMED = 20;

/** Names the files of a step's archive. The top level comes first, so that dependencies don't bury a stray key. */
export function archiveRemark({ packedNames, change }: PlanStep, { verbose }: Detail): EntryDetail | null {
  if (packedNames === undefined || (change === 'none' && !verbose)) return null;
  const depthOf = (name: string) => name.split('/').length;
  const names = packedNames.toSorted((one, other) => depthOf(one) - depthOf(other));
  const shown = verbose ? names : names.slice(0, NAMED);
  const more = shown.length < names.length ? ` and ${names.length - shown.length} more (-v lists all)` : '';
  return fieldDetail('in the archive', escapeText(shown.join(', ')) + more);
}
