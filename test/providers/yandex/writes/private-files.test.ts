import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { detailText } from '../../../../src/core/diagnostics.ts';
import { accepted, mapField } from '../../../../src/providers/kit/inputs.ts';
import { PLACEHOLDERS } from '../../../../src/providers/kit/placeholders.ts';
import { ANSWER_FILE } from '../../../../src/providers/yandex/inputs/fields.ts';
import type { KindDefinition, Words } from '../../../../src/providers/yandex/kind-types.ts';
import type { CopyPlace } from '../../../../src/providers/yandex/private-copy.ts';
import { runWithPrivateFile } from '../../../../src/providers/yandex/writes/private-files.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const SPEC = { input: mapField('spec', accepted), change: 'in place', isSentAsFile: true };
const WITH_SPEC = ['create', '--spec', PLACEHOLDERS.inputFile('spec')];

/** `run` gets the command's last word. No file outlasts the command. */
async function send(words: Words, fields: readonly object[], run: (last: string) => string): Promise<string> {
  const tempFolder = temporaryFolder();
  try {
    return await runWithPrivateFile(words, {
      definition: { noun: 'key', fields, input: {} } as KindDefinition,
      desired: { spec: { b: 1, a: 2 } },
      archive: undefined,
      place: { tempFolder } as CopyPlace,
      run: async (sent) => run(sent.at(-1) ?? ''),
      warn: (warning) => expect.unreachable(detailText(warning)),
    });
  } finally {
    expect(readdirSync(tempFolder)).toEqual([]);
  }
}

test('an input is sent as a file of JSON, which goes after a failure too', async () => {
  expect(await send(WITH_SPEC, [SPEC], (path) => readFileSync(path, 'utf8'))).toBe('{"a":2,"b":1}');
  await expect(send(WITH_SPEC, [SPEC], () => expect.unreachable('refused'))).rejects.toThrow('refused');
});

test('a response that the command writes to a file is returned in place of its output', async () => {
  const run = (path: string) => {
    writeFileSync(path, 'the key');
    return 'stdout';
  };
  expect(await send(['create', ...ANSWER_FILE], [], run)).toBe('the key');
});

test("a user's text that looks like the placeholder stays as it is", async () => {
  expect(await send(['create', '--description', '<spec>'], [SPEC], (last) => last)).toBe('<spec>');
});
