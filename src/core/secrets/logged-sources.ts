// Rows of releases up to 0.16.0 have the value of a secret result under `@sources`, like that of a public one. No
// command prints such a value. A plan keeps it in memory, to compare it once.

import type { Owned } from '../log/fold.ts';
import { localAddress, type Step } from '../steps/step.ts';
import { isJsonObject, type Json, jsonEquals, lazily } from '../values/value.ts';
import { isSecretResult } from './secret-results.ts';
import { hasSources, hideSources, placedSecrets, type SourcePlace, storedSources } from './secret-sources.ts';

/** The name of a secret version or of a key. */
const NAME = /^(projects|locations)\/\S+\/\S+$|^[a-z\d]{20}\/[a-z\d]{20}\/\S+$/;

function namesResource(source: Json): boolean {
  return typeof source === 'string' && NAME.test(source);
}

/** Hides the values that may be secret results, under each `@sources` in a fact or a row. */
export function hideSourceValues(value: Json): Json {
  return hideSources(value, namesResource);
}

/** Returns a function that hides an entry's source values, except those that its step still takes as public. */
export function sourceHider(steps: readonly Step[]) {
  const byAddress = lazily(() => Map.groupBy(steps, localAddress));
  return <T extends Pick<Owned, 'step' | 'lastDesired' | 'memory' | 'loggedSources'>>(owned: T): T => {
    const { lastDesired: applied, memory, loggedSources = () => storedSources(applied) } = owned;
    if (!isJsonObject(applied) || !hasSources(applied)) return owned;
    const secrets = (byAddress().get(owned.step ?? '') ?? []).flatMap(placedSecrets);
    const isPublic = (source: Json, { place, position, count }: SourcePlace) => {
      const declared = secrets.flatMap(({ place: own, secret }) => (own === place ? [secret.refs] : []));
      const refs = declared.map((all) => (all.length === count ? all[position] : undefined));
      if (refs.some((ref) => ref !== undefined && isSecretResult(ref, source))) return false;
      return namesResource(source) || (refs.length > 0 && refs.every((ref) => ref !== undefined && !ref.isPayload));
    };
    const lastDesired = hideSources(applied, isPublic);
    if (jsonEquals(lastDesired, applied)) return owned;
    const hiddenMemory = memory && (hideSources(memory, isPublic) as typeof memory);
    return { ...owned, lastDesired, memory: hiddenMemory, loggedSources };
  };
}
