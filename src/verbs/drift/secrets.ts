import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { Secret } from '../../core/secrets/secret.ts';
import { hideLike, redactedPlaces } from '../../core/secrets/secret-keys.ts';
import { formAt, placedSecrets, ResolvedSecrets } from '../../core/secrets/secret-sources.ts';
import { uncomparedPlaces } from '../../core/secrets/uncompared-secrets.ts';
import type { Declaration, Observation } from '../../core/steps/action-spec.ts';
import type { Step } from '../../core/steps/step.ts';
import { placeText } from '../../core/value-paths.ts';
import { display, type Json, type JsonObject, objectOf } from '../../core/values/value.ts';

/** A fact's declaration, with the secrets that its step has today. An older fact may hold them in clear. */
export function withSecretsOf(step: Step | undefined, fromFact: Declaration): Declaration {
  if (step?.secrets === undefined) return fromFact;
  const desired = objectOf(hideLike(display(fromFact.desired), [display(step.input)]));
  const known = placedSecrets(step).flatMap(({ place, secret }) => {
    const applied = secret.refs.length === 0 ? secret : withLoggedResults(secret, place, desired);
    return applied === null ? [] : [[place, applied] as const];
  });
  return withSecrets(new Map(known), { ...fromFact, desired });
}

/**
 * The secret with the public results that its fact has. Only one that is secret by its form then has a value, and any
 * other its public text. Null if the fact lacks a result, or was applied with another text.
 */
function withLoggedResults(secret: Secret, place: string, desired: JsonObject): Secret | null {
  const resolved = ResolvedSecrets.ofApplied(secret, place, desired);
  if (resolved === null || formAt(desired, place) !== secret.form) return null;
  const value = secret.isByForm ? resolved.revealIfKnown(secret) : undefined;
  return Secret.of(value, ...secret.sources).with({ publicText: () => resolved.textOf(secret) });
}

/** Gives the declaration its hidden values, which are `known` by their places. */
export function withSecrets(known: ReadonlyMap<string, Secret> | undefined, declaration: Declaration): Declaration {
  if (known === undefined) return declaration;
  const { desired } = declaration;
  const secrets = redactedPlaces(desired).flatMap((keys) => {
    const secret = known.get(placeText(desired, keys));
    return secret === undefined ? [] : [[keys.join('.'), secret] as const];
  });
  return { ...declaration, secrets: new Map(secrets) };
}

/** Names the secrets of an owned resource that the drift check could not compare. */
export function uncomparedSecrets(urn: string, desired: Json, seen: Observation): readonly Diagnostic[] {
  if (seen.kind !== 'present') return [];
  const places = uncomparedPlaces(desired, seen);
  if (places.length === 0) return [];
  const detail = `These secrets were not compared: ${places.map((keys) => placeText(desired, keys)).join(', ')}.`;
  return [diagnostic('SECRET_NOT_COMPARED', detail, { urn })];
}
