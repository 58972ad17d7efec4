import type { DriftEntry, DriftReport, UnownedExemptions } from '../../core/documents/reports.ts';
import { ignoredOf } from '../../plan/ignore-entries.ts';
import type { CheckRequest } from './request.ts';

/** Adds each audit configuration that exempts members, and that no stack owns, as an untracked resource. */
export function withExemptions(request: CheckRequest, report: DriftReport, found: readonly UnownedExemptions[]) {
  const listed = new Set(report.resources.map(({ urn }) => urn));
  const byUrn = new Map(found.filter(({ urn }) => !listed.has(urn)).map((one) => [one.urn, one]));
  const entries = [...byUrn.values()].map((one) => entryOf(request, one));
  for (const entry of entries) request.onResult?.(entry);
  const ignored = entries.filter((entry) => entry.ignored !== null).length;
  const { summary } = report;
  return {
    ...report,
    resources: [...report.resources, ...entries],
    summary: {
      ...summary,
      untracked: summary.untracked + entries.length - ignored,
      ignored: summary.ignored + ignored,
    },
  };
}

function entryOf(request: CheckRequest, { urn, stack, actual, texts }: UnownedExemptions): DriftEntry {
  const excuses = ignoredOf(request, urn, 'untracked', []);
  const dangers = texts.map((text) => ({ kind: 'protection-off', path: 'auditLogConfigs', text }) as const);
  return {
    urn,
    stack,
    drift: 'untracked',
    fields: [],
    diff: {},
    desired: null,
    actual,
    why: `No step declares it: ${texts.join('; ')}.`,
    ...excuses,
    unmanaged_fields: [],
    purge_time: null,
    dangers: excuses.ignored === null ? dangers : [],
  };
}
