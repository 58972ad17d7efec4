// Plays the small worlds of removal against both emulators: npm run worlds -- [FILTER...] [--pairs] [--help]
import { join } from 'node:path';
import { loadSource, root } from '../build/load-source.mjs';

const simulated = {
  'undici/lib/dispatcher/agent.js': join(root, 'test/whole-product/simulation/world/network.ts'),
  'node:fs/promises': join(root, 'test/whole-product/simulation/world/disk.ts'),
};

const { main } = await loadSource(`export { main } from './test/whole-product/worlds/main.ts';`, root, {}, simulated);
process.exitCode = await main(process.argv.slice(2));
