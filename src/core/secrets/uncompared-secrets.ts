// The declared secrets that a run could not compare with their live values.

import { shortList } from '../diagnostics.ts';
import type { Gap } from '../documents/unchecked-reasons.ts';
import type { PresentObservation } from '../steps/action-spec.ts';
import type { Step } from '../steps/step.ts';
import { memberAt, placeText } from '../value-paths.ts';
import { holdsHidden, isHiddenSource } from '../values/redaction-marks.ts';
import type { Json } from '../values/value.ts';
import { hasWords } from './public-text.ts';
import type { Secret } from './secret.ts';
import { redactedPlaces } from './secret-keys.ts';
import { isOrigin } from './secret-results.ts';
import { formAt, placedSecrets, sourcesByPlace, storedSources } from './secret-sources.ts';

/**
 * For each declared secret that the read did not compare with its live value, the keys that lead to it in `desired`.
 */
export function uncomparedPlaces(
  desired: Json,
  { comparedSecrets = [] }: { readonly comparedSecrets?: readonly string[] | undefined },
) {
  // An adoption records a live value that it may not show as `OTHER_SECRET`, which equals any other hidden value.
  return redactedPlaces(desired, holdsHidden).filter((keys) => !comparedSecrets.includes(keys.join('.')));
}

/**
 * A declared secret that a run did not compare. `linked`: it comes from other steps alone, as a generated password
 * does, and a plan notices when they change. `supplied`: the user gives it, and the cloud does not return it. `unset`:
 * the cloud returns it, but this run lacks the value, or can't compare the text around a linked one.
 */
export interface UncomparedSecret {
  readonly address: string;
  /** The top-level field that has it. */
  readonly field: string;
  readonly place: string;
  readonly sort: 'linked' | 'supplied' | 'unset';
  /** Of an `unset` one whose value the run could have been given: its sources, such as `env.DSN`. */
  readonly missed?: readonly string[] | undefined;
}

/** Without the step, as in a drift check from the log alone, the recorded sources tell a linked secret. */
export function uncomparedSecretsOf(
  { address, step, desired }: { readonly address: string; readonly step: Step | undefined; readonly desired: Json },
  live: Pick<PresentObservation, 'comparedSecrets' | 'sameTexts' | 'resource'>,
): readonly UncomparedSecret[] {
  return uncomparedPlaces(desired, live).map((keys) => {
    const [place, field] = [placeText(desired, keys), String(keys[0])];
    const secret = step && placedSecrets(step).find((one) => one.place === place)?.secret;
    const sources = sourcesByPlace(storedSources(desired)).get(place);
    const hasSources = sources !== undefined;
    // Somebody may have changed a secret result, and no plan would notice.
    const hasSecretResult = sources?.some((source) => isOrigin(source) || isHiddenSource(source));
    const isReturned = memberAt(live.resource, keys) !== undefined;
    if (!hasSecretResult && (secret === undefined ? hasSources : isFromSteps(secret))) {
      const hasText = formAt(desired, place) !== null || hasWords(secret?.publicText() ?? []);
      const mayBeEdited = isReturned && hasText && !live.sameTexts?.includes(keys.join('.'));
      return { address, field, place, sort: mayBeEdited ? 'unset' : 'linked' };
    }
    const isUnset = isReturned && !hasSources && secret?.reveal() === undefined;
    if (!isUnset) return { address, field, place, sort: 'supplied' };
    return { address, field, place, sort: 'unset', missed: secret?.refs.length === 0 ? secret.sources : undefined };
  });
}

function isFromSteps({ refs, sources }: Secret): boolean {
  return refs.length > 0 && sources.every((source) => source.startsWith('steps.'));
}

/** It counts all the secrets, and names the steps of those that the user gives. */
export function secretsGap(secrets: readonly UncomparedSecret[]): readonly Gap[] {
  const stepsOf = (wanted: UncomparedSecret['sort']) => [
    ...new Set(secrets.filter(({ sort }) => sort === wanted).map(({ address }) => address)),
  ];
  const [names, unset] = [stepsOf('supplied'), stepsOf('unset')];
  const linked = secrets.filter(({ sort }) => sort === 'linked').length;
  const failed = secrets.some(({ missed }) => missed !== undefined);
  const sources = [...new Set(secrets.flatMap(({ missed = [] }) => missed))];
  const causes = sources.length === 0 ? [] : [`It needs ${shortList(sources)}.`];
  return secrets.length === 0
    ? []
    : [{ reason: 'secrets', count: secrets.length, failed, causes, names, unset, linked }];
}
