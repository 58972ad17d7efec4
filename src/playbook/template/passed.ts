import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Rendered } from '../../core/secret.ts';
import type { Place } from '../yaml/tree.ts';
import { TemplateError } from './expression.ts';

/** A value that is rendered in one playbook and read in another: an input, an output or an inherited default. */
export interface Passed {
  /** Undefined if it is omitted. */
  readonly value: Rendered | undefined;
  /** The steps whose results it uses although they are known beforehand. Its readers still run after them. */
  readonly after: readonly string[];
}

/** A passed value has errors. Each of its readers fails with the same diagnostics, so they are listed once. */
export class PassedError extends TemplateError {
  readonly diagnostics: readonly Diagnostic[];

  constructor(diagnostics: readonly Diagnostic[], place: Place) {
    super('TEMPLATE_INVALID', diagnostics[0]?.detail ?? '', null, place);
    this.diagnostics = diagnostics;
  }
}

/** A template refers to a step that is skipped. */
export class SkippedResult extends TemplateError {
  constructor(step: string, why: string) {
    super('UNKNOWN_STEP', `The step "${step}" has no result here: ${why}.`);
  }
}
