import { type Diagnostic, scrubbed } from '../../core/diagnostics.ts';
import { containsSecret } from '../../core/secrets/redaction.ts';
import { type Rendered, Secret } from '../../core/secrets/secret.ts';
import { textHider } from '../../core/secrets/text-hider.ts';
import type { AuthSpec, Step } from '../../core/steps/step.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';

/** A shorter secret could appear in other strings by chance. */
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
  readonly #tokens: readonly string[];
  readonly #hide: (text: string) => string;

  constructor(steps: readonly Step[], tokenOf: TokenOf = () => null) {
    this.#tokens = [...writtenTokens(steps, tokenOf)];
    this.#hide = textHider(this.#tokens, SHORTEST);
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
    const secrets = [...(step.secrets?.values() ?? [])].map((one) =>
      one.refs.length === 0 ? one.reveal() : one.publicText(),
    );
    return containsSecret([rest, secrets, auth && { ...auth, token: null }], this.#tokens);
  }

  scrub(item: Diagnostic): Diagnostic {
    return { ...scrubbed(item, this.#hide), address: this.hideIn(item.address) };
  }

  hideIn<T extends Rendered>(value: T): T {
    if (this.#tokens.length === 0) return value;
    return mapLeaves(value, (leaf) => {
      if (leaf instanceof Secret) return containsSecret([leaf.reveal()], this.#tokens) ? REDACTED : leaf;
      return typeof leaf === 'string' ? this.#hide(leaf) : leaf;
    }) as T;
  }
}
