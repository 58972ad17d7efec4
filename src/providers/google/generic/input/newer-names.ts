// Says which names of fields and of enums' values may be newer than the API tables.

const folded = (name: string) => name.replace(/[_-]/g, '').toLowerCase();

/** Google takes `source_ranges` for `sourceRanges`, so another spelling would get a known field past its rules. */
export function mayBeNewer(name: string, known: readonly string[]): boolean {
  return /^[a-z][\w-]*$/i.test(name) && !known.some((one) => folded(one) === folded(name));
}

/** Whether the value differs from a known one only by a number above all known ones, with no more digits. */
export function isLaterVersion(value: string, known: readonly string[]): boolean {
  return [...value.matchAll(/\d+/g)].some(({ 0: digits, index }) => {
    const [before, after] = [value.slice(0, index), value.slice(index + digits.length)];
    const numbers = known.flatMap((one) => (one.startsWith(before) && /^\d+/.exec(one.slice(index))?.[0]) || []);
    const hasSibling = numbers.some((one) => one.length >= digits.length && known.includes(before + one + after));
    return hasSibling && numbers.every((one) => Number(one) < Number(digits));
  });
}
