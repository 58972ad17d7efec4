import { readFileSync } from 'node:fs';
import { Module } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { Script } from 'node:vm';

type Load = (chunk: NodeJS.Module, filename: string) => unknown;
interface ModuleInternals {
  wrap(source: string): string;
  readonly _extensions: { '.js': Load };
  readonly enableCompileCache?: (folder: string) => unknown;
}

/**
 * Lets V8 reuse compiled code for the chunks in `folder`. Node 22 has its own cache; for Node 20 the build stores one.
 * V8 rejects a cache of another version. It sits beside the code, so the same permissions protect both.
 */
export function setUpCodeCache(folder: string): void {
  // Node's types omit the internals of its module loader.
  const internals = Module as unknown as ModuleInternals;
  if (internals.enableCompileCache !== undefined) internals.enableCompileCache(join(folder, 'cache'));
  else compileThroughCache(internals, folder);
}

function compileThroughCache(loader: ModuleInternals, folder: string): void {
  const cache = join(folder, 'cache', `${process.version}-${process.arch}`);
  const load = loader._extensions['.js'];
  loader._extensions['.js'] = (chunk, filename) => {
    const cachedData = dirname(filename) === folder ? stored(join(cache, `${basename(filename)}.bin`)) : null;
    if (cachedData === null) return load(chunk, filename);
    // With an encoding, Node 20 reads a file in pieces of 8 KiB.
    const source = readFileSync(filename).toString();
    const run = new Script(loader.wrap(source), { filename, cachedData }).runInThisContext();
    return run.call(chunk.exports, chunk.exports, chunk.require.bind(chunk), chunk, filename, folder);
  };
}

function stored(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch {
    return null;
  }
}
