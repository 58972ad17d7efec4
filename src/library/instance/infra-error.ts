import type { Diagnostic, Difference, DriftReport, InfraError as Promised } from '@stateless-infra/infra';
import type { ExitCode } from '../exit-codes.ts';
import { nameSourceInStack } from '../system/source-mapped-stack.ts';

/** The JSON document that the command line prints for a failure. */
export interface FailureDocument {
  readonly diagnostics: Diagnostic[];
  readonly differences?: Difference[];
  readonly report?: DriftReport;
}

export class InfraError extends Error implements Promised {
  /** The build's minifier renames the class, and Node prints the class's name before an error. */
  static override readonly name = 'InfraError';
  override readonly name = 'InfraError';
  readonly diagnostics: Diagnostic[];
  readonly differences: Difference[];
  readonly exitCode: number;
  declare readonly report?: DriftReport;

  constructor({ diagnostics, differences = [], report }: FailureDocument, exitCode: ExitCode, options?: ErrorOptions) {
    const errors = diagnostics.filter(({ severity }) => severity === 'error');
    super(errors.map(lineOf).join('\n'), options);
    this.diagnostics = diagnostics;
    this.differences = differences;
    this.exitCode = exitCode;
    if (report !== undefined) this.report = report;
    nameSourceInStack(this);
    if (this.cause instanceof Error) nameSourceInStack(this.cause);
  }
}

function lineOf({ code, source, detail, hint }: Diagnostic): string {
  const place = source === null ? '' : ` at ${source.file}:${source.line}:${source.column}`;
  return `${code}${place}: ${detail}${hint === null ? '' : ` (${hint})`}`;
}
