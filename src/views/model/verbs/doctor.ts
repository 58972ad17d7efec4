import type { CheckStatus, DoctorReport } from '../../../core/documents/reports.ts';
import { judgedGap } from '../../../core/documents/unchecked-reasons.ts';
import { count, escapeHint, escapeText } from '../../text.ts';
import { ending } from '../ending.ts';
import { entry, type Ink, type Status, type View, view } from '../view.ts';

const INKS: Readonly<Record<CheckStatus, Ink>> = { ok: 'add', warn: 'warning', fail: 'error', skipped: 'dim' };
const STATUSES: Readonly<Record<CheckStatus, Status>> = {
  ok: 'ok',
  warn: 'doubtful',
  fail: 'failed',
  skipped: 'skipped',
};

export function doctorView({ checks }: DoctorReport): View {
  const entries = checks.map(({ name, status, detail }) =>
    entry(escapeText(name), {
      sign: status,
      ink: INKS[status],
      status: STATUSES[status],
      remarks: [escapeHint(detail)],
    }),
  );
  const bad = checks.filter(({ status }) => status === 'fail').length;
  const doubtful = checks.filter(({ status }) => status === 'warn').length;
  const words = [
    ...(bad === 0 ? [] : [`${count(bad, 'check')} failed`]),
    ...(doubtful === 0 ? [] : [count(doubtful, 'warning')]),
  ];
  const skipped = checks.filter(({ status }) => status === 'skipped');
  const gapOf = (failed: boolean) =>
    judgedGap(
      'skipped_checks',
      skipped.filter(({ isPrevented = false }) => isPrevented === failed).map(({ name }) => name),
      failed,
    );
  const allClear = { verdict: skipped.length === 0 ? 'All is well' : 'No check failed', counts: '' };
  const end =
    words.length === 0
      ? { summary: allClear, gaps: [...gapOf(true), ...gapOf(false)] }
      : { summary: `${words.join(', ')}.`, gaps: gapOf(true) };
  return view({ sections: [{ layout: 'checks', title: 'Checks', entries }], ...ending(end, { verbose: false }) });
}
