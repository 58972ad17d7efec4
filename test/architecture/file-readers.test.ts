// `--changed-from` selects a stack by the files that it reads. A reader that tells nobody would leave the stack out,
// and its job would pass without applying the edit.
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
  'src/providers/google/tables/limits.ts': "infra's own files",
  'src/providers/google/tables/provider-facts.ts': "infra's own files",
  'src/providers/google/tables/tables.ts': "infra's own files",
  'src/library/emulators/yc.ts': "infra's own files",
  'src/library/system/source-mapped-stack.ts': "infra's own files",
  'src/library/system/leftover-temp-files.ts': 'temporary files',
  'src/providers/yandex/writes/private-files.ts': 'a response of yc',
  'src/providers/google/transport/credential-files.ts': "the caller's credentials",
  'src/library/wiring/field-descriptions.ts': 'a cache, for explain',
  'src/library/recording/file.ts': 'the file of --record',
  'src/library/methods/adopt/write.ts': 'it edits a playbook that is loaded already',
  'src/library/playbooks/file-readers.ts': 'it only words a hint',
  'src/library/terraform/state-files.ts': "Terraform's states, which no plan reads",
  'src/policy/find-policy-files.ts': 'a policy only judges a plan',
};

/** No code of these layers runs while a stack's files are loaded. */
const ELSEWHERE = /^src\/(cli|emulator|eventlog|forge)\//;

/** A whole module, or one that is imported in any other way than by its members' names, may read. */
function mayRead(text: string): boolean {
  const named = /import (type )?\{([^}]*)\} from '(?:node:)?fs(?:\/promises)?'/g;
  const members = [...text.matchAll(named)].flatMap(([, isType, list = '']) => (isType ? [] : list.split(',')));
  const values = members.map((one) => one.trim().split(' as ')[0] ?? '').filter((one) => !/^(type |$)/.test(one));
  return values.some((one) => !NO_READERS.test(one)) || /['"](node:)?fs(\/promises)?['"]/.test(text.replace(named, ''));
}

test("only the listed files open a file or list a folder; all others read a user's files through readBytes", () => {
  const readers = SOURCE_PATHS.filter((path) => !ELSEWHERE.test(path) && mayRead(read(path)));
  expect(readers).toEqual(Object.keys({ ...RECORDED, ...UNRECORDED }).sort());
});

test("each reader of a stack's files tells the recorder", () => {
  expect(Object.values(RECORDED).filter((path) => !read(path).includes('readRecorder.getStore()'))).toEqual([]);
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
