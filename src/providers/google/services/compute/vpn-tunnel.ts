import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('compute.vpnTunnels', {
  knownInDepth: true,
  sets: ['localTrafficSelector', 'remoteTrafficSelector'],
});
