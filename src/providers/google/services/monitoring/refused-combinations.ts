import { memberAt, objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf } from '../../../../core/values/value.ts';
import { type Combination, type Combinations, keysOf } from '../../definition/refused-combinations.ts';

const matchesLogs = (policy: JsonObject) => objectsAt(policy, 'conditions').some((one) => one['conditionMatchedLog']);

const soleLogCondition: Combination = (policy) => {
  if (!matchesLogs(policy) || objectsAt(policy, 'conditions').length === 1) return [];
  const detail = 'An alert with a conditionMatchedLog can have no other condition.';
  return [{ path: ['conditions'], detail, hint: 'join the filters with OR, or declare an alert for each condition' }];
};

const durationOfMissingData: Combination = (policy) =>
  objectsAt(policy, 'conditions').flatMap((condition, at) => {
    const { evaluationMissingData, duration } = objectOf(condition['conditionThreshold']);
    const isChosen = /_(INACTIVE|ACTIVE|NO_OP)$/.test(String(evaluationMissingData));
    if (!isChosen || !(Number.parseFloat(String(duration || 0)) < 60)) return [];
    const path = keysOf('conditions', at, 'conditionThreshold.evaluationMissingData');
    return { path, detail: `"${path.join('.')}" needs a duration of at least 60s.`, hint: 'write duration: 60s' };
  });

const rateLimitOfLogs: Combination = (policy) => {
  const path = keysOf('alertStrategy.notificationRateLimit');
  const conditions = listOf(policy['conditions']);
  const areKnown = conditions.length > 0 && conditions.every((one) => typeof one === 'object');
  if (!areKnown || matchesLogs(policy) || !memberAt(policy, path)) return [];
  const detail = `Only an alert with a conditionMatchedLog can have "${path.join('.')}".`;
  return [{ path, detail, hint: 'remove it' }];
};

export const combinations: Combinations = {
  'monitoring.alertPolicies': [soleLogCondition, durationOfMissingData, rateLimitOfLogs],
};
