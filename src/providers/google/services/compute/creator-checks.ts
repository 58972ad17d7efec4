// The marks of Compute's resources that a pattern can't express.
import { lastId } from '../../../../core/text/last-part.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { listOf, objectOf, onceWeakly, textAt } from '../../../../core/values/value.ts';
import type { Asset } from '../../definition/audit-names.ts';
import type { Surroundings } from '../../definition/creator-marks.ts';
import { encodeName, relativeName } from '../../tables/names.ts';

const inProject = (link: string) => relativeName(link).split('/').slice(2).join('/');

function namesake(asset: Asset, collection: string, around: Surroundings): Asset | undefined {
  return around.siblings(asset, collection).find(({ name }) => lastId(name) === lastId(asset.name));
}

export function hasGroupManager(group: Asset, around: Surroundings): boolean {
  return namesake(group, 'instanceGroupManagers', around) !== undefined;
}

/** A disk that is created with its machine has the machine's name, and each further disk adds a number. */
export function machineOf({ name, attributes, home }: Asset): string | null {
  const names = [lastId(name), lastId(name).replace(/-\d{1,2}$/, '')];
  const machine = listOf(attributes['users']).find((user) => names.includes(lastId(String(user))));
  return machine === undefined ? null : `${home}/${inProject(String(machine))}`;
}

/** People also name a subnet after its network, so only the network shows whether the subnet is automatic. */
export async function isAutomaticSubnet(subnet: Asset, around: Surroundings): Promise<boolean> {
  const id = lastId(subnet.name);
  const network = textAt(subnet.attributes, 'network') || namesake(subnet, 'networks', around)?.name;
  if (lastId(network ?? '') !== id) return false;
  const { autoCreateSubnetworks } = await around.fieldsOf(subnet, `${subnet.home}/global/networks/${id}`);
  return autoCreateSubnetworks === true;
}

/** A name such as `web-test` may only look like that of a group's machine. */
export async function isInGroup(machine: Asset, around: Surroundings, name = machine.name): Promise<boolean> {
  if ((await groupMembers(around.siblings(machine, 'instanceGroupManagers'), around)).has(inProject(name))) return true;
  const items = listOf(valueAt(await around.fieldsOf(machine, name), 'metadata.items')).map(objectOf);
  return items.some(({ key, value }) => key === 'created-by' && String(value).includes('/instanceGroupManagers/'));
}

export async function isDiskInGroup(disk: Asset, around: Surroundings): Promise<boolean> {
  const machine = machineOf(disk);
  return machine !== null && (await isInGroup(disk, around, machine));
}

/** One request for each group saves a read of each machine. GKE's nodes are known by their label. */
const groupMembers = onceWeakly(
  async (groups: readonly Asset[], around: Surroundings): Promise<ReadonlySet<string>> => {
    const membersOf = async ({ name }: Asset) => {
      if (/^gk[e3]-/.test(lastId(name))) return [];
      const path = `compute/v1/${encodeName(name)}/listManagedInstances`;
      const { managedInstances } = await around.get({ service: 'compute.googleapis.com', method: 'POST', path });
      return listOf(managedInstances).map((one) => inProject(textAt(objectOf(one), 'instance')));
    };
    return new Set((await Promise.all(groups.map(membersOf))).flat());
  },
);

export async function letsAnybodyIn(rule: Asset, around: Surroundings): Promise<boolean> {
  const { allowed, sourceRanges } = await around.fieldsOf(rule);
  return listOf(allowed).length > 0 && listOf(sourceRanges).some((range) => /\/[0-7]$/.test(String(range)));
}
