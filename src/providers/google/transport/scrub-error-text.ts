import { rewordSecretSafe } from '../../../core/command-hints.ts';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import { textHider } from '../../../core/secrets/text-hider.ts';

const MAX_TEXT = 1000;
/** Shorter values are words rather than secrets; replacing them would garble messages. */
const MIN_SECRET = 6;

export function scrub(text: string, secrets: readonly string[]): string {
  return textHider(secrets, MIN_SECRET)(text);
}

/** A refusal has Google's words twice: in its detail, and as its quotation. */
export function scrubRefusal(why: Diagnostic, secrets: readonly string[]): Diagnostic {
  const { detail, response } = why;
  const hide = textHider(secrets, MIN_SECRET);
  return {
    ...why,
    detail: rewordSecretSafe(detail, hide),
    ...(response?.quotation && { response: { ...response, quotation: hide(response.quotation) } }),
  };
}

/** Makes Google's text safe to print: one bounded line, without control characters, help tokens or secrets. */
export function vendorText(text: string, secrets: readonly string[], limit = MAX_TEXT): string {
  const hide = textHider(secrets, MIN_SECRET);
  const plain = hide(text)
    .replace(/\s*Help Token: \S+/g, '')
    .replace(/\s+/g, ' ')
    .replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}]/gu, '')
    .trim();
  const clean = hide(plain);
  return clean.length <= limit ? clean : withoutMiddle(clean, limit);
}

const GAP = ' … ';

/** A long refusal starts with what failed, repeats the request, and ends with the reason. */
function withoutMiddle(text: string, limit: number): string {
  const start = text.slice(0, Math.floor(limit / 2)).replace(/[\uD800-\uDBFF]$/, '');
  const end = text.slice(start.length + GAP.length - limit).replace(/^[\uDC00-\uDFFF]/, '');
  return start + GAP + end;
}
