import type { Plan, UndeclaredEntry } from '../../core/plan.ts';
import { isJsonObject } from '../../core/value.ts';
import { escapeText } from '../text.ts';
import { type HumanOptions, paint } from './style.ts';

/** The section of a plan, an apply or a drift report that lists what the playbook no longer declares. */
export function undeclaredLines(
  { undeclared: entries, steps = [] }: Pick<Plan, 'undeclared'> & Partial<Pick<Plan, 'steps'>>,
  options: HumanOptions,
): readonly string[] {
  if (entries.length === 0) return [];
  const isPruning = steps.some(({ address, urn }) => address === urn);
  return [
    paint(options, 'warning', `No longer declared (${entries.length}):`),
    ...entries.map((entry) => escapeText(`  ${[entry.urn, ...undeclaredDetails(entry)].join(', ')}`)),
    ...(isPruning ? [] : ['The stack still owns these. Plan with --prune to delete them.']),
    '',
  ];
}

/** The display name, the declaring step and the protection, none of which the URN shows. */
export function undeclaredDetails(entry: UndeclaredEntry): readonly string[] {
  const { display_name, name, condition } = isJsonObject(entry.last_desired) ? entry.last_desired : {};
  const called = display_name ?? name;
  return [
    ...(typeof called === 'string' && !entry.urn.endsWith(called) ? [JSON.stringify(called)] : []),
    ...(isJsonObject(condition) ? [`condition ${JSON.stringify(condition['title'] ?? '')}`] : []),
    ...(entry.step === null ? [] : [`from step ${entry.step}`]),
    ...(entry.protected ? ['protected'] : []),
  ];
}
