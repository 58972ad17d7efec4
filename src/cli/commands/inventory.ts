import { runInventory } from '../../verbs/inventory.ts';
import { inventoryDocument } from '../../views/json/reports.ts';
import { inventoryView } from '../../views/model/inventory.ts';
import type { CommandSpec } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { OUTPUT_FLAGS } from '../flags.ts';
import { type Call, withOutput } from '../run/call.ts';
import { SCOPE_FLAGS, withScope } from '../run/cloud-scope.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [...SCOPE_FLAGS, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra inventory --from folders/123456789012 --credential reader',
    'infra inventory --provider yandex --folder b1gexamplefolder0001 --credential sandbox',
  ],
  run: withOutput('inventory', inventory),
};

async function inventory(call: Call): Promise<ExitCode> {
  const { warnings, ...found } = await withScope(call, runInventory);
  const report = { ...found, diagnostics: warnings };
  for (const resource of report.resources) call.output.stream({ type: 'inventory_result', resource });
  call.output.streamCounts({ resources: report.resources });
  await call.output.result(report, {
    view: () => inventoryView(report),
    json: () => inventoryDocument(report, warnings),
  });
  return EXIT.done;
}
