import {
  commonSources,
  flattened,
  fromSteps,
  joinSources,
  NO_SOURCES,
  type Sources,
  sourcesAt,
} from '../../core/steps/result-sources.ts';
import type { Step } from '../../core/steps/step.ts';
import { referencesIn, type ValueObject } from '../../core/values/value.ts';

/** The steps whose results the step's values still wait for. */
export function awaitedSources(
  input: ValueObject,
  { modifiers, secrets }: Pick<Step, 'modifiers' | 'secrets'>,
): Sources {
  const ofSecrets = [...(secrets?.values() ?? [])].flatMap(({ refs }) => refs);
  return fromSteps([...referencesIn([input, modifiers ?? null]), ...ofSecrets].map(({ address }) => address));
}

/**
 * Narrows the `sources` of an input to one of the steps that it expands to. A grant has the sources of its own member,
 * and not those of the whole list.
 */
export function sourcesOfPart(sources: Sources, input: ValueObject, part: ValueObject): Sources {
  if (sources === NO_SOURCES) return sources;
  const values = new Set(Object.values(part));
  const ofKeys = [...(sources.members ?? [])].flatMap(([key, ofKey]) => {
    const list = input[key];
    if (!Array.isArray(list) || key in part) return ofKey;
    const own = list.flatMap((item, index) => (values.has(item) ? sourcesAt(ofKey, [index]) : []));
    return own.length === 0 ? ofKey : own;
  });
  return flattened(joinSources([commonSources(sources), ...ofKeys]));
}
