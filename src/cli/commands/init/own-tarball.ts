// Packs the running program, so that a pipeline can install it from the repository. It needs neither npm nor a network.
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { failure } from '../../../core/diagnostics.ts';
import { omit } from '../../../core/values/value.ts';

/** npm packs these whatever `files` says. */
const ALWAYS_PACKED = ['LICENSE', 'README.md'];
/** Compiled code for one version of Node, which the runs write. */
const CODE_CACHE = 'dist/cache';
const BLOCK = 512;
const LONGEST_NAME = 100;
/** One time for all files, so that a release always gives the same bytes. */
const MODIFIED = Date.UTC(2000, 0) / 1000;

/** The package at `root` as a tarball for `npm install`. `root` is a built clone or an installed package. */
export async function ownTarball(root: string): Promise<Buffer> {
  const manifest = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
  const paths = await filesBelow(root, [...ALWAYS_PACKED, ...manifest.files]);
  if (!paths.includes('dist/entry.cjs'))
    throw failure('USAGE', `${root} has no built program to put into the repository.`, 'run npm run build there');
  // The bundle holds the dependencies, and the scripts need the sources.
  const installable = omit(manifest, [
    'scripts',
    'allowScripts',
    'dependencies',
    'devDependencies',
    'inlinedDependencies',
  ]);
  const entries = [entry('package.json', Buffer.from(`${JSON.stringify(installable, null, 2)}\n`))];
  for (const path of paths) entries.push(entry(path, await readFile(join(root, path))));
  return promisify(gzip)(Buffer.concat([...entries, Buffer.alloc(2 * BLOCK)]));
}

async function filesBelow(root: string, paths: readonly string[]): Promise<readonly string[]> {
  const found = paths.toSorted().map(async (path) => {
    const stats = path === CODE_CACHE ? null : await stat(join(root, path)).catch(() => null);
    if (!stats?.isDirectory()) return stats?.isFile() ? [path] : [];
    const inside = (await readdir(join(root, path))).map((name) => posix.join(path, name));
    return filesBelow(root, inside);
  });
  return (await Promise.all(found)).flat();
}

/** A file in the ustar format: its header, and its content in whole blocks. */
function entry(path: string, content: Buffer): Buffer {
  const { dir, base } = posix.parse(`package/${path}`);
  const header = Buffer.alloc(BLOCK);
  const octal = (value: number, digits: number) => value.toString(8).padStart(digits, '0');
  header.write(base, 0, LONGEST_NAME);
  header.write(octal(path === 'bin/infra.js' ? 0o755 : 0o644, 7), 100);
  header.write(octal(0, 7), 108); // user
  header.write(octal(0, 7), 116); // group
  header.write(octal(content.length, 11), 124);
  header.write(octal(MODIFIED, 11), 136);
  header.write(' '.repeat(8), 148); // The checksum counts its own field as spaces.
  header.write('0', 156); // a regular file
  header.write('ustar\u000000', 257);
  header.write(dir, 345);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  header.write(`${octal(checksum, 6)}\0`, 148);
  return Buffer.concat([header, content, Buffer.alloc((BLOCK - (content.length % BLOCK)) % BLOCK)]);
}
