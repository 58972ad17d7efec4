import { parseCidr } from '../values/cidr.ts';

const QUANTITY = /^\d{1,5}(\.\d{1,3})?([kKMGT]i?[Bb]?|m|%)$/;
const DURATION = /^(\d{1,8}(\.\d{1,9})?(ms|[smhd])){1,3}$/;
const PORT = /(?<=\.\d+):\d{1,5}$/;

/**
 * Whether the text has a form that no token has: `512Mi`, `30s`, `true`, or an IP address or range. A report shows it
 * in any field, unless a mark or a secret's name hides it.
 */
export function isHarmless(text: string): boolean {
  if (QUANTITY.test(text) || DURATION.test(text) || /^(true|false)$/i.test(text)) return true;
  return text.length < 50 && parseCidr(text.includes('/') ? text : `${text.replace(PORT, '')}/32`) !== null;
}
