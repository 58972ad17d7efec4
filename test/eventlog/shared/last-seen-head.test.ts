import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { rememberHead } from '../../../src/eventlog/shared/last-seen-head.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('a head that cannot be kept leaves no draft', async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'head.json'));
  await rememberHead(join(folder, 'head.json'), { segment: 1, checksum: 'a' });
  expect(readdirSync(folder)).toEqual(['head.json']);
});
