import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { orphansDocument } from '../../views/json/reports.ts';
import { withOwned } from '../../views/model/resources.ts';
import { orphansView } from '../../views/model/verbs/orphans.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the stack's playbooks (default: playbooks in infra.yaml, else the last applied)"]],
  flags: [...METHOD_FLAGS.orphans, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra orphans',
    'infra orphans org.yaml teams/*.yaml --stack prod --grants',
    'infra orphans --unmanaged --who',
    'infra orphans --unmanaged --from-terraform gs://acme-tfstate/ --credential gcp_adc --who',
    'infra orphans --plan-destroy clean-up.yaml',
  ],
  run: calling('orphans', asPlaybooks, show),
};

async function show({ report, removal, owned }: ResultOf<'orphans'>, { output, host }: MethodRun): Promise<ExitCode> {
  await output.result(report, {
    view: ({ verbose, names }) =>
      withOwned(orphansView(report, removal, { verbose, names, now: host.now() }), owned.model, owned.dependencies),
    json: () => orphansDocument(report),
  });
  const hasFindings = [report.orphans, report.grants, report.unmanaged?.resources ?? []].some(
    ({ length }) => length > 0,
  );
  return strongest([exitOfDiagnostics(report.diagnostics), hasFindings ? EXIT.pending : EXIT.done]);
}
