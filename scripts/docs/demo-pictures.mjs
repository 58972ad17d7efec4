// Runs `infra demo` and draws the README's pictures of it; with --check only says whether they are current.

import { loadSource } from '../build/load-source.ts';
import { keepCurrent } from './generated-files.mjs';
import { terminalPicture, withoutColour } from './terminal-picture.mjs';

const COLUMNS = 104;
/** The author of a change, and the lines of the playbook's diff. */
const MARKS = { violet: /^ +by \S+@/, red: /^- {2}/, green: /^\+ {2}/ };
/** These differ in every run, and make no picture out of date. */
const OF_ONE_RUN = /\b[\d.]+ m?s\b|\brun \d+|\b\d+:[0-9a-f]{64}|\bmade [\d-]{10}/g;

const lines = await demoLines();
const picture = (parts) => terminalPicture({ columns: COLUMNS, marks: MARKS, ...parts });
const pictures = {
  'docs/demo.svg': picture({ title: 'infra demo', description: 'The whole output of infra demo', lines }),
  'docs/demo-drift.svg': picture({
    title: 'infra demo, steps 3 to 5',
    description: 'infra names who opened a firewall, and finds an unmanaged machine',
    lines: lines.slice(startOf(3), startOf(6) - 1),
  }),
};
keepCurrent('docs:pictures', pictures, (svg) => svg.replace(OF_ONE_RUN, ''));

/** What a terminal would show. The builder's own environment stays out of it. */
async function demoLines() {
  const { runCli, processHost } = await loadSource(`
    export { runCli } from './src/cli/program.ts';
    export { processHost } from './src/cli/host/process-host.ts';
  `);
  let shown = '';
  const terminal = {
    isTTY: true,
    columns: COLUMNS,
    write: (text) => {
      shown += text;
    },
  };
  const code = await runCli(['demo'], { ...processHost(), env: {}, stdout: terminal, stderr: terminal });
  if (code !== 0) throw new Error(`infra demo ended with exit code ${code}:\n${shown}`);
  return shown.trimEnd().split('\n');
}

function startOf(step) {
  const index = lines.findIndex((line) => withoutColour(line).startsWith(`# ${step}. `));
  if (index < 0) throw new Error(`infra demo has no step ${step}.`);
  return index;
}
