import { REDACTED } from '../values/redaction-marks.ts';

/** Up to so many forms, a search for each is the quickest way to clear a text. */
const FEW = 32;

/**
 * Returns a function that puts `mark` in the place of each copy of a secret. Copies that overlap get one mark, so no
 * part of either shows. A copy of fewer than `shortest` characters may be there by chance, and stays.
 */
export function textHider(
  secrets: readonly string[],
  shortest: number,
  mark: string = REDACTED,
): (text: string) => string {
  const forms = [...new Set(secrets.flatMap(formsOf))].filter(({ length }) => length >= shortest);
  // There may be thousands of secrets, so they are looked up by their first characters.
  forms.sort((a, b) => b.length - a.length);
  const byStart = Map.groupBy(forms, (form) => form.slice(0, shortest));
  return (text) => {
    if (forms.length <= FEW && !forms.some((form) => text.includes(form))) return text;
    let [shown, from] = ['', 0];
    for (let at = 0; at + shortest <= text.length; at++) {
      const form = byStart.get(text.slice(at, at + shortest))?.find((one) => text.startsWith(one, at));
      if (form === undefined) continue;
      if (at >= from) shown += text.slice(from, at) + mark;
      from = Math.max(from, at + form.length);
    }
    return shown + text.slice(from);
  };
}

/** A copy may be in a URL, in a JSON text or in base64. */
function formsOf(secret: string): readonly string[] {
  const bytes = Buffer.from(secret);
  return [secret, encodeURIComponent(bytes.toString()), JSON.stringify(secret).slice(1, -1), bytes.toString('base64')];
}
