import { describe, expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import type { PlanStep } from '../../../src/core/documents/plan.ts';
import { PLAIN, planOf, planStep } from '../support/plans.ts';
import { planBody, renderPlan, VERBOSE } from '../support/render.ts';

describe('loops', () => {
  const instances = (change: PlanStep['change'], number: number) =>
    Array.from({ length: number }, (_, index) =>
      planStep({
        present: change !== 'create',
        address: `p[${index}]`,
        step: 'p',
        change,
        desired: { project_id: `p-${index}` },
        actual: { project_id: `p-${index}` },
      }),
    );

  test('creates beyond 25 are counted', () => {
    const text = planBody(instances('create', 1000));
    expect(text).toContain('+ p: create 1000 projects\n');
    expect(text).toContain('    … and 975 more like these (-v lists them all)\n');
    expect(text.match(/project p-/g)).toHaveLength(25);
    expect(planBody(instances('create', 1000), VERBOSE).match(/project p-/g)).toHaveLength(1000);
  });

  test.each(['delete', 'update', 'move', 'undelete', 'replace', 'adopt'] as const)(
    'a %s is never left out',
    (change) => {
      expect(planBody(instances(change, 60)).match(/project p-/g)).toHaveLength(60);
    },
  );

  test('an instance with a warning is listed wherever it stands', () => {
    const steps = instances('create', 40).map((step, index) =>
      index === 39 ? { ...step, diagnostics: [diagnostic('OTHER_STACK', 'Stack blue owns it.')] } : step,
    );
    expect(planBody(steps)).toContain('+ p[39]  project p-39\n        warning[OTHER_STACK]');
    expect(planBody(steps)).toContain('… and 14 more');
  });

  test('a diagnostic common to all instances is printed once, and hides none of them', () => {
    const note = diagnostic('NOT_VISIBLE', 'It does not exist, or may not be seen.', { severity: 'note' });
    const steps = instances('create', 40).map((step) => ({
      ...step,
      present: 'unknown' as const,
      diagnostics: [note, diagnostic('RECORD_MISMATCH', 'By the log.')].map((one) => ({
        ...one,
        address: step.address,
      })),
    }));
    const text = planBody(steps);
    expect(text.match(/By the log/g)).toHaveLength(1);
    expect(text).not.toContain('It does not exist');
    expect(text).toContain('… and 15 more');
    expect(text).not.toContain('the create will fail');
  });

  test('instances with different changes are listed separately', () => {
    const text = planBody([...instances('create', 2), ...instances('delete', 2)]);
    expect(text).toContain('+ p: create 2 projects');
    expect(text).toContain('- p: delete 2 projects');
  });
});

const loop = (length: number, fields: (index: number) => Partial<PlanStep>) =>
  Array.from({ length }, (_, index) => planStep({ step: 'p', address: `p[${index}]`, ...fields(index) }));
const printed = (steps: readonly PlanStep[]) => renderPlan(planOf(steps), PLAIN);
const project = (index: number) => ({ project_id: `p-${index}`, display_name: `P ${index}`, parent: 'folders/1' });

test.each([
  ['google.cloudresourcemanager.projects.iam.ensure_binding', 'member'],
  ['google.iam.bindings.ensure', 'member'],
  ['google.serviceusage.services.enable', 'service_name'],
  ['google.cloudbilling.projects.link', 'project_id'],
])('%s is never folded', (action, field) => {
  const text = printed(loop(40, (index) => ({ action, desired: { [field]: `value-${index}` } })));
  expect(text.match(/value-\d+/g)).toHaveLength(40);
});

test.each<Partial<PlanStep>>([
  { desired: { ...project(0), parent: 'folders/2' } },
  { desired: { ...project(0), labels: { env: 'prod' } } },
  { stack: 'other' },
  { diagnostics: [diagnostic('USAGE', 'Look here.', { severity: 'warning' })] },
])('steps that differ in more than their name are listed: %j', (difference) => {
  const text = printed(loop(40, (index) => ({ desired: project(index), ...(index >= 38 ? difference : {}) })));
  expect(text).toContain('p[38]');
  expect(text).toContain('p[39]');
  expect(text).toContain('and 13 more like these');
});

test('a step is listed after the steps that it depends on', () => {
  const step = (address: string, ...needs: string[]) =>
    planStep({ address, step: address.slice(0, 1), depends_on: needs });
  const order = (...steps: PlanStep[]) => printed(steps).match(/\w\[\d\]/g);
  expect(order(step('a[0]'), step('b[0]'), step('a[1]', 'b[0]'))).toEqual(['b[0]', 'a[0]', 'a[1]']);
  expect(order(step('a[0]'), step('b[0]', 'a[0]'), step('a[1]', 'b[0]'))).toEqual(['a[0]', 'b[0]', 'a[1]']);
});

test('long members and long lists are printed whole', () => {
  const member = `principalSet://iam.googleapis.com/${'x'.repeat(200)}/stranger`;
  const rules = [...Array.from({ length: 50 }, (_, index) => `10.0.${index}.0/24`), '0.0.0.0/0'];
  const action = 'google.cloudresourcemanager.projects.iam.ensure_binding';
  expect(printed([planStep({ action, desired: { member } })])).toContain('/stranger');
  expect(printed([planStep({ desired: { rules } })])).toContain('0.0.0.0/0');
});

test('a long list of dangers keeps those that are warnings', () => {
  const diagnostics = [diagnostic('GRANTS_LOST', 'Ann loses her role.', { hint: 'Declare it.' })];
  const action = 'google.cloudresourcemanager.projects.iam.ensure_binding';
  const desired = { project_id: 'p', role: 'roles/viewer', member: 'user:bo@acme.example' };
  const removals = loop(11, () => ({ action, desired, change: 'delete', present: true }));
  const text = printed([...removals, planStep({ change: 'replace', present: true, diagnostics })]);
  expect(text).toMatch(
    /^Roles lost \(12\):\n.*Ann loses her role\.\s+\[GRANTS_LOST\]\s+Hint:\s+Declare\s+it\.\n {2}… and 11 more/m,
  );
  expect(text.match(/Ann loses/g)).toHaveLength(1);
});
