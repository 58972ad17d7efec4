import type { Hint } from '../../core/command-hints.ts';
import { type Diagnostic, type DiagnosticError, failure } from '../../core/diagnostics.ts';
import type { DeletionTarget } from '../event-log.ts';

export interface Listed {
  readonly name: string;
  /** By the store's own clock. */
  readonly ageMs: number;
  /** In bytes. Only buckets give it. */
  readonly size?: number;
}

export interface PageRequest {
  readonly prefix: string;
  /** Only later names are listed. It is never itself a name. */
  readonly after: string | null;
  readonly limit: number;
  /** `next` of the previous page. */
  readonly token: string | null;
}

export interface Page {
  /** In the order of their names. */
  readonly items: readonly Listed[];
  readonly next: string | null;
}

/** Named bytes that are never replaced or deleted. Each call is one attempt, and throws TryAgain or DiagnosticError. */
export interface ObjectStore {
  /** Without secrets. */
  readonly url: string;
  /** Tells stores apart that have the same URL. */
  readonly endpoint: string;
  /** Some servers of this kind accept a conditional write and ignore the condition. */
  readonly mayIgnoreConditions: boolean;
  /** False if the name exists. */
  create(name: string, bytes: Buffer, signal: AbortSignal): Promise<boolean>;
  get(name: string, signal: AbortSignal): Promise<Buffer | null>;
  list(request: PageRequest, signal: AbortSignal): Promise<Page>;
  /** Whether deleting this resource would delete segments. Absent if infra manages no store of this kind. */
  goesWith?(resource: DeletionTarget, signal: AbortSignal): Promise<boolean>;
  /** The problems that the calls so far have shown. */
  warnings?(): readonly Diagnostic[];
  close(): Promise<void>;
}

/** The store is busy or gave no response. A create may have taken effect. The message holds no secret. */
export class TryAgain extends Error {
  /** The remedy if the trouble lasts. */
  readonly hint: Hint | null;

  constructor(message: string, hint: Hint | null = null) {
    super(message);
    this.hint = hint;
  }
}

export function accessDenied(url: string, why: string, hint: Hint | null): DiagnosticError {
  return failure('LOG_DENIED', `The store of ${url} refused: ${why}.`, hint);
}

export function unavailable(url: string, why: string, hint: Hint | null = null): DiagnosticError {
  return failure('LOG_UNAVAILABLE', `The store of ${url} can't be used: ${why}.`, hint);
}
