import type { DriftEntry, PlaybookStep } from '../../core/documents/reports.ts';
import { type Owned, stackName } from '../../core/log/fold.ts';
import { isAuthoritative } from '../../core/steps/authoritative-grants.ts';
import type { Sessions } from '../../ownership/cloud-readers.ts';
import { prepareAll } from '../../plan/decide/read-without-planning.ts';
import { entryBeforeAdoption } from '../../plan/facts/values-before-adoption.ts';
import { isEdited } from './edited-steps.ts';
import type { DriftRequest } from './request.ts';
import { clearsKeptFields, type DriftSubjects } from './resources-to-check.ts';

/** All steps of the run's playbook, also those that `--target` leaves out. */
export async function playbookSteps(
  request: DriftRequest,
  { playbooks, ownership, selected }: DriftSubjects,
  entries: readonly DriftEntry[],
  sessions: Sessions,
): Promise<readonly PlaybookStep[]> {
  const withFiles = hasChange(entries)
    ? await Promise.all(playbooks.map((one) => request.withInputFiles?.(one) ?? one))
    : playbooks;
  const items = withFiles.flatMap((playbook) => [...prepareAll(request, playbook).steps.values()]);
  const checked = new Map(selected.map(({ declaredBy, owned }) => [declaredBy?.address, owned]));
  const withDropped = new Set(entries.filter(({ dropped }) => dropped?.length).map(({ step }) => step?.address));
  const steps = items.map(async (item) => {
    const { step, spec, declaration } = item;
    const owned = checked.get(step.address) ?? (declaration.urn === null ? null : ownership.entryOf(declaration.urn));
    const clearsField = withDropped.has(step.address) && clearsKeptFields(request.playbook, step);
    const differsFrom = (entry: Owned | null) => isEdited({ access: request, ownership, sessions }, item, entry);
    const differs = clearsField || (await differsFrom(owned));
    const applied = differs === true && !clearsField ? entryBeforeAdoption(owned) : null;
    return {
      address: step.address,
      stack: stackName(item.stack),
      urn: spec.kind === 'read' ? null : (declaration.urn ?? step.address),
      dependsOn: item.dependsOn,
      isEdited: differs,
      lacksAccepted: applied !== null && (await differsFrom(applied)) === false,
      isNew: spec.kind === 'ensure' && declaration.urn !== null && owned === null,
      isAuthoritative: isAuthoritative(step),
    };
  });
  return await Promise.all(steps);
}

export function hasChange(entries: readonly DriftEntry[]): boolean {
  return entries.some(({ drift, unmanaged_fields }) => drift !== 'in_sync' || unmanaged_fields.length > 0);
}
