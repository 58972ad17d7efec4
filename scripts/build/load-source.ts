import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Plugin, rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { rawImports } from './raw-imports.ts';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * Imports a module that re-exports from the src/ of `checkout`. It is bundled first, because Node does not know
 * `?raw` and `import.meta.glob`. `besides` has further files for the bundle's folder, by name. `alias` maps an import
 * to another file. `plugins` are further plugins of the bundler.
 */
export async function loadSource<Exports>(
  text: string,
  checkout = root,
  besides: Readonly<Record<string, string>> = {},
  alias: Record<string, string> = {},
  plugins: readonly Plugin[] = [],
): Promise<Exports> {
  const folder = mkdtempSync(join(root, 'node_modules/.infra-source-'));
  // The module loads its API tables lazily, so the folder must stay until exit.
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const tables of ['api-tables', 'provider-facts', 'limits', 'defaults'])
    symlinkSync(join(checkout, 'src/providers/google/tables', tables), join(folder, tables), 'junction');
  // An older checkout has its modules in the second place.
  const shipped = join(checkout, 'src/playbook/modules/shipped');
  symlinkSync(
    existsSync(shipped) ? shipped : join(checkout, 'src/playbook/shipped'),
    join(folder, 'shipped'),
    'junction',
  );
  for (const [name, content] of Object.entries(besides)) writeFileSync(join(folder, name), content);
  const entry = join(checkout, 'source-entry.ts');
  const virtual: Plugin = {
    name: 'source-entry',
    resolveId: (source) => (source === entry ? entry : null),
    load: (id) => (id === entry ? text : null),
  };
  const build = await rolldown({
    cwd: checkout,
    input: entry,
    platform: 'node',
    resolve: { alias },
    checks: { ineffectiveDynamicImport: false },
    plugins: [virtual, rawImports, viteImportGlobPlugin({ root: checkout }), ...plugins],
  });
  await build.write({ dir: folder, format: 'esm', entryFileNames: 'source.mjs', chunkFileNames: '[name].mjs' });
  await build.close();
  return await import(pathToFileURL(join(folder, 'source.mjs')).href);
}
