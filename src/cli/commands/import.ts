import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { type ImportResult, runImport } from '../../verbs/import.ts';
import { envelope } from '../../views/json/diagnostic.ts';
import type { CommandSpec } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { flagWords, OUTPUT_FLAGS } from '../flags.ts';
import { completeCommands } from '../output/next-command.ts';
import { readText } from '../playbooks/open.ts';
import { type Call, withOutput } from '../run/call.ts';
import { SCOPE_FLAGS, withScope } from '../run/cloud-scope.ts';
import { CATALOGUES, readTerraform } from '../wiring/catalogues.ts';
import { authText, endpointText, stackAuthority } from '../workspace/authority.ts';
import { openWorkspace } from '../workspace/workspace.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [...SCOPE_FLAGS, 'leaveOut', 'fromTerraform', ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra import --from organizations/123456789012 --credential reader --out org.yaml',
    'infra import --from projects/acme-dns-prod --credential reader --stack prod > dns.yaml',
    'infra import --from projects/acme-logs --kind storage.buckets --credential reader',
    'infra import --from-terraform state.json --stack prod --out org.yaml',
    'infra import --provider yandex --folder b1gexamplefolder0001 --credential sandbox --stack gateway > gateway.yaml',
  ],
  run: withOutput('import', writeImport),
};

async function writeImport(call: Call): Promise<ExitCode> {
  const { flags, output } = call;
  const result = await (flags.fromTerraform === null ? fromScope(call) : fromTerraform(call, flags.fromTerraform));
  const { provider, scope, text: playbook, steps, leftOut, warnings: diagnostics } = result;
  output.stream({ type: 'import_result', playbook });
  output.stream({ type: 'summary', summary: { steps } });
  const keys = { provider, scope, playbook, steps, left_out: leftOut.map(({ why, what }) => ({ why, what })) };
  await output.result({ diagnostics }, { human: () => playbook, json: () => envelope('import', keys, diagnostics) });
  const left = leftOut.reduce((sum, { what }) => sum + what.length, 0);
  output.log.note(`${steps} steps for ${scope}; ${left} left out, as the playbook's comment says.`);
  return EXIT.done;
}

async function fromScope(call: Call): Promise<ImportResult> {
  const { leaveOut, provider } = call.flags;
  if (leaveOut.length > 0 && provider === 'yandex')
    throw failure('USAGE', '--leave-out filters grants, and an import of Yandex Cloud has no grants.');
  return withScope(call, ({ reader, kinds, stack, identity, auth, endpoint }) =>
    runImport({
      reader,
      kinds,
      stack,
      identity,
      completeCommands: (line) => completeCommands(call, line),
      auth: auth === null ? null : authText(auth),
      endpoint: endpoint === null ? null : endpointText(endpoint),
      leaveOut: leaveOut.length === 0 ? null : leaveOut,
    }),
  );
}

async function fromTerraform(call: Call, path: string): Promise<ImportResult> {
  const { host, flags } = call;
  if (flagWords(flags, 'from', 'folder', 'kinds', 'leaveOut').length > 0 || flags.provider !== 'google') {
    const detail =
      "--from-terraform translates all Google resources of a file. It can't be combined with --from, --folder, --kind, --leave-out or --provider yandex.";
    throw failure('USAGE', detail);
  }
  const translate = await readText(host, path === '-' ? '/dev/stdin' : path)
    .then((source) => readTerraform(source, path))
    .catch((error: unknown) => {
      const hint =
        'write the file with `terraform show -json > state.json`, or `terraform show -json PLANFILE > plan.json`';
      throw new DiagnosticError(diagnosticsOf(error).map((one) => ({ ...one, hint })));
    });
  const workspace = await openWorkspace(call);
  const stack = flags.stack ?? workspace.config.stack;
  const { auth, endpoint } = stackAuthority(flags, workspace, 'google');
  const defaults = {
    ...(stack === null ? {} : { stack }),
    reconcile: 'enforce',
    ...(endpoint === null ? {} : { endpoint: endpointText(endpoint) }),
    // Application default credentials are Terraform's default too, but they are for Google's hosts only.
    ...(endpoint !== null && auth === null ? {} : { auth: authText(auth) }),
  };
  const { importTerraform } = await import('../../verbs/import-terraform.ts');
  return importTerraform({ provider: 'google', path, translate, catalogues: CATALOGUES, defaults });
}
