const TIME = /^(\d{4}-\d{2}-\d{2})(T\d{2}:\d{2}(?::\d{2}(?:\.\d{1,9})?)?(?:Z|[+-]\d{2}:\d{2}))?$/;

/** An ISO time, or a day, which stands for its end in UTC. Null also for 30 February, which `Date` takes for March. */
export function readTime(text: string): Date | null {
  const [, day = '', clock = 'T23:59:59.999Z'] = TIME.exec(text) ?? [];
  const time = new Date(day + clock);
  return day !== '' && !Number.isNaN(time.getTime()) && new Date(day).toISOString().startsWith(day) ? time : null;
}

/** One line of 1 to `limit` visible characters. ASCII is tested first, because Unicode classes are slow to compile. */
export function isOneLine(text: string, limit: number): boolean {
  if (/^[ -~]+$/.test(text)) return text.length <= limit;
  return text.length <= 2 * limit && [...text].length <= limit && /^[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+$/u.test(text);
}
