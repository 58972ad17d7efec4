import { expect, it } from 'vitest';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { declared, stepOf } from '../../support/steps.ts';

const P = 'projects/acme-logs';

it('locks only kinds that exist, by a collection in their names', () => {
  // The owner's lock may be one of the provider's facts.
  const lockOf = (kind: string) => GENERIC_KINDS.named(kind)?.api.collections()[0]?.rules.lock;
  const wrong = GENERIC_KINDS.refinements.flatMap(({ kind, lock }) => {
    if (lock === undefined) return [];
    const hasScope = (pattern: string) => ['run', 'parent'].includes(lock.per) || pattern.includes(`${lock.per}/*`);
    const collections = GENERIC_KINDS.named(kind)?.api.collections() ?? [];
    const isOwner = (other: string) => other.split('.')[0] === kind.split('.')[0] && other.endsWith(`.${lock.with}`);
    const hasOwner = GENERIC_KINDS.refinements.some(
      (other) => isOwner(other.kind) && lockOf(other.kind)?.per === lock.per,
    );
    const exists = collections.some((one) => `${one.service}.${one.kind}` === kind && hasScope(one.pattern));
    return exists && (lock.with === undefined || hasOwner) ? [] : kind;
  });
  expect(wrong).toEqual([]);
});

it.each([
  ['sqladmin.instances', 'instances/a', 'sqladmin.instances.users', 'instances/a/users/u', true],
  ['sqladmin.instances', 'instances/a', 'sqladmin.instances', 'instances/b', false],
  [
    'container.clusters',
    'zones/z/clusters/c',
    'container.clusters.nodePools',
    'locations/z/clusters/c/nodePools/p',
    true,
  ],
  ['compute.routers', 'regions/r/routers/a', 'compute.routers.nats', 'regions/r/routers/a/nats/n', true],
  ['compute.routes', 'global/routes/r', 'compute.networks.peerings', 'global/networks/n/peerings/p', true],
  ['file.backups', 'locations/a/backups/b', 'file.instances.snapshots', 'locations/b/instances/i/snapshots/s', true],
])('%s %s and %s %s share a lock: %s', (kind, name, otherKind, otherName, isShared) => {
  const lock = (of: string, at: string) => declared(stepOf('it', `${of}.delete`, { name: `${P}/${at}` })).batchKey;
  expect(lock(kind, name)).not.toBeNull();
  expect(lock(kind, name) === lock(otherKind, otherName)).toBe(isShared);
});
