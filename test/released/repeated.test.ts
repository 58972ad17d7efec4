import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infra, ROOT } from '../support/cli-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { differences } from './compare.ts';

const RELEASED = join(ROOT, 'fixtures/released/0.1.0');

/** Results that a later version corrected, with the expected differences. */
const CORRECTED: Readonly<Record<string, readonly string[]>> = {
  // Equal elements of a loop count once.
  mistakes: ['diagnostics: no DUPLICATE_STEP'],
};

const commands = readFileSync(join(RELEASED, 'json/commands.tsv'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => {
    const [name = '', code, argv = ''] = line.split('\t');
    return { name, code: Number(code), argv: argv.split(' ') };
  });

function read(text: string): unknown {
  return text.startsWith('{\n') || text.indexOf('\n') === text.length - 1
    ? JSON.parse(text)
    : text
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line));
}

test('the commands of 0.1.0 give the same exit codes, digests and JSON keys, in the same order', async () => {
  const cwd = temporaryFolder();
  for (const file of readdirSync(RELEASED))
    if (file.endsWith('.yaml')) copyFileSync(join(RELEASED, file), join(cwd, file));

  for (const { name, code, argv } of commands) {
    const ended = await infra([...argv, '--format', 'json'], { cwd });
    const released = read(readFileSync(join(RELEASED, `json/${name}.json`), 'utf8'));
    const corrected = CORRECTED[name] ?? [];
    const found = differences(released, read(ended.stdout)).filter(
      (line) => !corrected.some((place) => line.startsWith(place)),
    );
    expect({ name, code: ended.code, found }).toEqual({ name, code, found: [] });
  }
}, 300_000);
