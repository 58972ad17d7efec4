// `--changed-from` selects a stack by the files that it reads. A reader that tells nobody would leave the stack out,
// and its job would pass without applying the edit. So would a loader that looks for an optional file and tells nobody:
// a stack is loaded in a second checkout only if something differs there that its first load has asked for.
import { expect, test } from 'vitest';
import { read, SOURCE_PATHS } from './source-files.ts';

/** These members of `node:fs` give neither a file's content nor a folder's names. Any other one counts as a reader. */
const NO_READERS =
  /^(constants|exists|access|[fl]?stat|realpath|close|fsync|(append|write)File|write|mkdir|mkdtemp|rm|rmdir|unlink|link|rename|chmod)(Sync)?$/;

/** They tell `readRecorder`, or the file that does is named. */
const RECORDED = {
  'src/playbook/files/read-bytes.ts': 'src/playbook/files/read-bytes.ts',
  'src/playbook/files/fileset-walk.ts': 'src/playbook/files/fileset-walk.ts',
  'src/providers/yandex/local-files.ts': 'src/library/wiring/yandex.ts',
};

/** Why no stack's resources depend on what each of these reads. */
const UNRECORDED: Readonly<Record<string, string>> = {
  'src/playbook/files/globs.ts': 'each match of a pattern is then read',
  'src/playbook/modules/shipped-modules.ts': "infra's own files",
  'src/providers/google/tables/defaults.ts': "infra's own files",
  'src/providers/google/tables/limits.ts': "infra's own files",
  'src/providers/google/tables/provider-facts.ts': "infra's own files",
  'src/providers/google/tables/tables.ts': "infra's own files",
  'src/library/emulators/yc.ts': "infra's own files",
  'src/library/system/source-mapped-stack.ts': "infra's own files",
  'src/library/system/leftover-temp-files.ts': 'temporary files',
  'src/providers/yandex/writes/private-files.ts': 'a response of yc',
  'src/providers/google/transport/credential-files.ts': "the caller's credentials",
  'src/library/wiring/field-descriptions.ts': 'a cache, for explain',
  'src/library/workspace/unplanned-files.ts': 'it only adds a notice to a comment',
  'src/library/recording/file.ts': 'the file of --record',
  'src/library/methods/adopt/write.ts': 'it edits a playbook that is loaded already',
  'src/library/methods/ci/same-files.ts': 'it compares what the others have recorded',
  'src/library/playbooks/file-readers.ts': 'it only words a hint',
  'src/library/terraform/state-files.ts': "Terraform's states, which no plan reads",
  'src/policy/find-policy-files.ts': 'a policy only judges a plan',
};

/** These members tell whether a path exists, what it is, or where it leads. */
const LOOKS = /^(exists|access|l?stat|realpath)(Sync)?$/;

/** How many such calls of a file tell the recorder nothing, and why no selection is missed by that. */
const UNRECORDED_LOOKS: Readonly<Record<string, readonly [calls: number, why: string]>> = {
  'src/library/emulators/google.ts': [1, 'the emulator is off'],
  'src/library/emulators/yc.ts': [4, 'the emulator is off'],
  'src/library/hints/next-command.ts': [2, 'it only words a hint'],
  'src/library/instance.ts': [2, 'no stack is loaded through it'],
  'src/library/methods/ci/read-checkout.ts': [
    2,
    "it checks the checkouts' folders, and loads a package's user in each",
  ],
  'src/library/methods/ci/same-files.ts': [1, 'it compares what the others have recorded'],
  'src/library/methods/doctor.ts': [2, 'no stack is loaded through it'],
  'src/library/methods/forget.ts': [1, 'it only tells a playbook from a step, and `forget` is not recorded'],
  'src/library/playbooks/last-applied.ts': [1, 'it needs the log'],
  'src/library/playbooks/needed-outputs.ts': [1, 'it resolves playbooks that are read'],
  'src/library/playbooks/no-op-applies.ts': [1, 'it needs the log'],
  'src/library/playbooks/other-playbooks.ts': [1, 'it resolves playbooks that are read'],
  'src/library/playbooks/resolve-stack-flag.ts': [2, "it interprets a command's words"],
  'src/library/recording/file.ts': [1, 'the file of --record'],
  'src/library/system/leftover-temp-files.ts': [1, 'temporary files'],
  'src/library/system/output-files.ts': [7, 'files that infra writes'],
  'src/library/system/package-root.ts': [1, "infra's own files"],
  'src/library/terraform/excluded-states.ts': [1, "Terraform's states"],
  'src/library/terraform/state-files.ts': [3, "Terraform's states"],
  'src/library/system/code-cache-folder.ts': [6, "infra's own files"],
  'src/library/wiring/field-descriptions.ts': [1, 'a cache, for explain'],
  'src/library/wiring/logs.ts': [1, 'the log'],
  'src/library/wiring/yandex-executable.ts': [3, 'the program yc'],
  'src/library/workspace/configuration.ts': [4, 'the file of --rules-from, and a link in a listed folder'],
  'src/library/workspace/unplanned-files.ts': [2, 'it only adds a notice to a comment'],
  'src/library/workspace/unused-configs.ts': [6, 'it only warns'],
  'src/playbook/config/pipeline-access.ts': [1, 'for drift and init; a playbook reads that file as data'],
  'src/playbook/config/project.ts': [6, 'it finds the configuration, before any stack is loaded'],
  'src/playbook/config/user-config.ts': [1, 'it finds the configuration, before any stack is loaded'],
  'src/playbook/files/data-files.ts': [1, 'its confinement has told of that link'],
  'src/playbook/files/globs.ts': [1, 'it checks the spelling of a name that it has told of'],
  'src/playbook/files/playbook-files.ts': [1, 'it resolves playbooks that are read'],
  'src/playbook/files/unrecorded-path.ts': [2, 'no loader calls it'],
  'src/policy/find-policy-files.ts': [3, 'a policy only judges a plan'],
  'src/providers/google/tables/defaults.ts': [1, "infra's own files"],
  'src/providers/google/tables/limits.ts': [1, "infra's own files"],
  'src/providers/google/tables/provider-facts.ts': [1, "infra's own files"],
  'src/providers/google/tables/tables.ts': [1, "infra's own files"],
  'src/providers/yandex/local-files.ts': [2, 'the file is then read, or the load fails'],
};

/** No code of these layers runs while a stack's files are loaded. */
const ELSEWHERE = /^src\/(cli|emulator|eventlog|forge)\//;

const NAMED_IMPORT = /import (type )?\{([^}]*)\} from '(?:node:)?fs(?:\/promises)?'/g;

/** The members of `node:fs` that a file imports, each with its name in that file. */
function importsOf(text: string) {
  const lists = [...text.matchAll(NAMED_IMPORT)].flatMap(([, isType, list = '']) => (isType ? [] : list.split(',')));
  const values = lists.map((one) => one.trim()).filter((one) => !/^(type |$)/.test(one));
  return values.map((one) => one.split(' as ')).map(([member = '', local = member]) => ({ member, local }));
}

/** A whole module, or one that is imported in any other way than by its members' names, may read. */
function mayRead(text: string): boolean {
  const isImportedOtherwise = /['"](node:)?fs(\/promises)?['"]/.test(text.replace(NAMED_IMPORT, ''));
  return isImportedOtherwise || importsOf(text).some(({ member }) => !NO_READERS.test(member));
}

function usesOf(members: RegExp, text: string): number {
  const code = text.replace(NAMED_IMPORT, '').replace(/^\s*(\/\/|\/?\*).*$/gm, '');
  const names = importsOf(text).flatMap(({ member, local }) => (members.test(member) ? local : []));
  return names.flatMap((name) => code.match(new RegExp(`(?<![\\w.])${name}\\b`, 'g')) ?? []).length;
}

function reportsOf(method: string, text: string): number {
  return text.split(`readRecorder.getStore()?.${method}(`).length - 1;
}

test("only the listed files open a file or list a folder; all others read a user's files through readBytes", () => {
  const readers = SOURCE_PATHS.filter((path) => !ELSEWHERE.test(path) && mayRead(read(path)));
  expect(readers).toEqual(Object.keys({ ...RECORDED, ...UNRECORDED }).sort());
});

test("each reader of a stack's files tells the recorder", () => {
  expect(Object.values(RECORDED).filter((path) => !read(path).includes('readRecorder.getStore()'))).toEqual([]);
});

test('a loader looks for a file only through `exists`, `realPathOf` or `fileInfo`, which tell the recorder', () => {
  const untold = SOURCE_PATHS.filter((path) => !ELSEWHERE.test(path)).flatMap((path) => {
    const calls = usesOf(LOOKS, read(path)) - reportsOf('lookedAt', read(path));
    return calls > 0 ? [[path, calls]] : [];
  });
  const allowed = Object.entries(UNRECORDED_LOOKS).map(([path, [calls]]) => [path, calls]);
  expect(Object.fromEntries(untold)).toEqual(Object.fromEntries(allowed));
});

test.each(['src/playbook/files/globs.ts', 'src/playbook/files/fileset-walk.ts'])('%s tells of each listing', (path) => {
  expect(reportsOf('lookedInto', read(path))).toBe(usesOf(/^(readdir|opendir|glob)/, read(path)));
});

test.each([
  ["import { existsSync } from 'node:fs';\nexistsSync(a) || paths.some(existsSync);", 2],
  ["import { readFile, stat as info } from 'node:fs/promises';\n// The info.\nawait info(a);", 1],
  ["import { exists } from './read-recorder.ts';\nexists(a);", 0],
])('%j looks %i times', (text, calls) => {
  expect(usesOf(LOOKS, text)).toBe(calls);
});

test.each([
  ["import { statSync, readFileSync as text } from 'node:fs';", true],
  ["import {\n  type Stats,\n  opendir,\n} from 'node:fs/promises';", true],
  ["import fs from 'node:fs';", true],
  ["const { readFile } = await import('fs/promises');", true],
  ["import { existsSync, type Stats, statSync } from 'node:fs';", false],
])('%j counts as a reader: %s', (text, isReader) => {
  expect(mayRead(text)).toBe(isReader);
});
