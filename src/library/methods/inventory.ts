import { runInventory } from '../../verbs/inventory.ts';
import { inventoryDocument } from '../../views/json/reports.ts';
import { inventoryView } from '../../views/model/verbs/inventory.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import type { Call } from '../run/call.ts';
import { withScope } from '../run/cloud-scope.ts';
import { streamCounts } from '../run/reporter.ts';

export async function inventory(call: Call): Promise<ExitCode> {
  const { warnings, ...found } = await withScope(call, runInventory);
  const report = { ...found, diagnostics: warnings };
  for (const resource of report.resources) call.output.stream({ type: 'inventory_result', resource });
  streamCounts(call.output, { resources: report.resources }, { searched: { notSearched: report.notSearched ?? [] } });
  await call.output.result(report, {
    view: () => inventoryView(report),
    json: () => inventoryDocument(report, warnings),
  });
  return EXIT.done;
}
