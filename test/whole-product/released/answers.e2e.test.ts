import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { infra } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { json, RELEASED } from './left-folder.ts';

test('the built fmt writes what 0.2.0 wrote, and accepts it', async () => {
  const cwd = temporaryFolder();
  copyFileSync(join(RELEASED, 'unformatted.yaml'), join(cwd, 'p.yaml'));
  expect((await infra(['fmt', 'p.yaml'], { cwd })).code).toBe(0);
  expect(readFileSync(join(cwd, 'p.yaml'), 'utf8')).toBe(
    readFileSync(join(RELEASED, 'formatted-by-0.2.0.yaml'), 'utf8'),
  );
  expect((await infra(['fmt', '--check', 'p.yaml'], { cwd })).code).toBe(0);
});

test('explain answers for every error code of every release', async () => {
  const releases = readdirSync(RELEASED).filter((name) => /^[\d.]+$/.test(name));
  const codes = releases.flatMap((name) => readFileSync(join(RELEASED, name, 'codes.txt'), 'utf8').match(/\w+/g) ?? []);
  const cwd = temporaryFolder();
  const unanswered = [];
  for (const code of new Set(codes))
    if (!(await infraInside(['explain', code], { cwd })).stdout.startsWith(`${code}: `)) unanswered.push(code);
  expect(codes).toContain('NOT_AVAILABLE');
  expect(unanswered).toEqual([]);
});

test('the built program explains a code that it no longer gives', async () => {
  expect(await json({}, 'explain', 'NOT_AVAILABLE')).toMatchObject({
    code: 0,
    document: { code: 'NOT_AVAILABLE', severity: 'error', summary: 'Not available in this version', exit_code: 3 },
  });
});
