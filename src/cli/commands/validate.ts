import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { validateDocument } from '../../views/json/reports.ts';
import { validateView } from '../../views/model/verbs/validate.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [
    [
      '[playbook...]',
      'one playbook, or several that are planned together (default: every stack of infra.yaml, or else playbook.yaml)',
    ],
  ],
  flags: [...METHOD_FLAGS.validate, ...OUTPUT_FLAGS, 'out'],
  examples: ['infra validate', 'infra validate org.yaml', 'infra validate --stack prod --format github'],
  run: calling('validate', asPlaybooks, show),
};

async function show({ report }: ResultOf<'validate'>, { output, host }: MethodRun): Promise<ExitCode> {
  // A script gets one line, and the warnings on stderr.
  const shown = host.stdout.isTTY || host.areStreamsMerged ? report : { ...report, diagnostics: [] };
  await output.result(
    { diagnostics: report.diagnostics },
    { view: () => validateView(shown), json: () => validateDocument(report) },
  );
  return EXIT.done;
}
