import { EVERY_WRITE, type PreflightRules } from '../../definition/preflight-rules.ts';
import { isUsable } from './test-by-reading.ts';

const NETWORK_POLICY = { permission: 'compute.networks.updatePolicy', field: 'network' };
const NEW_MACHINES = { on: ['create', 'update'], ifSent: /"(instanceTemplate|versions)":/ } as const;

export const preflight: PreflightRules = {
  methods: [[/^(compute\.backend\w+)\.setEdgeSecurityPolicy$/, '$1.setSecurityPolicy']],
  derivesPermissions: true,
  alsoNeeded: {
    'compute.firewalls': [{ ...NETWORK_POLICY, on: EVERY_WRITE }],
    'compute.instanceGroupManagers': [
      { permission: 'compute.instances.create', ...NEW_MACHINES },
      { permission: 'compute.disks.create', ...NEW_MACHINES },
      { permission: 'compute.instanceGroups.delete', on: ['delete'] },
    ],
    'compute.routes': [{ ...NETWORK_POLICY, on: ['create'] }],
    'compute.subnetworks': [{ ...NETWORK_POLICY, on: ['create'] }],
  },
  otherMethods: {
    'compute.instances': [
      {
        field: 'disks.initializeParams.diskSizeGb',
        path: /\/disks\/[^/]+\/resize$/,
        permission: 'compute.disks.resize',
      },
    ],
  },
  fallbackTest: isUsable,
  runsAsAccount: true,
  runsNewCode: /\/instances\/[^/]+\/(setMetadata|setServiceAccount|attachDisk)$/,
  enabledIn: 'own project',
  needsBilling: true,
  furtherReads: {
    'compute.instances': ['compute.disks.get', 'compute.machineTypes.get'],
    'compute.instanceTemplates': ['compute.machineTypes.get'],
  },
};
