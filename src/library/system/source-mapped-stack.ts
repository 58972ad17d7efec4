// The build is minified, and leaves a source map beside each file. Node reads the maps only under
// --enable-source-maps, so infra reads them itself, when somebody looks at a stack trace.
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** `at name (file:line:column)` or `at file:line:column`, in a bundled file. */
const FRAME = /^ +at (?:async )?(?:(.*?) \()?(.+\.cjs):(\d+):(\d+)\)?$/gm;

/** Makes `error.stack` name the source. A program that never reads the stack pays nothing. */
export function nameSourceInStack(error: Error): void {
  const { stack } = error;
  if (typeof stack !== 'string') return;
  const keep = (value: unknown) => Reflect.defineProperty(error, 'stack', { value, writable: true });
  const get = () => {
    const inSource = stackInSource(stack);
    keep(inSource);
    return inSource;
  };
  Reflect.defineProperty(error, 'stack', { configurable: true, get, set: keep });
}

/** Rewrites the frames of infra's own build, and no others. The source's paths start with `root`. */
export function stackInSource(stack: string, root?: string): string {
  const dist = dirname(fileURLToPath(import.meta.url));
  const maps = new Map<string, SourceMap>();
  return stack.replace(FRAME, (frame, name: string | undefined, named: string, line: string, column: string) => {
    // The command line names its chunks without a folder, for the sake of its code cache.
    const file = resolve(dist, named);
    if (dirname(file) !== dist) return frame;
    try {
      const map = maps.getOrInsertComputed(file, () => new SourceMap(JSON.parse(readFileSync(`${file}.map`, 'utf8'))));
      const [row, offset] = [Number(line) - 1, Number(column) - 1];
      const place = map.findEntry(row, offset);
      if (!('originalSource' in place)) return frame;
      const code = readFileSync(file, 'latin1').split('\n')[row] ?? '';
      // A function of another chunk is called as a method of that chunk's exports.
      const own = /^Module\.([\w$]+)/.exec(name ?? '')?.[1] ?? name;
      const declaredAt = code.lastIndexOf(`function ${own}(`, offset);
      const declared = declaredAt < 0 ? {} : map.findEntry(row, declaredAt + 'function '.length);
      // The minifier renames functions and classes, but not methods.
      const original = 'name' in declared ? declared.name : /\.(\w{3,})$/.exec(name ?? '')?.[1];
      const source = join(root ?? dirname(dist), 'dist', place.originalSource);
      const where = `${source}:${place.originalLine + 1}:${place.originalColumn + 1}`;
      return original ? `    at ${original} (${where})` : `    at ${where}`;
    } catch {
      // Somebody has removed the maps to save space.
      return frame;
    }
  });
}
