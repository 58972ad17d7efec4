import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/facts.ts';
import { FORMAT_VERSION } from '../../core/plan.ts';
import { type ImportResult, runImport } from '../../verbs/import.ts';
import { diagnosticDocument } from '../../views/json/diagnostic.ts';
import { type CommandModule, list, text } from '../command.ts';
import { CATALOGUES, readTerraform } from '../compose/catalogues.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { addExamples, addOutFlag, addOutputFlags, collect } from '../flags.ts';
import { completeCommands } from '../output/next-command.ts';
import { authorityOf, authText, endpointText } from '../project/authority.ts';
import { locate } from '../project/place.ts';
import { readText } from '../project/project.ts';
import { addConfigFlag, addReadingFlags } from '../workflow/flags.ts';
import { addScopeFlags, providerOf, withScope } from '../workflow/scope.ts';
import type { WorkflowCall } from '../workflow/types.ts';
import { withOutput } from '../workflow/workflow.ts';

export const importCommand: CommandModule = {
  configure(command) {
    addConfigFlag(addReadingFlags(addScopeFlags(command))).option(
      '--leave-out <member>',
      "members whose grants to leave out instead of Google's service agents; # is a number, * any text (repeatable)",
      collect,
    );
    command.option(
      '--from-terraform <file>',
      'translate the output of terraform show -json (a state or a plan); needs no credential',
    );
    addOutFlag(addOutputFlags(command));
    addExamples(command, [
      'infra import --from organizations/123456789012 --credential reader --out org.yaml',
      'infra import --from projects/acme-dns-prod --credential reader --stack prod > dns.yaml',
      'infra import --from projects/acme-logs --kind storage.buckets --credential reader',
      'infra import --from-terraform state.json --stack prod --out org.yaml',
      'infra import --provider yandex --folder b1gexamplefolder0001 --credential sandbox --stack gateway > gateway.yaml',
    ]);
  },

  run: (host, invocation) => withOutput(host, 'import', invocation, writeImport),
};

async function fromScope(call: WorkflowCall): Promise<ImportResult> {
  const leaveOut = list(call.invocation.options, 'leaveOut');
  if (leaveOut.length > 0 && providerOf(call.invocation.options) === 'yandex') throw noGrants();
  return withScope(call, ({ reader, kinds, stack, identity, auth, endpoint }) =>
    runImport({
      reader,
      kinds,
      stack,
      identity,
      name: null,
      completeCommands: (line) => completeCommands(call, line),
      auth: auth === null ? null : authText(auth),
      endpoint: endpoint === null ? null : endpointText(endpoint),
      leaveOut: leaveOut.length === 0 ? null : leaveOut,
    }),
  );
}

async function fromTerraform(
  { host, flags, invocation: { options } }: WorkflowCall,
  path: string,
): Promise<ImportResult> {
  if (
    ['from', 'folder', 'kind', 'leaveOut'].some((key) => options[key] !== undefined) ||
    providerOf(options) !== 'google'
  ) {
    const detail =
      "--from-terraform translates all Google resources of a file. It can't be combined with --from, --folder, --kind, --leave-out or --provider yandex.";
    throw new DiagnosticError([diagnostic('USAGE', detail)]);
  }
  const translate = await readText(host, path === '-' ? '/dev/stdin' : path)
    .then((source) => readTerraform(source, path))
    .catch((error: unknown) => {
      if (!(error instanceof DiagnosticError)) throw error;
      const hint =
        'write the file with `terraform show -json > state.json`, or `terraform show -json PLANFILE > plan.json`';
      throw new DiagnosticError(error.diagnostics.map((one) => ({ ...one, hint })));
    });
  const place = await locate(host, flags, false);
  const stack = flags.stack ?? place.config.stack;
  const { auth, endpoint } = authorityOf(flags, place, []).authOf(stack ?? UNSCOPED, 'google');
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

async function writeImport(call: WorkflowCall): Promise<ExitCode> {
  const file = text(call.invocation.options, 'fromTerraform');
  const result = await (file === undefined ? fromScope(call) : fromTerraform(call, file));
  call.output.stream({ type: 'import_result', playbook: result.text });
  call.output.stream({ type: 'summary', summary: { steps: result.steps } });
  await call.output.result({
    diagnostics: result.warnings,
    human: () => result.text,
    document: () => importDocument(result),
  });
  const left = result.leftOut.reduce((sum, { what }) => sum + what.length, 0);
  call.output.log.note(`${result.steps} steps for ${result.scope}; ${left} left out, as the playbook's comment says.`);
  return EXIT.done;
}

function noGrants(): DiagnosticError {
  return new DiagnosticError([
    diagnostic('USAGE', '--leave-out filters grants, and an import of Yandex Cloud has no grants.'),
  ]);
}

function importDocument({ provider, scope, text, steps, leftOut, warnings }: ImportResult): object {
  return {
    format_version: FORMAT_VERSION,
    command: 'import',
    provider,
    scope,
    playbook: text,
    steps,
    left_out: leftOut.map(({ why, what }) => ({ why, what })),
    diagnostics: warnings.map(diagnosticDocument),
  };
}
