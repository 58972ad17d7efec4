/**
 * A sentence that names the first character of `text` which `allowed` does not match. It starts with a space, so that
 * it can be appended to a message. Empty if all characters are allowed.
 */
export function refusedCharacter(text: string, allowed: RegExp): string {
  const found = [...text].find((character) => !allowed.test(character));
  if (found === undefined) return '';
  const code = `U+${found.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
  const isInvisible = /[\p{C}\p{Zl}\p{Zp}]/u.test(found);
  return ` The character ${isInvisible ? code : `"${found}" (${code})`} is not allowed.`;
}

/**
 * A regular expression that matches any of the words in upper or lower case. JSON Schema has no flag to ignore case.
 */
export function inAnyCase(words: readonly string[]): string {
  return `(?:${words.join('|').replace(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`)})`;
}

export function camelCase(key: string): string {
  return key.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}

export function snakeCase(key: string): string {
  return key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

export function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The character as an escape that YAML and HCL both read: `\u00e9`, or `\U0001f600`. */
export function unicodeEscape(character: string): string {
  const digits = Number(character.codePointAt(0)).toString(16);
  return digits.length > 4 ? `\\U${digits.padStart(8, '0')}` : `\\u${digits.padStart(4, '0')}`;
}
