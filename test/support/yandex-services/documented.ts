import type { Stored } from '../../../src/emulator/yc/world/state.ts';
import { stepAt } from '../cloud/google.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { EVERYTHING, only, type Steps, SUBNET } from './steps.ts';

export const NETWORK: Steps = { ...only(EVERYTHING, 'net'), sub: ['vpc.subnet', SUBNET] };

/** A step's change, followed by all that the plan says about it. */
export async function planned(cloud: YcCloud, address: string, ...flags: readonly string[]): Promise<string> {
  const { change, diagnostics } = stepAt((await cloud.plan(...flags)).plan, address);
  return [change, ...diagnostics.map(({ code, detail, hint }) => `${code}: ${detail} ${hint ?? ''}`)].join('\n');
}

/** Somebody changes the only resource of a kind in the console. */
export function inConsole(cloud: YcCloud, words: string, change: (stored: Stored) => unknown): void {
  cloud.fake.change(({ services }) => {
    for (const stored of Object.values(services[words] ?? {})) if (stored.madeFor === undefined) change(stored);
  });
}

export function driftOfLog(cloud: YcCloud, ...flags: readonly string[]) {
  return cloud.run(['drift', '--credential', 'sandbox', ...flags]);
}
