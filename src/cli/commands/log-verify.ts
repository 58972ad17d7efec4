import { type Diagnostic, DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { renderDiagnostics } from '../../views/human/diagnostics.ts';
import { type VerifyReport, verifyDocument } from '../../views/json/log.ts';
import { block, count, escapeText } from '../../views/text.ts';
import { text } from '../command.ts';
import { EXIT, type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import { locate } from '../project/place.ts';
import { withLogs } from '../workflow/reading.ts';
import type { WorkflowCall } from '../workflow/types.ts';

export async function verifyChain(call: WorkflowCall): Promise<ExitCode> {
  const { host, flags, invocation, output } = call;
  const wanted = headOf(text(invocation.options, 'head') ?? null);
  const place = await locate(host, flags, false);
  const report = await withLogs(call, place, async ({ log, chained }): Promise<VerifyReport> => {
    if (chained === null) return refuseUnchained(log.verify());
    const checked = await chained.walk(wanted);
    const { firstBad, headFound } = checked;
    // The head of a broken log proves nothing.
    const head = firstBad === null ? await chained.head() : null;
    const diagnostics = [...checked.diagnostics, ...headMissing(wanted, headFound, log.url)];
    return { ...checked, ok: firstBad === null && headFound !== false, head, diagnostics };
  });
  await output.result({
    diagnostics: report.diagnostics,
    human: (options) => {
      const problems = renderDiagnostics(report.diagnostics, options);
      return report.ok ? block([verifiedLine(report)]) + problems : problems;
    },
    document: () => verifyDocument(report),
  });
  return report.ok ? EXIT.done : exitOfDiagnostics(report.diagnostics);
}

/** A server's log rejects `verify` with its own diagnostic. */
async function refuseUnchained(verified: Promise<void>): Promise<never> {
  await verified;
  throw new TypeError('a log without a chain can not be verified');
}

function verifiedLine({ rows, unsealed, head }: VerifyReport): string {
  if (rows === 0) return 'The log is empty.';
  return `${count(rows, 'row')}${sealWords(rows, unsealed)} Head: ${escapeText(head ?? 'none')}`;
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

function headMissing(wanted: string | null, found: boolean | null, log: string): readonly Diagnostic[] {
  if (wanted === null || found !== false) return [];
  const detail = `No row of ${log} is ${wanted}: the log was truncated or rewritten since that head was taken.`;
  return [diagnostic('CHAIN_BROKEN', detail)];
}

function headOf(word: string | null): string | null {
  if (word === null || /^\d{1,16}:[0-9a-f]{64}$/.test(word)) return word;
  throw new DiagnosticError([
    diagnostic('USAGE', `--head ${word}: a head is written <sequence>:<64 hex digits>, as an apply prints it.`),
  ]);
}
