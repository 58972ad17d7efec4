/** A sentence, after a blank, that names the first character outside of `allowed`. Empty if there is none. */
export function refusedCharacter(text: string, allowed: RegExp): string {
  const found = [...text].find((character) => !allowed.test(character));
  if (found === undefined) return '';
  const code = `U+${found.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
  const isInvisible = /[\p{C}\p{Zl}\p{Zp}]/u.test(found);
  return ` The character ${isInvisible ? code : `"${found}" (${code})`} is not allowed.`;
}

/** A pattern for one of the words in any case. The patterns of JSON Schema have no flag for that. */
export function inAnyCase(words: readonly string[]): string {
  return `(?:${words.join('|').replace(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`)})`;
}
