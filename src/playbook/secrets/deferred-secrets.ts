// Secrets that wait for other steps: a payload, or a secret that is joined with a result.

import { type Rendered, Secret } from '../../core/secrets/secret.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import {
  isKnown,
  isUnknown,
  type Json,
  type Reference,
  type ReferenceLookup,
  requiredBy,
  resolveValue,
  sha256Hex,
  type Unknown,
  type Value,
} from '../../core/values/value.ts';

export function sourceOfResult({ address, path }: Reference): string {
  return `steps.${address}.${path}`;
}

/** `publicParts` are all that decides the value besides `refs` and other secrets. */
export function lateSecret(
  origin: Pick<Secret, 'sources' | 'refs' | 'required'> & { readonly publicParts: Rendered },
  read: (results: ReferenceLookup) => Json | undefined,
): Secret {
  const { sources, refs, required, publicParts } = origin;
  const payloads = refs.filter(({ isPayload }) => isPayload).map(sourceOfResult);
  const form =
    payloads.length === 0 || publicParts === null
      ? null
      : sha256Hex(JSON.stringify(mapLeaves(publicParts, formOf))).slice(0, 12);
  return new Secret({ sources: [...sources, ...payloads], refs, required, form }, read);
}

/** The public text of a value that a module was given. It has no address, so that a step can be renamed. */
function formOf(leaf: Rendered): Rendered {
  if (leaf instanceof Secret) return leaf.form ?? leaf;
  const value = leaf as Value;
  return isUnknown(value) ? (value.template?.text ?? textsOf(value)) : leaf;
}

function textsOf({ parts }: Unknown): readonly (string | null)[] {
  return parts?.map((part) => (typeof part === 'string' ? part : null)) ?? [];
}

export function secretOfUnknown(unknown: Unknown, sources: readonly string[] = []): Secret {
  const texts = textsOf(unknown);
  const publicParts = texts.some(Boolean) ? texts : null;
  return lateSecret({ sources, refs: unknown.refs, required: requiredBy(unknown), publicParts }, (results) => {
    const value = resolveValue(unknown, results, (template) => template.evaluate(results));
    return isKnown(value) ? value : undefined;
  });
}

/** Makes a secret of an unknown value that refers to a payload. */
export function closePayload(leaf: Rendered): Rendered {
  const value = leaf as Value;
  return isUnknown(value) && value.refs.some(({ isPayload }) => isPayload) ? secretOfUnknown(value) : leaf;
}
