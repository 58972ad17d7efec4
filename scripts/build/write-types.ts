// Writes the library's types into dist/, or into the given folder. `tsc` needs them, because src/library imports them.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { libraryTypes } from './library-types.ts';
import { loadSource, root } from './load-source.ts';
import type * as Sources from './type-sources.ts';

const [folder = join(root, 'dist')] = process.argv.slice(2);
const types = await libraryTypes(await loadSource<typeof Sources>("export * from './scripts/build/type-sources.ts';"));
mkdirSync(folder, { recursive: true });
// TypeScript lets a CommonJS file import only the types of a CommonJS file.
for (const name of ['library.d.ts', 'library.d.cts']) writeFileSync(join(folder, name), types);
