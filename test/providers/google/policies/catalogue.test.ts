import { expect, test } from 'vitest';
import { googlePolicies } from '../../../../src/providers/google/policies/catalogue.ts';
import { declared, stepOf } from '../support/steps.ts';

const named = (type: string) => [...googlePolicies.kindsNamed(type)];

test.each([
  ['google.storage.buckets', 'google.storage.buckets'],
  ['storage.googleapis.com/Bucket', 'google.storage.buckets'],
  ['sqladmin.googleapis.com/Instance', 'google.sqladmin.instances'],
  ['sqladmin.googleapis.com/DatabaseInstance', 'google.sqladmin.instances'],
  ['cloudbuild.googleapis.com/BuildTrigger', 'google.cloudbuild.triggers'],
  ['cloudresourcemanager.googleapis.com/Project', 'google.cloudresourcemanager.projects'],
  ['iam.googleapis.com/AllowPolicy', 'google.iam.bindings'],
])('the type %s names %s', (type, kind) => {
  expect(named(type)).toEqual([kind]);
});

test.each(['google.storage.bukets', 'storage.buckets', 'storage.googleapis.com/Topic', 'google.nothing.*'])(
  '%s names no kind',
  (type) => {
    expect(named(type)).toEqual([]);
  },
);

test("a wildcard names a service's kinds, and no others", () => {
  const kinds = named('google.pubsub.*');
  expect(kinds).toEqual(expect.arrayContaining(['google.pubsub.topics', 'google.pubsub.schemas']));
  expect(kinds.filter((kind) => !kind.startsWith('google.pubsub.'))).toEqual([]);
});

test('a grant on a project has the same two kinds, whichever action makes it', () => {
  const grant = { role: 'roles/viewer', member: 'user:ann@acme.example' };
  const steps = [
    stepOf('own', 'cloudresourcemanager.projects.iam.ensure_binding', { project_id: 'acme-web', ...grant }),
    stepOf('any', 'iam.bindings.ensure', { resource: 'projects/acme-web', ...grant }),
  ];
  for (const step of steps)
    expect(googlePolicies.kindsOf(declared(step)).toSorted()).toEqual([
      'google.cloudresourcemanager.projects.iam',
      'google.iam.bindings',
    ]);
});
