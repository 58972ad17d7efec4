import { type Diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import { isSecretOutput, isUnreadAddress } from '../../core/steps/needs.ts';
import { BLANK_STEP, type Output, type Playbook, type Step } from '../../core/steps/step.ts';
import { display, type JsonObject, memberOf, OMITTED, referencesIn, type Value } from '../../core/values/value.ts';
import type { LinkRequest } from './link.ts';
import { type Results, resolveReferences, type StepResult } from './references.ts';

/**
 * Wraps a playbook's output in a step. An output refers to results just as a step's input does, so the code that checks
 * and resolves references can then serve both.
 */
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

/**
 * The output's value, with the results filled in that are known by now. If resolving fails, the value is null and
 * `errors` says why. A secret is redacted.
 */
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
 * The `outputs` of a plan or an apply, by name; a destroy has none. They do not enter the digest. An output that fails
 * is null, and gives a warning. An output that refers to a step which is not in `steps`, as under `--target`, is
 * omitted, because this apply will not know its value either.
 */
export function showOutputs(
  { playbook, verb }: { readonly playbook: Playbook; readonly verb: LinkRequest['verb'] },
  steps: ReadonlyMap<string, { readonly result: StepResult }>,
) {
  const isCovered = ({ value }: Output) =>
    referencesIn(value).every(({ address }) => steps.has(address) || isUnreadAddress(address));
  const all = verb === 'destroy' ? [] : (playbook.outputs ?? []).filter(isCovered);
  const resolved = all.map((one) => ({ ...one, ...resolveOutput(one, (address) => steps.get(address)?.result) }));
  const outputs = withoutSecrets(
    playbook,
    Object.fromEntries(resolved.map(({ name, value }) => [name, display(value)])),
  );
  const warnings = resolved.flatMap(({ errors }) => errors).map((one): Diagnostic => ({ ...one, severity: 'warning' }));
  return { outputs, warnings };
}

/** Hides the outputs that their stack does not publish because they are secrets. */
function withoutSecrets({ publishers = [], selectedStacks }: Playbook, outputs: JsonObject): JsonObject {
  const hidden = publishers.flatMap(({ stack, outputs: own }) =>
    own.flatMap(({ name }) => {
      const key = selectedStacks === undefined ? name : stackPrefix(stack) + name;
      const value = memberOf(outputs, key);
      return value !== undefined && isSecretOutput(name, value) ? [[key, REDACTED] as const] : [];
    }),
  );
  return { ...outputs, ...Object.fromEntries(hidden) };
}
