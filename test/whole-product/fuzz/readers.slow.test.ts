import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OpenFile } from '../../../src/eventlog/open-file.ts';
import { casesOf } from '../../support/soak.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { tryJson } from './json.ts';
import { tryLog } from './logs.ts';
import { tryYaml } from './yaml.ts';

test('damaged YAML gives a tree or a diagnostic, and the same from every reader', () => {
  for (let seed = 0; seed < casesOf(3000); seed += 1) expect(() => tryYaml(seed)).not.toThrow();
});

test('damaged JSON is read as the libraries read it', () => {
  for (let seed = 0; seed < casesOf(3000); seed += 1) expect(() => tryJson(seed)).not.toThrow();
});

test('a damaged log gives rows or a diagnostic, and the same by every way of reading', async () => {
  const scratch = new OpenFile(join(temporaryFolder(), 'log.jsonl'), 'a+');
  onTestFinished(() => scratch.close());
  for (let seed = 0; seed < casesOf(1000); seed += 1) await expect(tryLog(seed, scratch)).resolves.toBeUndefined();
});
