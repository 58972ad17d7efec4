import { expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import type { AppliedStep } from '../../../../src/core/documents/plan.ts';
import { doneWords, outcomeClass } from '../../../../src/views/model/plan/outcome.ts';
import { appliedStep } from '../../support/plans.ts';

test.each<[string, string, AppliedStep]>([
  ['created', 'done', appliedStep('changed', { change: 'create' })],
  ['skipped', 'idle', appliedStep('skipped', { change: 'none' })],
  ['not started', 'undone', appliedStep('skipped', { change: 'create' })],
  ['already gone', 'idle', appliedStep('absent', { change: 'none' })],
  ['not there, not adopted', 'undone', appliedStep('absent', { reconcile: 'adopt', present: false })],
  ['blocked', 'undone', appliedStep('blocked', {})],
  ['partly done', 'undone', appliedStep('blocked', { diagnostics: [diagnostic('PARTLY_DONE', 'One of two.')] })],
  ['uncertain: sent, but not confirmed', 'open', appliedStep('uncertain', {})],
  [
    'uncertain: sent, but not recorded',
    'open',
    appliedStep('uncertain', { diagnostics: [diagnostic('LOG_WRITE', 'Full.')] }),
  ],
])('a step that is "%s" counts as %s', (words, section, step) => {
  expect([doneWords(step), outcomeClass(step)]).toEqual([words, section]);
});
