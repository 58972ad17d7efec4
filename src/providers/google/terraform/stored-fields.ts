// What a state says of the fields that its step does not declare. Its empty and default values are drift's baseline.
import { type FoundFields, isAtOrBelow, isRelated, type Setting } from '../../../core/changes/baseline.ts';
import type { Stored, StoredFields } from '../../../core/documents/terraform-records.ts';
import { memberAt } from '../../../core/paths.ts';
import { type Json, objectOf } from '../../../core/values/value.ts';
import type { Instance } from '../../kit/terraform/document.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { isGeneratedLabel } from '../definition/generated-labels.ts';
import type { Attributes, StoredAs, TranslatedStep } from '../definition/terraform-attributes.ts';
import { Field } from '../generic/model/field.ts';
import { Resource } from '../generic/model/resource.ts';
import { typeOf } from './translate.ts';
import { isUnaskedIn } from './unasked.ts';

const LABELS = /(^|\.)(labels|userLabels|resourceLabels|annotations)$/;

interface Knowledge {
  readonly type: string;
  /** Null for a kind with inputs of its own. */
  readonly root: Field | null;
  readonly isUnasked: (value: Json, field: Field) => boolean;
  /** By the field's path without list positions. */
  readonly fields: ReadonlyMap<string, StoredAs>;
  readonly hasLosses: boolean;
  /** The labels and annotations that Terraform saw at its last read, also those that it does not manage. */
  readonly seenLabels: Readonly<Record<string, Json>>;
}

/** `hasLosses`: the conversion has left out an attribute that has a value. */
export function storedFieldsOf(step: TranslatedStep, instance: Instance, attributes: Attributes, hasLosses: boolean) {
  const type = typeOf(instance);
  const api = GENERIC_KINDS.named(step.action.replace(/\.ensure$/, ''))?.api;
  const version = step.tool?.['version'];
  const collection = api && Resource.find(api, { ...step.input, ...(version && { '@version': version }) })?.collection;
  const { effective_labels: labels, effective_annotations: annotations } = instance.values;
  const stored = new StateFields({
    type,
    root: collection ? new Field(collection) : null,
    isUnasked: collection ? isUnaskedIn(type, collection) : isNever,
    fields: step.suffix === undefined ? attributes.fields : new Map(),
    hasLosses,
    seenLabels: { ...objectOf(annotations), ...objectOf(labels) },
  });
  return { step, stored };
}

const isNever = () => false;

class StateFields implements StoredFields {
  readonly #known: Knowledge;

  constructor(known: Knowledge) {
    this.#known = known;
  }

  stateOf(setting: Setting, now: FoundFields): Stored {
    const { hasLosses } = this.#known;
    if (this.#isSeenLabel(setting)) return 'usual';
    const storedAs = this.#storedAs(setting);
    if (storedAs === 'unsure') return 'unsure';
    // A state also has `false` and `0` for attributes that Terraform never reads.
    if (this.#isDefault(setting, now)) return storedAs === 'zero' ? 'unknown' : 'usual';
    if (storedAs !== undefined) return { mark: setting.isKeyRing ? 0 : null };
    return hasLosses ? 'unsure' : 'unknown';
  }

  isDeploy(): boolean {
    return false;
  }

  #isSeenLabel({ keys, value }: Setting): boolean {
    const key = keys.at(-1) ?? '';
    if (!LABELS.test(keys.slice(0, -1).join('.'))) return false;
    return isGeneratedLabel(key) || this.#known.seenLabels[key] === value;
  }

  #storedAs({ path: named, keys }: Setting): StoredAs | undefined {
    const path = named.replace(/\[.*?\]/g, '');
    const holder = named.endsWith(']') ? path : keys.slice(0, -1).filter(isName).join('.');
    const all = [...this.#known.fields];
    if (all.some(([field, as]) => as === 'unsure' && isRelated(field, path))) return 'unsure';
    return all.find(([field, as]) => (as === 'entries' ? field === holder : isAtOrBelow(path, field)))?.[1];
  }

  /** A default may be a whole block, such as a container's probe. */
  #isDefault({ keys, isKeyRing }: Setting, { live }: FoundFields): boolean {
    const { root, isUnasked } = this.#known;
    if (root === null || isKeyRing) return false;
    let field = root;
    return keys.some((key, depth) => {
      field = field.type === 'list' ? field.item : field.at(key);
      return isUnasked(memberAt(live, keys.slice(0, depth + 1)) ?? null, field);
    });
  }
}

const isName = (key: string) => !/^\d+$/.test(key);
