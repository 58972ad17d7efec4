// A build of the program whose comparisons overlook a field on demand, as a faulty merge would.
import { join } from 'node:path';
import { loadSource, root } from '../../../../scripts/build/load-source.ts';
import type { runCli } from '../../../../src/cli/program.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import type { RunsInfra } from '../../../support/program/cli-process.ts';

const FAULTS = [
  {
    file: 'src/providers/google/generic/merge/merge.ts',
    after: 'export function merge(input: MergeInput): Merged {',
    text: 'input = { ...input, createOnly: [...input.createOnly, ...globalThis.overlooked] };',
  },
  {
    file: 'src/core/changes/diff.ts',
    after: "if (rule === 'identity') continue;",
    text: 'if (globalThis.overlooked.includes(field)) continue;',
  },
];

const faults = {
  name: 'overlooking',
  transform(code: string, id: string) {
    const fault = FAULTS.find(({ file }) => id === join(root, file));
    if (fault !== undefined && !code.includes(fault.after)) throw new Error(`${fault.file} lacks: ${fault.after}`);
    return fault ? code.replace(fault.after, `${fault.after} ${fault.text}`) : null;
  },
};

/** Gives a function that makes a program which overlooks these paths. */
export async function buildOverlooking(): Promise<(...paths: readonly string[]) => RunsInfra> {
  const { runCli: program } = await loadSource<{ runCli: typeof runCli }>(
    "export { runCli } from './src/cli/program.ts';",
    root,
    {},
    {},
    [faults],
  );
  return (...overlooked) =>
    (argv, options) => {
      Object.assign(globalThis, { overlooked });
      return infraInside(argv, { ...options, program });
    };
}
