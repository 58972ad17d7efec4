import type { Hint } from '../../core/command-hints.ts';
import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { EXIT, type ExitCode, exitOfDiagnostics } from '../../library/exit-codes.ts';
import { PIPELINE_FORMATS } from '../formats.ts';
import { type Host, styleOf } from '../host/host.ts';

/**
 * Reports a failure that happened outside of a command's Output, such as a usage error or a bug. It reads argv
 * directly, because parsing the command line may have failed. A person gets `pointer` in place of the hint.
 */
export async function reportFailure(
  host: Host,
  argv: readonly string[],
  command: string,
  error: unknown,
  pointer?: Hint,
): Promise<ExitCode> {
  const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const diagnostics = error instanceof DiagnosticError ? error.diagnostics : [diagnostic('BUG', message)];
  const format = formatOf(argv);
  const forPipeline = [...PIPELINE_FORMATS, 'html' as const].find((known) => known === format);
  if (forPipeline !== undefined) {
    const { renderForPipeline } = await import('./pipeline-formats.ts');
    const { failureView } = await import('../../views/model/failure.ts');
    host.stdout.write(
      await renderForPipeline(forPipeline, failureView(command, diagnostics), { host, command, operands: [] }),
    );
  } else if (format === 'ndjson') {
    const { ndjsonLine } = await import('../../views/json/events.ts');
    const time = new Date(host.now()).toISOString();
    for (const item of diagnostics) host.stdout.write(ndjsonLine({ type: 'diagnostic', diagnostic: item }, time));
  } else if (format === 'json') {
    const { failureDocument } = await import('../../views/json/diagnostic.ts');
    const { renderJson } = await import('../../views/json/render.ts');
    host.stdout.write(renderJson(failureDocument(command, diagnostics)));
  }
  if (error instanceof DiagnosticError) {
    const { renderDiagnostics } = await import('../../views/human/diagnostics.ts');
    const style = styleOf(host.stderr, host.env, { color: !argv.includes('--no-color') });
    const shown = diagnostics.map((item) => ({ ...item, hint: pointer || item.hint }));
    host.stderr.write(renderDiagnostics(shown, style));
    return exitOfDiagnostics(diagnostics);
  }
  host.stderr.write((await import('./crash.ts')).crashReport(command, message, error));
  return EXIT.bug;
}

function formatOf(argv: readonly string[]): string | undefined {
  const at = argv.findLastIndex((word) => word === '--format' || word.startsWith('--format='));
  return argv[at] === '--format' ? argv[at + 1] : argv[at]?.slice('--format='.length);
}
