import type { Plan, UndeclaredEntry } from '../../core/documents/plan.ts';
import { isJsonObject } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';
import { urnResource } from './resources.ts';
import { entry, type Resource, type Section } from './view.ts';

/** The section of a plan, an apply or a drift report that lists what the playbook no longer declares. */
export function undeclaredSection({
  undeclared,
  steps = [],
}: Pick<Plan, 'undeclared'> & Partial<Pick<Plan, 'steps'>>): Section {
  const isPruning = steps.some(({ address, urn }) => address === urn);
  const entries = undeclared.map((item) => {
    const text = escapeText(undeclaredDetails(item).join(', '));
    return entry(escapeText(item.urn), { text, status: 'doubtful', rule: 'undeclared', resource: item.urn });
  });
  const note = isPruning ? undefined : 'The stack still owns these. Plan with --prune to delete them.';
  return { layout: 'names', title: 'No longer declared', ink: 'warning', separator: ', ', entries, note };
}

/** Without those that `--prune` gave a step. */
export function undeclaredResources({ undeclared, steps }: Pick<Plan, 'undeclared' | 'steps'>): readonly Resource[] {
  const addresses = new Set(steps.map(({ address }) => address));
  return undeclared
    .filter(({ urn }) => !addresses.has(urn))
    .map(({ urn, last_desired }) => urnResource(urn, last_desired));
}

/** The display name, the declaring step and the protection, none of which the URN shows. */
function undeclaredDetails(item: UndeclaredEntry): readonly string[] {
  const { display_name, name, condition } = isJsonObject(item.last_desired) ? item.last_desired : {};
  const called = display_name ?? name;
  return [
    ...(typeof called === 'string' && !item.urn.endsWith(called) ? [JSON.stringify(called)] : []),
    ...(isJsonObject(condition) ? [`condition ${JSON.stringify(condition['title'] ?? '')}`] : []),
    ...(item.step === null ? [] : [`from step ${item.step}`]),
    ...(item.protected ? ['protected'] : []),
  ];
}
