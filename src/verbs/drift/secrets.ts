import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { hideLike, redactedPlaces } from '../../core/secrets/secret-keys.ts';
import { placedSecrets } from '../../core/secrets/secret-sources.ts';
import { uncomparedPlaces } from '../../core/secrets/uncompared-secrets.ts';
import type { Declaration, Observation } from '../../core/steps/action-spec.ts';
import type { Step } from '../../core/steps/step.ts';
import { placeText } from '../../core/value-paths.ts';
import { display, type Json, objectOf } from '../../core/values/value.ts';

/** A fact's declaration, with the secrets that its step has today. An older fact may hold them in clear. */
export function withSecretsOf(step: Step | undefined, fromFact: Declaration): Declaration {
  if (step?.secrets === undefined) return fromFact;
  const desired = objectOf(hideLike(display(fromFact.desired), [display(step.input)]));
  const known = placedSecrets(step).filter(({ secret }) => secret.refs.length === 0);
  const secrets = redactedPlaces(desired).flatMap((keys) =>
    known
      .filter(({ place }) => place === placeText(desired, keys))
      .map(({ secret }) => [keys.join('.'), secret] as const),
  );
  return { ...fromFact, desired, secrets: new Map(secrets) };
}

/** Names the secrets of an owned resource that the drift check could not compare. */
export function uncomparedSecrets(urn: string, desired: Json, seen: Observation): readonly Diagnostic[] {
  if (seen.kind !== 'present') return [];
  const places = uncomparedPlaces(desired, seen);
  if (places.length === 0) return [];
  const detail = `These secrets were not compared: ${places.map((keys) => placeText(desired, keys)).join(', ')}.`;
  return [diagnostic('SECRET_NOT_COMPARED', detail, { urn })];
}
