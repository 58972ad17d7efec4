import { advice, finished } from '../../core/command-hints.ts';
import { failure, throwErrors } from '../../core/diagnostics.ts';
import { type OutputReport, readOutputs } from '../../verbs/output.ts';
import { completeHints } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { withPlaybooksToRead } from '../playbooks/optional-playbooks.ts';
import { isPlaybookWord } from '../playbooks/resolve-stack-flag.ts';
import { type Call, streamCounts } from '../run/call.ts';
import { type PlaybookRun, runPlaybook } from '../run/playbook-run.ts';

interface OutputOptions {
  /** Read only this output. */
  readonly name: string | undefined;
}

interface OutputResult {
  readonly report: OutputReport;
  /** The one output that was asked for. Null: all. */
  readonly name: string | null;
}

export async function output(given: Call, options: OutputOptions): Promise<OutputResult> {
  const [call, name] =
    options.name === undefined ? await playbookOrName(given) : [await withPlaybooksToRead(given), options.name];
  return runPlaybook(call, await openPlaybook(call), async (run) => ({ report: await read(run, name), name }));
}

/** The one word of `infra output url` may name a playbook, or an output of the stack's playbook. */
async function playbookOrName(given: Call): Promise<readonly [Call, string | null]> {
  const [word] = given.playbooks;
  if (word === undefined || isPlaybookWord(given.host.cwd, word)) return [await withPlaybooksToRead(given), null];
  const stacked = await withPlaybooksToRead({ ...given, playbooks: [] });
  if (stacked.playbooks.length > 0) return [stacked, word];
  const detail = `There is no file ${word}, and no playbook was found to read such an output from.`;
  throw failure('FILE_UNREADABLE', detail, advice`name both: ${finished('infra output <playbook> <name>')}`);
}

async function read(run: PlaybookRun, name: string | null): Promise<OutputReport> {
  const { ports, request, listener, loaded } = run;
  const { outputs, diagnostics: found } = await readOutputs(ports, request, name);
  // Scripts read the table of an output in Terraform's shape, so only plans and `validate` warn of that.
  const notices = loaded.notices.filter(({ severity, code }) => severity !== 'note' && code !== 'OUTPUT_SHAPE');
  const diagnostics = [...notices, ...completeHints(run, found)];
  if (name !== null) throwErrors(diagnostics);
  listener.stream({ type: 'output_result', outputs });
  streamCounts(listener, { outputs: Object.keys(outputs) });
  return { outputs, diagnostics };
}
