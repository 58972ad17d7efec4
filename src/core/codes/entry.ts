export type Severity = 'error' | 'warning' | 'note';

/** The class of a failure, which decides the exit code. */
export type Fault = 'usage' | 'auth' | 'refused' | 'provider' | 'uncertain' | 'bug';

export interface CodeEntry {
  readonly summary: string;
  readonly fault: Fault;
  readonly severity: Severity;
  /** The longer description of the code, which `infra explain` and docs/reference/errors.md show. */
  readonly explanation: string;
}

export function entry(fault: Fault, summary: string, explanation: string, severity: Severity = 'error'): CodeEntry {
  return { fault, summary, explanation, severity };
}

export const warn = (summary: string, explanation: string) => entry('usage', summary, explanation, 'warning');
export const note = (summary: string, explanation: string) => entry('usage', summary, explanation, 'note');
