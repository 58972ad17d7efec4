// The dropped fields that stay until the step has a value or `null` for them.
import { isJsonObject, type Json, type JsonObject } from '../../../../core/values/value.ts';
import { isZero } from '../model/defaults.ts';
import { guardsByZero, hasZeroForDefault, protectsLess } from './clears.ts';
import { childNode, type FieldNode, type Stay } from './field-node.ts';
import { isAbsent, isFreeText } from './scalars.ts';

/** Protection, backups, retention, keys and a clean-up's dry run. Pub/Sub's retention of messages is not a data store's. */
const SAFEGUARD =
  /protection|backup|pointInTime|(?<!message)retention|versioning|softDelete|timeTravel|destroyTtl|persistenceConfig|kms|cmek|encryption|customerManagedKey|cleanupPolicyDryRun/i;

export function isSafeguard(path: string): boolean {
  return SAFEGUARD.test(path);
}

/** Null if the field may be cleared. A safeguard that guards nothing may be, if it `isDue`: no apply has kept it. */
export function reasonOfSafeguard(node: FieldNode, declared: JsonObject, isDue: boolean): Stay | null {
  const { field } = node;
  const rule = field.rules.compare.keptByPrune?.[field.path];
  const isListed = typeof rule === 'function' ? rule(declared) : rule;
  if (isListed) return 'risky default';
  if (guardsByZero(node)) return 'safeguard';
  if (isListed === false || !isSafeguard(field.path) || isFreeText(field) || someApplied(node, isOff)) return null;
  if (isDue && (isInFeatureThatIsOff(node) || someApplied(node, protectsLess))) return null;
  return isAbsent(node.live, field) ? 'kept zero' : 'safeguard';
}

/** Whether the test holds for the field, or for one of the values that the last apply had inside it. */
function someApplied(node: FieldNode, holds: (value: FieldNode) => boolean): boolean {
  if (!isJsonObject(node.applied)) return holds(node);
  return Object.keys(node.applied).some((key) => someApplied(childNode(node, key), holds));
}

/** Whether the last apply has switched off something that a new resource has. */
function isOff(node: FieldNode): boolean {
  return isZero(node.applied, node.field) && hasZeroForDefault(node, true);
}

function isInFeatureThatIsOff({ outer }: FieldNode): boolean {
  if (outer === undefined || !isSafeguard(outer.field.path)) return false;
  return Object.entries(outer.declared ?? {}).some(switchesOff) || isInFeatureThatIsOff(outer);
}

function switchesOff([key, value]: readonly [string, Json]): boolean {
  if (/^enabled?$/.test(key)) return value === false;
  return /^(state|\w*[mM]ode)$/.test(key) && /^(DISABLED|DECRYPTED)$/.test(String(value));
}
