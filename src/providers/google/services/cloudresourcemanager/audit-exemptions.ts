// Google unites the audit configuration of `allServices` with each service's own. So an exemption in one of them also
// weakens the other, which a step may declare.

import type { FindUndeclared } from '../../../../core/changes/baseline.ts';
import type { Undo } from '../../../../core/changes/reverts.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listAt, mapAt, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import { undeclaredAmong } from '../../../kit/build-change.ts';
import type { DangerRule } from '../../../kit/dangers.ts';

/** A map with the key `<service>.<logType>[<member>]` for each exemption. Only `--revert` declares it. */
export const EXEMPTIONS = 'exemptedMembers';

export interface Exemption {
  readonly service: string;
  readonly logType: string;
  readonly member: string;
}

const keyOf = ({ service, logType, member }: Exemption) => `${service}.${logType}[${member}]`;

function parseKey(key: string): Exemption {
  const [, service = '', logType = '', member = ''] = /^([^[]*)\.(\w+)\[(.*)\]$/s.exec(key) ?? [];
  return { service, logType, member };
}

export function exemptionText({ service, logType, member }: Exemption): string {
  return `${member} is exempt from the ${logType} logs of ${service}`;
}

export function exemptionsIn(policy: JsonObject): readonly Exemption[] {
  return objectsAt(policy, 'auditConfigs').flatMap((config) =>
    objectsAt(config, 'auditLogConfigs').flatMap((log) =>
      listAt(log, 'exemptedMembers').map((member) => ({
        service: textAt(config, 'service'),
        logType: textAt(log, 'logType'),
        member: String(member),
      })),
    ),
  );
}

/** Whether an exemption in the configuration of `other` takes effect on logs that the one of `service` turns on. */
export function weakens(other: string, service: string): boolean {
  return other !== service && [other, service].includes('allServices');
}

/** The exemptions that weaken the configuration of `service`. `owned` are the services that have a step of their own. */
export function undeclaredExemptions(
  policy: JsonObject,
  service: string,
  owned: readonly string[] = [],
): FindUndeclared {
  const others = exemptionsIn(policy).filter((one) => weakens(one.service, service) && !owned.includes(one.service));
  const find = undeclaredAmong({ [EXEMPTIONS]: Object.fromEntries(others.map((one) => [keyOf(one), true])) });
  // An exemption that is gone is not reported: it may have gone with its own step.
  return () => ({ ...find({}), skipped: new Set([EXEMPTIONS]), undo });
}

const undo: Undo = (fields) => fields.map(({ path, keys }) => ({ paths: [path], sets: { keys, value: null } }));

export const EXEMPTS_ELSEWHERE: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  find: (_, [before], [after]) =>
    Object.entries(objectOf(after?.value))
      .filter(([key, isExempt]) => isExempt && !objectOf(before?.value)[key])
      .map(([key]) => exemptionText(parseKey(key))),
};

/** The exemptions that are to be removed and that the policy still has. */
export function remainingExemptions(policy: JsonObject, desired: JsonObject): JsonObject {
  const live = new Set(exemptionsIn(policy).map(keyOf));
  return Object.fromEntries(Object.keys(mapAt(desired, EXEMPTIONS)).map((key) => [key, live.has(key) || null]));
}

/** The audit configuration without the exemptions that `desired` removes. Its logs stay on. */
export function withoutExemptions(config: JsonObject, desired: JsonObject): JsonObject {
  const [service, removed] = [textAt(config, 'service'), Object.keys(mapAt(desired, EXEMPTIONS))];
  if (!removed.some((key) => parseKey(key).service === service)) return config;
  const auditLogConfigs = objectsAt(config, 'auditLogConfigs').map((log) => {
    const stays = (member: string) => !removed.includes(keyOf({ service, logType: textAt(log, 'logType'), member }));
    const exemptedMembers = listAt(log, 'exemptedMembers').map(String).filter(stays);
    return exemptedMembers.length === 0 ? omit(log, ['exemptedMembers']) : { ...log, exemptedMembers };
  });
  return { ...config, auditLogConfigs };
}
