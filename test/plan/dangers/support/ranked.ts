import { diagnostic } from '../../../../src/core/diagnostics.ts';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import type { StepFields } from '../../../views/support/plans.ts';

export const DELETE = { change: 'delete', present: true } as const;
export const OPEN = { sourceRanges: ['0.0.0.0/0'] };
export const FIREWALL = { kind: 'compute.firewalls' };
export const GROUP = { provider: 'yandex', kind: 'security_group' };
export const grant = (member: string): StepFields => ({
  action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
  desired: { resource: 'projects/p', role: 'roles/owner', member },
});

export function update(recorded: JsonObject, actual: JsonObject, changed: JsonObject): StepFields {
  const sides = Object.entries(changed).map(([field, desired]) => [field, { desired, actual: actual[field] ?? null }]);
  const desired = { ...recorded, ...changed };
  return { change: 'update', present: true, recorded, actual, desired, diff: Object.fromEntries(sides) };
}

/** A step for each kind of danger, the gravest first. */
export const RANKED: readonly (readonly [string, StepFields])[] = [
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
