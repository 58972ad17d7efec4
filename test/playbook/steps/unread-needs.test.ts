import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { Needs } from '../../../src/playbook/render/needs.ts';
import type { WorkflowEntry } from '../../../src/playbook/steps/instances.ts';
import { withUnreadNeeds } from '../../../src/playbook/steps/unread-needs.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';

const { steps } = playbookOf([
  box('free'),
  box('user', {}, { dependsOn: ['loop'] }),
  box('last', {}, { dependsOn: ['user'] }),
]);
const ERRORS = [diagnostic('STATIC_REQUIRED', ''), diagnostic('UNKNOWN_KEY', '')];
const undecided = () => [{ address: 'loop', steps: [] } as unknown as WorkflowEntry];

test('a loop that an unread output decides is left out with all its dependants, and its error becomes a warning', () => {
  const needs = new Needs(new Map(), new Map());
  expect(withUnreadNeeds(needs, steps, undecided, ERRORS)).toEqual({ steps, diagnostics: ERRORS });
  needs.unread.add('base');
  const warning = { code: 'NEEDS_UNKNOWN', severity: 'warning' };
  expect(withUnreadNeeds(needs, steps, undecided, ERRORS)).toMatchObject({
    steps: [{ address: 'free' }],
    unchecked: 1,
    diagnostics: [warning, warning, { code: 'UNKNOWN_KEY', severity: 'error' }],
  });
});
