import { objectsAt } from '../../../json.ts';
import { refusal } from '../fields.ts';
import { type Habits, isStrict } from '../request.ts';

export const ROUTERS: Habits = {
  check: (router, _live, request) => {
    const interfaces = objectsAt(router, 'interfaces').map(({ name }) => name);
    const peers = isStrict(request) ? objectsAt(router, 'bgpPeers') : [];
    const at = peers.findIndex(({ interfaceName }) => interfaceName && !interfaces.includes(interfaceName));
    if (at >= 0) throw refusal(`Invalid value for field 'resource.bgpPeers[${at}].interfaceName': no such interface.`);
  },
};
