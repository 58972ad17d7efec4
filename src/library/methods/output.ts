import { failure, throwErrors } from '../../core/diagnostics.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import { type JsonObject, scalarText } from '../../core/values/value.ts';
import { readOutputs } from '../../verbs/output.ts';
import { envelope } from '../../views/json/diagnostic.ts';
import { outputsTable } from '../../views/model/outputs.ts';
import { view } from '../../views/model/view.ts';
import { escapeText } from '../../views/text.ts';
import { type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import { INPUT_FLAGS } from '../flags.ts';
import { completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { inStack, isPlaybookWord } from '../playbooks/stacks.ts';
import type { Call, Method } from '../run/call.ts';
import { type PlaybookRun, runPlaybook } from '../run/playbook-run.ts';
import { streamCounts } from '../run/reporter.ts';

export const method: Method = {
  flags: [
    ...INPUT_FLAGS,
    'stack',
    'config',
    'timeoutMs',
    'emulator',
    'parallelism',
    'allowEndpoints',
    'impersonate',
    'yc',
    'allowPaths',
  ],
  run: showOutputs,
};

async function showOutputs(given: Call): Promise<ExitCode> {
  const [call, name] = await playbookAndName(given);
  return runPlaybook(call, await openPlaybook(call), (run) => printOutputs(run, name));
}

async function playbookAndName(given: Call): Promise<readonly [Call, string | null]> {
  if (given.outputName !== undefined) return [await inStack(given), given.outputName];
  const [first, second = null] = given.operands;
  const isName = first !== undefined && second === null && !isPlaybookWord(given.host.cwd, first);
  const stacked = await inStack({ ...given, operands: isName ? [] : given.operands.slice(0, 1) });
  // Without a stack's playbooks, a single word can only be a playbook.
  return isName && stacked.operands.length === 0 ? [given, null] : [stacked, isName ? first : second];
}

async function printOutputs(run: PlaybookRun, name: string | null): Promise<ExitCode> {
  const { ports, request, output, loaded } = run;
  const { outputs, diagnostics: found } = await readOutputs(ports, request, name);
  const diagnostics = [...loaded.notices.filter(({ severity }) => severity !== 'note'), ...completeHints(run, found)];
  if (name !== null) {
    throwErrors(diagnostics);
    refuseSecret(outputs, name);
  }
  output.stream({ type: 'output_result', outputs });
  streamCounts(output, { outputs: Object.keys(outputs) });
  const summary = Object.keys(outputs).length === 0 ? 'The playbook has no outputs.' : null;
  const shown =
    name === null
      ? { view: () => view({ sections: [outputsTable(outputs)], diagnostics, summary }) }
      : { human: () => bare(outputs, name) };
  await output.result({ diagnostics }, { ...shown, json: () => envelope('output', { outputs }, diagnostics) });
  return exitOfDiagnostics(diagnostics);
}

/** A script would take the placeholder for the value. */
function refuseSecret(outputs: JsonObject, name: string): void {
  if (outputs[name] !== REDACTED) return;
  const detail = `The output "${name}" is a secret (${REDACTED}), and infra prints none.`;
  throw failure('SECRET_MISPLACED', detail, "output the secret's name, and read it from the secret manager");
}

/** Lines and tabs stay, so that a certificate or a script can be piped into a file. */
function bare(outputs: JsonObject, name: string): string {
  return `${scalarText(outputs[name] ?? '').replace(/[^\n\t]+/g, escapeText)}\n`;
}
