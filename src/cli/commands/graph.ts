import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { graphDocument } from '../../views/json/reports.ts';
import { graphView } from '../../views/model/verbs/graph.ts';
import type { CommandSpec } from '../command.ts';
import { formatsOf, TERMINAL_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [
    [
      '[playbook...]',
      "one playbook, or several for one graph (default: the stack's in infra.yaml, else the last applied)",
    ],
  ],
  flags: [
    'sets',
    'workloads',
    'stack',
    reworded('all', 'draw every stack of infra.yaml except previews (ephemeral stacks), and their needs'),
    'stacks',
    'environments',
    'targets',
    'steps',
    'excludes',
    'config',
    'allowPaths',
    reworded('untrusted', "for a playbook that you don't trust: hide your environment variables from it"),
    reworded('offline', 'changes nothing: a graph never needs the network'),
    // Without a default, so that the ending of an `--out` file can choose.
    { ...reworded('format', `the output format, dot unless given: ${formatsOf('graph').join(', ')}`), unset: null },
    ...TERMINAL_FLAGS,
    'out',
  ],
  examples: [
    'infra graph org.yaml | dot -Tsvg > org.svg',
    'infra graph org.yaml --target projects --format mermaid',
    'infra graph org/*.yaml --out graph.html',
    'infra graph --all --format mermaid',
  ],
  run: calling('graph', asPlaybooks, show),
};

async function show(report: ResultOf<'graph'>, { output }: MethodRun): Promise<ExitCode> {
  await output.result(
    { diagnostics: report.diagnostics },
    { view: ({ names }) => graphView(report, names?.showsUrns), json: () => graphDocument(report) },
  );
  return EXIT.done;
}
