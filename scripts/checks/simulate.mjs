// Plays seeded runs of stacks against both emulators: npm run simulate -- [--lives N] [--seed S] [--help]
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { loadSource, root } from '../build/load-source.mjs';

const simulated = {
  'undici/lib/dispatcher/agent.js': join(root, 'test/whole-product/simulation/world/network.ts'),
  'node:fs/promises': join(root, 'test/whole-product/simulation/world/disk.ts'),
};

/** Takes a guard out of the bundle. The file on disk stays as it is. */
function removalOf({ file, text, without }) {
  return {
    name: 'without-guard',
    transform(code, id) {
      if (id !== join(root, file)) return null;
      if (!code.includes(text)) throw new Error(`${file} no longer has this text of guards.json: ${text}`);
      return code.replace(text, without);
    },
  };
}

// `main` checks the flags.
const { values } = parseArgs({ options: { without: { type: 'string' } }, strict: false });
const guards = Object.entries(
  JSON.parse(readFileSync(join(root, 'test/whole-product/simulation/guards.json'), 'utf8')),
);
const removals = guards.filter(([name]) => name === values.without).map(([, guard]) => removalOf(guard));
const { main } = await loadSource(
  `export { main } from './test/whole-product/simulation/main.ts';`,
  root,
  {},
  simulated,
  removals,
);
process.exitCode = await main(process.argv.slice(2));
