import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { OUTPUT_FLAGS } from '../../library/flags.ts';
import type { Call } from '../../library/run/call.ts';
import { streamCounts } from '../../library/run/reporter.ts';
import { runInventory } from '../../verbs/inventory.ts';
import { inventoryDocument } from '../../views/json/reports.ts';
import { inventoryView } from '../../views/model/verbs/inventory.ts';
import type { CommandSpec } from '../command.ts';
import { SCOPE_FLAGS, withScope } from '../run/cloud-scope.ts';
import { withOutput } from '../run/with-output.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [...SCOPE_FLAGS, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra inventory --from folders/123456789012 --credential reader',
    'infra inventory --from projects/acme-shop --kind all --credential reader',
    'infra inventory --provider yandex --folder b1gexamplefolder0001 --credential sandbox',
  ],
  run: withOutput('inventory', inventory),
};

async function inventory(call: Call): Promise<ExitCode> {
  const { warnings, ...found } = await withScope(call, runInventory);
  const report = { ...found, diagnostics: warnings };
  for (const resource of report.resources) call.output.stream({ type: 'inventory_result', resource });
  streamCounts(call.output, { resources: report.resources });
  await call.output.result(report, {
    view: () => inventoryView(report),
    json: () => inventoryDocument(report, warnings),
  });
  return EXIT.done;
}
