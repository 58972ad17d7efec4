import { expect, test } from 'vitest';
import { unknownOf } from '../../../../src/core/values/value.ts';
import { policyEntry } from '../../../../src/providers/google/definition/policy-entry.ts';
import { projectUrn } from '../../../../src/providers/google/names.ts';
import { targetOf } from '../support/cloud.ts';
import { ok, present, refusal, scripted, TOPIC } from '../support/scripted.ts';
import { declared, stepOf } from '../support/steps.ts';

const FULL = `//pubsub.googleapis.com/${TOPIC}`;
const GRANT = { role: 'roles/viewer', member: 'user:ann@acme.example' };
const entry = policyEntry('pubsub.topics', () => present());
const declaration = declared(stepOf('it', 'iam.bindings.ensure', { ...GRANT, resource: FULL }));

test('an entry lies in the resource that has the policy, and in its project', () => {
  const containers = (resource: string) => entry.containers('', { resource });
  expect(containers(FULL)).toEqual([expect.stringContaining(TOPIC), projectUrn('acme-logs')]);
  expect(['projects/acme-logs', 'folders/7', 'organizations/9'].map(containers)).toEqual([
    [projectUrn('acme-logs')],
    ['folders/7'],
    [],
  ]);
});

test('only the entries of one policy share a write', () => {
  expect(entry.batchKey({ resource: FULL, role: 'a' })).toBe(entry.batchKey({ resource: FULL, role: 'b' }));
  expect(entry.batchKey({ resource: FULL })).not.toBe(entry.batchKey({ resource: 'folders/7' }));
});

test.each([
  ['is read', 'present', {}, [ok({ etag: 'a' })]],
  ['is refused', 'unreadable', {}, [refusal(403)]],
  [
    'is of an unknown resource',
    'unreadable',
    { desired: { resource: unknownOf([{ address: 'x', path: 'resource' }]) } },
    [],
  ],
  [
    'is of a resource that the plan creates',
    'absent',
    { declaration: { ...declaration, needs: ['x'] }, pending: new Set(['x']) },
    [],
  ],
])('an entry whose policy %s is %s', async (_, kind, more, script) => {
  expect((await entry.observe(targetOf(declaration, more), scripted(script).reads)).kind).toBe(kind);
});

test.each([
  ['pubsub.topics.ensure', { name: TOPIC }, 'resource', FULL],
  ['pubsub.topics.ensure', { name: TOPIC }, 'resource.name', FULL],
  [
    'cloudresourcemanager.projects.ensure',
    { project_id: 'acme-logs', parent: 'folders/7' },
    'resource',
    'projects/acme-logs',
  ],
])('a reference to the step %s names its resource offline (%#)', (action, input, path, resource) => {
  const grant = stepOf('it', 'iam.bindings.ensure', { ...GRANT, resource: unknownOf([{ address: 'x', path }]) });
  expect(declared(grant, [stepOf('x', action, input)]).desired).toMatchObject({ resource });
});
