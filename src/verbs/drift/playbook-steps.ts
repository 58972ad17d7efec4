import type { PlaybookStep } from '../../core/documents/reports.ts';
import { stackName } from '../../core/log/fold.ts';
import { display, isKnown, jsonEquals, memberOf } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/resource-index.ts';
import { prepareAll } from '../../plan/decide/read-without-planning.ts';
import type { PreparedStep } from '../../plan/prepare/link-steps.ts';
import type { DriftRequest } from './request.ts';
import type { Subjects } from './resources-to-check.ts';

/** All steps of the run's playbook, also those that `--target` leaves out. */
export function playbookSteps(request: DriftRequest, { playbooks, ownership }: Subjects): readonly PlaybookStep[] {
  const items = playbooks.flatMap((playbook) => [...prepareAll(request, playbook).steps.values()]);
  return items.map((item) => ({
    address: item.step.address,
    stack: stackName(item.stack),
    urn: item.spec.kind === 'read' ? null : (item.declaration.urn ?? item.step.address),
    dependsOn: item.dependsOn,
    isEdited: isEdited(item, ownership),
  }));
}

/** A field that takes another step's result is not compared. */
function isEdited({ spec, declaration: { urn, desired } }: PreparedStep, ownership: Ownership): boolean {
  const owned = urn === null || spec.kind === 'read' ? null : ownership.entryOf(urn);
  if (owned === null) return false;
  return (
    spec.kind === 'delete' ||
    Object.entries(desired).some(
      ([field, value]) => isKnown(value) && !jsonEquals(display(value), memberOf(owned.lastDesired, field) ?? null),
    )
  );
}
