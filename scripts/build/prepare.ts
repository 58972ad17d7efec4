// Builds the program for `npm pack`, `npm install <git url>` and `npm ci`. A fresh clone installs the build tools
// first.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { writePackedManifest } from './packed-manifest.ts';

if (!existsSync('node_modules/rolldown')) {
  const { status } = spawnSync('npm ci --include=dev --ignore-scripts', { shell: true, stdio: 'inherit' });
  if (status !== 0) process.exit(1);
}
await import('./build.ts');

// Here and not in `prepack`, which runs before the build: a failed build would leave package.json changed.
// npm 10 runs `prepare` even under --ignore-scripts, but no `postpack` to undo this.
const { npm_command: command = '', npm_config_ignore_scripts: ignoresScripts } = process.env;
if (['pack', 'publish'].includes(command) && ignoresScripts !== 'true') writePackedManifest();
