import { hasErrors } from '../../core/diagnostics.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../../library/exit-codes.ts';
import { CONNECTION_FLAGS, INPUT_FLAGS, POLICY_FLAGS, reworded } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { recoverDocument } from '../../views/json/reports.ts';
import { recoveryView } from '../../views/model/verbs/recover.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', 'sign in as these playbooks do']],
  flags: [
    reworded('stack', "only this stack's unfinished requests"),
    'rollbackInterrupted',
    'abandon',
    ...POLICY_FLAGS,
    'lockTimeoutMs',
    'actor',
    ...INPUT_FLAGS,
    ...CONNECTION_FLAGS,
    'allowPaths',
    'config',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra recover',
    'infra recover --stack gateway --credential sandbox --rollback',
    'infra recover --abandon yandex:vpc:network:b1gexamplefolder0001/acme/gateway/network',
  ],
  run: calling('recover', asPlaybooks, show),
};

async function show(report: ResultOf<'recover'>, run: MethodRun): Promise<ExitCode> {
  const { diagnostics, unresolved } = report;
  await run.output.result(report, {
    view: (detail) => recoveryView(report, detail),
    json: () => recoverDocument(report),
  });
  const failed = hasErrors(diagnostics) ? exitOfDiagnostics(diagnostics, run.interruptedBy()) : EXIT.done;
  return strongest([failed, unresolved.length > 0 ? EXIT.uncertain : EXIT.done]);
}
