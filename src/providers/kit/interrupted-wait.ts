import { sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { isTimeUp } from '../../http/client.ts';
import type { WriteHooks } from '../write-records.ts';

/**
 * The error of a step that was stopped while it waited to try again; null if the run goes on. The cloud's `refusal`
 * was expected to pass, so its code and hint would blame the playbook.
 */
export function interruptedWait(
  { stop, signal }: Partial<WriteHooks>,
  refusal: Pick<Diagnostic, 'detail'>,
): Diagnostic | null {
  const ended = [stop, signal].find((one) => one?.aborted);
  if (ended === undefined) return null;
  const detail = sentence`The run was stopped while this step waited to try again. The last response: ${refusal.detail}`;
  return diagnostic(isTimeUp(ended) ? 'TIMEOUT' : 'INTERRUPTED', detail);
}
