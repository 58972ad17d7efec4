import { type Diagnostic, failure } from '../../core/diagnostics.ts';
import type { HistoryReport } from '../../core/documents/reports.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { readTime } from '../../playbook/syntax/scalars.ts';
import { findRuns } from '../../verbs/history.ts';
import { stackNotice } from '../../verbs/watching/owned-report-parts.ts';
import { type Call, streamCounts } from '../run/call.ts';
import { readTargetState } from '../run/log-target.ts';
import { hidingVariables } from '../run/secret-variables.ts';
import { requireSomeLog, withLogs } from '../wiring/logs.ts';
import { openWorkspace } from '../workspace/workspace.ts';

export async function history(call: Call): Promise<{ readonly report: HistoryReport }> {
  const { flags, listener, onSuccess } = call;
  const { stack, limit } = flags;
  const [since, until] = [timeOfFlag(call, 'since'), timeOfFlag(call, 'until')];
  if (since !== null && until !== null && since > until)
    throw failure('USAGE', `--since ${flags.since} is later than --until ${flags.until}.`, 'swap the two');
  const workspace = await openWorkspace(call);
  await requireSomeLog(workspace, 'there is no history');
  const diagnostics: Diagnostic[] = [...workspace.config.notices];
  const warn = (found: Diagnostic) => diagnostics.push(found);
  const onFact = (fact: ProviderFact) => listener.names?.addFact(fact);
  const request = { stack, since, until, limit, warn, onFact, onSuccess, hide: hidingVariables(workspace.config) };
  const runs = await withLogs(call, workspace, async ({ log, parts }) => {
    const found = await findRuns(parts, request);
    // A mistyped stack would read as "nothing has changed".
    if (found.length === 0 && stack !== null)
      diagnostics.push(...stackNotice((await readTargetState(call, log)).state.model, stack));
    return found;
  });
  for (const run of runs) listener.stream({ type: 'history_result', run });
  streamCounts(listener, { runs });
  const written = (time: number | null) => (time === null ? null : new Date(time).toISOString());
  return { report: { stack, since: written(since), until: written(until), runs, diagnostics } };
}

const AGE = /^(\d{1,4})([mhd])$/;
const MINUTES: Readonly<Record<string, number>> = { m: 1, h: 60, d: 24 * 60 };

/** A day is in UTC, and counts whole for both flags. */
function timeOfFlag({ flags, host }: Call, name: 'since' | 'until'): number | null {
  const text = flags[name];
  if (text === null) return null;
  const [, amount, unit = ''] = AGE.exec(text) ?? [];
  const minutes = MINUTES[unit];
  if (minutes !== undefined) return host.now() - Number(amount) * minutes * 60_000;
  const time = readTime(name === 'since' && !text.includes('T') ? `${text}T00:00Z` : text);
  if (time !== null) return time.getTime();
  const inUtc = `${text.replace(' ', 'T')}Z`;
  if (readTime(inUtc) !== null)
    throw failure(
      'USAGE',
      `--${name} ${text} has no time zone.`,
      `write ${inUtc} for UTC, or end with an offset such as +01:00`,
    );
  const hint = 'write a day as 2026-01-31, a time as 2026-01-31T12:00:00Z, or an age as 30m, 12h or 7d';
  throw failure('USAGE', `--${name} ${text} is not a date or a time.`, hint);
}
