import type { Diagnostic } from '../../core/diagnostics.ts';
import { isCollection } from '../../core/secrets/secret.ts';
import { dottedPath, isAtOrBelow, memberAt, withoutPositions } from '../../core/value-paths.ts';
import { jsonEquals } from '../../core/values/value.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Drops each `DOUBTFUL_VALUE` warning, which says that the cloud may refuse an input, if the live resource shows that
 * the cloud has accepted that input. That is so if the step's resource exists, and either no field of it differs from
 * the step, or the warning is about a field that identifies it, or about one value that the update leaves as it is.
 *
 * An `UNSAFE_DEFAULT` warning stays only for a step whose change is unknown. Any other is refused, or writes no such value.
 */
export function dropWarningsForLiveValues(
  diagnostics: readonly Diagnostic[],
  steps: ReadonlyMap<string, StepRun>,
): readonly Diagnostic[] {
  return diagnostics.filter((found) => {
    const run = steps.get(found.address ?? '');
    if (found.code === 'UNSAFE_DEFAULT') return run?.change === 'unknown';
    if (found.code !== 'DOUBTFUL_VALUE' || run?.present !== true) return true;
    return Object.keys(run.diff).length > 0 && !isAboutIdentity(found, run) && !isAboutKeptValue(found, run);
  });
}

function isAboutIdentity({ source }: Diagnostic, { item }: StepRun): boolean {
  return Object.entries(item.declaration.fields).some(
    ([field, rule]) => rule === 'identity' && jsonEquals(source, item.step.positions.get(`input.${field}`)),
  );
}

/**
 * Whether the warning is about a single value that the update leaves alone. One about an object or a list never is,
 * because it may depend on the fields beside it.
 */
function isAboutKeptValue({ inPlaybook }: Diagnostic, { item, diff, live }: StepRun): boolean {
  const path = inPlaybook?.path ?? [];
  const [root, ...keys] = path.map(String);
  if (root !== 'input' || keys.length === 0 || isCollection(memberAt(item.step.input, keys))) return false;
  const leaves = live?.change.leaves ?? [];
  const changed = leaves.length > 0 ? leaves.map((leaf) => withoutPositions(leaf.path)) : Object.keys(diff);
  return !changed.some((other) => isAtOrBelow(dottedPath(keys), other));
}
