// The library is the engine's front door, and the command line is its first user.
import { expect, test } from 'vitest';
import { read, SOURCE_PATHS, sourceFiles } from './source-files.ts';

const IMPORTS = sourceFiles().flatMap((file) => file.imports);
const LIBRARY = SOURCE_PATHS.filter((path) => path.startsWith('src/library/'));

/** All that the command line may import of the library. A verb that needs more is a method. */
const SURFACE = [
  // The door: the methods, their caller, their options, and the exit code of their errors.
  'methods.ts',
  'caller.ts',
  'flags.ts',
  'flag-values.ts',
  'unused-flags.ts',
  'exit-codes.ts',
  // What a listener learns of the resources' steps, for the reports.
  'run/step-names.ts',
  // This machine and this installation.
  'system/system.ts',
  'system/code-cache-folder.ts',
  'system/output-files.ts',
  'system/package-root.ts',
  'system/source-mapped-stack.ts',
  'version.ts',
  // infra.yaml, for `ci`, `init`, `emulator` and `completion`.
  'workspace/configuration.ts',
  'workspace/selected-stack-names.ts',
  'workspace/workspace.ts',
  // The repository's branches, for `init`.
  'workspace/git-branch.ts',
  // The files of a pull request that no job plans, for `ci`.
  'workspace/unplanned-files.ts',
  // The file that has a job's command line, for `ci`.
  'workspace/pipeline-file.ts',
  // The providers' offline knowledge, for `explain`, `schema`, `completion`, `init` and the pictures.
  'wiring/catalogues.ts',
  // Google's descriptions of fields, for `--docs`.
  'wiring/field-descriptions.ts',
  // A job's keyless sign-in, for `ci`.
  'wiring/job-sign-in.ts',
  // Starting an emulator, for `emulator` and `demo`.
  'emulators/google.ts',
  'emulators/yc.ts',
].map((path) => `src/library/${path}`);

test('the command line imports exactly the listed modules of the library', () => {
  const sites = IMPORTS.filter(({ file, target }) => file.startsWith('src/cli/') && LIBRARY.includes(target));
  expect([...new Set(sites.map(({ target }) => target))].sort()).toEqual(SURFACE.toSorted());
});

test('only the table of methods leads to a method, for programs as for the command line', () => {
  const isMethod = (path: string) => path.startsWith('src/library/methods/');
  const importers = IMPORTS.filter(({ file, target }) => isMethod(target) && !isMethod(file)).map(({ file }) => file);
  expect([...new Set(importers)]).toEqual(['src/library/methods.ts']);
});

test('the library knows exit codes only for its errors', () => {
  expect(LIBRARY.filter((path) => /\b(EXIT|ExitCode)\b/.test(read(path))).sort()).toEqual([
    'src/library/caller.ts',
    'src/library/exit-codes.ts',
    'src/library/instance.ts',
    'src/library/instance/infra-error.ts',
  ]);
});

test('the library makes no view, and only `openInfra` makes a JSON document', () => {
  // These word a count or a question, quote a suggested command, and write the file of `--record`.
  const helpers = ['src/views/text.ts', 'src/views/shell.ts', 'src/views/json/render.ts'];
  const rendering = IMPORTS.filter(({ file, target, isTypeOnly }) => {
    if (!LIBRARY.includes(file) || !target.startsWith('src/views/') || isTypeOnly) return false;
    return !helpers.includes(target) && !(file.startsWith('src/library/instance') && target.includes('/json/'));
  });
  expect(rendering.map(({ place, target }) => `${place} imports ${target}`)).toEqual([]);
});

const namesIn = (folder: string) =>
  new Set(SOURCE_PATHS.flatMap((path) => new RegExp(`^src/${folder}/([a-z]+)`).exec(path)?.[1] ?? []));

test.each(['library/methods', 'verbs', 'views/model/verbs'])('each name in %s is that of a command', (folder) => {
  const commands = namesIn('cli/commands');
  // `drift`, `orphans` and `log owned` share the files of verbs/watching.
  const shared = folder === 'verbs' ? ['watching'] : [];
  expect([...namesIn(folder)].filter((name) => !commands.has(name))).toEqual(shared);
});
