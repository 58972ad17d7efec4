import { refine } from '../generic/refine.ts';

export const refinement = refine('compute.vpnTunnels', {
  knownInDepth: true,
  sets: ['localTrafficSelector', 'remoteTrafficSelector'],
});
