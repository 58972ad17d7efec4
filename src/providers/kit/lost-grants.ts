import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type Phrase, phraseText } from '../../core/steps/reason-phrases.ts';

/**
 * Warns of the access that a replacement loses. The digest covers this warning, so it takes a frozen phrase and not a
 * string.
 */
export function grantsLost(phrase: Phrase, hint: string | null = null): Diagnostic {
  return diagnostic('GRANTS_LOST', phraseText(phrase), { hint, inDigest: { phrase } });
}
