import { type Diagnostic, isError } from '../../core/diagnostics.ts';
import type { BrokenStep } from '../../core/steps/step.ts';
import { memberAt } from '../../core/value-paths.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { display, isKnown, isUnknown } from '../../core/values/value.ts';
import { type LinkRequest, linkSteps } from './link-steps.ts';

/** The errors in the input of a step that did not load, as far as they can't follow from the reason for that. */
export function independentErrors(request: LinkRequest, { step, isWhole }: BrokenStep): readonly Diagnostic[] {
  const action = request.catalogues.get(step.provider)?.findAction(step.action, null);
  const checksOwnKeys = action?.traits?.checksOwnKeys === true;
  const isIndependent = ({ code, inPlaybook }: Diagnostic) => {
    if (code === 'MISSING_KEY') return isWhole && inPlaybook?.missing !== undefined;
    const [root = '', ...keys] = inPlaybook?.path?.map(String) ?? [];
    const written = { input: step.input, settings: step.settings, identity: step.identity, ...step.modifiers };
    const value = keys.length === 0 ? undefined : memberAt(written, [root, ...keys]);
    if (value === undefined) return false;
    // The loader has reported the other actions' unknown inputs.
    if (code === 'UNKNOWN_KEY') return checksOwnKeys || root !== 'input' || keys.length > 1;
    // A name is completed from the step's other keys.
    if (code !== 'INVALID_VALUE' || (!isWhole && ['name', 'parent'].includes(keys.join()))) return false;
    // The loader has reported a secret that stands where none may.
    if (holdsHidden(display(value))) return false;
    return checksOwnKeys ? !isUnknown(value) : isKnown(value);
  };
  return linkSteps(request, [step]).diagnostics.filter((found) => isError(found) && isIndependent(found));
}
