// CEL's string functions as Google evaluates them. The library's `split` drops what follows its limit, and its
// `replace` takes a negative limit for 0. The size of a result of `format` can't be told beforehand.
import { CelScalar, celList, celMethod, listType } from '@bufbuild/cel';
import { strings } from '@bufbuild/cel/ext';
import { splitAtMost } from '../../core/text/search.ts';

const NO_LIMIT = -1n;

export function stringFunctions() {
  const { STRING, INT, DYN } = CelScalar;
  return [
    ...strings.filter(({ name }) => !['format', 'replace', 'split'].includes(name)),
    celMethod('replace', STRING, [STRING, STRING], STRING, replace),
    celMethod('replace', STRING, [STRING, STRING, INT], STRING, replace),
    celMethod('split', STRING, [STRING], listType(DYN), split),
    celMethod('split', STRING, [STRING, INT], listType(DYN), split),
  ];
}

/** An empty `old` is found before each character, and at the end. */
function replace(this: string, old: string, replacement: string, limit = NO_LIMIT): string {
  const parts = old === '' ? ['', ...this, ''] : splitAtMost(this, old);
  return (limit < 0n ? parts : atMost(Number(limit) + 1, parts, old)).join(replacement);
}

function split(this: string, separator: string, limit = NO_LIMIT) {
  const parts = separator === '' ? [...this] : splitAtMost(this, separator);
  return celList(limit < 0n ? parts : atMost(Number(limit), parts, separator));
}

/** The last part keeps the rest of the string. */
function atMost(count: number, parts: readonly string[], separator: string): readonly string[] {
  if (count === 0) return [];
  return parts.length <= count ? parts : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)];
}
