import { expect, test } from 'vitest';
import { kindsOf } from '../../support/dangers.ts';

test.each([
  [{ includeChildren: true }, { includeChildren: false }, true],
  [{ includeChildren: true }, {}, true],
  [{}, { includeChildren: true }, false],
  [{}, { filter: 'severity>=ERROR' }, true],
  [{ filter: 'a:b' }, { filter: 'a:b AND c:d' }, true],
  [{ filter: 'a:b' }, { filter: 'c:d' }, true],
  [{ filter: 'a:b' }, { filter: 'a:b OR c:d e:f' }, true],
  [{ filter: 'a:b' }, { filter: 'a:b OR c = "d e"' }, false],
  [{ filter: 'a:b AND c:d' }, { filter: 'a:b' }, false],
  [{ filter: 'a:b' }, { filter: ' a:b\n' }, false],
  [{ filter: 'a:b' }, {}, false],
])('a sink that goes from %j to %j gets narrower: %s', (before, after, isNarrower) => {
  expect(kindsOf('logging.sinks', before, after)).toEqual(isNarrower ? ['protection-off'] : []);
});
