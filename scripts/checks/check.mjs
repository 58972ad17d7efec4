// The checks before a commit. The other tests run in `npm run test:full`.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

run('format and lint', 'npx', ['biome', 'check', '--error-on-warnings']);
run('types', 'npx', ['tsc', '-p', '.']);
run("types of the page's script", 'npx', ['tsc', '-p', 'src/views/html/browser']);
run('dead code', 'npx', ['knip']);
run('code that only tests call', 'npx', ['knip', '--production', '--include', 'files,exports']);
run('generated docs', process.execPath, ['scripts/docs/reference.mjs', '--check']);
run('pages of the commands', process.execPath, ['scripts/docs/command-pages.mjs', '--check']);
run('pictures of the demo', process.execPath, ['scripts/docs/demo-pictures.mjs', '--check']);
run('architecture', 'npx', ['vitest', 'run', 'test/architecture', '--reporter', 'dot']);
run('tests', 'npm', ['test', '--', '--reporter', 'dot']);
installAndRun('packed', 'npm pack --silent --pack-destination "$1" && cd "$1" && npm install --silent ./*.tgz');
installAndRun('from git', 'cd "$1" && npm install --silent "git+file://$OLDPWD"');
console.log('\nAll checks passed.');

function run(what, command, argv, cwd = root) {
  console.log(`\n== ${what}`);
  const { status } = spawnSync(command, argv, { cwd, stdio: 'inherit' });
  if (status !== 0) {
    console.error(`\n${what}: failed`);
    process.exit(1);
  }
}

/** Installs the package in an empty folder and runs it. */
function installAndRun(how, commands) {
  const folder = mkdtempSync(join(tmpdir(), 'infra-install-'));
  try {
    writeFileSync(join(folder, 'package.json'), '{}');
    run(`install ${how}`, 'sh', ['-ec', commands, 'sh', folder]);
    run('run the installed package', 'npx', ['--no-install', 'infra', 'demo', '--quiet', '--no-color'], folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
