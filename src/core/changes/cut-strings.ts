import type { Spelling } from '../log/facts.ts';

/** Whether `a b` came back as `"a" "b"`, which means `ab`. Such a pair is not two spellings of one value. */
export function isCutIntoStrings({ sent, answered }: Spelling): boolean {
  const cuts = (text: string) => (text.startsWith('"') ? text.split(/"\s*"/).length : 1);
  return cuts(answered) > cuts(sent);
}
