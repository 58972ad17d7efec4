import { precondition } from '../../wire/errors.ts';
import type { Habits } from '../request.ts';

export const AUTHORITIES: Habits = {
  defaults: ({ type }) => ({ state: type === 'SUBORDINATE' ? 'AWAITING_USER_ACTIVATION' : 'STAGED' }),
  setters: { enable: () => ({ state: 'ENABLED' }), disable: () => ({ state: 'DISABLED' }) },
  beforeDelete: ({ state }) => {
    if (state === 'ENABLED') throw precondition([], 'An enabled certificate authority cannot be deleted.');
  },
};
