import { type ExitCode, exitOfDiagnostics } from '../../library/exit-codes.ts';
import { CONNECTION_FLAGS, LOG_FLAGS, reworded } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { doctorDocument } from '../../views/json/reports.ts';
import { doctorView } from '../../views/model/verbs/doctor.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [
    reworded('provider', 'only this cloud (default: that of --credential, else both)'),
    reworded('from', 'check permissions on organizations/N, folders/N, projects/p, or a Yandex folder id'),
    reworded('folder', 'a folder of Yandex Cloud'),
    reworded('stack', 'sign in as this stack does'),
    ...LOG_FLAGS,
    ...CONNECTION_FLAGS,
    'config',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra doctor',
    'infra doctor --credential gcp_adc --from projects/acme-shop',
    'infra doctor --provider google --credential admin --from organizations/123456789012',
    'infra doctor --provider yandex --stack gateway --format json',
  ],
  run: calling('doctor', () => ({ nodeVersion: process.versions.node }), show),
};

async function show(report: ResultOf<'doctor'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, { view: () => doctorView(report), json: () => doctorDocument(report) });
  return exitOfDiagnostics(report.diagnostics);
}
