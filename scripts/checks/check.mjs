// The checks before a commit. The other tests run in .ci/run and .ci/release.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

run('format and lint', 'npx', ['biome', 'check', '--error-on-warnings']);
run("writing the library's types", 'npm', ['run', '--silent', 'types']);
run('types', 'npx', ['tsc', '-p', '.']);
run("types of the page's script", 'npx', ['tsc', '-p', 'src/views/html/browser']);
run('dead code', 'npx', ['knip']);
run('code that only tests call', 'npx', ['knip', '--production', '--include', 'files,exports']);
run('generated docs', process.execPath, ['scripts/docs/reference.mjs', '--check']);
run('pages of the commands', process.execPath, ['scripts/docs/command-pages.mjs', '--check']);
run('pictures of the demo', process.execPath, ['scripts/docs/demo-pictures.mjs', '--check']);
run('build', 'npm', ['run', '--silent', 'build', '--', '--if-stale']);
run('architecture, quick tests, tests of what changed', 'npx', ['vitest', 'run', '--mode=check', '--reporter=dot']);
run('the installed package', 'npm', ['run', '--silent', 'check:package']);
console.log('\nAll checks passed.');

function run(what, command, argv) {
  console.log(`\n== ${what}`);
  const { status } = spawnSync(command, argv, { cwd: root, stdio: 'inherit' });
  if (status !== 0) {
    console.error(`\n${what}: failed`);
    process.exit(1);
  }
}
