import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { drawFrom, expressionFrom, WORKLOAD } from '../../whole-product/fuzz/expressions.ts';
import { renderTemplate } from '../../whole-product/fuzz/templates.ts';

const COUNT = Number(process.env['JINJA_EXPRESSIONS'] ?? 10_000);

/** Jinja's errors where infra has a value on purpose, by their row of "Differences from Jinja" in docs/reference/values.md. */
const INTENDED_ERRORS = {
  decimals: /Spelt/,
  'computed numbers':
    /'(float|Literal)' object cannot be interpreted as an integer|an integer is required|slice indices/,
};

interface Answer {
  readonly value?: unknown;
  readonly error?: string;
}

function askJinja(expressions: readonly string[]): readonly Answer[] {
  const input = JSON.stringify({ workload: WORKLOAD, expressions });
  const script = join(import.meta.dirname, '../../support/servers/jinja.py');
  const python = process.env['JINJA_PYTHON'] ?? 'python3';
  const { error, status, stdout, stderr } = spawnSync(python, [script], {
    input,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  expect(status, `${python} needs jinja2 and ansible-core; .ci/run installs them. ${error ?? stderr}`).toBe(0);
  return JSON.parse(stdout, (_key, value) => (value === 0 ? 0 : value));
}

test("a generated expression gives Jinja's value or an error", () => {
  const expressions = [...new Set(Array.from({ length: COUNT }, (_, seed) => expressionFrom(drawFrom(seed))))];
  const answers = askJinja(expressions);
  const results = expressions.map((expression, index) => ({
    expression,
    infra: renderTemplate(`{{ ${expression} }}`).value,
    jinja: answers[index] ?? {},
  }));
  const differences = results.filter(({ infra, jinja: { value, error = '' } }) => {
    const isIntended = Object.values(INTENDED_ERRORS).some((pattern) => pattern.test(error));
    return infra !== undefined && !isDeepStrictEqual(infra, value) && !isIntended;
  });
  const shortest = differences.sort((a, b) => a.expression.length - b.expression.length).slice(0, 40);
  expect(shortest.map((difference) => JSON.stringify(difference))).toEqual([]);

  // An evaluator that refuses everything would pass so far.
  const withValue = results.filter(({ jinja }) => jinja.error === undefined);
  const agreeing = withValue.filter(({ infra }) => infra !== undefined);
  expect(withValue.length / results.length).toBeGreaterThan(0.7);
  expect(agreeing.length / withValue.length).toBeGreaterThan(0.84);
});
