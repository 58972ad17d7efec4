import { DiagnosticError, messageOf } from '../core/diagnostics.ts';
import { EXIT, type ExitCode } from '../library/exit-codes.ts';
import { deferOptimisingHttpParser } from './host/http-parser.ts';
import { processHost, silenceDebugging } from './host/process-host.ts';
import { reportFailure } from './output/failure.ts';
import { runCli } from './program.ts';

/** Runs the process's own command line and ends the process. */
export async function main(): Promise<void> {
  const host = processHost();
  const argv = process.argv.slice(2);
  const end = async (code: ExitCode): Promise<void> => {
    await host.stdout.flush();
    await host.stderr.flush();
    const failure = host.stdout.failure();
    if (failure !== null) host.stderr.write(`infra: the result can't be written to stdout: ${failure}\n`);
    process.exit(failure !== null && code === EXIT.done ? EXIT.provider : code);
  };
  const crash = (error: unknown): void => {
    // A report may need a chunk that the installation lacks. That failure must not be reported in turn, without end.
    const reportPlainly = (): ExitCode => {
      host.stderr.write(`infra: ${messageOf(error)}\n`);
      return EXIT.bug;
    };
    void reportFailure(host, argv, 'infra', error).catch(reportPlainly).then(end);
  };
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash);
  // Node ends with exit 0 when nothing is left to wait for, and a script would take that for an all-clear.
  process.once('beforeExit', () => crash(new Error('the command stopped before it had a result')));
  deferOptimisingHttpParser();
  const leak = silenceDebugging(process.env);
  await end(
    leak === null ? await runCli(argv, host) : await reportFailure(host, argv, 'infra', new DiagnosticError([leak])),
  );
}
