import type { TerraformResource, TranslationStep } from '../../../core/documents/terraform-import.ts';
import { INDEXES, indexIn } from './configuration.ts';
import type { Instance, TerraformDocument } from './document.ts';

type Origin = Pick<TranslationStep, 'key' | 'names' | 'origin' | 'block' | 'section' | 'loop'>;

/** `suffix` tells the steps of one resource apart. */
export function stepKey({ address }: Instance, suffix?: string): string {
  return suffix === undefined ? address : `${address} ${suffix}`;
}

/** The parts of a step that follow from its Terraform address. */
export function originOf(instance: Instance, { secrets: { redact } }: TerraformDocument, suffix?: string): Origin {
  const { address, module, type, name, index } = instance;
  const namesOf = (modules: string, ...rest: readonly unknown[]) =>
    ['', type.replace(/^[a-z]+_/, '')].map((word) =>
      redact([modules.replace(/(^|\.)module\./g, ' '), word, name, ...rest, suffix].join(' ').trim()),
    );
  const element = redact((address.match(INDEXES) ?? []).map(indexIn).join('/'));
  const key = `each ${address.replace(INDEXES, '')} ${suffix ?? ''}`;
  return {
    key: stepKey(instance, suffix),
    names: namesOf(module, index),
    origin: redact(address),
    block: {
      modules: redact(module.replace(INDEXES, '')).match(/(?<=(?:^|\.)module\.)[^.]+/g) ?? [],
      type: type.replace(/^[a-z]+_/, ''),
      label: redact(name),
    },
    section: module.replace(INDEXES, '').slice(0, -1) || 'Root module',
    loop: element === '' ? null : { key, names: namesOf(module.replace(INDEXES, '')), element },
  };
}

export function resourceAt(
  address: string,
  steps: readonly string[] | null,
  { secrets }: TerraformDocument,
): TerraformResource {
  return {
    address,
    origin: secrets.redactNames(address),
    block: address.replace(INDEXES, '').replace(' (deposed)', ''),
    steps,
  };
}

/** The resources whose types belong to none of these providers. */
export function foreignResources(document: TerraformDocument, providers: readonly string[]): TerraformResource[] {
  return document.instances
    .filter(({ type, isData }) => !isData && !providers.some((provider) => type.startsWith(`${provider}_`)))
    .map(({ address }) => resourceAt(address, null, document));
}
