import { expect, test } from 'vitest';
import { applyView } from '../../../src/views/model/verbs/apply.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { DELETE, RANKED, update } from '../../plan/dangers/support/ranked.ts';
import { appliedStep, PLAIN, planOf, planStep, reportOf, type StepFields } from '../support/plans.ts';
import { renderPlan } from '../support/render.ts';

const kindsOf = (...steps: StepFields[]) =>
  planView(planOf(steps.map(planStep)), PLAIN).dangers.map(({ kind }) => kind);

test('a cleared field is told by its diff alone, and keeps its danger for JSON', () => {
  const step = update({ a: 1 }, { a: 1 }, { a: null });
  const leaves = [{ field: 'a', path: 'a', desired: null, actual: 1, changeable: 'yes' } as const];
  const cleared = { ...step, leaves, dropped: [{ path: 'a', actual: 1 }] };
  expect(kindsOf(cleared)).toEqual([]);
  expect(planStep(cleared).dangers).toMatchObject([{ kind: 'dropped-field' }]);
});

test('the gravest come first', () => {
  expect(kindsOf(...RANKED.map(([, step]) => step).reverse())).toEqual(RANKED.map(([kind]) => kind));
});

test('an apply lists the dangers that took place, or may have', () => {
  const steps = (['deleted', 'uncertain', 'refused', 'absent'] as const).map((outcome) =>
    appliedStep(outcome, { ...DELETE, address: outcome }),
  );
  expect(applyView(reportOf(steps), PLAIN).dangers.map(({ name }) => name)).toEqual(['deleted', 'uncertain']);
});

test("a plan names the keys beside a step's input in the playbook's words", () => {
  const sources = (version: string) => ({ '@sources': [{ name: 'password', from: [version] }] });
  const created = planStep({ desired: { '@create_only': ['size'], ...sources('versions/1') } });
  const changed = planStep(update({}, sources('versions/1'), { '@revision': 2, ...sources('versions/2') }));
  const text = renderPlan(planOf([created, changed]), PLAIN);
  expect(text).toContain('step option create_only: [size]');
  expect(text).toContain('the secret in password comes from versions/1');
  expect(text).toContain('step option revision: (not set) → 2');
  expect(text).toContain('the source of the secret in password: versions/1 → versions/2');
  expect(text).not.toContain('@');
});
