import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** Imports a module that re-exports from src/. It is bundled first, because Node 20 does not read TypeScript. */
export async function loadSource(text) {
  const folder = mkdtempSync(join(root, 'node_modules/.infra-source-'));
  // The module loads its API tables lazily, so the folder must stay until exit.
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  symlinkSync(join(root, 'src/providers/google/tables/api-tables'), join(folder, 'api-tables'), 'junction');
  symlinkSync(join(root, 'src/playbook/modules/shipped'), join(folder, 'shipped'), 'junction');
  const entry = join(root, 'source-entry.ts');
  const virtual = {
    name: 'source-entry',
    resolveId: (source) => (source === entry ? entry : null),
    load: (id) => (id === entry ? text : null),
  };
  const build = await rolldown({
    cwd: root,
    input: entry,
    platform: 'node',
    checks: { ineffectiveDynamicImport: false },
    plugins: [virtual, viteImportGlobPlugin({ root })],
  });
  await build.write({ dir: folder, format: 'esm', entryFileNames: 'source.mjs', chunkFileNames: '[name].mjs' });
  await build.close();
  return await import(pathToFileURL(join(folder, 'source.mjs')).href);
}
