import { expect, test } from 'vitest';
import { answer, explains, named, P } from '../../support/propagation-delays.ts';

const typeOf = (id: string) => `logging.googleapis.com/user/${id}`;
const MADE = [named('logging.metrics', `${P}/metrics/errors`)];
const WORDS = `the new metric ${typeOf('errors')}`;

test.each([
  ['errors', WORDS],
  ['erorrs', null],
])('a refusal that misses the metric %s waits for %s', (id, words) => {
  expect(explains(answer('monitoring', 404, `Cannot find metric(s) that match type = "${typeOf(id)}".`), MADE)).toBe(
    words,
  );
});

test.each([
  ['logging_googleapis_com:user_errors', WORDS],
  ['up', null],
])('a refusal that names no metric, of a step with the query %s, waits for %s', (query, words) => {
  const refused = answer('monitoring', 400, 'Could not find a metric for the query.');
  expect(explains({ ...refused, declared: JSON.stringify({ query }) }, MADE)).toBe(words);
});
