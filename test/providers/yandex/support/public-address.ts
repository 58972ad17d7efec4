import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { DISK, MACHINE } from '../../../support/scenes/yandex.ts';
import { NETWORK } from '../../../support/yandex-services/documented.ts';
import type { Steps } from '../../../support/yandex-services/steps.ts';
import { ZONE } from './steps.ts';

export const [ADD, REMOVE] = ['add-one-to-one-nat', 'remove-one-to-one-nat'];
export const DYNAMIC = { nat: true };
export const reserved = (step: string) => ({ address_dependency: step });
export const address = (name: string, keys = {}): Steps => ({ [name]: ['vpc.address', { name, zone_id: ZONE }, keys] });

/** A machine with its own boot disk. */
export function machine(name: string, input: object = {}, keys: object = {}): Steps {
  const disk = `${name}-boot`;
  return {
    [`${name}_boot`]: ['compute.disk', { name: disk, ...DISK }],
    [name]: ['compute.instance', { name, ...MACHINE, boot_disk_dependency: `${name}_boot`, ...input }, keys],
  };
}

/** The machine `vm`, beside the reserved addresses `one` and `two`. */
export function site(input: object = {}, keys: object = {}): Steps {
  return { ...NETWORK, ...address('one'), ...address('two'), ...machine('vm', input, keys) };
}

export function machineNamed({ fake }: YcCloud, name = 'vm') {
  return Object.values(fake.state().resources.instance).find((one) => one.name === name);
}

export const ipOfMachine = (cloud: YcCloud, name = 'vm') => machineNamed(cloud, name)?.networkInterfaces[0]?.natAddress;

export function addressNamed({ fake }: YcCloud, name: string) {
  return Object.values(fake.state().resources.address).find((one) => one.name === name);
}

export const ipOf = (cloud: YcCloud, name: string) => addressNamed(cloud, name)?.address ?? 'none';

/** The verbs of the commands that have changed a machine, without those for labels. */
export function machineVerbs({ writes }: YcCloud): readonly string[] {
  return writes.flatMap((words) => /^compute instance (?!.*-labels)(.*)/.exec(words)?.[1] ?? []);
}

export function byHand(cloud: YcCloud, verb: string, name = 'vm', ...flags: readonly string[]) {
  return cloud.yc('compute', 'instance', verb, '--name', name, ...flags);
}
