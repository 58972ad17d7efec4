// Edits that a hint advises. Like a command of command-hints.ts, an edit is data, and only this file words it.

/** A key, and the value that it should get. */
export interface PlainEdit {
  readonly key: string;
  readonly value: string | number | boolean;
}

export const RELEASE: PlainEdit = { key: 'protect', value: false };
export const REPLACE: PlainEdit = { key: 'replace', value: true };

export function editWords({ key, value }: PlainEdit): string {
  return `${key}: ${value}`;
}
