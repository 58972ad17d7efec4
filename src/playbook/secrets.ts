import type { Diagnostic } from '../core/diagnostics.ts';
import { containsSecret, isSensitiveKey, REDACTED } from '../core/redaction.ts';
import type { ActionSpec } from '../core/resource.ts';
import type { AuthSpec, Step } from '../core/step.ts';
import { isMap, type JsonObject, type Value, type ValueObject } from '../core/value.ts';
import type { Findings } from './yaml/findings.ts';

/** A shorter secret could appear in other texts by chance. */
const SHORTEST = 8;

/** The token in the variable or file that an auth names, if it can be read. */
export type TokenOf = (auth: AuthSpec) => string | null;

/** The bearer tokens of the steps. */
export function writtenTokens(steps: readonly Step[], tokenOf: TokenOf): ReadonlySet<string> {
  const known = new Set<string>();
  for (const { auth } of steps) {
    const token = auth === null ? null : (auth.token ?? tokenOf(auth));
    if (token !== null && token.length >= SHORTEST) known.add(token);
  }
  return known;
}

/** Keeps the steps' bearer tokens out of inputs, descriptions and diagnostics. */
export class StepTokens {
  /** Longest first, so that a token that contains another is redacted whole. */
  readonly #tokens: readonly string[];

  constructor(steps: readonly Step[], tokenOf: TokenOf = () => null) {
    this.#tokens = [...writtenTokens(steps, tokenOf)].sort((a, b) => b.length - a.length);
  }

  /** Redacts tokens in the description, and refuses a step that would send or record one. */
  check(step: Step, findings: Findings): Step {
    if (this.leakFrom(step)) {
      const detail = 'An auth token also appears elsewhere in a step, where it would be sent and recorded.';
      const hint = 'use token_env: INFRA_<NAME> for the token alone, and something else here';
      // No address, because a loop key could contain the token.
      findings.add('INVALID_VALUE', detail, null, { source: step.positions.get('input') ?? step.source, hint });
    }
    const desc = this.hideIn(step.desc);
    return desc === step.desc ? step : { ...step, desc };
  }

  /** Whether a token appears in the step outside its auth and description. */
  leakFrom(step: Step): boolean {
    if (this.#tokens.length === 0 || step.skip !== null) return false;
    const { auth, desc: _, positions: __, source: ___, ...rest } = step;
    return containsSecret([rest, auth && { ...auth, token: null }], this.#tokens);
  }

  scrub(item: Diagnostic): Diagnostic {
    return { ...item, ...this.hideIn({ detail: item.detail, hint: item.hint, address: item.address }) };
  }

  hideIn<T extends Value>(value: T): T {
    if (this.#tokens.length === 0) return value;
    const hide = (text: string, token: string) =>
      text.replaceAll(token, REDACTED).replaceAll(JSON.stringify(token).slice(1, -1), REDACTED);
    return mapTexts(value, (text) => this.#tokens.reduce(hide, text)) as T;
  }
}

/** Takes values of the environment out of write-only fields and fields named like a secret, so nothing shows them. */
export function withoutSecrets(input: ValueObject, kind: NonNullable<ActionSpec['generic']>, env: JsonObject) {
  const exposed = Object.values(env).map(String).filter(Boolean);
  const isFromEnv = (text: string) =>
    exposed.some((value) => text === value || (value.length >= SHORTEST && text.includes(value.trim())));
  const secrets: Record<string, string> = {};
  const redacted = mapTexts(input, (text, path) => {
    if (!isFromEnv(text) || !(isSensitiveKey(path.at(-1) ?? '') || kind.isWriteOnly(path))) return text;
    secrets[path.join('.')] = text;
    return REDACTED;
  });
  return { input: redacted as ValueObject, secrets };
}

type Keys = readonly string[];

function mapTexts(value: Value, change: (text: string, path: Keys) => string, path: Keys = []): Value {
  if (typeof value === 'string') return change(value, path);
  if (Array.isArray(value)) return value.map((item, index) => mapTexts(item, change, [...path, String(index)]));
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapTexts(item, change, [...path, key])]));
}
