// Plays seeded runs of stacks against both emulators: npm run simulate -- [--lives N] [--seed S] [--help]
import { runSimulated } from './simulated-build.mjs';

await runSimulated('test/whole-product/simulation/main.ts');
