// Installs the package as users do, from its tarball and from the last commit, and tries the program and the library.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

const INSTALLS = {
  'npm pack': 'npm pack --silent --pack-destination "$1" && cd "$1" && npm install --silent ./*.tgz',
  'a git URL': 'cd "$1" && npm install --silent "git+file://$OLDPWD"',
};

/** The expected error shows that the types are not `any`. */
const USE = `
export const plan = (infra: library.Infra): Promise<library.Plan> => infra.plan();
// @ts-expect-error
export const mistake = () => library.openInfra({ noSuchOption: true });
library.openInfra().then((infra) => infra.close());
`;
const PROGRAMS = {
  'import.mts': `import * as library from '@stateless-infra/infra';${USE}`,
  'require.cts': `import library = require('@stateless-infra/infra');${USE}`,
};

const scratch = mkdtempSync(join(tmpdir(), 'infra-install-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

for (const [source, install] of Object.entries(INSTALLS)) {
  const folder = mkdtempSync(join(scratch, 'project-'));
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...PROGRAMS }))
    writeFileSync(join(folder, name), text);
  run(root, 'sh', '-ec', install, 'sh', folder);
  run(folder, 'npx', '--no-install', 'infra', 'demo', '--quiet', '--no-color');
  run(folder, join(root, 'node_modules/.bin/tsc'), '--strict', '--module', 'node16', ...Object.keys(PROGRAMS));
  for (const compiled of ['import.mjs', 'require.cjs']) run(folder, process.execPath, compiled);
  console.log(`From ${source}: the demo runs, and the library and its types resolve for import and require.`);
}

function run(cwd, command, ...argv) {
  if (spawnSync(command, argv, { cwd, stdio: 'inherit' }).status === 0) return;
  console.error(`Failed: ${command} ${argv.join(' ')}`);
  process.exit(1);
}
