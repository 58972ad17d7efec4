import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { read } from './source-files.ts';

const VERBS = 'applied|converged?|cloudWith|confirm|declare|drift|json|report';
const DEFINITION = new RegExp(
  `\\bfunction (${VERBS})[(<]|\\bconst (${VERBS}) = (?:async )?\\([^()]*\\)(?::[^=]*)? =>`,
  'g',
);
const SET_UP = /\b(Yc|Any|Realistic)?Cloud\b|\bopen\w*Cloud/;

const FILES = readdirSync(new URL('..', import.meta.url), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => `test/${name}`);

test("no test has its own copy of a verb: use the cloud's method, or choose a name that says what differs", () => {
  const copies = FILES.filter((path) => SET_UP.test(read(path))).flatMap((path) =>
    Array.from(read(path).matchAll(DEFINITION), ([, declared, assigned]) => `${path}: ${declared ?? assigned}`),
  );
  expect(copies).toEqual([]);
});
