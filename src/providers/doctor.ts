// The question that `infra doctor` asks a cloud, its findings, and the check that all clouds share.

import { advice } from '../core/command-hints.ts';
import { CODES, type Code, type Diagnostic, diagnostic, isError, withLead } from '../core/diagnostics.ts';
import type { Check } from '../core/documents/reports.ts';
import type { InventoryProvider, ProviderRequest, ProviderStatus } from './lifecycle-provider.ts';

export interface Probe {
  readonly request: ProviderRequest;
  readonly scope: string | null;
  /** The error to report if the caller has no credential, else null. */
  readonly missingAuth: Diagnostic | null;
}

export interface DoctorCheck extends Check {
  readonly why?: Diagnostic;
}

export const ok = (name: string, detail: string): DoctorCheck => ({ name, status: 'ok', detail });
export const skipped = (name: string, detail: string): DoctorCheck => ({ name, status: 'skipped', detail });

/** A check that should have run, and could not. */
export function prevented(name: string, detail: string): DoctorCheck {
  return { ...skipped(name, detail), isPrevented: true };
}

export function failed(name: string, why: Diagnostic): DoctorCheck {
  const { code, hint } = why;
  const detail = advice`${code}: ${why.detail}${hint === null ? '' : advice` (${hint})`}`;
  return { name, status: 'fail', detail, why: { ...why, severity: 'error' } };
}

export function warned(name: string, why: Diagnostic): DoctorCheck {
  return { ...failed(name, why), status: 'warn', why: { ...why, severity: 'warning' } };
}

export async function identityOf(provider: string, reader: InventoryProvider): Promise<DoctorCheck> {
  const { authenticationSource, scopeId } = reader.identity;
  const who = `${provider} identity`;
  const status = await reader.checkAuthentication();
  const identity = `${authenticationSource}${scopeId === '' ? '' : `, on ${scopeId}`}`;
  if (status.refusal !== undefined) {
    const why = withLead(`${identity}:`, status.refusal);
    return isError(why) ? failed(who, why) : warned(who, why);
  }
  if (status.authenticated === true) return ok(who, identity);
  const code = codeOf(status.errorCode, status.authenticated === false ? 'AUTHENTICATION' : 'UNAVAILABLE');
  return failed(who, diagnostic(code, `${identity}: ${identityReason(code)}`, { hint: status.hint ?? null }));
}

export function codeOf(errorCode: ProviderStatus['errorCode'], fallback: Code): Code {
  return errorCode !== null && Object.hasOwn(CODES, errorCode) ? (errorCode as Code) : fallback;
}

// Fixed messages: the output of a cloud or program may hold secrets.
const IDENTITY_REASONS: Partial<Record<Code, string>> = {
  AUTHENTICATION: 'the credentials are not accepted.',
  PERMISSION_DENIED: 'these credentials may not read it, or it is not there.',
  NOT_FOUND: 'it is not there.',
  CONFLICT: 'it exists, but is not active: it is being deleted or blocked.',
  TIMEOUT: 'no response came in time.',
  THROTTLED: 'a rate limit is reached.',
  SCOPE_MISMATCH: 'the response is about a different resource.',
  INVALID_RESPONSE: 'the response has an unexpected shape.',
  COMMAND_FAILED: 'the command ended with an error that infra does not recognise.',
};

export function identityReason(code: Code): string {
  return IDENTITY_REASONS[code] ?? `${CODES[code].summary.toLowerCase()}.`;
}
