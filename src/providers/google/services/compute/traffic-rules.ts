import { type JsonObject, listOf } from '../../../../core/values/value.ts';
import { denies, opensToInternet } from '../../../kit/dangers.ts';

// The dangers that firewall rules, the rules of firewall policies and Cloud Armor's rules share.

/** Cloud Armor puts a status behind the action: `deny(403)`. */
function isDeny({ action, denied }: JsonObject): boolean {
  return listOf(denied).length > 0 || String(action).startsWith('deny');
}

export function letsNothingIn(rule: JsonObject): boolean {
  const { direction, action, disabled } = rule;
  return isDeny(rule) || action === 'goto_next' || disabled === true || direction === 'EGRESS';
}

export const OPEN_SOURCES = opensToInternet({ ports: ['allowed', 'layer4Configs'], letsNothingIn });

const isInForce = (rule: JsonObject) => isDeny(rule) && rule['disabled'] !== true && rule['preview'] !== true;

/** For a resource that is one rule. */
export const DENIES = denies((rule) => (isInForce(rule) ? 'the rule' : null));

/** For the rules in a policy. */
export const DENIES_BY_PRIORITY = denies((rule) => (isInForce(rule) ? `rule ${rule['priority']}` : null));
