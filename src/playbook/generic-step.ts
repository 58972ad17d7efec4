import { isSensitiveKey, REDACTED } from '../core/redaction.ts';
import type { ActionSpec } from '../core/resource.ts';
import { MODIFIER_KEYS, type Step } from '../core/step.ts';
import { isUnknown, type JsonObject, type Value, type ValueObject } from '../core/value.ts';
import type { Renderer } from './render.ts';
import type { MapNode } from './yaml/tree.ts';

/** Renders the keys beside `input` that only a generic kind takes. The provider checks their values. */
export function readModifiers(tool: MapNode, action: ActionSpec, renderer: Renderer): Pick<Step, 'modifiers'> {
  const modifiers: Record<string, Value> = {};
  for (const key of action.provider === 'google' ? MODIFIER_KEYS : []) {
    const entry = tool.entries.get(key);
    if (entry === undefined) continue;
    if (action.generic !== undefined) modifiers[key] = renderer.value(entry.value) ?? null;
    else renderer.findings.add('UNKNOWN_KEY', `${action.name} takes no "${key}".`, entry, { hint: 'remove it' });
  }
  return action.generic === undefined ? {} : { modifiers };
}

/** Shorter values occur inside other texts by chance. */
const MIN_EMBEDDED_LENGTH = 8;

/** Takes values of the environment out of write-only fields and fields named like a secret, so nothing shows them. */
export function withoutSecrets(
  input: ValueObject,
  { generic }: ActionSpec,
  env: JsonObject,
): Pick<Step, 'input' | 'secrets'> {
  if (generic === undefined) return { input };
  const exposed = Object.values(env).map(String).filter(Boolean);
  const isFromEnv = (text: string) =>
    exposed.some((value) => text === value || (value.length >= MIN_EMBEDDED_LENGTH && text.includes(value.trim())));
  const secrets: Record<string, string> = {};
  const hide = (value: Value, path: readonly string[]): Value => {
    if (
      typeof value === 'string' &&
      isFromEnv(value) &&
      (isSensitiveKey(path.at(-1) ?? '') || generic.isWriteOnly(path))
    ) {
      secrets[path.join('.')] = value;
      return REDACTED;
    }
    if (typeof value !== 'object' || value === null || isUnknown(value)) return value;
    if (Array.isArray(value)) return value.map((item, index) => hide(item, [...path, String(index)]));
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, hide(item, [...path, key])]));
  };
  return { input: hide(input, []) as ValueObject, secrets };
}
