import { advice, infra, PLAYBOOK } from '../../core/advice.ts';
import {
  changesSince,
  dangerousValues,
  type FoundFields,
  omissionsOf,
  undoOfChanges,
} from '../../core/changes/baseline.ts';
import type { UnmanagedField } from '../../core/changes/change.ts';
import type { Omission } from '../../core/changes/omissions.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Observation } from '../../core/steps/resource.ts';
import type { Json } from '../../core/values/value.ts';
import type { DriftRequest } from './request.ts';
import { changesSinceState } from './terraform/baseline.ts';

/** The verdict on the fields of a resource that its last fact does not declare. */
export interface UndeclaredDrift {
  readonly changes: readonly UnmanagedField[];
  /** The paths of the `changes` that `--revert` can't put back. */
  readonly irreversible: readonly string[];
  readonly lacksBaseline: boolean;
  readonly omitted: readonly Omission[];
  readonly warnings: readonly Diagnostic[];
}

const NOTHING: UndeclaredDrift = { changes: [], irreversible: [], lacksBaseline: false, omitted: [], warnings: [] };

const ACCEPT = advice`To undo it, declare the field. To accept it: ${infra('adopt', PLAYBOOK, '--baseline')}`;
const ACCEPT_ELSEWHERE = advice`To undo it, declare the field. To accept it, use the playbook that declares it: ${infra('adopt', { placeholder: '<its-playbook>' }, '--baseline')}`;

/** `desired` is the fact's, in our keys. `isDeclared`: the run's playbook has a step for the resource. */
export function undeclaredDrift(
  { catalogues, storedOf }: Pick<DriftRequest, 'catalogues' | 'storedOf'>,
  { owned, desired }: { readonly owned: Owned | null; readonly desired: Json },
  seen: Observation,
  isDeclared: boolean,
): UndeclaredDrift {
  const catalogue = owned && catalogues.get(owned.provider);
  if (!owned || !catalogue || seen.kind !== 'present' || seen.softDeleted || !seen.undeclared) return NOTHING;
  const [now, judge] = [seen.undeclared(desired), { catalogue, resourceType: owned.resourceType }];
  const stored = storedOf?.(owned);
  if (stored) return { ...NOTHING, ...changesSinceState(stored, { ...now, ...withoutInherited(now) }, judge) };
  const baseline = owned.memory?.baseline;
  if (baseline !== undefined) {
    const changes = changesSince(baseline, now, judge);
    const { unknown, undone } = undoOfChanges(baseline, now, changes, []);
    const irreversible = [
      ...unknown.map(({ path }) => path),
      ...undone.flatMap((one) => ('why' in one ? one.paths : [])),
    ];
    return { ...NOTHING, omitted: omissionsOf(baseline, now), changes, irreversible };
  }
  const hint = isDeclared ? ACCEPT : ACCEPT_ELSEWHERE;
  const warnings = dangerousValues(now, judge).map(({ path, why, danger }) =>
    diagnostic('DANGEROUS_VALUE', `${path} is not declared (${danger}): ${why}.`, { urn: owned.urn, hint }),
  );
  return { ...NOTHING, omitted: now.omitted, lacksBaseline: true, warnings };
}

/** A machine's state has no record of its project's SSH keys. */
function withoutInherited({ settings, omitted }: FoundFields): Pick<FoundFields, 'settings' | 'omitted'> {
  const inherited = settings.filter(({ of, value }) => of !== undefined && value !== 0);
  return {
    settings: settings.filter(({ of }) => of === undefined),
    omitted: [...omitted, ...inherited.map(({ path, of }): Omission => ({ reason: 'project_metadata', path, of }))],
  };
}
