import { diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { type Reference, referencesIn, undecidedIn } from '../../core/values/value.ts';
import { followPath, resultAt } from '../prepare/references.ts';
import type { DeclaredStep, StepRun } from '../step-run.ts';

/**
 * Throws DiagnosticError if the step has a template expression that uses a result which only the apply will know, as
 * `isLate` tells. A plain reference to such a result is allowed. Releases up to 0.4.0 blocked these steps, and this
 * function serves only to reproduce the digests of their plans.
 */
export function refuseLateExpressions({ desired }: DeclaredStep, isLate: (ref: Reference) => boolean): void {
  const late = undecidedIn(desired).filter(({ refs }) => refs.some(isLate));
  const hint = 'plan again: this version evaluates it during the apply';
  const why = (text: string) =>
    `The template ${JSON.stringify(text)} waits for a result, so the confirmed plan has blocked this step.`;
  throwErrors(late.map(({ template }) => diagnostic('TEMPLATE_DECIDES', why(template.text), { hint })));
}

/**
 * Whether a release up to 0.4.0 may have planned this step differently. That is so if a template expression of the step
 * waits for a result of the apply. It is also so if the step refers to a field of a resource that the plan updates, and
 * the update can't change that field: today's plan knows its value, and those releases did not.
 */
export function dependsOnNewerRules({ item, desired, dependencies }: StepRun): boolean {
  const isStable = ({ address, path, tailOf = path }: Reference) => {
    const result = dependencies.find((other) => other.address === address)?.result;
    return resultAt(result, tailOf) !== followPath(result?.data ?? null, tailOf);
  };
  return undecidedIn(desired).length > 0 || referencesIn(item.declaration.desired).some(isStable);
}
