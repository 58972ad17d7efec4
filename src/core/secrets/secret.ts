import { Decimal } from '../values/decimal.ts';
import { isUnknown, type Json, type Reference, type ReferenceLookup, type Value } from '../values/value.ts';
import { REDACTED } from './redaction.ts';

/** The source of a secret that is spelt out in a playbook, a data file, `--workload` or `--set`. */
export const WRITTEN = 'the playbook or its workload';

interface SecretOrigin {
  readonly sources: readonly string[];
  readonly refs?: readonly Reference[];
  readonly required?: readonly Reference[];
  readonly form?: string | null;
}

/** A value that must not be shown or stored. Printing or serialising it gives `***redacted***`. */
export class Secret {
  /** As a plan names them: `env.DB_PASSWORD`, `steps.password.value`. */
  readonly sources: readonly string[];
  /** The results of other steps that the value is made from. */
  readonly refs: readonly Reference[];
  /** The `refs` that no `default` or condition guards. */
  readonly required: readonly Reference[];
  /** Identifies the public text around a payload, so that a plan sees an edit without reading the payload. */
  readonly form: string | null;
  readonly #read: (results: ReferenceLookup) => Json | undefined;

  constructor(
    { sources, refs = [], required = [], form = null }: SecretOrigin,
    read: (results: ReferenceLookup) => Json | undefined,
  ) {
    this.sources = [...new Set(sources)];
    this.refs = refs;
    this.required = required;
    this.form = form;
    this.#read = read;
  }

  /** Without a value, the secret stands for one that this run was not given. */
  static of(value: Json | undefined, ...sources: readonly string[]): Secret {
    return new Secret({ sources }, () => value);
  }

  /** Whether the value is in a text that a stored plan would keep. */
  get isWritten(): boolean {
    return this.sources.some((source) => !/^(env|steps)\./.test(source));
  }

  /** For transports, and for making another secret. Undefined if this run lacks the value. Throws DiagnosticError. */
  reveal(results: ReferenceLookup = () => undefined): Json | undefined {
    return this.#read(results);
  }

  toJSON(): string {
    return REDACTED;
  }

  toString(): string {
    return REDACTED;
  }
}

/** The secrets of a step, by the dotted path of the `***redacted***` that stands for each in its input. */
export type Secrets = ReadonlyMap<string, Secret>;

/** A template's result: a value that may hold secrets and decimals anywhere. */
export type Rendered = Value | Secret | Decimal | readonly Rendered[] | RenderedObject;
export interface RenderedObject {
  readonly [key: string]: Rendered;
}

export function isCollection(value: Rendered | undefined): value is readonly Rendered[] | RenderedObject {
  if (typeof value !== 'object' || value === null) return false;
  return !(value instanceof Secret || value instanceof Decimal || isUnknown(value as Value));
}
