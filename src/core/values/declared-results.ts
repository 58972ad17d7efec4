// A step's input gives some of its results, above all its name. A reference to such a result stays a reference
// wherever it may wait, because the digests of stored plans have it so. A place that can't wait takes the declared value.

import { DiagnosticError } from '../diagnostics.ts';
import { isKnown, type Reference, resolveValue, type Value } from './value.ts';

const DECLARED = new WeakMap<Reference, () => string | undefined>();

/** Notes how the referred step's input gives the value. `read` gives undefined if the input waits itself. */
export function declaring(reference: Reference, read: () => string | undefined): Reference {
  DECLARED.set(reference, read);
  return reference;
}

/** Fills in the declared results, and the templates that need no others. */
export function withDeclared(value: Value): Value {
  if (isKnown(value)) return value;
  const lookup = (reference: Reference) => DECLARED.get(reference)?.();
  return resolveValue(value, lookup, (template) => {
    try {
      return template.evaluate(lookup);
    } catch (error) {
      // The step that has the template reports its error.
      if (error instanceof DiagnosticError) return undefined;
      throw error;
    }
  });
}
