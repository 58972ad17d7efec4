import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("the command that saves a module's outputs gives jq only the value, also if the state's lock is slow", () => {
  const [line] = /^.*terraform console.*queue\.json$/m.exec(
    readFileSync(join(ROOT, 'docs/guides/from-terraform.md'), 'utf8'),
  ) ?? [''];
  const value = JSON.stringify(JSON.stringify({ topic: 'orders' }));
  // Terraform prints these to stdout once the lock has taken 400 ms.
  const [before, after] = ['Acquiring', 'Releasing'].map(
    (verb) => `${verb} state lock. This may take a few moments...`,
  );
  const programs = `terraform() { printf '%s\\n' '${before}' '${value}' '${after}'; }; jq() { cat; }`;
  const cwd = temporaryFolder();
  execFileSync('bash', ['--norc', '-c', `${programs}\n${line}`], { cwd });
  expect(readFileSync(join(cwd, 'queue.json'), 'utf8')).toBe(`${value}\n`);
});
