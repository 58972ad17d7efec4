// Google switches a stopped machine between Spot and standard, but only if the rest of `scheduling` fits the new model.
import { type Json, type JsonObject, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import type { CallsFor } from '../../generic/model/calls.ts';

export function isSwitchable(declared: Json, live: Json | undefined): boolean {
  return [declared, live].every((model) => model == null || model === 'SPOT' || model === 'STANDARD');
}

export const schedulingCalls: CallsFor = (edit) => {
  const isSwitch = edit.changes.some(({ node }) => node.keys.join('.') === 'scheduling.provisioningModel');
  const bodyOf = (machine: JsonObject) =>
    isSwitch
      ? { ...fittedToModel(machine), ...objectOf(edit.after({})['scheduling']) }
      : objectOf(machine['scheduling']);
  return [{ method: 'setScheduling', content: (after) => ({ body: bodyOf(after) }) }];
};

function fittedToModel(machine: JsonObject): JsonObject {
  const scheduling = objectOf(machine['scheduling']);
  if (scheduling['provisioningModel'] === 'SPOT')
    return { ...scheduling, preemptible: true, automaticRestart: false, onHostMaintenance: 'TERMINATE' };
  const hasTimeLimit = scheduling['maxRunDuration'] != null || scheduling['terminationTime'] != null;
  // A standard E2 machine must migrate, while some other types can't.
  const mustMigrate = /(^|\/)e2-[^/]+$/.test(textAt(machine, 'machineType'));
  return {
    ...omit(scheduling, hasTimeLimit ? [] : ['instanceTerminationAction']),
    preemptible: false,
    automaticRestart: true,
    ...(mustMigrate && { onHostMaintenance: 'MIGRATE' }),
  };
}
