import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '../temporary-folder.ts';
import { builtCli, isNoCodeCache } from './built-cli.ts';
import { environment, ROOT } from './cli-process.ts';

/** Runs `npm pack` in a copy of the built program and of the `further` paths. Returns the tarball's path in that copy. */
export async function npmPack(further: readonly string[] = []): Promise<string> {
  const cwd = temporaryFolder();
  for (const name of ['package.json', 'bin', 'scripts', ...further])
    cpSync(join(ROOT, name), join(cwd, name), { recursive: true });
  // `dist` is copied, so `prepare` need neither install nor build.
  writeFileSync(join(cwd, 'scripts/build/build.ts'), '');
  mkdirSync(join(cwd, 'node_modules/rolldown'), { recursive: true });
  cpSync(dirname(await builtCli()), join(cwd, 'dist'), { recursive: true, filter: isNoCodeCache });
  // As a run leaves it.
  cpSync(join(cwd, 'bin/infra.js'), join(cwd, 'dist/cache/plan/main.cjs.v8'));
  const env = environment(temporaryFolder(), {});
  // Even offline, npm asks the registry for a newer version of itself.
  const argv = ['pack', '--silent', '--offline', '--no-update-notifier'];
  return join(cwd, execFileSync('npm', argv, { cwd, env, encoding: 'utf8' }).trim());
}
