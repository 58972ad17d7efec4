// An adoption records live values in the place of the applied ones. So afterwards an unedited playbook differs from the log.

import type { ProviderFact } from '../../core/log/facts.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import { isJsonObject, type JsonObject, mapMembers, objectOf } from '../../core/values/value.ts';
import type { DecidedStep, ObservedStep } from '../step-run.ts';

/** The recorded values without the changes by hand that an adoption has accepted. Null if the log has none. */
export function lastPlaybookValues({ recorded, owned, declared }: ObservedStep): JsonObject | null {
  if (!isJsonObject(recorded)) return null;
  const displaced = owned?.isAdoption ? owned.memory?.before_adoption : undefined;
  return objectOf(hideLike({ ...recorded, ...objectOf(displaced) }, [declared]));
}

export function withValuesBeforeAdoption(run: DecidedStep, fact: ProviderFact): ProviderFact {
  const matchesPlaybook = run.edited !== null || Object.keys(run.diff).length === 0;
  if (matchesPlaybook) return fact;
  const values = lastPlaybookValues(run) ?? run.declared;
  const displaced = mapMembers(run.diff, (_, field) => values[field] ?? null);
  return { ...fact, memory: { ...fact.memory, before_adoption: displaced } };
}
