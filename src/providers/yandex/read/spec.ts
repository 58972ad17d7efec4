// The label `infra-spec`: a digest of a step's inputs, which also covers the inputs that no read returns.

import type { Declaration } from '../../../core/steps/action-spec.ts';
import {
  canonicalJson,
  isKnown,
  isUnknown,
  mapAt,
  omit,
  sha256Hex,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { kindOf } from '../actions.ts';
import type { KindDefinition } from '../kind-types.ts';
import { type Labels, SPEC_LABEL } from '../live-resource.ts';

const DIGITS = 40;

/**
 * The value of the label `infra-spec`; null while an input is unknown. Dependencies enter by their logical ids, which
 * are known before the resources exist.
 */
export function specDigest(
  { kind, unspecified }: KindDefinition,
  desired: ValueObject,
  logicalIds: ValueObject,
): string | null {
  const spec = { kind, ...omit({ ...desired, ...logicalIds }, ['labels', ...unspecified]) };
  return isKnown(spec) ? sha256Hex(canonicalJson(spec)).slice(0, DIGITS) : null;
}

/** Empty while the digest is unknown. */
export function specOf(desired: ValueObject): string {
  return textAt(mapAt(desired, 'labels'), SPEC_LABEL);
}

/** The label to write. A plan shows a placeholder while the digest is unknown. */
export function specLabel(desired: ValueObject): Labels {
  return { [SPEC_LABEL]: specOf(desired) || PLACEHOLDERS.specDigest };
}

/** Adds the label `infra-spec` once every input is known. */
export function withSpec(
  { action, options }: Pick<Declaration, 'action' | 'options'>,
  desired: ValueObject,
): ValueObject {
  if (action.kind !== 'ensure' || specOf(desired) !== '' || kindOf(action.resourceType).child !== undefined)
    return desired;
  if (isUnknown(desired['labels'])) return desired;
  const digest = specDigest(kindOf(action.resourceType), desired, mapAt(options, 'dependencies'));
  return digest === null ? desired : { ...desired, labels: { ...mapAt(desired, 'labels'), [SPEC_LABEL]: digest } };
}
