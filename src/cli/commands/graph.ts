import { formatsOf } from '../../library/flag-values.ts';
import { reworded, TERMINAL_FLAGS } from '../../library/flags.ts';
import { showGraph } from '../../library/methods/graph.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['<playbook...>', 'one playbook, or several for one graph']],
  flags: [
    'sets',
    'workloads',
    'stack',
    'targets',
    'steps',
    'excludes',
    'config',
    'allowPaths',
    reworded('untrusted', "for a playbook that you don't trust: hide your environment from it"),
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
  ],
  run: withOutput('graph', showGraph),
};
