import { subscribe } from 'node:diagnostics_channel';
import { setFlagsFromString } from 'node:v8';

/** V8 prints an error for a flag that it lacks, so other versions of Node are left alone. */
const KNOWN_NODE = /^26\./;
/** V8's own value. */
const USUAL_BUDGET = 13_000_000;
const LARGE_BUDGET = 2_000_000_000;

/**
 * undici's HTTP parser is WebAssembly, which V8 optimises after a few responses. That takes a quarter of a short run's
 * time, and the process can't end meanwhile. So the parser gets a large budget while a connection may create it. The
 * flag is then set back, because V8 rejects every code cache while a flag differs.
 */
export function deferOptimisingHttpParser(): void {
  if (!KNOWN_NODE.test(process.versions.node)) return;
  const setBudget = (budget: number) => setFlagsFromString(`--wasm-tiering-budget=${budget}`);
  subscribe('undici:client:beforeConnect', () => setBudget(LARGE_BUDGET));
  subscribe('undici:client:connected', () => setBudget(USUAL_BUDGET));
}
