import { expect } from 'vitest';
import type { Step } from '../../../../src/core/steps/step.ts';
import { gateway, linked, said } from './steps.ts';

export const ADDRESSES = ['network', 'subnet', 'firewall', 'address', 'boot_disk', 'instance'];

export function forAll(value: string | null) {
  return Object.fromEntries(ADDRESSES.map((name) => [name, value]));
}

/** An invalid step in a valid gateway, the expected code, and a fragment of the message. */
export type Refusal = readonly [what: string, step: Step, code: string, word: string];

export function expectRefused(step: Step, code: string, word: string): void {
  const { diagnostics } = linked(gateway(step));
  expect(diagnostics.map((item) => item.code)).toContain(code);
  expect(said(diagnostics)).toContain(word);
  expect(diagnostics.every((item) => item.address === step.address || item.code !== code)).toBe(true);
}
