import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { applyView } from '../../../src/views/model/verbs/apply.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { appliedStep, PLAIN, planOf, planStep, reportOf, type StepFields } from '../support/plans.ts';
import { renderPlan } from '../support/render.ts';

const kindsOf = (...steps: StepFields[]) =>
  planView(planOf(steps.map(planStep)), PLAIN).dangers.map(({ kind }) => kind);

const DELETE = { change: 'delete', present: true } as const;
const OPEN = { sourceRanges: ['0.0.0.0/0'] };
const FIREWALL = { kind: 'compute.firewalls' };
const GROUP = { provider: 'yandex', kind: 'security_group' };
const grant = (member: string): StepFields => ({
  action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
  desired: { resource: 'projects/p', role: 'roles/owner', member },
});

function update(recorded: JsonObject, actual: JsonObject, changed: JsonObject): StepFields {
  const sides = Object.entries(changed).map(([field, desired]) => [field, { desired, actual: actual[field] ?? null }]);
  const desired = { ...recorded, ...changed };
  return { change: 'update', present: true, recorded, actual, desired, diff: Object.fromEntries(sides) };
}

const RANKED: readonly (readonly [string, StepFields])[] = [
  ['data-loss', { ...DELETE, losesData: true }],
  ['data-loss', { ...DELETE, diagnostics: [diagnostic('CONTENTS_GO', '', { severity: 'warning' })] }],
  ['replacement', { change: 'replace' }],
  ['deletion', DELETE],
  ['deletion', { change: 'none', reconcile: null, present: 'unknown', record: 'tombstone' }],
  ['stopped-workload', { change: 'update', diagnostics: [diagnostic('RESTARTS', '')] }],
  ['public-access', grant('allUsers')],
  ['public-access', { ...FIREWALL, change: 'unknown', desired: OPEN }],
  ['public-access', { ...GROUP, desired: { rules: [{ direction: 'ingress', cidr: '0.0.0.0/0' }] } }],
  ['public-access', { provider: 'yandex', kind: 'instance', desired: { address_id: 'e9b1' } }],
  ['public-access', { kind: 'compute.instances', desired: { networkInterfaces: [{ accessConfigs: [{}] }] } }],
  ['public-access', { ...FIREWALL, ...update(OPEN, OPEN, { allowed: [{ ports: ['22'] }] }) }],
  ['move', { ...update({}, { parent: 'folders/1' }, { parent: 'folders/2' }), change: 'move' }],
  ['role-gained', grant('user:ann@example.com')],
  [
    'role-gained',
    { kind: 'bigquery.datasets', ...update({}, {}, { access: [{ role: 'READER', userByEmail: 'ann@example.com' }] }) },
  ],
  ['role-lost', { ...grant('allUsers'), ...DELETE }],
  ['dropped-field', { change: 'none', dropped: [{ path: 'a', actual: 1 }] }],
  ['outside-change', update({ a: 'x' }, { a: 'y' }, { a: 'x' })],
  ['outside-change', update({ a: 'x' }, { a: 'y' }, { a: 'z' })],
  ['outside-change', update({ m: { 'a.b': 1, c: 1 } }, { m: { 'a.b': 2, c: 1 } }, { m: { 'a.b': 1, c: 3 } })],
  ['outside-change', { recorded: {} }],
  ['outside-change', { ...update({}, { a: 'y' }, { a: 'x' }), reverted: ['a'] }],
  ['outside-change', { ...update({}, { a: 'y' }, { a: 'x' }), recorded: null }],
  ['outside-change', update({ a: ['x'] }, { a: ['x', '10.0.0.0/8'] }, { a: ['x', 'z'] })],
  ['outside-change', update({ a: ['x'] }, { a: ['y'] }, { a: ['z'] })],
];

test.each(RANKED)('%s: %j', (kind, step) => {
  expect(kindsOf(step)).toEqual([kind]);
});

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

test.each<[string, StepFields]>([
  ['a held deletion', { ...DELETE, held: 'dry_run' }],
  ['a blocked grant', { ...grant('allUsers'), change: 'blocked' }],
  [
    'alarming words',
    { desired: { description: 'allUsers' }, diagnostics: [diagnostic('UNDECIDED', 'deletes its data')] },
  ],
  ['a rule that denies', { ...FIREWALL, desired: { ...OPEN, denied: [{}] } }],
  ['a way out', { ...GROUP, desired: { rules: [{ direction: 'egress', cidr: '0.0.0.0/0' }] } }],
  ['a rule that was as open before', { ...FIREWALL, ...update(OPEN, OPEN, { description: 'new' }) }],
  ['an edit of the playbook', update({ a: 'x' }, { a: 'x' }, { a: 'z' })],
  ['a value over the default that the resource was made with', update({}, { a: 'y' }, { a: 'x' })],
  [
    'a first write that only adds',
    { ...update({}, { a: ['x'], b: 0 }, { a: ['x', 'y'], b: 1, c: 1 }), recorded: null },
  ],
])('%s is no danger', (_, step) => {
  expect(kindsOf(step)).toEqual([]);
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
  expect(text).toContain("the step's create_only: [size]");
  expect(text).toContain('the secret in password comes from versions/1');
  expect(text).toContain("the step's revision: (not set) → 2");
  expect(text).toContain('the source of the secret in password: versions/1 → versions/2');
  expect(text).not.toContain('@');
});
