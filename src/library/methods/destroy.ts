import { PLAYBOOK_FLAGS, reworded } from '../flags.ts';
import { planOrApply } from '../run/apply-plan.ts';
import type { Method } from '../run/call.ts';

const CONFIRM = reworded('confirm', 'the digest of the reviewed destruction');

export const method: Method = {
  flags: [CONFIRM, ...PLAYBOOK_FLAGS, 'preflight', 'save'],
  run: planOrApply,
};
