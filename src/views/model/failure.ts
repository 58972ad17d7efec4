import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Difference } from '../../core/documents/events.ts';
import { escapeText } from '../text.ts';
import { entry, type View, view } from './view.ts';

/** `differences` are those between a reviewed plan and the new one. */
export function failureView(
  command: string,
  diagnostics: readonly Diagnostic[],
  differences: readonly Difference[] = [],
): View {
  const entries = differences.map(({ address, field, then, now }) =>
    entry(escapeText(address), { status: 'deviates', rule: 'stale', details: [field, then, now].map(escapeText) }),
  );
  const columns = ['address', 'field', 'then', 'now'];
  return view({
    headline: [{ code: command === 'infra' ? command : `infra ${command}` }, ' failed'],
    diagnostics,
    sections: [{ layout: 'table', title: 'What differs from the reviewed plan', columns, entries }],
    closing: entries.length === 0 ? [] : ['Review the new plan, then confirm its digest.'],
  });
}
