// The keys of a tool, except provider, action, input and guard.
import * as z from 'zod/mini';
import { didYouMean } from '../core/nearest.ts';
import type { ActionSpec } from '../core/resource.ts';
import { MODIFIER_KEYS, type Reconcile, type Step } from '../core/step.ts';
import { isJsonObject, type JsonObject, lazily, type Value } from '../core/value.ts';
import { readAuth, readEndpoint } from './connection.ts';
import type { Renderer } from './render.ts';
import { isOneLine } from './scalars.ts';
import { checkShape, type Field } from './yaml/shape.ts';
import { child, describeValue, type MapNode, type TreeNode } from './yaml/tree.ts';

interface RenderedField extends Field {
  /** The node of a data file that gave the value, else the field's own. */
  readonly source: TreeNode;
}

/** An invalid key is reported and read as missing. */
export function readFields(tool: MapNode, provider: string, step: MapNode | null, renderer: Renderer) {
  const read = <T>(key: string, reader: (field: RenderedField) => T | null, owner: MapNode | null = tool): T | null => {
    const field = renderField(owner, key, renderer);
    return field === null || field.value === null ? null : reader(field);
  };
  const readAny = (node: TreeNode | null) => node && (renderer.shown(node) ?? null);
  // An error in these keys does not keep the provider from checking the step's input.
  const independent = renderer.findings.uncounted(() => ({
    reconcile: read('reconcile', readReconcile),
    dryRun: readDryRun(renderField(tool, 'dry_run', renderer)),
    auth: read('auth', (field) => readAuth(field, provider)),
    poll: read('poll', readPoll) ?? {},
    timeoutMs: read('timeout', readTimeout) ?? read('timeout', readTimeout, step),
    protect: readFlag(renderField(tool, 'protect', renderer)),
    replace: readFlag(renderField(tool, 'replace', renderer)),
    confirm: readAny(child(tool, 'confirm')),
    knownDesired: readAny(child(tool, 'known_desired')),
  }));
  return {
    stack: read('stack', readName),
    endpoint: read('endpoint', readEndpoint),
    settings: read('settings', readObject),
    identity: read('identity', readObject),
    logicalId: read('logical_id', readName),
    resourceId: read('resource_id', readName),
    ...independent,
  } satisfies Partial<Step>;
}

/** Null if the key is missing, or an error was reported. */
export function renderField(owner: MapNode | null, key: string, renderer: Renderer): RenderedField | null {
  const node = child(owner, key);
  if (node === null || renderer.omits(node)) return null;
  const value = renderer.static(node, key);
  if (value === undefined) return null;
  return { key, value, node, findings: renderer.findings, source: renderer.sourceOf(node) };
}

function mustBe({ key, value, source, findings }: RenderedField, expected: string, hint: string | null = null): null {
  return findings.invalid(`${key} must be ${expected}, not ${describeValue(value)}.`, source, hint);
}

/** Empty for a list, a mapping or null. */
function textIn({ value }: Field): string {
  return typeof value === 'object' ? '' : String(value);
}

const MAX_NAME = 300;

function readName(field: RenderedField): string | null {
  return isOneLine(textIn(field), MAX_NAME) ? textIn(field) : mustBe(field, 'a text of one line');
}

function readObject(field: RenderedField): JsonObject | null {
  return isJsonObject(field.value) ? field.value : mustBe(field, 'a mapping');
}

const RECONCILE: readonly Reconcile[] = ['report', 'enforce', 'adopt'];

function readReconcile(field: RenderedField): Reconcile | null {
  const mode = RECONCILE.find((known) => known === field.value);
  return mode ?? mustBe(field, 'report, enforce or adopt', didYouMean(textIn(field), RECONCILE));
}

export function readFlag(field: RenderedField | null, expected = 'true or false'): boolean | null {
  if (field === null) return null;
  const text = textIn(field).trim();
  if (/^(true|1|yes)$/i.test(text)) return true;
  return /^(false|0|no)$/i.test(text) ? false : mustBe(field, expected);
}

/** An empty `dry_run` is true, so that a slip never causes a write. */
function readDryRun(field: RenderedField | null): boolean | null {
  if (field?.value === null || (typeof field?.value === 'string' && field.value.trim() === '')) return true;
  return readFlag(field, 'a boolean or one of true, false, 1, 0, yes, no');
}

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const DAY_MS = 24 * 3_600_000;

function readTimeout(field: RenderedField): number | null {
  const [, amount = '0', unit = 's'] = /^(\d{1,9}(?:\.\d{1,3})?)\s*(ms|s|m|h)?$/.exec(textIn(field).trim()) ?? [];
  const milliseconds = Math.round(Number(amount) * (UNIT_MS[unit] ?? 0));
  if (milliseconds > 0 && milliseconds <= DAY_MS) return milliseconds;
  return mustBe(field, 'a duration up to a day: seconds, or 500ms, 30s, 5m, 1h');
}

const pollSchema = lazily(() =>
  z.strictObject({
    max_attempts: z.optional(z.int().check(z.gte(1), z.lte(1_000_000))),
    interval_ms: z.optional(z.int().check(z.gte(0), z.lte(3_600_000))),
    max_wait_secs: z.optional(z.number().check(z.gt(0), z.lte(86_400))),
  }),
);

function readPoll(field: Field): Step['poll'] | null {
  const poll = checkShape(pollSchema(), field, Object.keys(pollSchema().shape));
  return poll && { maxAttempts: poll.max_attempts, intervalMs: poll.interval_ms, maxWaitSecs: poll.max_wait_secs };
}

/** Renders the keys beside `input` that only a generic kind takes. The provider checks their values. */
export function readModifiers(tool: MapNode, action: ActionSpec, renderer: Renderer): Pick<Step, 'modifiers'> {
  const modifiers: Record<string, Value> = {};
  for (const key of action.provider === 'google' ? MODIFIER_KEYS : []) {
    const entry = tool.entries.get(key);
    if (entry === undefined || renderer.omits(entry.value)) continue;
    if (action.generic !== undefined) modifiers[key] = renderer.value(entry.value, key) ?? null;
    else renderer.findings.add('UNKNOWN_KEY', `${action.name} takes no "${key}".`, entry, { hint: 'remove it' });
  }
  return action.generic === undefined ? {} : { modifiers };
}
