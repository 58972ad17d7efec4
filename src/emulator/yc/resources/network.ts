import { precondition } from '../cli/failures.ts';
import { addServiceZones, removeServiceZones } from '../services/dns.ts';
import { newId, VPC_PREFIX } from '../world/ids.ts';
import type { Network } from '../world/state.ts';
import { commandsOf, labelEdits } from './define.ts';
import { defaultRules } from './security-group-rules.ts';

export const networkCommands = commandsOf({
  kind: 'network',
  columns: ['id', 'name'],
  edits: labelEdits('network'),
  view(_call, network) {
    const lag = network.defaultGroupLagReads ?? 0;
    network.defaultGroupLagReads = Math.max(0, lag - 1);
    return { default_security_group_id: lag === 0 ? network.defaultSecurityGroupId : undefined };
  },
  create(call, base) {
    const { world } = call;
    const network: Network = { ...base, id: newId(VPC_PREFIX), defaultSecurityGroupId: newId(VPC_PREFIX) };
    world.put('security_group', {
      id: network.defaultSecurityGroupId,
      ...base,
      name: `default-sg-${network.id}`,
      description: 'Default security group for network',
      labels: {},
      networkId: network.id,
      isDefault: true,
      rules: defaultRules(call),
    });
    addServiceZones(world, network);
    const lag = world.knobs.defaultGroupLagReads ?? 0;
    // The response of the create uses up one read.
    if (lag > 0) network.defaultGroupLagReads = lag + 1;
    return network;
  },
  beforeDelete(world, network) {
    const used =
      world.all('subnet').some((subnet) => subnet.networkId === network.id) ||
      world.all('security_group').some((group) => group.networkId === network.id && !group.isDefault);
    if (used) throw precondition(`Network ${network.id} is not empty`);
    if (network.isHeld && world.knobs.services?.holdsNetworks) throw precondition(`Network ${network.id} is in use`);
    world.remove('security_group', network.defaultSecurityGroupId);
    removeServiceZones(world, network.id);
  },
});
