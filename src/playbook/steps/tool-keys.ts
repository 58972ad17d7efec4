// The keys of a tool, except provider, action, input and guard.
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import { MODIFIER_KEYS, type Step, untakenModifierHint } from '../../core/steps/step.ts';
import type { Value } from '../../core/values/value.ts';
import type { Renderer } from '../render/render.ts';
import { readAuth, readEndpoint } from '../syntax/auth-and-endpoint.ts';
import { TOOL_KEYS, takesKey } from '../syntax/keys.ts';
import { FLAG } from '../syntax/value-types.ts';
import { readValue, type TypesOf, type ValuesOf, type ValueType } from '../yaml/key-table.ts';
import { checkShape, type Field } from '../yaml/parse-with-schema.ts';
import { child, type MapNode, type TreeNode } from '../yaml/tree.ts';

interface RenderedField extends Field {
  /** The node of a data file that gave the value, else the field's own. */
  readonly source: TreeNode;
}

type ToolValues = ValuesOf<typeof TOOL_KEYS>;
const TYPES: TypesOf<ToolValues> = TOOL_KEYS;

/** An invalid key is reported and read as missing. */
export function readFields(tool: MapNode, provider: string, step: MapNode | null, renderer: Renderer) {
  const read = <T>(key: string, reader: (field: RenderedField) => T | null, owner: MapNode | null = tool): T | null => {
    const field = renderField(owner, key, renderer);
    return field === null || field.value === null ? null : reader(field);
  };
  const value = <Name extends keyof ToolValues>(key: Name, owner: MapNode | null = tool) =>
    read(key, (field) => readRendered(TYPES[key], field), owner);
  const readAny = (node: TreeNode | null) => node && (renderer.shown(node) ?? null);
  // An error in these keys does not keep the provider from checking the step's input.
  const independent = renderer.findings.uncounted(() => ({
    reconcile: value('reconcile'),
    dryRun: readDryRun(renderField(tool, 'dry_run', renderer)),
    auth: read('auth', (field) => readAuth(field, provider)),
    poll: read('poll', readPoll) ?? {},
    timeoutMs: value('timeout') ?? value('timeout', step),
    protect: readFlag(renderField(tool, 'protect', renderer)),
    replace: readFlag(renderField(tool, 'replace', renderer)),
    droppedFields: value('dropped_fields'),
    confirm: readAny(child(tool, 'confirm')),
    knownDesired: readAny(child(tool, 'known_desired')),
  }));
  return {
    stack: value('stack'),
    endpoint: read('endpoint', readEndpoint),
    settings: value('settings'),
    identity: value('identity'),
    logicalId: value('logical_id'),
    resourceId: value('resource_id'),
    ...independent,
  } satisfies Partial<Step>;
}

export type FieldReader = (tool: MapNode, provider: string, renderer: Renderer) => ReturnType<typeof readFields>;

/** `readFields` for the iterations of one step. Keys without a template are the same in all of them. */
export function fieldReader(step: MapNode): FieldReader {
  let literal: { readonly tool: MapNode; readonly fields: ReturnType<FieldReader> } | undefined;
  return (tool, provider, renderer) => {
    if (literal?.tool === tool) return literal.fields;
    const before = renderer.templates;
    const fields = readFields(tool, provider, step, renderer);
    if (renderer.templates === before) literal = { tool, fields };
    return fields;
  };
}

/** Null if the key is missing, or an error was reported. */
export function renderField(owner: MapNode | null, key: string, renderer: Renderer): RenderedField | null {
  const node = child(owner, key);
  if (node === null || renderer.omits(node)) return null;
  const value = renderer.static(node, key);
  if (value === undefined) return null;
  return { key, value, node, findings: renderer.findings, source: renderer.sourceOf(node) };
}

export function readRendered<T>(type: ValueType<T>, { key, value, source, findings }: RenderedField): T | null {
  return readValue(type, { key, value, node: source, findings });
}

/** The `logical_id` beside `use`. */
export function readLogicalId(step: MapNode, renderer: Renderer): string | null {
  const field = renderField(step, 'logical_id', renderer);
  return field === null || field.value === null ? null : readRendered(TOOL_KEYS.logical_id, field);
}

/** Unlike other keys, a flag without a value is an error. */
export function readFlag(field: RenderedField | null): boolean | null {
  return field && readRendered(FLAG, field);
}

function readDryRun(field: RenderedField | null): boolean | null {
  return field && readRendered(TOOL_KEYS.dry_run, { ...field, value: field.value ?? '' });
}

function readPoll(field: Field): Step['poll'] | null {
  const poll = checkShape(TOOL_KEYS.poll.schema(), field);
  return poll && { maxAttempts: poll.max_attempts, intervalMs: poll.interval_ms, maxWaitSecs: poll.max_wait_secs };
}

/** Renders the keys beside `input` that only some kinds take. The provider checks their values. */
export function readModifiers(tool: MapNode, action: ActionSpec, renderer: Renderer): Pick<Step, 'modifiers'> {
  const modifiers: Record<string, Value> = {};
  for (const key of MODIFIER_KEYS) {
    const entry = tool.entries.get(key);
    if (entry === undefined || renderer.omits(entry.value)) continue;
    if (action.modifiers?.includes(key)) modifiers[key] = renderer.value(entry.value, key) ?? null;
    else if (takesKey(action.provider, key))
      renderer.findings.add('UNKNOWN_KEY', `${action.name} takes no "${key}".`, entry, {
        hint: untakenModifierHint(key),
      });
  }
  return action.modifiers === undefined ? {} : { modifiers };
}
