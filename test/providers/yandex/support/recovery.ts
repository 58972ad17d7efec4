import type { Recovery } from '../../../../src/providers/lifecycle-provider.ts';
import { type Cloud, targetOf } from './cloud.ts';
import { declared, network } from './steps.ts';

export function recoveryOf({ provider }: Cloud): Recovery {
  if (provider.recovery === undefined) throw new Error('the provider can not recover');
  return provider.recovery;
}

export const NETWORK = () => targetOf(declared(network()));
