import { expect, test } from 'vitest';
import { type Code, diagnostic } from '../../../src/core/diagnostics.ts';
import type { PlanStep } from '../../../src/core/documents/plan.ts';
import { type DangerContext, stepDangers, unmanagedDangers } from '../../../src/plan/dangers/step-dangers.ts';
import { memoryCatalogue } from '../../support/in-memory/catalogue.ts';
import { planStep } from '../../views/support/plans.ts';

const CONTEXT: DangerContext = {
  catalogue: memoryCatalogue,
  change: null,
  hasData: false,
  followsReplacement: false,
  changedUndeclared: () => [],
};
const DELETE = { change: 'delete', present: true } as const;

const dangersOf = (step: Partial<PlanStep>, context: Partial<DangerContext> = {}) =>
  stepDangers(planStep(step), { ...CONTEXT, ...context });
const kindsOf = (...given: Parameters<typeof dangersOf>) => dangersOf(...given).map(({ kind }) => kind);

test.each<[string, Partial<PlanStep>, Partial<DangerContext>, string[]]>([
  ['the replacement of a data store', { change: 'replace' }, { hasData: true }, ['data-loss', 'replacement']],
  ['the delete of a data store that is gone', { ...DELETE, present: false }, { hasData: true }, []],
  [
    'a delete whose contents get only a note',
    { ...DELETE, diagnostics: [diagnostic('CONTENTS_GO', '', { severity: 'note' })] },
    {},
    ['deletion'],
  ],
  ['the removal of a membership, which is no deletion,', DELETE, { group: 'team' }, []],
  ['a create that only follows a replacement', { recorded: {} }, { followsReplacement: true }, []],
  [
    'a held step that lifts a protection',
    { ...DELETE, held: 'dry_run' },
    { liftsProtection: true },
    ['protection-off'],
  ],
])('%s has its dangers', (_, step, context, kinds) => {
  expect(kindsOf(step, context)).toEqual(kinds);
});

test.each<[Code, string]>([
  ['STOPS_WORKLOADS', 'stopped-workload'],
  ['INTERRUPTS', 'stopped-workload'],
  ['IRREVERSIBLE', 'irreversible'],
  ['MANAGED_ELSEWHERE', 'managed-elsewhere'],
  ['GRANTS_LOST', 'role-lost'],
])('the warning %s is the danger %s, in its own words', (code, kind) => {
  const diagnostics = [diagnostic(code, 'Its words.')];
  expect(dangersOf({ change: 'update', diagnostics })).toEqual([{ kind, path: null, text: 'Its words.' }]);
});

test('the other stacks of a resource and those of its contents are named apart', () => {
  expect(dangersOf({ change: 'update' }, { otherStacks: { own: ['dev'], contents: ['app'] } })).toMatchObject([
    { kind: 'other-stack', stacks: ['dev'], text: expect.stringContaining('it belongs to') },
    { kind: 'other-stack', stacks: ['app'], text: expect.stringContaining('it contains resources of') },
  ]);
});

test('a restoration gains roles only for a kind that gives access', () => {
  const step = { change: 'undelete', diagnostics: [diagnostic('RESTORES', '')] } as const;
  expect(kindsOf(step)).toEqual([]);
  expect(kindsOf(step, { catalogue: { ...memoryCatalogue, restoresAccess: () => true } })).toEqual(['role-gained']);
});

test('undeclared fields with one reason are one danger, and a harmless field is none', () => {
  const field = (path: string, danger: 'public-access' | null) => ({
    path,
    before: null,
    actual: 1,
    danger,
    verdict: 'drift' as const,
    why: 'open',
    wasSet: false,
  });
  const fields = [field('ports', 'public-access'), field('ranges', 'public-access'), field('note', null)];
  expect(unmanagedDangers(fields)).toMatchObject([{ kind: 'public-access', text: 'open' }]);
});
