import type { ValueObject } from '../../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { resourceOf } from '../../../../../src/providers/google/generic/model/step-resource.ts';

export function apiOf(kind: string) {
  const api = GENERIC_KINDS.named(kind)?.api;
  if (api === undefined) throw new Error(`no kind ${kind}`);
  return api;
}

export const resourceOfKind = (kind: string, desired: ValueObject) => resourceOf(apiOf(kind), desired);
