import { diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { type Reference, referencesIn, undecidedIn } from '../../core/values/value.ts';
import { followPath, resultAt } from '../prepare/references.ts';
import type { DeclaredStep, StepRun } from '../step-run.ts';

/**
 * Throws DiagnosticError for each expression of the step that waits for the apply, as releases up to 0.4.0 did. It is
 * used only to reproduce the digests of their plans.
 */
export function refuseLateExpressions({ desired }: DeclaredStep, isLate: (ref: Reference) => boolean): void {
  const late = undecidedIn(desired).filter(({ refs }) => refs.some(isLate));
  const hint = 'plan again: this version evaluates it during the apply';
  const why = (text: string) =>
    `The template ${JSON.stringify(text)} waits for a result, so the confirmed plan has blocked this step.`;
  throwErrors(late.map(({ template }) => diagnostic('TEMPLATE_DECIDES', why(template.text), { hint })));
}

/**
 * Whether a release up to 0.4.0 may have planned this step differently: the step has a waiting expression, or uses a
 * result of an updated resource that those releases did not know in the plan.
 */
export function dependsOnNewerRules({ item, desired, dependencies }: StepRun): boolean {
  const isStable = ({ address, path, tailOf = path }: Reference) => {
    const result = dependencies.find((other) => other.address === address)?.result;
    return resultAt(result, tailOf) !== followPath(result?.data ?? null, tailOf);
  };
  return undecidedIn(desired).length > 0 || referencesIn(item.declaration.desired).some(isStable);
}
