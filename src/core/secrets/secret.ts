import { type Diagnostic, DiagnosticError } from '../diagnostics.ts';
import { Decimal } from '../values/decimal.ts';
import { isHidden, REDACTED } from '../values/redaction-marks.ts';
import { isUnknown, type Json, MARKS, type Reference, type ReferenceLookup, type Value } from '../values/value.ts';
import type { PublicText } from './public-text.ts';

/**
 * The name in `Secret.sources` for a secret that is written out in a playbook, a data file, `--workload` or `--set`.
 */
export const WRITTEN = 'the playbook or its variables';

/** The name in `Secret.sources` for a value that a state of Terraform's hides. */
export const STORED = "Terraform's state";

/** The name in `Secret.sources` for a result that is not known yet, while a secret's public text is worked out. */
export const UNKNOWN_RESULT = 'an unknown result';

/** Starts the name of an environment variable in `Secret.sources`. */
export const ENV = 'env.';

/** The inputs that say which resource a step means. They take no secret, even a marked one. */
export const LOCATORS: readonly string[] = ['name', 'parent', 'project'];

interface SecretOrigin {
  readonly sources: readonly string[];
  readonly refs?: readonly Reference[];
  readonly required?: readonly Reference[];
  readonly form?: string | null;
  readonly publicText?: (() => PublicText) | undefined;
  readonly isShown?: boolean;
  readonly whyMissing?: Diagnostic | null;
  readonly isByForm?: boolean;
  readonly [MARKS]?: SecretMarks | undefined;
}

/** The forms of a secret that only templates read. They are functions, so that printing a secret shows neither. */
interface SecretMarks {
  /** The list or map that a waiting template gives, if only some of its members need results. */
  readonly outline?: () => Rendered | undefined;
  /** A transport gets a secret's JSON. A template gets its decimals back. */
  readonly withDecimals?: () => Rendered;
}

const NO_RESULTS: ReadonlyMap<Reference, Json> = new Map();

/** A value that must not be shown or stored. Printing or serialising it gives `***redacted***`. */
export class Secret {
  /** Where the value comes from, as a plan names it: `env.DB_PASSWORD`, `steps.password.value`. */
  readonly sources: readonly string[];
  /** The results of other steps that the value is made from. */
  readonly refs: readonly Reference[];
  /** The `refs` that must resolve, because no `default` or condition guards them. */
  readonly required: readonly Reference[];
  /**
   * If the secret is a payload inside a public text, such as a password in a URL: a hash of that public text. So a plan
   * notices an edit of the string without reading the payload. Otherwise null.
   */
  readonly form: string | null;
  /** A plan shows the public text, because its only secrets are variables that nothing marks as such. */
  readonly isShown: boolean;
  /** Set for a version's payload whose variable this run lacks: the error of any attempt to send it. */
  readonly whyMissing: Diagnostic | null;
  /** Only its form makes this value with results a secret. A stored fact may lack its sources. */
  readonly isByForm: boolean;
  readonly [MARKS]: SecretMarks | undefined;
  #results: ReadonlyMap<Reference, Json> = NO_RESULTS;
  readonly #publicText: SecretOrigin['publicText'];
  readonly #read: (results: ReferenceLookup) => Json | undefined;

  constructor(origin: SecretOrigin, read: (results: ReferenceLookup) => Json | undefined) {
    const { sources, refs = [], required = [], form = null, whyMissing = null, isByForm = false } = origin;
    this.sources = [...new Set(sources)];
    this.refs = refs;
    this.required = required;
    this.form = form;
    this.#publicText = origin.publicText;
    this.isShown = origin.isShown ?? false;
    this.whyMissing = whyMissing;
    this.isByForm = isByForm;
    this[MARKS] = origin[MARKS];
    this.#read = read;
  }

  /** A secret with a known value. If `value` is undefined, it stands for a secret that this run was not given. */
  static of(value: Json | undefined, ...sources: readonly string[]): Secret {
    return new Secret({ sources }, () => value);
  }

  /**
   * For an ordinary string that equals the mark. In a step's input it could not be told from a hidden value, so it
   * travels beside the input, and is sent and compared as a secret is. It has no source.
   */
  static lookAlike(): Secret {
    return Secret.of(REDACTED);
  }

  /** The same value with another origin, unless `read` converts it. */
  with(changes: Partial<SecretOrigin>, read = this.#read): Secret {
    return new Secret({ ...this, publicText: this.#publicText, ...changes }, read);
  }

  /** Until the loader has taken the secret out of a step's input, the text may have secrets that are written out. */
  publicText(): PublicText {
    return this.#publicText?.() ?? [{ expression: this.sources.join(', ') }];
  }

  /** The secret results among `refs` that are known by now. They are kept nowhere else. */
  get results(): ReadonlyMap<Reference, Json> {
    return this.#results;
  }

  withResults(results: ReadonlyMap<Reference, Json>): Secret {
    const secret = this.with({});
    secret.#results = results;
    return secret;
  }

  /** The names of the environment variables among its sources. */
  get variables(): readonly string[] {
    return variablesIn(this.sources);
  }

  get isLookAlike(): boolean {
    return this.sources.length === 0 && isHidden(this.reveal());
  }

  /** Whether the value is written out in a file or flag, and does not come only from the environment or from steps. */
  get isWritten(): boolean {
    return this.sources.some((source) => !/^(env|steps)\./.test(source));
  }

  /**
   * The real value. Only transports and code that builds another secret may call this. Undefined if this run lacks the
   * value. Throws DiagnosticError.
   */
  reveal(results: ReferenceLookup = () => undefined): Json | undefined {
    return this.#read(results);
  }

  /**
   * The value with `blank` for each result, such as a URL without its password. It may still be secret, so it is only
   * for searching. Null if its template can't do without the results.
   */
  outline(blank = ''): Json {
    try {
      return this.#read(() => blank) ?? null;
    } catch (error) {
      if (error instanceof DiagnosticError) return null;
      throw error;
    }
  }

  toJSON(): string {
    return REDACTED;
  }

  toString(): string {
    return REDACTED;
  }
}

export function variablesIn(sources: readonly string[]): readonly string[] {
  return sources.flatMap((source) => (source.startsWith(ENV) ? source.slice(ENV.length) : []));
}

/** A step's secrets, by the dotted path at which the step's input has `***redacted***` in place of each. */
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
