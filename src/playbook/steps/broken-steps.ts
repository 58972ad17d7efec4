// One mistake hides no independent one. So a step with an error still gives the provider as much input as it can.
import type { Diagnostic } from '../../core/diagnostics.ts';
import { isSecretLeaf, isSecretPlace } from '../../core/secrets/secret-keys.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import type { BrokenStep, Step } from '../../core/steps/step.ts';
import { pointerFor } from '../../core/terraform-habit-hints.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import { isKnown, isMap, omit, unknownOf, type Value, type ValueObject } from '../../core/values/value.ts';
import { isForm } from '../render/list-element-loops.ts';
import { Positions } from '../render/positions.ts';
import { isTemplate } from '../template/compiler.ts';
import { child, positionOf, type TreeNode } from '../yaml/tree.ts';
import { blankStep, placeOf, type StepBuilder } from './build.ts';
import type { ChosenTool, WorkflowEntry } from './instances.ts';

const UNRENDERED = unknownOf([{ address: '', path: 'resource.name' }]);

/** One step of an entry that has an error, or that refers to such an entry. Null if its input can't be checked. */
export function brokenStepOf(entry: WorkflowEntry, builder: StepBuilder): BrokenStep | null {
  const chosen = firstToolOf(entry);
  if (chosen === null) return null;
  const { tool, action, guess } = chosen;
  const [built] = entry.steps;
  const hasItsKeys = built !== undefined && !builder.withBrokenKeys.has(entry.name);
  const modifiers = hasItsKeys ? built.modifiers : writtenModifiers(chosen);
  // These two decide which fields there are.
  if (!isKnown([modifiers?.['version'] ?? null, modifiers?.['unchecked'] ?? null])) return null;
  const isWhole = hasItsKeys && guess?.needsPlace !== true;
  if (hasItsKeys && !builder.withoutInput.has(entry.name)) return { step: built, isWhole };

  const written = outlineOf(child(tool, 'input'));
  if (!isMap(written)) return null;
  const input = withoutSecrets(written, action);
  const step: Step = {
    ...(built ?? { ...blankStep(entry.name, entry.written.node), ...placeOf(entry), address: entry.address }),
    provider: action.provider,
    action: action.name,
    input,
    ...(modifiers && { modifiers }),
    positions: new Positions({ tool, locate: entry.context.findings.locate, dataReads: new Map() }, input, {}),
  };
  // The provider knows an input that lists several resources only in its parts.
  const listKeys = action.listKeys ?? [];
  return { step: { ...step, input: omit(input, listKeys) }, isWhole: isWhole && listKeys.length === 0 };
}

function firstToolOf(entry: WorkflowEntry): ChosenTool | null {
  const [first] = entry.iterations() ?? [];
  return first === undefined ? entry.toolWithoutLoop() : entry.toolOf(first);
}

function writtenModifiers({ tool, action }: ChosenTool): ValueObject | undefined {
  const keys = action.modifiers?.filter((key) => tool.entries.has(key));
  return keys && Object.fromEntries(keys.map((key) => [key, outlineOf(child(tool, key))]));
}

/** The written value, in which each template is unknown. */
function outlineOf(node: TreeNode | null): Value {
  if (node === null || isForm(node)) return UNRENDERED;
  if (node.kind === 'scalar') return isTemplate(String(node.value)) ? UNRENDERED : node.value;
  if (node.kind === 'list') return node.items.map(outlineOf);
  return Object.fromEntries([...node.entries].map(([key, { value }]) => [key, outlineOf(value)]));
}

/** An error may quote a value. */
function withoutSecrets(input: ValueObject, { secrets, fieldMarks }: ActionSpec): ValueObject {
  return mapLeaves(input, (leaf, keys) => {
    const isMarked = secrets?.inputs?.includes(keys.join('.')) || fieldMarks?.isSecret?.(keys);
    const looksSecret = isSecretPlace(input, keys) || (typeof leaf === 'string' && isSecretLeaf(leaf, input, keys));
    return isMarked || looksSecret ? UNRENDERED : leaf;
  }) as ValueObject;
}

/** An unknown key of a step or of `defaults` is found before any action is known. It may be a field of that action. */
export function withFieldHint(found: Diagnostic, entries: readonly WorkflowEntry[]): Diagnostic {
  const { key, step, isBesideInput } = found.inPlaybook?.strayKey ?? {};
  if (key === undefined || !isBesideInput || (step === undefined && pointerFor('sharedKey', key))) return found;
  const isOwner = ({ written }: WorkflowEntry) =>
    step === undefined || (written.name === step && positionOf(written.node).file === found.source?.file);
  for (const entry of entries.filter(isOwner)) {
    const field = firstToolOf(entry)?.action.inputKeys.find((one) => one === key || one === `${key}_id`);
    if (field === undefined) continue;
    return { ...found, hint: `indent it under "input"${field === key ? '' : `, as "${field}"`}` };
  }
  return found;
}
