// Some of Terraform's resources are elements of a list that their holder's step writes, such as the rules of a security
// policy. Such a part joins its holder: it becomes one more block of the holder's attributes, and shares its step.

import { lastId } from '../../../../core/text/last-part.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { type Block, isBlock, itemsOf } from '../../definition/terraform-attributes.ts';
import type { Joining } from '../../definition/terraform-rules.ts';
import { JOININGS } from '../service-rules.ts';

export function joiningOf({ type, isData }: Instance): Joining | undefined {
  return isData ? undefined : JOININGS.get(type.replace(/^google_/, ''));
}

/** The parts of one document, and their holders. */
export class Joins {
  readonly #holders = new Map<Instance, Instance>();
  readonly #parts: ReadonlyMap<Instance | undefined, readonly Instance[]>;

  constructor(instances: readonly Instance[]) {
    const byName = Map.groupBy(
      instances.filter(({ isData }) => !isData),
      ({ type, values }) => `${type} ${values['name']}`,
    );
    for (const part of instances) {
      const joining = joiningOf(part);
      // A list's element can't be protected or abandoned by itself.
      if (joining === undefined || (part.values['deletion_policy'] || 'DELETE') !== 'DELETE') continue;
      const named = byName.get(`google_${joining.holder} ${lastId(String(part.values[joining.holderIn]))}`) ?? [];
      const [holder, other] = named.filter((one) => isInSamePlace(part, one));
      if (holder !== undefined && other === undefined) this.#holders.set(part, holder);
    }
    this.#parts = Map.groupBy([...this.#holders.keys()], (part) => this.#holders.get(part));
  }

  holderOf(part: Instance): Instance | undefined {
    return this.#holders.get(part);
  }

  /** The holder's attributes with a block for each part. It replaces the copy that the holder's last read has left. */
  withParts(holder: Instance, values: Block, valuesOf: (part: Instance) => Block): Block {
    const joined = { ...values };
    for (const part of this.#parts.get(holder) ?? []) {
      const joining = joiningOf(part);
      if (joining === undefined) continue;
      const { list, key } = joining;
      const [block, blocks] = [joining.blockOf(valuesOf(part)), itemsOf(joined[list])];
      const position = blocks.findIndex(
        (one) => isBlock(one) && lastId(String(one[key])) === lastId(String(block[key])),
      );
      joined[list] = position < 0 ? [...blocks, block] : blocks.with(position, block);
    }
    return joined;
  }
}

function isInSamePlace({ values: part }: Instance, { values: holder }: Instance): boolean {
  return ['project', 'region', 'zone'].every(
    (key) => !part[key] || !holder[key] || lastId(String(part[key])) === lastId(String(holder[key])),
  );
}
