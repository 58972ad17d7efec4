import { diagnostic } from '../../core/diagnostics.ts';
import type { ComparedResource, Declaration } from '../../core/steps/resource.ts';
import type { ResultShape } from '../../core/steps/result-shape.ts';
import {
  canonicalJson,
  isKnown,
  jsonEquals,
  mapAt,
  omit,
  sha256Hex,
  textAt,
  type ValueObject,
} from '../../core/values/value.ts';
import { changeOfFields } from '../kit/change.ts';
import { kindOf } from './actions.ts';
import { fieldKey, type KindDefinition, type Labels, type Live } from './kind.ts';
import { managedLabels, SPEC_LABEL } from './ownership.ts';

const DIGITS = 40;
/** The number of loop positions to try for a digest that was made before the elements had keys. */
const POSITIONS = 100;

/**
 * The value of the label `infra-spec`; null while an input is unknown. Dependencies enter by their logical ids, which
 * are known before the resources exist.
 */
export function specDigest({ kind }: KindDefinition, desired: ValueObject, logicalIds: ValueObject): string | null {
  const spec = { kind, ...omit(desired, ['labels']), ...logicalIds };
  return isKnown(spec) ? sha256Hex(canonicalJson(spec)).slice(0, DIGITS) : null;
}

/** Empty while the digest is unknown. */
export function specOf(desired: ValueObject): string {
  return textAt(mapAt(desired, 'labels'), SPEC_LABEL);
}

/** The label to write. A plan shows a placeholder while the digest is unknown. */
export function specLabel(desired: ValueObject): Labels {
  return { [SPEC_LABEL]: specOf(desired) || '<digest of the spec>' };
}

/** Adds the label `infra-spec` once every input is known. */
export function withSpec(
  { action, options }: Pick<Declaration, 'action' | 'options'>,
  desired: ValueObject,
): ValueObject {
  if (action.kind !== 'ensure' || specOf(desired) !== '') return desired;
  const digest = specDigest(kindOf(action.resourceType), desired, mapAt(options, 'dependencies'));
  return digest === null ? desired : { ...desired, labels: { ...mapAt(desired, 'labels'), [SPEC_LABEL]: digest } };
}

/** The fields of a live resource and its change, with warnings about what no diff can show. */
export function compare(
  live: Live,
  declaration: Declaration,
  desired: ValueObject,
): Pick<ComparedResource, 'actual' | 'change' | 'warnings'> {
  const { fields, noun, hidden, hiddenNoun } = kindOf(live.kind);
  const unset = fields.filter((field) => field.onlyIfSet && !(fieldKey(field) in desired)).map(fieldKey);
  const state = hiddenState(live, declaration, desired);
  // The live label stays, so that later plans can still warn.
  const keepsLabel = (state === 'changed' || state === 'undeclared') && specOf(desired) !== '';
  const actual = { ...omit(live.fields, unset), labels: managedLabels(live.labels) };
  const normalized = keepsLabel ? { ...actual, labels: { ...actual.labels, [SPEC_LABEL]: specOf(desired) } } : actual;
  const change = changeOfFields({ declaration, desired }, actual, normalized);
  const hiddenFields = state === 'changed' ? hidden.filter((key) => key in desired) : [];
  const warnings: string[] = [];
  if (state === 'changed')
    warnings.push(
      `This ${noun} was created with another ${hiddenNoun}. The declared one takes effect on a new ${noun} only.`,
    );
  if (state === 'assumed')
    warnings.push(`yc does not show the ${hiddenNoun} of this ${noun}; it is taken to be as declared.`);
  if (['STOPPED', 'STOPPING'].includes(live.status)) warnings.push(`Its status is ${live.status}.`);
  return {
    actual,
    change: { ...change, fixed: [...hiddenFields, ...change.fixed] },
    warnings: warnings.map((detail) => diagnostic('UNSUPPORTED', detail, { severity: 'warning' })),
  };
}

type HiddenState = 'same' | 'changed' | 'assumed' | 'undeclared';

/** Checks the `create only` inputs: hashed with the live fields, they must give the digest in the label. */
function hiddenState(live: Live, { options }: Declaration, desired: ValueObject): HiddenState {
  const definition = kindOf(live.kind);
  const label = live.labels[SPEC_LABEL];
  if (!definition.hidden.some((key) => key in desired)) {
    // An imported step, and its fact, can't know the digest: they accept any while the fields agree.
    const mayOmit = definition.hidden.length > 0 && ('resource_id' in options || !('dependencies' in options));
    const agrees = (key: string) => key === 'labels' || jsonEquals(desired[key], live.fields[key]);
    return mayOmit && label !== undefined && Object.keys(desired).every(agrees) ? 'undeclared' : 'same';
  }
  if (label === undefined) return 'assumed';
  if (specOf(desired) === '' || specOf(desired) === label) return 'same';
  const shown = Object.fromEntries(Object.entries(desired).map(([key, value]) => [key, live.fields[key] ?? value]));
  const moved = Object.keys(desired).filter((key) => !jsonEquals(desired[key], shown[key]));
  const matches = (spec: ValueObject) =>
    logicalIdHistory(options).some((ids) => specDigest(definition, spec, omit(ids, moved)) === label);
  if (matches(shown)) return 'same';
  return matches(omit(shown, definition.hidden)) ? 'assumed' : 'changed';
}

/** The logical ids of the dependencies, followed by their possible former ids as loop positions. */
function logicalIdHistory(options: ValueObject): readonly ValueObject[] {
  const current = mapAt(options, 'dependencies');
  const looped = Object.entries(mapAt(options, 'positional_dependencies'));
  const history = [current];
  for (let position = 0; position < POSITIONS; position += 1) {
    const variants = [current];
    for (const [field, form] of looped)
      variants.push(...variants.map((ids) => ({ ...ids, [field]: String(form).replace('#', String(position)) })));
    history.push(...variants.slice(1));
  }
  return history;
}

/** The value of `steps.<step>.resource`. */
export function resourceOf({ id, name, kind, status, zoneId, labels, publicAddresses }: Live) {
  return { id, name, kind, status, zone_id: zoneId, labels, public_addresses: publicAddresses };
}

export const RESULT: ResultShape = {
  keys: {
    id: 'value',
    name: 'value',
    kind: 'value',
    status: 'value',
    zone_id: 'value',
    labels: 'any',
    public_addresses: { items: 'value' },
  } satisfies Record<keyof ReturnType<typeof resourceOf>, ResultShape>,
};

export const LIST_RESULT: ResultShape = { keys: { resources: { items: RESULT } } };
