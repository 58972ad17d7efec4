import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import type { Discovery } from '../../core/documents/inventory.ts';
import { namesWithWord } from '../../core/text/did-you-mean.ts';
import type { Capability } from '../lifecycle-provider.ts';

export const READ_CAPABILITIES: readonly Capability[] = ['inventory', 'resource_lookup'];
export const ALL_CAPABILITIES: readonly Capability[] = [
  ...READ_CAPABILITIES,
  'create_resource',
  'update_resource',
  'delete_resource',
];

/** Ends a discovery: one failed read fails all of it. */
export class ReadFailed extends DiagnosticError {
  readonly why: Diagnostic;

  constructor(why: Diagnostic) {
    super([why]);
    this.why = why;
  }
}

export async function discovery<T>(work: () => Promise<T>): Promise<Discovery<T>> {
  try {
    return { kind: 'complete', found: await work() };
  } catch (error) {
    if (error instanceof ReadFailed) return { kind: 'failed', why: error.why };
    throw error;
  }
}

/** Like `Promise.all`, but all reads end first, and the error is that of the first in the list, not of the fastest. */
export async function together<const Reads extends readonly unknown[]>(reads: Reads) {
  await Promise.allSettled(reads);
  return await Promise.all(reads);
}

export function unknownKind(kind: string, kinds: readonly string[]): Diagnostic {
  const detail = `There is no kind ${JSON.stringify(kind.slice(0, 60))}; the kinds are ${kinds.join(', ')}.`;
  return diagnostic('UNSUPPORTED', detail, { retryable: false, hint: namesWithWord(kind, kinds) });
}
