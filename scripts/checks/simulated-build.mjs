// The bundle that the simulation and the small worlds run: infra on a simulated network and disk.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { loadSource, root } from '../build/load-source.ts';

const SIMULATION = join(root, 'test/whole-product/simulation');
const SIMULATED = {
  'undici/lib/dispatcher/agent.js': join(SIMULATION, 'world/network.ts'),
  'node:fs/promises': join(SIMULATION, 'world/disk.ts'),
};

/** Runs the `main` of a file, without the guard that `--without` names. `main` checks the flags. */
export async function runSimulated(file) {
  const { values } = parseArgs({ options: { without: { type: 'string' } }, strict: false });
  const guards = Object.entries(JSON.parse(readFileSync(join(SIMULATION, 'guards.json'), 'utf8')));
  const removals = guards.filter(([name]) => name === values.without).map(([, guard]) => removalOf(guard));
  const { main } = await loadSource(`export { main } from './${file}';`, root, {}, SIMULATED, removals);
  process.exitCode = await main(process.argv.slice(2));
}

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
