import { describe, expect, test } from 'vitest';
import { planStep } from '../support/plans.ts';
import { planBody } from '../support/render.ts';

describe('fields', () => {
  test('a condition and a long value are shown whole', () => {
    const condition = { title: 'expires', expression: 'request.time < timestamp("2027-01-01T00:00:00Z")' };
    const text = planBody([
      planStep({
        desired: {
          project_id: 'p',
          condition,
          note: 'x'.repeat(500),
          size: 10,
          on: 'true',
          tags: ['a', 'b c'],
          nothing: null,
        },
      }),
    ]);
    expect(text).toContain(
      'condition:\n      title: expires\n      expression: "request.time < timestamp(\\"2027-01-01T00:00:00Z\\")"\n',
    );
    expect(text).toContain(`note: ${'x'.repeat(500)}\n`);
    expect(text).toContain('size: 10\n    on: "true"\n    tags: [a, "b c"]\n');
    expect(text).not.toContain('nothing');
  });
});
