import type { DriftReport } from '../../../core/documents/reports.ts';
import { REDACTED } from '../../../core/values/hidden.ts';

/** The keys whose values are the report's own words or the user's paths, which a secret may equal by chance. */
const OWN_WORDS: ReadonlySet<string> = new Set([
  'drift',
  'code',
  'severity',
  'reason',
  'kind',
  'danger',
  'command',
  'tool',
  'changeable',
  'verb',
  'state',
  'states',
]);
/** Below these keys, all is the cloud's or the state's. */
const VALUES: ReadonlySet<string> = new Set(['desired', 'actual', 'before', 'diff', 'condition']);

/**
 * The conversion hides a secret where the state has it. The cloud may have a copy anywhere else, and a range or a
 * member is compared even if it is sensitive. So each text of the report is searched.
 */
export function withoutSecrets(report: DriftReport, secrets: readonly string[]): DriftReport {
  if (secrets.length === 0) return report;
  const hide = textHider(secrets);
  const walk = (value: unknown, isValue: boolean): unknown => {
    if (typeof value === 'string') return hide(value);
    if (Array.isArray(value)) return value.map((item) => walk(item, isValue));
    if (typeof value !== 'object' || value === null) return value;
    const members = Object.entries(value).map(([key, item]) =>
      !isValue && OWN_WORDS.has(key)
        ? [key, item]
        : [isValue ? hide(key) : key, walk(item, isValue || VALUES.has(key))],
    );
    return Object.fromEntries(members);
  };
  return walk(report, false) as DriftReport;
}

const START = 4;

/** There may be thousands of secrets, so they are looked up by their first characters. */
function textHider(secrets: readonly string[]): (text: string) => string {
  const byStart = new Map<string, string[]>();
  for (const secret of [...new Set(secrets)].sort((a, b) => b.length - a.length))
    byStart.set(secret.slice(0, START), [...(byStart.get(secret.slice(0, START)) ?? []), secret]);
  return (text) => {
    let [shown, from] = ['', 0];
    for (let at = 0; at + START <= text.length; at++) {
      const secret = byStart.get(text.slice(at, at + START))?.find((one) => text.startsWith(one, at));
      if (secret === undefined) continue;
      if (at >= from) shown += text.slice(from, at) + REDACTED;
      from = Math.max(from, at + secret.length);
    }
    return shown + text.slice(from);
  };
}
