import type { ApplyReport, Plan } from '../../core/documents/plan.ts';
import type { PlaybookEdit } from '../../core/documents/playbook-edit.ts';
import { playbookEditDocument } from '../model/plan/playbook-edit.ts';
import { planOrApplyDocument } from './plan.ts';

interface Adoption {
  readonly report: Plan | ApplyReport;
  readonly differs: readonly object[];
  readonly edit: PlaybookEdit | null;
}

export function adoptDocument({ report, differs, edit }: Adoption): object {
  return { ...planOrApplyDocument(report), differs, ...(edit && { write: playbookEditDocument(edit) }) };
}
