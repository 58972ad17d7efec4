// Plays the small worlds of removal against both emulators: npm run worlds -- [FILTER...] [--pairs] [--help]
import { runSimulated } from './simulated-build.mjs';

await runSimulated('test/whole-product/worlds/main.ts');
