// Secrets that wait for other steps: a payload, or a secret that is joined with a result.

import { type Rendered, Secret } from '../../core/secrets/secret.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import {
  isKnown,
  isUnknown,
  type Json,
  MARKS,
  type Reference,
  type ReferenceLookup,
  referenceText,
  requiredBy,
  resolveValue,
  sha256Hex,
  type Unknown,
  type Value,
  withMarks,
} from '../../core/values/value.ts';
import { publicTextOf } from '../template/secret-operations.ts';

export function sourceOfResult({ address, path }: Reference): string {
  return `steps.${address}.${path}`;
}

/** `publicParts` are all that decides the value besides `refs` and other secrets. */
export function lateSecret(
  origin: Pick<Secret, 'sources' | 'refs' | 'required' | 'publicText'> & { readonly publicParts: Rendered },
  read: (results: ReferenceLookup) => Json | undefined,
): Secret {
  const { sources, refs, required, publicText, publicParts } = origin;
  const payloads = refs.filter(({ isPayload }) => isPayload).map(sourceOfResult);
  const form =
    payloads.length === 0 || publicParts === null
      ? null
      : sha256Hex(JSON.stringify(mapLeaves(publicParts, formOf))).slice(0, 12);
  const marked = refs.filter(({ isSecret }) => isSecret);
  return new Secret(
    { sources: [...sources, ...payloads], refs: withSecretMarks(refs, marked), required, form, publicText },
    read,
  );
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
  const origin = { sources, refs: unknown.refs, required: requiredBy(unknown), publicParts };
  return lateSecret({ ...origin, publicText: () => publicTextOf(unknown) }, (results) => {
    const value = resolveValue(unknown, results, (template) => template.evaluate(results));
    return isKnown(value) ? value : undefined;
  });
}

/** The references, with the mark of a secret on each one that means the same result as one of `marked`. */
export function withSecretMarks(refs: readonly Reference[], marked: readonly Reference[]): readonly Reference[] {
  const texts = new Set(marked.map(referenceText));
  return refs.map((ref) => (texts.has(referenceText(ref)) ? markedSource(ref) : ref));
}

/** A secret is never filled in beforehand, where a plan could show it. */
function markedSecret(ref: Reference): Reference {
  if (ref.isPayload || ref.isSecret) return ref;
  return withMarks({ ...ref, isSecret: true }, { declared: undefined, likely: undefined });
}

/** A secret's source is the result as its step gives it. The secret converts that itself, whenever it is revealed. */
function markedSource(ref: Reference): Reference {
  const marked = markedSecret(ref);
  return marked === ref ? ref : withMarks(marked, { convert: undefined });
}

/** Marks each result that the value waits for as secret. The mark stays when the value is joined with others. */
export function markResults<T extends Secret | Unknown>(value: T): T {
  const refs = value.refs.map(markedSource);
  // The members of its outline are not marked, so no loop may open it.
  if (value instanceof Secret) return value.with({ refs, [MARKS]: {} }) as T;
  const parts = value.parts?.map((part) => (typeof part === 'string' ? part : markedSecret(part))) ?? null;
  return { ...value, refs, parts };
}

/** Makes a secret of an unknown value that refers to a payload. */
export function closePayload(leaf: Rendered): Rendered {
  const value = leaf as Value;
  return isUnknown(value) && value.refs.some(({ isPayload }) => isPayload) ? secretOfUnknown(value) : leaf;
}
