import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { SCOPE_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { inventoryDocument } from '../../views/json/reports.ts';
import { inventoryView } from '../../views/model/verbs/inventory.ts';
import type { CommandSpec } from '../command.ts';
import { OUTPUT_FLAGS } from '../formats.ts';
import { calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [...SCOPE_FLAGS, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra inventory --from folders/123456789012 --credential reader',
    'infra inventory --from projects/acme-shop --kind all --credential gcp_adc',
    'infra inventory --provider yandex --folder b1gexamplefolder0001 --credential sandbox',
  ],
  run: calling('inventory', () => ({}), show),
};

async function show(report: ResultOf<'inventory'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(report, {
    view: () => inventoryView(report),
    json: () => inventoryDocument(report, report.diagnostics),
  });
  return EXIT.done;
}
