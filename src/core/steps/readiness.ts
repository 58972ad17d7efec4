import type { Hint } from '../command-hints.ts';
import { type Code, type Diagnostic, diagnostic } from '../diagnostics.ts';

/** Why a live resource is not ready. A ready resource has no such value. Each cloud has one function that gives it. */
export interface Readiness {
  /**
   * - `in_progress`: the cloud is at work, and ends by itself. It is the only kind that `apply` waits for.
   * - `waiting`: somebody has to act, for example add a DNS record.
   * - `unknown`: no rule knows the state.
   * - `halted`: it is stopped or disabled, and no declared field asks for that.
   * - `ailing`: it does not work, but that may pass, or the remedy may be another step. So no plan is blocked.
   * - `failed`: it does not work.
   */
  readonly kind: 'in_progress' | 'waiting' | 'unknown' | 'halted' | 'ailing' | 'failed';
  /** One or more sentences. */
  readonly reason: string;
  readonly hint?: Hint;
  /** The diagnostic's `replacement.lead`. */
  readonly replaceLead?: string | undefined;
  /** For `ailing`: its state reads like a failure, but no rule says that it is the resource's own. Removals wait. */
  readonly mayHaveFailed?: boolean;
  /** For `failed`: an update would deploy it again. */
  readonly isRepairable?: boolean;
  /** For `failed`: the resource is sound, and a run that the step has started failed. It holds only steps with work. */
  readonly isOfExecution?: boolean;
}

const CODES = {
  in_progress: 'NOT_READY',
  waiting: 'ACTION_NEEDED',
  unknown: 'STATE_UNKNOWN',
  halted: 'OUT_OF_SERVICE',
  ailing: 'FAILED_STATE',
  failed: 'FAILED_STATE',
} as const satisfies Record<Readiness['kind'], Code>;

/** The readiness of a resource that does not work. Undefined for any other resource. */
export function failureOf(seen: { readonly readiness?: Readiness | undefined } | null): Readiness | undefined {
  return seen?.readiness?.kind === 'failed' ? seen.readiness : undefined;
}

export function readinessWarnings(readiness: Readiness | undefined): Diagnostic[] {
  if (readiness === undefined) return [];
  const { kind, reason, hint = null, replaceLead: lead } = readiness;
  return [diagnostic(CODES[kind], reason, { hint, severity: 'warning', ...(lead && { replacement: { lead } }) })];
}

export function readinessErrors(readiness: Readiness | undefined): Diagnostic[] {
  return readinessWarnings(readiness).map((warning) => ({ ...warning, severity: 'error' }));
}

export function isAboutReadiness({ code }: Diagnostic): boolean {
  return Object.values<string>(CODES).includes(code);
}

/** The warning for a machine that an interrupted apply has stopped for an update, and that does not run yet. */
export function unfinishedRestart(hint: Hint | null = null): Diagnostic {
  const detail = 'Another run stopped the machine, and has not finished its restart. `apply` starts it.';
  return diagnostic('MACHINE_STOPPED', detail, { hint });
}

/** Whether the warning says that a machine is stopped. */
export function isAboutStop({ code }: Diagnostic): boolean {
  return code === 'MACHINE_STOPPED' || code === 'ADDRESS_LOST';
}

export function isScheduledDestruction({ code }: Diagnostic): boolean {
  return code === 'DESTRUCTION_SCHEDULED';
}

const PENDING_WORDS: Readonly<Partial<Record<string, string>>> = {
  NOT_READY: 'not ready',
  ACTION_NEEDED: 'waiting for somebody',
  NOT_IN_EFFECT: 'not in effect yet',
  STATE_UNKNOWN: 'in an unknown state',
  OUT_OF_SERVICE: 'stopped or disabled',
  DESTRUCTION_SCHEDULED: 'with a scheduled destruction',
  MACHINE_STOPPED: 'stopped',
} satisfies Partial<Record<Code, string>>;

/** A report's words for a warning that a resource is not in effect yet. Undefined for any other diagnostic. */
export function pendingWords({ code, severity }: Diagnostic): string | undefined {
  return severity === 'warning' ? PENDING_WORDS[code] : undefined;
}
