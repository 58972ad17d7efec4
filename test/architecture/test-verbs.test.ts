import { expect, test } from 'vitest';
import { HELPER_FILES, TEST_FILES } from '../support/runner/parts.ts';
import { read } from './source-files.ts';

const VERBS = 'applied|converged?|cloudWith|confirm|declare|drift|given|json|report';
const DEFINITION = new RegExp(
  `\\bfunction (${VERBS})[(<]|\\bconst (${VERBS}) = (?:async )?\\([^()]*\\)(?::[^=]*)? =>`,
  'g',
);
const USES_A_CLOUD = /from '[./]*(support\/)?(cloud\/)?(google|yandex|realistic|any-cloud)\.ts'/;

const FILES = [...TEST_FILES, ...HELPER_FILES];

test("no test or helper has its own copy of a verb: use the cloud's method, or a name that says what differs", () => {
  const users = FILES.filter((path) => USES_A_CLOUD.test(read(path)));
  const copies = users.flatMap((path) =>
    Array.from(read(path).matchAll(DEFINITION), ([, declared, assigned]) => `${path}: ${declared ?? assigned}`),
  );
  expect(users.length).toBeGreaterThan(100);
  expect(copies).toEqual([]);
});

test('only the classes of the two clouds have a method with the name of a verb', () => {
  const method = new RegExp(`^  (?:override )?(?:async )?(?:${VERBS})\\(.*\\{$`, 'm');
  const users = FILES.filter((path) => USES_A_CLOUD.test(read(path)));
  const others = users.filter((path) => !/^test\/support\/cloud\/(google|yandex)\.ts$/.test(path));
  expect(others.filter((path) => method.test(read(path)))).toEqual([]);
});
