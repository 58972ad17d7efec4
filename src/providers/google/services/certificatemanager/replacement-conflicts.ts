import { isNot, type Successors } from '../../definition/replacement-conflicts.ts';

export const successors: Successors = {
  'certificatemanager.certificates': {
    warmUp: {
      reason: 'A managed certificate is provisioned after it is created, and may need hours to be active.',
      useBoth: 'list both certificates in the map entry or the proxy',
      startsIdle: ({ managed }) => managed != null,
      isIdle: isNot('managed.state', 'ACTIVE'),
      blocksEarlySwitch: true,
    },
  },
};
