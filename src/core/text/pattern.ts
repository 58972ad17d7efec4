/** Whether the whole text matches a pattern in which `*` stands for any run of characters. */
export function matchesPattern(pattern: string, text: string): boolean {
  return matches(pattern, text, false);
}

/** The same for the name of a file or a stack, where `?` also stands for one character. */
export function matchesName(pattern: string, name: string): boolean {
  return matches(pattern, name, true);
}

/** Only the last `*` is ever retried, so many stars can't make a match slow. */
function matches(pattern: string, text: string, isQuestionMarkWild: boolean): boolean {
  let inPattern = 0;
  let inText = 0;
  /** Where the last `*` ends, in both. */
  let star: { readonly inPattern: number; inText: number } | null = null;
  while (inText < text.length) {
    const wanted = pattern[inPattern++];
    if (wanted === '*') star = { inPattern, inText };
    else if (wanted === '?' && isQuestionMarkWild) inText += isSurrogatePair(text, inText) ? 2 : 1;
    else if (wanted === text[inText]) inText += 1;
    else if (star === null) return false;
    else {
      star.inText += 1;
      inPattern = star.inPattern;
      inText = star.inText;
    }
  }
  while (pattern[inPattern] === '*') inPattern += 1;
  return inPattern === pattern.length;
}

function isSurrogatePair(text: string, at: number): boolean {
  return text.codePointAt(at) !== text.charCodeAt(at);
}
