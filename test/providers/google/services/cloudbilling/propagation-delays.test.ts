import { expect, it } from 'vitest';
import { answer, explains } from '../../support/propagation-delays.ts';

const unbilled = answer('storage', 403, 'The billing account for the owning project is disabled in state absent');

it.each([
  ['acme-shop', 'the new billing link of acme-shop'],
  ['acme-logs', null],
])('after a link of %s, a refusal for the billing of acme-shop waits for %s', (project_id, words) => {
  expect(explains(unbilled, [['billing-link', { project_id }]])).toBe(words);
});
