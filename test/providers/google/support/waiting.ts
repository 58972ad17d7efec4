import { pollLimits } from '../../../../src/apply/time-limit.ts';
import { P } from '../generic/support/writing.ts';
import type { Cloud } from './cloud.ts';
import { declared, stepOf } from './steps.ts';

export const network = stepOf('it', 'compute.networks.ensure', {
  name: `${P}/global/networks/n`,
  autoCreateSubnetworks: false,
});
export const UNSTATED = { poll: {}, timeoutMs: null };
export const poll = pollLimits(UNSTATED, declared(network).action, 'plan');
export const sleptSecs = ({ sleeps }: Pick<Cloud, 'sleeps'>) => sleeps.reduce((sum, ms) => sum + ms, 0) / 1000;

export function refuse(
  cloud: Cloud,
  times: number,
  status: number,
  message: string,
  reason = '',
  method = 'POST',
): void {
  const body = { error: { code: status, message, errors: [{ reason }] } };
  cloud.emulator.addFault({ method, times, action: { kind: 'respond', status, body } });
}
