import { BLANK_STEP, type Output, type Playbook, type Step } from '../../../src/core/steps/step.ts';

const source = { file: 'playbook.yaml', line: 1, column: 1 };

export function stepAt(address: string, fields: Partial<Step> = {}): Step {
  return { ...BLANK_STEP, address, name: address, source, provider: 'google', action: '', input: {}, ...fields };
}

export function outputNamed(name: string, fields: Partial<Output> = {}): Output {
  return { name, value: name, source, ...fields };
}

export function playbookNamed(name: string, addresses: readonly string[], fields: Partial<Playbook> = {}): Playbook {
  const steps = addresses.map((address, index) => stepAt(address, { index }));
  return { path: `${name}.yaml`, name, sha256: '', steps, ...fields };
}
