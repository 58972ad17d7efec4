import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const SOURCE = fileURLToPath(new URL('../../../src/', import.meta.url));

/** A re-export in an import cycle is still undefined, and keeps its getter. V8 gives a prototype a fast layout. */
const EPILOGUE = `
;for (const [name, value] of Object.entries(__vite_ssr_exports__))
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value });
for (const _ in Object.create(__vite_ssr_exports__));`;

/** Vitest calls a getter at each use of an import. No export of `src` is reassigned, so plain values do, and are faster. */
export const constantExports: Plugin = {
  name: 'constant-exports',
  enforce: 'post',
  transform(code, id) {
    if (!id.startsWith(SOURCE) || !id.endsWith('.ts')) return null;
    if (/^export let /m.test(code)) this.error('The tests would see only the first value of an `export let`.');
    return { code: code + EPILOGUE, map: null };
  },
};
