import { globSync } from 'node:fs';
import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../support/program/cli-process.ts';
import { read } from './source-files.ts';

const MOST_LINES = 25;
const MIGRATIONS = 'src/eventlog/migrations/';

const NUMBER = String.raw`(?<![\w.])0\.[1-9]\d?\.\d+(?!\w|\.\d)`;
const OLDER = String.raw`\b(older|old|earlier|early|previous|former|past|last) (releases?|infra)\b|\breleases? (up to|before|until|since|after) \d`;
const RELEASED = String.raw`\breleased (plan|digest|destroy|script|pipeline|log|kind|version)s?\b`;
const OF_A_RELEASE = new RegExp([NUMBER, OLDER, RELEASED].join('|'), 'i');

test('outside the migrations, few lines name a release or speak of an older one', () => {
  const found = globSync('src/**/*.{ts,yaml,yml}', { cwd: ROOT })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => !path.startsWith(MIGRATIONS))
    .flatMap((path) =>
      read(path)
        .split('\n')
        .flatMap((line, index) => (OF_A_RELEASE.test(line) ? `${path}:${index + 1}` : [])),
    );
  const advice = `Write a migration in ${MIGRATIONS}, or say what the stored data may lack:`;
  expect(found.length, [advice, ...found].join('\n')).toBeLessThanOrEqual(MOST_LINES);
});

test.each([
  ['Releases up to 0.16.0 lack it.', true],
  ['as infra/postgres did after 0.3.0. That', true],
  ['A file of an older release', true],
  ['Released plans have it so.', true],
  ['the range 10.0.1.0/24', false],
  ['an older version of the secret', false],
  ['The lease is released.', false],
])('the search in "%s" gives %s', (line, isFound) => {
  expect(OF_A_RELEASE.test(line)).toBe(isFound);
});
