import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import {
  type Asset,
  type AuditNames,
  BUILT_IN,
  collectionOf,
  lastId,
  OF_GKE,
  OF_PARENT,
  type Surroundings,
} from '../../definition/audit-names.ts';
import { valueOr } from '../../reads/reads.ts';
import { encodeName, relativeName } from '../../tables/names.ts';

const API = 'compute.googleapis.com';
const OF_DEFAULT_NETWORK = 'the default network, its subnets and its rules';
const OF_GROUP = 'machines of managed groups';

/** By the last collection and id of a name. */
const BY_NAME: readonly (readonly [RegExp, string])[] = [
  [/^projects\/|^instanceSettings\/|\/instanceSettings$/, BUILT_IN],
  [/^(networks|subnetworks)\/default$|^firewalls\/default-allow-(ssh|rdp|icmp|internal)$/, OF_DEFAULT_NETWORK],
  [/^routes\/(default|peering)-route-/, 'routes of networks and peerings'],
  [/^instanceGroup(Manager)?s\/gk[e3]-.+-grp$|^instanceTemplates\/gk[e3]-.+-[0-9a-f]{8}$/, OF_GKE],
  [/^firewalls\/gk[e3]-.+-[0-9a-f]{8}-(all|vms|master|ssh|inkubelet|exkubelet)$/, OF_GKE],
  [/^(?!instances\/|disks\/|networks\/|subnetworks\/)\w+\/(k8s[12]-[0-9a-z]{8}-|gkegw1-|k8s-.*[0-9a-f]{16})/, OF_GKE],
  [/^firewalls\/aet-|^addresses\/serverless-ipv[46]-(\w+-)?\d{10,}$/, OF_PARENT],
];

export const auditNames: AuditNames = {
  logsIds: true,
  madeBy: (asset, around) => {
    const tail = asset.name.split('/').slice(-2).join('/');
    const named = BY_NAME.find(([pattern]) => pattern.test(tail))?.[1];
    if (named !== undefined) return named;
    if (asset.description.includes('kubernetes.io/')) return OF_GKE;
    return PARTS.get(collectionOf(asset.name))?.(asset, around) ?? null;
  },
  liveMadeBy: ({ metadata }) => {
    const creator = listOf(objectOf(metadata)['items'])
      .map(objectOf)
      .find(({ key }) => key === 'created-by');
    return textAt(creator ?? {}, 'value').includes('/instanceGroupManagers/') ? OF_GROUP : null;
  },
};

const PARTS = new Map<string, AuditNames['madeBy']>([
  ['disks', (disk) => (isMadeWithMachine(disk) ? 'disks that were created with their machine' : null)],
  ['instanceGroups', (group, around) => (namesake(group, 'instanceGroupManagers', around) ? OF_PARENT : null)],
  [
    'subnetworks',
    async (subnet, around) => ((await isAutomatic(subnet, around)) ? 'subnets of auto-mode networks' : null),
  ],
  ['instances', async (machine, around) => ((await isInGroup(machine, around)) ? OF_GROUP : null)],
]);

function namesake(asset: Asset, collection: string, { siblings }: Surroundings): Asset | undefined {
  return siblings(asset, collection).find(({ name }) => lastId(name) === lastId(asset.name));
}

/** A disk that is created with its machine has the machine's name, and each further disk adds a number. */
function isMadeWithMachine({ name, attributes }: Asset): boolean {
  const names = [lastId(name), lastId(name).replace(/-\d{1,2}$/, '')];
  return listOf(attributes['users']).some((user) => names.includes(lastId(String(user))));
}

/** People also name a subnet after its network, so only the network shows whether the subnet is automatic. */
async function isAutomatic(subnet: Asset, around: Surroundings): Promise<boolean> {
  const network = namesake(subnet, 'networks', around);
  if (network === undefined) return false;
  const live = await around.reads.get({ service: API, method: 'GET', path: `compute/v1/${encodeName(network.name)}` });
  return valueOr(live, {})['autoCreateSubnetworks'] === true;
}

/** A name such as `web-test` may only look like that of a group's machine, so the groups are read. */
async function isInGroup(machine: Asset, { siblings, reads }: Surroundings): Promise<boolean> {
  if (!/-[a-z0-9]{4}$/.test(machine.name)) return false;
  const inProject = (name: string) => relativeName(name).split('/').slice(2).join('/');
  const membersOf = (group: Asset) =>
    reads.cached(`members ${group.name}`, async () => {
      const path = `compute/v1/${encodeName(group.name)}/listManagedInstances`;
      const answer: JsonObject = valueOr(
        await reads.get({ service: API, method: 'POST', path, hasFallback: true }),
        {},
      );
      return new Set(listOf(answer['managedInstances']).map((one) => inProject(textAt(objectOf(one), 'instance'))));
    });
  const groups = siblings(machine, 'instanceGroupManagers').filter(({ name }) => !/^gk[e3]-/.test(lastId(name)));
  return (await Promise.all(groups.map(membersOf))).some((members) => members.has(inProject(machine.name)));
}
