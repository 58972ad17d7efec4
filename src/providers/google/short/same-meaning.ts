// Says what steps mean, so that a shorter spelling is used only if it means the same.

import { isExpression, isVariable } from '../../../core/documents/terraform-import.ts';
import type { CommonKeys, UsedKeys } from '../../../core/steps/common-keys.ts';
import { BLANK_STEP, MODIFIER_KEYS, type Step } from '../../../core/steps/step.ts';
import { mapLeaves } from '../../../core/value-paths.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import {
  canonicalJson,
  display,
  isMap,
  mapMembers,
  pick,
  referencesIn,
  textAt,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { actionNamed } from '../actions.ts';
import { withProject } from '../generic/input/shorten-references.ts';
import { link } from '../link/link.ts';
import { withOwnProject } from '../link/project-and-labels.ts';
import { inputOf } from './step-accessors.ts';

const NOWHERE = { file: '', line: 0, column: 0 };

/** The steps of a list of services or grants share their place, so the first stands for all. */
function stepOf(address: string, tool: ValueObject, commonKeys: CommonKeys): Step {
  const action = textAt(tool, 'action');
  const expansion = actionNamed(action)?.action.expand?.split(inputOf(tool));
  const [first] = expansion && 'parts' in expansion ? expansion.parts : [];
  const modifiers = pick(tool, MODIFIER_KEYS);
  const input = mapMembers(first?.input ?? inputOf(tool), withHiddenSecrets);
  const logicalId = textAt(tool, 'logical_id') || null;
  const names = { address, name: address, source: NOWHERE, provider: 'google' };
  return { ...BLANK_STEP, ...names, action, input, modifiers, commonKeys, logicalId };
}

/** A loaded step has the mark in place of a value from the environment. An example has the template as a string. */
function withHiddenSecrets(value: Value): Value {
  if (Array.isArray(value)) return value.map(withHiddenSecrets);
  if (isMap(value)) return mapMembers(value, withHiddenSecrets);
  const isOfEnvironment = referencesIn(value).some((one) => isExpression(one) && !isVariable(one));
  return isOfEnvironment || (typeof value === 'string' && value.startsWith('{{ env.')) ? REDACTED : value;
}

/** The step's URN, values and problems, as one text. Null if it is invalid. */
export function meaningOf(tool: ValueObject, keys: CommonKeys): string | null {
  const { declarations, diagnostics } = link([stepOf('step', tool, keys)], () => 'error');
  const declared = declarations.get('step');
  if (declared === undefined) return null;
  const { urn, desired, options } = declared;
  const values = mapLeaves(display(desired), (leaf) =>
    typeof leaf === 'string' ? withProject(leaf, textAt(desired, 'name')) : leaf,
  );
  return canonicalJson([urn, values, display(options), diagnostics.map(({ code }) => code)]);
}

export function keysUsedBy(tool: ValueObject, keys: CommonKeys): UsedKeys {
  const step = stepOf('step', tool, keys);
  const named = actionNamed(step.action);
  if (named === null) return new Map();
  return (named.action.complete?.(step) ?? withOwnProject(named, step).completion).used;
}

/** Of steps by their addresses, those with an error among the others, as with the short name of a Shared VPC. */
export function refusedAmong(tools: ReadonlyMap<string, ValueObject>, keys: CommonKeys): ReadonlySet<string> {
  const steps = [...tools].map(([address, tool]) => stepOf(address, tool, keys));
  const { diagnostics } = link(steps, () => 'warning');
  return new Set(diagnostics.flatMap(({ severity, address }) => (severity === 'error' ? (address ?? []) : [])));
}
