// The words for what a step writes to the log.

import type { PlanStep, RecordKind } from '../../../core/documents/plan.ts';
import { type EntryDetail, fieldDetail } from '../details.ts';
import type { Detail } from '../view.ts';

const RECORDS: Readonly<Record<RecordKind, string>> = {
  own: 'record as owned by this stack',
  protect: 'record its changed protection',
  tombstone: 'record that it is gone',
  rename: 'record its new identity',
  release: 'stop managing it',
  offer: 'offer its ownership to another stack',
};

const FOUND: Readonly<Record<NonNullable<PlanStep['found']>, string | null>> = {
  records: 'start managing it (destroy and prunes will leave it)',
  adopts: 'record as adopted (destroy and prunes may then delete it)',
  leaves: null,
};

const ENDS_OPT_OUT = 'record its changed protection: the default applies again';
const RECORDS_EDIT = 'record the edit';

export const EXISTS_ALREADY = 'exists already';

/** The record of a step that sends nothing, for its heading. Of an open edit, "record" would suggest that it is done. */
export function recordSequel(step: PlanStep, record: RecordKind, hasOpenEdit: boolean): string {
  const words = recordWords(step, record);
  if (words !== RECORDS_EDIT) return `, ${words}`;
  return hasOpenEdit ? '' : `, ${words} in the log`;
}

function recordWords(step: PlanStep, record: RecordKind): string {
  const { isOwned, recordsProtection, endsOptOut, found } = step;
  const ofFound = found && FOUND[found];
  if (ofFound) return ofFound;
  if (endsOptOut && record === 'protect') return ENDS_OPT_OUT;
  if (step.safeguard === 'guard' || step.safeguard === 'authoritative') return `record its changed "${step.safeguard}"`;
  if (acceptsDrift(step)) return 'accept the live values';
  const words = isOwned ? RECORDS_EDIT : RECORDS[record];
  return recordsProtection && (isOwned || record === 'rename') ? `${words} and its changed protection` : words;
}

function acceptsDrift({ record, diagnostics }: PlanStep): boolean {
  return record === 'own' && diagnostics.some(({ code }) => code === 'DRIFT_ACCEPTED');
}

export function recordRemark(step: PlanStep, { verbose }: Detail): EntryDetail | null {
  if (step.endsOptOut && step.record === null) return fieldDetail('the log', ENDS_OPT_OUT);
  if (step.change !== 'none' && step.found === 'records') return fieldDetail(EXISTS_ALREADY, recordWords(step, 'own'));
  if (step.change === 'none' || step.record === null || (step.isRoutineRecord && !verbose)) return null;
  // Its note says so.
  if (acceptsDrift(step) && step.found !== 'adopts') return null;
  return fieldDetail('the log', recordWords(step, step.record));
}
