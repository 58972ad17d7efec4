import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { phrase } from '../../../src/core/steps/reason-phrases.ts';
import { problem } from '../../../src/providers/kit/inputs.ts';
import { draftAll, stepDiagnostic } from '../../../src/providers/kit/linking.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';

test('a provider drafts its own steps that run, and keeps the diagnostics of an invalid one', () => {
  const skipped = box('skipped', {}, { skip: { kind: 'disabled', why: phrase('unselected') } });
  const { steps } = playbookOf([box('good'), box('bad'), box('foreign', {}, { provider: 'other' }), skipped]);
  const drafted = draftAll('mem', steps, ({ address }) => ({
    draft: address === 'bad' ? null : address,
    diagnostics: [diagnostic('INVALID_VALUE', address)],
  }));
  expect(drafted).toMatchObject({ drafts: ['good'], diagnostics: [{ detail: 'good' }, { detail: 'bad' }] });
});

test('a problem stands at its value, else at the nearest one around it, else at the step', () => {
  const positions = new Map([['input.rules', { file: 'org.yaml', line: 20, column: 1 }]]);
  const step = box('one', {}, { positions })(0, 'org.yaml');
  const lineOf = (...path: string[]) => stepDiagnostic(step, problem(path, '')).source?.line;
  expect([lineOf('rules'), lineOf('rules', '0', 'port'), lineOf('name')]).toEqual([20, 20, step.source.line]);
});

test("only an unknown key of the input may be Terraform's word", () => {
  const step = box('one')(0, 'org.yaml');
  const unknown = problem(['a'], '', 'UNKNOWN_KEY');
  expect(stepDiagnostic(step, unknown).inPlaybook?.unknownWord).toEqual({ action: step.action, path: ['a'] });
  expect(stepDiagnostic(step, unknown, 'settings').inPlaybook?.unknownWord).toBeUndefined();
});
