import { isCutIntoStrings } from '../../core/changes/cut-strings.ts';
import type { ProviderFact } from '../../core/log/facts.ts';

/** Release 0.3.0 took `a b` and `"a" "b"` for one value. Later releases could repeat its fact with that pair. */
export function withoutCutSpellings(fact: ProviderFact): ProviderFact {
  const { memory } = fact;
  if (!memory?.spellings?.some(isCutIntoStrings)) return fact;
  return { ...fact, memory: { ...memory, spellings: memory.spellings.filter((one) => !isCutIntoStrings(one)) } };
}
