import { type Diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import { BLANK_STEP, type Output, type Playbook, type Step } from '../../core/steps/step.ts';
import { display, type JsonObject, OMITTED, referencesIn, type Value } from '../../core/values/value.ts';
import type { LinkRequest } from './link.ts';
import { type Results, resolveReferences, type StepResult } from './references.ts';

/** An output refers to results as a step's input does, so the same checks and lookups serve both. */
export function outputAsStep({ name, value, source }: Output): Step {
  const dependsOn = referencesIn(value).map(({ address }) => address);
  return {
    ...BLANK_STEP,
    address: `outputs.${name}`,
    name,
    source,
    provider: '',
    action: '',
    input: { value },
    dependsOn,
  };
}

/** Fills in the results that are known by now. An output with an error is null. */
export function resolveOutput(output: Output, results: Results): { value: Value; errors: readonly Diagnostic[] } {
  try {
    const value = resolveReferences(outputAsStep(output), output.value, results);
    return { value: value === OMITTED ? null : value, errors: [] };
  } catch (error) {
    const errors = diagnosticsOf(error);
    const isSecret = errors.every(({ code }) => code === 'SECRET_MISPLACED');
    return isSecret ? { value: REDACTED, errors: [] } : { value: null, errors };
  }
}

/**
 * The `outputs` of a plan or an apply. They enter no digest, and one that fails stops nothing.
 * One that needs a step outside the targets is left out, because this apply will not know it either.
 */
export function showOutputs(
  { playbook, verb }: { readonly playbook: Playbook; readonly verb: LinkRequest['verb'] },
  steps: ReadonlyMap<string, { readonly result: StepResult }>,
) {
  const isCovered = ({ value }: Output) => referencesIn(value).every(({ address }) => steps.has(address));
  const all = verb === 'destroy' ? [] : (playbook.outputs ?? []).filter(isCovered);
  const resolved = all.map((one) => ({ ...one, ...resolveOutput(one, (address) => steps.get(address)?.result) }));
  const outputs: JsonObject = Object.fromEntries(resolved.map(({ name, value }) => [name, display(value)]));
  const warnings = resolved.flatMap(({ errors }) => errors).map((one): Diagnostic => ({ ...one, severity: 'warning' }));
  return { outputs, warnings };
}
