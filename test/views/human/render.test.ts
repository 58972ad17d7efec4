import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { foundationPlan, mixedPlan, PLAIN } from '../support/plans.ts';
import { renderPlan } from '../support/render.ts';

test('colour only repeats what the text says', () => {
  const plan = mixedPlan();
  const colored = renderPlan(plan, { ...PLAIN, color: true });
  expect(colored).toContain('\u001b[32m+\u001b[0m');
  expect(stripVTControlCharacters(colored)).toBe(renderPlan(plan, PLAIN));
});

test('a narrow terminal gets wrapped words', () => {
  const long = renderPlan(foundationPlan(), { ...PLAIN, width: 80 }).split('\n');
  const tooLong = long.filter((line) => line.length > 80 && !/^(Digest|Plan|Sent| {2}infra)/.test(line));
  expect(tooLong).toEqual([]);
});
