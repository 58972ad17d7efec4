// Fetches the generated code of Yandex's SDK, which some tests read as text. As a dependency it would bring its own
// dependencies into every `npm ci`.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execaSync } from 'execa';

const NAME = '@yandex-cloud/nodejs-sdk';
const VERSION = '3.2.0';
/** From `npm view <name>@<version> dist.integrity`. */
const INTEGRITY = 'sha512-GzuXRu/g4cwWR4QhEw6mjzPdkMZPX0N6L5/0aOe8b6O9eOmjJfNObuqu72wROTs1YbqGX/eGmwjpEDTaTvGXjQ==';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = join(root, 'node_modules', NAME);
const manifest = join(folder, 'package.json');

if (!existsSync(manifest) || JSON.parse(readFileSync(manifest, 'utf8')).version !== VERSION) {
  mkdirSync(dirname(folder), { recursive: true });
  const work = mkdtempSync(join(dirname(folder), '.fetch-'));
  try {
    unpack(download(work), work);
  } catch (error) {
    console.error(`${NAME} ${VERSION} could not be fetched. ${error.message}`);
    process.exitCode = 1;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function download(work) {
  const flags = ['--pack-destination', work, '--prefer-offline', '--loglevel=error'];
  execaSync('npm', ['pack', `${NAME}@${VERSION}`, ...flags], { cwd: root });
  const [name] = readdirSync(work);
  const tarball = readFileSync(join(work, name));
  const integrity = `sha512-${createHash('sha512').update(tarball).digest('base64')}`;
  if (integrity !== INTEGRITY) throw new Error(`Its hash is ${integrity}, and not the pinned one.`);
  return name;
}

/** The folder appears whole or not at all. */
function unpack(tarball, work) {
  execaSync('tar', ['-xzf', tarball, 'package/dist/generated'], { cwd: work });
  writeFileSync(join(work, 'package/package.json'), JSON.stringify({ name: NAME, version: VERSION }));
  rmSync(folder, { recursive: true, force: true });
  renameSync(join(work, 'package'), folder);
}
