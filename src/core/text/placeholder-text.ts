// Reads placeholders from text that has no marks any more: a plan's JSON, or a name in the form that facts have. A
// user's string may look the same, so the answer may only choose a layout, or widen a match that was checked with the
// marks before. test/architecture/marks.test.ts lists the callers.

const PLACEHOLDER = /\(known after apply: ([^)]*)\)/;

export function hasPlaceholder(text: string): boolean {
  return PLACEHOLDER.test(text);
}

export function isPlaceholder(text: string): boolean {
  return text.search(PLACEHOLDER) === 0 && text.endsWith(')');
}

/** The text after the last placeholder. Null if there is none. */
export function afterPlaceholders(text: string): string | null {
  return hasPlaceholder(text) ? (text.split(PLACEHOLDER).at(-1) ?? '') : null;
}

/** The address of the step whose resource the first placeholder waits for. */
export function awaitedStep(text: string): string | undefined {
  return /^(.+?)\.resource\b/.exec(PLACEHOLDER.exec(text)?.[1] ?? '')?.[1];
}
