import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { REDACTED } from '../core/redaction.ts';
import type { AuthSpec, Step } from '../core/step.ts';
import { isJsonObject, type Json } from '../core/value.ts';
import type { Findings } from './yaml/findings.ts';

/** A shorter token could appear in other texts by chance. */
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
export class InlineTokens {
  /** Longest first, so that a token that contains another is redacted whole. */
  readonly #tokens: readonly { readonly text: string; readonly json: string }[];

  constructor(steps: readonly Step[], tokenOf: TokenOf) {
    this.#tokens = [...writtenTokens(steps, tokenOf)]
      .sort((a, b) => b.length - a.length)
      .map((text) => ({ text, json: JSON.stringify(text).slice(1, -1) }));
  }

  /** Redacts tokens in descriptions, and refuses steps that would send or record one. */
  hide(steps: readonly Step[], findings: Findings): readonly Step[] {
    if (this.#tokens.length === 0) return steps;
    return steps.map((step) => {
      if (this.leakFrom(step)) findings.push(refusalOf(step));
      return step.desc === null ? step : { ...step, desc: this.#redact(step.desc) };
    });
  }

  /** Whether a token appears in the step outside its auth and description. */
  leakFrom(step: Step): boolean {
    if (this.#tokens.length === 0 || step.skip !== null) return false;
    const { auth, desc: _, positions: __, source: ___, ...rest } = step;
    const text = JSON.stringify([rest, auth === null ? null : { ...auth, token: null }]);
    return this.#tokens.some(({ json }) => text.includes(json));
  }

  scrub(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
    if (this.#tokens.length === 0) return diagnostics;
    return diagnostics.map((item) => ({
      ...item,
      detail: this.#redact(item.detail),
      hint: item.hint === null ? null : this.#redact(item.hint),
      address: item.address === null ? null : this.#redact(item.address),
    }));
  }

  hideIn(value: Json): Json {
    if (this.#tokens.length === 0) return value;
    if (typeof value === 'string') return this.#redact(value);
    if (Array.isArray(value)) return value.map((item: Json) => this.hideIn(item));
    if (!isJsonObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, this.hideIn(item)]));
  }

  #redact(text: string): string {
    let clean = text;
    for (const token of this.#tokens) clean = clean.replaceAll(token.text, REDACTED).replaceAll(token.json, REDACTED);
    return clean;
  }
}

/** Has no address, because a loop key could contain the token. */
function refusalOf({ positions, source }: Step): Diagnostic {
  const detail = 'An auth token also appears elsewhere in a step, where it would be sent and recorded.';
  return diagnostic('INVALID_VALUE', detail, {
    source: positions.get('input') ?? source,
    hint: 'use token_env: INFRA_<NAME> for the token alone, and something else here',
  });
}
