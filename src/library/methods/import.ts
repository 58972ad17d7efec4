import { failure } from '../../core/diagnostics.ts';
import { ALL_KINDS, partialListLines } from '../../core/documents/inventory.ts';
import { runImport } from '../../verbs/import.ts';
import { envelope } from '../../views/json/diagnostic.ts';
import { searchedKeys } from '../../views/json/reports.ts';
import { count } from '../../views/text.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { completeCommands } from '../hints/next-command.ts';
import type { Call } from '../run/call.ts';
import { withScope } from '../run/cloud-scope.ts';
import { authText, endpointText } from '../workspace/authority.ts';
import type { ImportReport } from './import/terraform.ts';

export async function writeImport(call: Call): Promise<ExitCode> {
  const { flags, output } = call;
  if (flags.unmanaged && (flags.fromTerraform !== null || flags.kinds.some((kind) => kind !== ALL_KINDS)))
    throw failure(
      'USAGE',
      '--unmanaged searches a scope for every kind, so it takes neither --kind nor --from-terraform.',
    );
  const result = await (flags.fromTerraform === null
    ? fromScope(call)
    : (await import('./import/terraform.ts')).fromTerraform(call, flags.fromTerraform));
  const { provider, scope, text: playbook, steps, leftOut, warnings: diagnostics } = result;
  output.stream({ type: 'import_result', playbook });
  output.stream({ type: 'summary', summary: { steps }, ...result.coverage });
  const keys = {
    provider,
    scope,
    playbook,
    steps,
    left_out: leftOut.map(({ why, what }) => ({ why, what })),
    ...result.keys,
  };
  await output.result({ diagnostics }, { human: () => playbook, json: () => envelope('import', keys, diagnostics) });
  for (const note of result.notes) output.log.note(note);
  return EXIT.done;
}

async function fromScope(call: Call): Promise<ImportReport> {
  const { leaveOut, provider } = call.flags;
  if (leaveOut.length > 0 && provider === 'yandex')
    throw failure('USAGE', '--leave-out filters grants, and an import of Yandex Cloud has no grants.');
  const result = await withScope(call, ({ reader, kinds, stack, identity, auth, endpoint, unmanaged }) =>
    runImport({
      reader,
      kinds,
      stack,
      identity,
      unmanaged,
      completeCommands: (line) => completeCommands(call, line),
      auth: auth === null ? null : authText(auth),
      endpoint: endpoint === null ? null : endpointText(endpoint),
      leaveOut: leaveOut.length === 0 ? null : leaveOut,
    }),
  );
  const left = result.leftOut.reduce((sum, { what }) => sum + what.length, 0);
  const note = `${count(result.steps, 'step')} for ${result.scope}; ${left} left out, as the playbook's comment says.`;
  const { notSearched = [] } = result;
  const searched = { notSearched };
  return {
    ...result,
    keys: searchedKeys(searched),
    coverage: { searched },
    notes: [note, ...partialListLines(notSearched)],
  };
}
