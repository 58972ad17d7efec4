import { type Diagnostic, diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import { hideOutput } from '../../core/secrets/secret-outputs.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import { isUnreadAddress } from '../../core/steps/needed-outputs.ts';
import { BLANK_STEP, type Output, type Playbook, type Step } from '../../core/steps/step.ts';
import { holdsHidden, REDACTED } from '../../core/values/redaction-marks.ts';
import {
  display,
  isKnown,
  OMITTED,
  referencesIn,
  requiredBy,
  unknownsIn,
  type Value,
} from '../../core/values/value.ts';
import type { LinkRequest } from './link-steps.ts';
import { asShown, type Results, resolveReferences, type StepResult } from './references.ts';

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

interface ResolvedOutput {
  readonly value: Value;
  /** Some part of the value is hidden. No stack publishes such an output. */
  readonly isSecret: boolean;
  readonly errors: readonly Diagnostic[];
}

/**
 * The output's value, with the results filled in that are known by now. If resolving fails, the value is null and
 * `errors` says why. It reads each result as a report shows it, so whatever it makes of a hidden value is hidden.
 */
export function resolveOutput(output: Output, results: Results): ResolvedOutput {
  const step = outputAsStep(output);
  const shown = asShown(results);
  let isSecret = output.isSecret === true;
  const resolve = (part: Value): Value => {
    try {
      return resolveReferences(step, part, shown);
    } catch (error) {
      if (diagnosticsOf(error).every(({ code }) => code === 'SECRET_MISPLACED')) return REDACTED;
      throw error;
    }
  };
  try {
    isSecret ||= unknownsIn(output.value).some(({ unknown }) => holdsHidden(resolve(unknown)));
    const resolved = resolve(output.value);
    const hidden = hideOutput({ name: output.name, value: resolved === OMITTED ? null : resolved, isSecret });
    return { value: hidden.value, isSecret: hidden.isSecret, errors: [] };
  } catch (error) {
    return { value: null, isSecret, errors: diagnosticsOf(error) };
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
  const published = publishedNames(playbook);
  const outputs = Object.fromEntries(
    resolved.map(({ name, value, isSecret }) => [name, isSecret && published.has(name) ? REDACTED : display(value)]),
  );
  const warnings = resolved
    .flatMap((one) => [...one.errors, ...comingErrors(one)])
    .map((one): Diagnostic => ({ ...one, severity: 'warning' }));
  const known = all.filter((_, index) => unknownsIn(resolved[index]?.value ?? null).length === 0);
  const unknowns = resolved.flatMap(({ name, value }) => (isKnown(value) ? [] : { [name]: value }));
  return { outputs, known, unknowns, warnings };
}

/** The errors that an output is sure to have once its results are known. */
function comingErrors({ name, value, source }: Omit<Output, 'isSecret'>): readonly Diagnostic[] {
  return unknownsIn(value)
    .flatMap(({ unknown }) => requiredBy(unknown).flatMap(({ refusal }) => refusal ?? []))
    .map(({ detail, hint }) => diagnostic('TEMPLATE_INVALID', detail, { address: `outputs.${name}`, source, hint }));
}

/** The outputs that their stacks publish, by the names that a plan shows. */
function publishedNames({ publishers = [], selectedStacks }: Playbook): ReadonlySet<string> {
  const names = publishers.flatMap(({ stack, outputs }) =>
    outputs.map(({ name }) => (selectedStacks === undefined ? name : stackPrefix(stack) + name)),
  );
  return new Set(names);
}
