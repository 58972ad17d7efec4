import { type JsonObject, stringAt } from '../../../json.ts';
import { invalidArgument, precondition } from '../../wire/errors.ts';
import { about, type Habits, isStrict, type StoreRequest, storedBelow } from '../request.ts';
import { saveNew } from '../resources.ts';

/** An instance's size is a number of processors and a machine type. Either gives the other, and both must agree. */
export function inBothForms(size: JsonObject | undefined): JsonObject | undefined {
  if (!size?.['cpuCount'] && !size?.['machineType']) return size;
  const machineType = stringAt(size, 'machineType') || `n2-highmem-${size['cpuCount']}`;
  const cpuCount = Number(machineType.split('-')[2]);
  if (Number(size['cpuCount'] || cpuCount) !== cpuCount)
    throw invalidArgument(`The CPU count ${size['cpuCount']} does not match the machine type ${machineType}.`);
  return { ...size, cpuCount, machineType };
}

export const ALLOYDB_CLUSTERS: Habits = {
  defaults: ({ secondaryConfig }) => ({ clusterType: secondaryConfig ? 'SECONDARY' : 'PRIMARY' }),
  afterCreate: (_, request) => {
    const administrator = { userType: 'ALLOYDB_BUILT_IN', databaseRoles: ['alloydbsuperuser'] };
    saveNew(about(request, `${request.name}/users/postgres`, {}), administrator);
  },
};

function clusterHas(request: StoreRequest, ...types: readonly string[]): boolean {
  const instances = storedBelow(request, request.name.replace(/[^/]+$/, ''));
  return instances.some(([, { instanceType }]) => types.includes(String(instanceType)));
}

/** Habits of the host, since a collection `instances` here would attract Cloud SQL's requests that name no host. */
export const READ_POOL_ORDER: Habits = {
  check: ({ instanceType }, live, request) => {
    const isNewPool = live === undefined && instanceType === 'READ_POOL';
    if (isStrict(request) && isNewPool && !clusterHas(request, 'PRIMARY', 'SECONDARY'))
      throw precondition([], 'A read pool needs a primary or secondary instance in its cluster.');
  },
  beforeDelete: ({ instanceType }, request) => {
    if (isStrict(request) && instanceType === 'PRIMARY' && clusterHas(request, 'READ_POOL'))
      throw precondition([], 'A primary instance cannot be deleted while its cluster has a read pool.');
  },
};
