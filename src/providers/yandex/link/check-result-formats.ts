// Checks an input that waits for another step's result, by putting examples of that result in its place.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { memberAt, pathKeys } from '../../../core/value-paths.ts';
import {
  isKnown,
  type Json,
  type JsonObject,
  jsonEquals,
  type Reference,
  type ReferenceLookup,
  referencesIn,
  referenceText,
  resolveValue,
  scalarText,
  sha256Hex,
  type TemplateEvaluator,
  textAt,
  undecidedIn,
  unknownsIn,
  type ValueObject,
} from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { isChild } from '../children/child.ts';
import { childId, parentsOf } from '../children/identity.ts';
import { checkValues } from '../define-kind.ts';
import type { Example, KindDefinition } from '../kind-types.ts';
import { misfitsOf, type StepFinder } from './cross-step-checks.ts';
import { type Draft, defaultZoneInput, type ResourceDraft } from './drafts.ts';
import { versionLine } from './nested-results.ts';
import { readWithUnchecked } from './unchecked.ts';

/** A problem counts only if both examples have it, so that none depends on a detail of one example. */
const EXAMPLES: readonly ((digits: string) => Omit<Example, 'values'>)[] = [
  (digits) => ({
    id: `abc${digits.slice(0, 17)}`,
    ip: `203.0.113.${(Number.parseInt(digits.slice(0, 4), 16) % 254) + 1}`,
  }),
  (digits) => ({ id: `e${digits.slice(-19).replace(/\d/g, '7')}`, ip: '198.51.100.0' }),
];

export function checkResultForms(
  ensures: readonly ResourceDraft[],
  drafts: ReadonlyMap<string, Draft>,
  find: StepFinder,
): readonly Diagnostic[] {
  const lookups = EXAMPLES.map((example) => (ref: Reference) => exampleOf(ref, drafts.get(ref.address), example));
  const certainIn = (draft: ResourceDraft, evaluates: boolean) => {
    const [first = [], second = []] = lookups.map((lookup) =>
      problemsOf(draft, inputWith(draft, lookup, evaluates), find),
    );
    return first.filter((one) => hasPlaceOf(second, one));
  };
  return ensures
    .filter(({ step }) => !isKnown(step.input))
    .flatMap((draft) => {
      const report = (found: InputProblem) =>
        stepDiagnostic(draft.step, withSource(withVersionHint(found, draft, drafts), draft, lookups[0]));
      const errors = [
        ...lookups.slice(0, 1).flatMap((lookup) => missingElements(draft, lookup)),
        ...certainIn(draft, false),
      ];
      if (errors.length > 0 || undecidedIn(draft.step.input).length === 0) return errors.map(report);
      // An expression may treat the real result otherwise than the examples.
      return certainIn(draft, true).map((found): Diagnostic => ({ ...report(found), severity: 'warning' }));
    });
}

function hasPlaceOf(problems: readonly InputProblem[], { path }: InputProblem): boolean {
  return problems.some((other) => other.path.join() === path.join());
}

/** Undefined for a result whose form is not known. */
function exampleOf(
  { address, path, isPayload }: Reference,
  source: Draft | undefined,
  make: (digits: string) => Omit<Example, 'values'>,
) {
  const definition = source?.action.definition;
  if (isPayload || !definition || !['ensure', 'get'].includes(source.action.verb)) return undefined;
  const example = { ...make(sha256Hex(address)), values: source.step.reconcile === 'enforce' ? source.values : {} };
  const declared = ['name', 'zone_id', ...(definition.results.outputs ?? [])]
    .map((key) => [key, textAt(example.values, key)])
    .filter(([, value]) => value !== '');
  const resource: Json = {
    ...exampleId(definition, example),
    ...definition.results.examples?.(example),
    ...Object.fromEntries(declared),
  };
  const keys = pathKeys(path);
  // The example lacks members, so it can't stand for the whole resource.
  return keys.length < 2 ? undefined : memberAt({ resource }, keys);
}

function exampleId(definition: KindDefinition, { id, values }: Example): JsonObject {
  if (isChild(definition)) {
    const [parent] = parentsOf(definition);
    return parent === undefined ? {} : { id: childId({ ...parent, id }, id) };
  }
  if (definition.naming.asId === undefined) return { id };
  return 'name' in values ? { id: textAt(values, 'name') } : {};
}

/** The references to an element of a list that stays empty, such as the public address of a machine without one. */
function missingElements({ step }: Draft, lookup: ReferenceLookup): readonly InputProblem[] {
  return unknownsIn(step.input)
    .filter(({ unknown }) => unknown.template === null)
    .flatMap(({ path, unknown }) =>
      unknown.refs.map((ref) => ({ path, ref, list: ref.path.replace(/(\[\d+\]|\.\d+)$/, '') })),
    )
    .filter(({ ref, list }) => list !== ref.path && jsonEquals(lookup({ ...ref, path: list }), []))
    .map(({ path, ref, list }) => {
      const detail = `By the input of the step ${ref.address}, its ${list} will be empty.`;
      return problem(path.split('.'), detail, 'TEMPLATE_UNDEFINED', `Give ${ref.address} a public address.`);
    });
}

function inputWith({ step, action }: Draft, lookup: ReferenceLookup, evaluates: boolean): ValueObject {
  const evaluate: TemplateEvaluator = (template) => {
    try {
      return evaluates ? template.evaluate(lookup) : undefined;
    } catch {
      // The expression may work for the real result.
      return undefined;
    }
  };
  const written = { ...step.input, ...defaultZoneInput(action.spec, step) };
  return resolveValue(written, lookup, evaluate) as ValueObject;
}

function problemsOf(draft: ResourceDraft, input: ValueObject, find: StepFinder): readonly InputProblem[] {
  const { action, definition } = draft;
  const { values, problems } = readWithUnchecked(action, input, draft.step.modifiers);
  if (problems.length > 0) return problems;
  const isNew = (found: InputProblem) =>
    !misfitsOf(draft, draft.values, find).some(({ detail }) => detail === found.detail);
  return [...checkValues(definition, values), ...misfitsOf(draft, values, find).filter(isNew)];
}

/** A version's `id` also names its secret, so it fits no input. Terraform's `id` is our `version_id`. */
function withVersionHint(found: InputProblem, { step }: Draft, drafts: ReadonlyMap<string, Draft>): InputProblem {
  if (found.path.at(-1) !== 'version_id') return found;
  const hasVersion = ({ address, path }: Reference) =>
    path === 'resource.id' && drafts.get(address)?.action.definition?.results.outputs?.includes('version_id');
  const written = unknownsIn(step.input).filter(({ path }) => path.endsWith('version_id'));
  const source = written.flatMap(({ unknown }) => unknown.refs).find(hasVersion);
  return source === undefined ? found : { ...found, hint: versionLine(source.address) };
}

/** The message may quote an example, so it says where that comes from. */
function withSource(found: InputProblem, { step }: Draft, lookup?: ReferenceLookup): InputProblem {
  const refs = referencesIn(step.input[String(found.path[0])] ?? step.input);
  const examples = refs.flatMap((ref) => {
    const example = lookup?.(ref);
    return example === undefined ? [] : `${referenceText(ref)} will be like ${scalarText(example)}`;
  });
  return examples.length === 0 ? found : { ...found, detail: `${found.detail} (${[...new Set(examples)].join('; ')})` };
}
