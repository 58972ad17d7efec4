import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../build/load-source.ts';

export function fail(message) {
  console.error(message);
  process.exit(1);
}

/** Writes texts by their paths, formats them, and updates the reference. Writes nothing if a `created` file exists. */
export function writeFiles(created, edited) {
  for (const path of Object.keys(created)) if (existsSync(join(root, path))) fail(`${path} already exists.`);
  const files = { ...edited, ...created };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
    console.log(`${path in created ? 'wrote' : 'edited'} ${path}`);
  }
  const sources = Object.keys(files).filter((path) => path.endsWith('.ts'));
  spawnSync(
    process.execPath,
    ['node_modules/@biomejs/biome/bin/biome', 'check', '--write', '--linter-enabled=false', ...sources],
    { cwd: root },
  );
  spawnSync(process.execPath, ['scripts/docs/reference.mjs'], { cwd: root, stdio: 'inherit' });
  console.log('edited docs/reference/actions.md');
}
