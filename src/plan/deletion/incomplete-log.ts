import { sentence } from '../../core/command-hints.ts';
import { blockedBy, type Diagnostic } from '../../core/diagnostics.ts';

export function logGapIn(diagnostics: readonly Diagnostic[]): Diagnostic | null {
  return diagnostics.find(({ unread }) => unread?.hidesFacts) ?? null;
}

export function refusedByLogGap(gap: Diagnostic): Diagnostic {
  const detail = sentence`infra deletes nothing while part of the event log is unreadable. That part may protect a resource, or give it to another stack. ${gap.detail}`;
  return blockedBy('unreadable_log', detail, {
    hint: gap.hint ?? 'Repair or remove the broken lines, then plan again.',
  });
}
