import type { Diagnostic } from '../../core/diagnostics.ts';
import type { OwnedReport } from '../../core/reports.ts';
import { block, count, escapeText } from '../text.ts';
import { diagnosticsSection, renderDiagnostics } from './diagnostics.ts';
import { targetWords } from './plan.ts';
import { type HumanOptions, painter } from './style.ts';

export function renderOwned(report: OwnedReport, options: HumanOptions): string {
  const stacks = [...new Set(report.owned.map(({ stack }) => stack))].sort();
  const when = report.at === null ? '' : ` at ${escapeText(report.at)}`;
  return (
    block([
      `Owned on ${targetWords(report.target)}${when}`,
      '',
      ...stacks.flatMap((stack) => stackLines(report, stack, options)),
    ]) +
    diagnosticsSection(report.diagnostics, options) +
    block([`${count(report.owned.length, 'resource')} owned, ${report.tombstoned} deleted or given up.`])
  );
}

function stackLines({ owned }: OwnedReport, stack: string, options: HumanOptions): readonly string[] {
  const items = owned.filter((item) => item.stack === stack);
  const lines = items.flatMap((item) => {
    const facts = [
      ...(item.resource_id === null ? [] : [item.resource_id]),
      ...(item.since === null ? [] : [`since ${item.since}`]),
      ...(item.protected ? ['protected'] : []),
    ];
    return [`  ${escapeText(item.urn)}`, ...(facts.length === 0 ? [] : [`      ${escapeText(facts.join(', '))}`])];
  });
  return [painter(options.color)('bold', `Stack ${escapeText(stack)} (${items.length})`), ...lines, ''];
}

export interface VerifyReport {
  readonly ok: boolean;
  readonly rows: number;
  /** How many rows have no hash. */
  readonly unsealed: number;
  readonly firstBad: { readonly line: number; readonly sequence: number | null; readonly why: string } | null;
  /** `<sequence>:<hash>`; null while the log is empty. */
  readonly head: string | null;
  /** Whether the log contains the row named by `--head`. Null without that flag. */
  readonly headFound: boolean | null;
  readonly diagnostics: readonly Diagnostic[];
}

export function renderVerification(report: VerifyReport, options: HumanOptions): string {
  const { ok, rows, unsealed, head, diagnostics } = report;
  const verified = `${count(rows, 'row')}${sealWords(rows, unsealed)} Head: ${escapeText(head ?? 'none')}`;
  const verdict = rows === 0 ? 'The log is empty.' : verified;
  return block(ok ? [verdict] : []) + renderDiagnostics(diagnostics, options);
}

function sealWords(rows: number, unsealed: number): string {
  if (unsealed === 0) return ', and each is as it was written.';
  const proof =
    unsealed === 1
      ? 'carries no seal, so changes to it cannot be detected'
      : 'carry no seal, so changes to them cannot be detected';
  if (unsealed === rows) return `: ${rows === 1 ? 'it' : 'they'} ${proof}.`;
  return `: ${unsealed} ${proof}; the others are unchanged.`;
}
