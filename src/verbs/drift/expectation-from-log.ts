// The expectation of a resource that the log owns, or that a playbook declares.

import {
  changesSince,
  dangerousValues,
  type Judge,
  omissionsOf,
  type UndeclaredFields,
  undoOfChanges,
  whyUnknown,
} from '../../core/changes/baseline.ts';
import { advice, infra, PLAYBOOK } from '../../core/command-hints.ts';
import { diagnostic } from '../../core/diagnostics.ts';
import type { Baseline } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Step } from '../../core/steps/step.ts';
import { type Expectation, NO_UNDECLARED_DRIFT, type UndeclaredDrift } from './expectation.ts';
import { remarksForPlaybook } from './remarks.ts';

const ACCEPT = advice`To undo it, declare the field. To accept it: ${infra('adopt', PLAYBOOK, '--baseline')}`;
const ACCEPT_ELSEWHERE = advice`To undo it, declare the field. To accept it, use the playbook that declares it: ${infra('adopt', { placeholder: '<its-playbook>' }, '--baseline')}`;

/** The values that the log expects of a resource. `declaredBy` is its step, if the run `hasPlaybook`. */
export function expectationOfLog(owned: Owned | null, declaredBy: Step | undefined, hasPlaybook: boolean): Expectation {
  const baseline = owned?.memory?.baseline;
  const hint = hasPlaybook && declaredBy === undefined ? ACCEPT_ELSEWHERE : ACCEPT;
  return {
    sensitive: [],
    withoutNoise: (seen) => ({ seen, unsure: [] }),
    undeclaredDrift(now, judge) {
      if (baseline !== undefined) return driftSince(baseline, now, judge);
      const warnings = dangerousValues(now, judge).map(({ path, why, danger }) =>
        diagnostic('DANGEROUS_VALUE', `${path} is not declared (${danger}): ${why}.`, {
          urn: owned?.urn ?? null,
          hint,
        }),
      );
      return { ...NO_UNDECLARED_DRIFT, omitted: now.omitted, lacksBaseline: true, warnings };
    },
    // A playbook leaves a field to a pipeline through `create_only`.
    asDeploy: (entry) => entry,
    remarksOn: (seen) => remarksForPlaybook(seen, owned, declaredBy),
  };
}

function driftSince(baseline: Baseline, now: UndeclaredFields, judge: Judge): UndeclaredDrift {
  const changes = changesSince(baseline, now, judge);
  const { unknown, undone } = undoOfChanges(baseline, now, changes, []);
  const irreversible = [
    ...unknown.map((field) => ({ paths: [field.path], why: whyUnknown(field) })),
    ...undone.filter((one) => 'why' in one),
  ];
  return { ...NO_UNDECLARED_DRIFT, omitted: omissionsOf(baseline, now), changes, irreversible };
}
