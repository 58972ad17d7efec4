import type { Json } from '../../../../core/values/value.ts';
import { refine } from '../../generic/model/refine.ts';
import { withNetworkPath } from './network.ts';

export const refinement = refine('compute.subnetworks', {
  noun: 'subnet',
  example: {
    project: 'acme-net',
    region: 'europe-west1',
    name: 'apps',
    network: 'projects/acme-net/global/networks/shared',
    ipCidrRange: '10.0.0.0/24',
    privateIpGoogleAccess: true,
  },
  naming: { templates: 'projects/{project}/regions/{region}/subnetworks/{name}' },
  input: { normalize: withNetworkPath },
  changes: {
    knownInDepth: true,
    fixed: ['network', 'region', 'description', 'reservedInternalRange', 'internalIpv6Prefix', 'externalIpv6Prefix'],
    canUpdateTo: { ipCidrRange: containsRange },
  },
  lists: {
    // GKE adds ranges of its own.
    shared: { secondaryIpRanges: true },
    keyed: { secondaryIpRanges: 'rangeName' },
  },
  update: {
    methods: { ipCidrRange: 'expandIpCidrRange' },
    removeFirst: ['secondaryIpRanges'],
    oneFieldPerUpdate: true,
  },
  import: {
    // The older spelling of `logConfig.enable`.
    omits: ['enableFlowLogs'],
  },
});

function containsRange(outer: Json, inner: Json | undefined): boolean {
  const [wide, narrow] = [rangeOf(String(outer)), rangeOf(String(inner))];
  return wide.start <= narrow.start && narrow.end <= wide.end;
}

function rangeOf(cidr: string): { start: number; end: number } {
  const [address = '', length] = cidr.split('/');
  const start = address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
  return { start, end: start + 2 ** (32 - Number(length)) };
}
