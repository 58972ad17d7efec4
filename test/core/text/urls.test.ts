import { expect, test } from 'vitest';
import { baseUrlProblem, withoutPassword } from '../../../src/core/text/urls.ts';

test.each([
  ['postgres://ann:secret@db.test/log', 'postgres://ann@db.test/log'],
  ['postgres://ann:s@e/c:ret@db.test/log', 'postgres://ann@db.test/log'],
  ['postgres://db.test/log?password=secret', 'postgres://db.test/log'],
  ['postgres://db.test/log?password=secret&schema=a', 'postgres://db.test/log?schema=a'],
  ['postgres://ann@db.test:5432/log', 'postgres://ann@db.test:5432/log'],
  ['logs/a?password=b', 'logs/a?password=b'],
])('%s is shown as %s', (url, shown) => {
  expect(withoutPassword(url)).toBe(shown);
});

test.each(['https://api.test/v1', 'http://localhost:8089', 'http://127.0.0.2', 'http://[::1]:8089'])(
  '%s can be an endpoint',
  (url) => {
    expect(baseUrlProblem(url)).toBeNull();
  },
);

test.each([
  ['api.test', 'not a URL'],
  ['https://ann@api.test', 'user name or password'],
  ['https://:secret@api.test', 'user name or password'],
  ['https://api.test?key=a', 'query or a fragment'],
  ['https://api.test#a', 'query or a fragment'],
  ['ftp://localhost', 'only https'],
  ['http://api.test', 'loopback only'],
  ['http://localhost.api.test', 'loopback only'],
  ['http://127.0.0.1.api.test', 'loopback only'],
])("%s can't: %s", (url, why) => {
  expect(baseUrlProblem(url)).toContain(why);
});
