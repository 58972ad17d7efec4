// A state's values of the fields that its step does not declare. Its empty and default values are drift's baseline.

import { type FoundFields, isEmptyMark, type Setting } from '../../../../core/changes/baseline.ts';
import type { Stored, StoredFields } from '../../../../core/documents/terraform-records.ts';
import {
  dottedPath,
  eachLeaf,
  isAtOrBelow,
  isPosition,
  isRelated,
  memberAt,
  valueAt,
  withoutPositions,
} from '../../../../core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  objectOf,
  once,
  textAt,
} from '../../../../core/values/value.ts';
import { GENERIC_KINDS } from '../../actions.ts';
import type { Around } from '../../definition/field-facts.ts';
import { isGeneratedLabel } from '../../definition/generated-labels.ts';
import type { StoredAs, TranslatedStep } from '../../definition/terraform-attributes.ts';
import type { HasNewCode, TypeRule } from '../../definition/terraform-rules.ts';
import { hasDefault, isDefault, isMeantWhenEmpty, mayHaveBecomeZero } from '../../generic/model/defaults.ts';
import { Field } from '../../generic/model/field.ts';
import { spellingsOf } from '../../generic/model/profile.ts';
import { Resource } from '../../generic/model/resource.ts';
import { withoutRollouts } from '../../inventory/creatable-fields.ts';
import { isPipelineLabel, pipelineSince } from '../../inventory/deploy-pipelines.ts';
import { hasProjectKeys, projectKeysIn, withoutLogins } from '../../services/compute/terraform-login-keys.ts';
import type { Compared } from '../convert/references.ts';
import { mayBeUnasked, traitOfField } from '../convert/server-chosen-values.ts';
import { typeOf } from '../convert/translate-state.ts';
import { wordsOf } from '../convert/unreturned-values.ts';
import { TYPES } from '../service-rules.ts';

const NONE: readonly string[] = [];
const NOTHING = {};
const LABELS = /(^|\.)(labels|userLabels|resourceLabels|annotations)$/;

interface Knowledge extends Pick<StoredFields, 'sensitive' | 'secrets' | 'unreturned'> {
  readonly type: string;
  /** Null for a kind with inputs of its own. */
  readonly root: Field | null;
  readonly name: string;
  /** By the field's path without list positions. */
  readonly fields: ReadonlyMap<string, StoredAs>;
  readonly assumed: NonNullable<TypeRule['assumed']>;
  /** By a setting's path, the values that were taken out of the step. */
  readonly marks: Readonly<Record<string, Json>>;
  /** The words in the paths of the attributes that have a value, and that the conversion has left out. */
  readonly lostWords: readonly string[];
  /** The scalars in those attributes, as `scalarsIn` spells them. */
  readonly lostScalars: readonly string[];
  /** The labels and annotations that Terraform saw at its last read, also those that it does not manage. */
  readonly seenLabels: JsonObject;
  /** The scalars in the taints that it saw, of which it manages only the configured ones. */
  readonly seenTaints: readonly string[];
  /** The labels of the resource and of its revisions, in the API's form. */
  readonly pipelineMarks: JsonObject;
  readonly hasNewCode: HasNewCode | undefined;
}

/** Splits what the state has into the step to compare, and the knowledge that takes the place of a baseline. */
export function storedFieldsOf(
  draft: TranslatedStep,
  { instance, attributes, sensitive, secrets }: Compared,
  lost: readonly string[],
) {
  const [type, { values }] = [typeOf(instance), instance];
  const { assumed = NOTHING, deployedCode } = TYPES.get(type) ?? {};
  const collection = collectionOf(draft);
  const root = collection ? Field.of(collection) : null;
  // Google's rollouts change these, and a state has them whether or not anybody has set them.
  const settled = root ? withoutRollouts(draft.input, root) : draft.input;
  const logins = root && withoutLogins(draft.action, settled, values);
  const input = logins?.input ?? settled;
  const stored = new StateFields({
    type,
    root,
    sensitive: sensitive?.get(draft.suffix) ?? NONE,
    secrets: secrets?.get(draft.suffix),
    unreturned: draft.suffix === undefined && attributes.unreturned.size > 0 ? [...attributes.unreturned] : NONE,
    name: textAt(input, 'name'),
    fields: sharedFields(JSON.stringify(draft.suffix === undefined ? [...attributes.fields] : [])),
    assumed,
    marks: hasProjectKeys(draft) ? { value: projectKeysIn(values, draft) } : (logins?.keyRings ?? NOTHING),
    lostWords: lost.flatMap(wordsInPath),
    lostScalars: lost.length === 0 ? NONE : scalarsIn(values, (path) => lost.some((outer) => isAtOrBelow(path, outer))),
    seenLabels: { ...objectOf(values['effective_annotations']), ...objectOf(values['effective_labels']) },
    seenTaints: 'node_config' in values ? scalarsIn(values, (path) => path.includes('.effective_taints.')) : NONE,
    pipelineMarks: root?.rules.deploys === undefined ? NOTHING : pipelineMarksIn(values),
    hasNewCode: deployedCode?.(values),
  });
  return { step: { ...draft, input }, stored, inBaseline: hasProjectKeys(draft) ? ['value'] : [] };
}

/** Undefined for a kind with inputs of its own. */
export function collectionOf({ action, input, tool }: TranslatedStep) {
  const api = GENERIC_KINDS.named(action.replace(/\.ensure$/, ''))?.api;
  const version = tool?.['version'];
  return api && Resource.find(api, { ...input, ...(version && { '@version': version }) })?.collection;
}

/** Thousands of resources have the same few sets of fields. */
const sharedFields = once((entries: string): ReadonlyMap<string, StoredAs> => new Map(JSON.parse(entries)));

function pipelineMarksIn(values: JsonObject): JsonObject {
  return {
    labels: { ...objectOf(values['labels']), ...objectOf(values['effective_labels']) },
    template: { labels: objectOf(valueAt(values, 'template.0.labels')) },
  };
}

const wordsInPath = (path: string) => path.split('.').slice(-2).flatMap(wordsOf);

/** The values other than zeros at the wanted paths. The API may have a full name for a short one, and capitals. */
function scalarsIn(value: Json, isWanted: (path: string) => boolean = () => true): readonly string[] {
  const scalars: string[] = [];
  eachLeaf(value, (leaf, keys) => {
    if (leaf && isWanted(dottedPath(keys)))
      scalars.push(
        String(leaf)
          .replace(/^(https:\/\/|projects\/).*\//, '')
          .toLowerCase(),
      );
  });
  return scalars;
}

type LiveValue = readonly [Json, Field, Around];

const isUsualValue = (one: LiveValue) => mayBeUnasked(...one) || isDefault(...one);

class StateFields implements StoredFields {
  readonly #known: Knowledge;

  constructor(known: Knowledge) {
    this.#known = known;
  }

  get sensitive(): readonly string[] {
    return this.#known.sensitive;
  }

  get secrets(): StoredFields['secrets'] {
    return this.#known.secrets;
  }

  get unreturned(): readonly string[] {
    return this.#known.unreturned;
  }

  stateOf(setting: Setting, now: FoundFields): Stored {
    const { marks } = this.#known;
    if (Object.hasOwn(marks, setting.path)) return { mark: marks[setting.path] ?? null };
    // A machine's state does not have the keys that it inherits from its project.
    if (setting.isKeyRing) return 'unsure';
    if (setting.isDeployedCode) return this.#stateOfCode(setting, now);
    if (this.#isSeenLabel(setting) || this.#isInName(setting) || this.#isRepeat(setting, now)) return 'usual';
    const storedAs = this.#storedAs(setting);
    if (storedAs === 'unsure') return this.#amongLost(setting);
    if (isEmptyMark(setting.mark) || this.#isSeenTaint(setting)) return 'usual';
    return storedAs === undefined ? this.#stateOfUnmapped(setting, now) : this.#stateOfEmpty(storedAs, setting, now);
  }

  #stateOfCode({ mark }: Setting, { live }: FoundFields): Stored {
    const isNew = this.#known.hasNewCode?.(live) ?? null;
    return isNew === null ? 'unsure' : { mark: isNew ? 'earlier code' : mark };
  }

  /** For a live value whose attribute is empty in the state. It is a first value, unless Terraform may not read it. */
  #stateOfEmpty(storedAs: StoredAs, setting: Setting, now: FoundFields): Stored {
    const along = this.#valuesAlong(setting, now);
    const isInDefaultObject = along.slice(0, -1).some((one) => isDefault(...one));
    if (storedAs === 'empty' && isInDefaultObject) return 'usual';
    const isUsual = along.some(isUsualValue);
    const isOwnDefault = along.slice(-1).some((one) => isDefault(...one));
    // A create sets values that Terraform never reads. But it does read a switch, so that one was off.
    const isOfCreate = isUsual && !isOwnDefault && setting.value !== true;
    if (isOfCreate) return storedAs === 'zero' ? 'unknown' : 'usual';
    if (!this.#mayBeUnread(setting, now)) return { mark: null };
    return isUsual ? 'usual' : 'unknown';
  }

  /** For a live value whose field matches no attribute. One that the conversion has left out may still have it. */
  #stateOfUnmapped(setting: Setting, now: FoundFields): Stored {
    if (this.#valuesAlong(setting, now).some(isUsualValue)) return 'usual';
    const isNamedAlike = wordsInPath(withoutPositions(setting.path)).some((word) =>
      this.#known.lostWords.includes(word),
    );
    return isNamedAlike ? this.#amongLost(setting) : 'unknown';
  }

  mayBeLeftOut(path: string, value: Json): boolean {
    const { root } = this.#known;
    // An element counts even if all its members are empty.
    if (root === null || path.endsWith(']')) return false;
    const field = withoutPositions(path)
      .split('.')
      .reduce((outer, key) => (outer.type === 'list' ? outer.item : outer).at(key), root);
    return this.#equalsAbsence(value, field);
  }

  /** Whether Terraform's next read would store this value again for a field that Google leaves out. */
  #equalsAbsence(value: Json, field: Field): boolean {
    if (field.isEntry || field.isIn('keepFalse') || isMeantWhenEmpty(field)) return false;
    if (this.#isFilledInByRead(value, field)) return true;
    if (isJsonObject(value)) {
      const members = Object.entries(value);
      // An empty object may turn a feature on.
      if (members.length === 0) return !field.hasPresence && (field.type === 'map' || isDefault(value, field));
      return members.every(([key, member]) => this.#equalsAbsence(member, field.at(key)));
    }
    if (isEmptyMark(value)) return !hasDefault(field) || isDefault(value, field);
    return !mayHaveBecomeZero(value, field) && isDefault(value, field);
  }

  /** Whether the provider's read stores this value for an absent field. That says nothing of what the absence means. */
  #isFilledInByRead(value: Json, field: Field): boolean {
    const { type, assumed } = this.#known;
    if (assumed[field.path] === value) return true;
    return field.type === 'enum' && !hasDefault(field) && traitOfField('preset', type, field) === value;
  }

  deployerOf(paths: readonly string[], live: Json): string | null {
    const { root, pipelineMarks } = this.#known;
    const code = root?.rules.deploys?.code ?? [];
    const isOfDeploy = (path: string) =>
      code.some((outer) => isAtOrBelow(withoutPositions(path), outer)) || isPipelineLabel(path, objectOf(live));
    return code.length > 0 && paths.every(isOfDeploy) ? pipelineSince(pipelineMarks, objectOf(live)) : null;
  }

  /** Compares a field that may be an unconverted attribute by its values alone. */
  #amongLost({ value }: Setting): Stored {
    return scalarsIn(value).every((scalar) => this.#known.lostScalars.includes(scalar)) ? 'unsure' : 'unknown';
  }

  /** An older field has the live value of its newer form, which is judged in its place. */
  #isRepeat({ keys, value }: Setting, { live }: FoundFields): boolean {
    const path = keys.join('.');
    const { root } = this.#known;
    return (root === null ? [] : spellingsOf(root.rules)).some(
      ({ older, newer }) =>
        isAtOrBelow(path, older) && jsonEquals(valueAt(live, newer.path + path.slice(older.length)) ?? null, value),
    );
  }

  #isSeenLabel({ keys, value }: Setting): boolean {
    const key = keys.at(-1) ?? '';
    if (!LABELS.test(keys.slice(0, -1).join('.'))) return false;
    return isGeneratedLabel(key) || this.#known.seenLabels[key] === value;
  }

  /** Google repeats parts of a name as fields, such as a record's type. */
  #isInName({ keys, path, value }: Setting): boolean {
    const { name, fields } = this.#known;
    return keys.length === 1 && !fields.has(path) && typeof value === 'string' && name.split('/').includes(value);
  }

  #storedAs(setting: Setting): StoredAs | undefined {
    const path = withoutPositions(setting.path);
    const all = [...this.#known.fields];
    if (all.some(([field, as]) => as === 'unsure' && isRelated(field, path))) return 'unsure';
    return all.find(([field, as]) => (as === 'entries' ? isEntryOf(field, setting) : isAtOrBelow(path, field)))?.[1];
  }

  /** The live objects around the setting, and at last its own value. A whole object may be a default. */
  #valuesAlong({ keys }: Setting, { live }: FoundFields): readonly LiveValue[] {
    const { root } = this.#known;
    if (root === null) return [];
    return keys.map((_, depth) => {
      const [own, holder] = [keys.slice(0, depth + 1), objectOf(memberAt(live, keys.slice(0, depth)))];
      return [memberAt(live, own) ?? null, root.atKeys(own), { holder, resource: live }];
    });
  }

  /** The provider's read skips secrets, some arguments of a create, and the settings of a feature that is off. */
  #mayBeUnread({ keys }: Setting, { live }: FoundFields): boolean {
    const { root, type, fields } = this.#known;
    if (root === null) return false;
    const [field, outer] = [root.atKeys(keys), keys.slice(0, -1)];
    const { enable, enabled = enable } = objectOf(memberAt(live, outer));
    const isOff = enabled === false && fields.get(root.atKeys(outer).path) === 'empty';
    const isOfCreate = (field.isFixed || field.mayBeFixed) && traitOfField('mayBeComputed', type, field) !== undefined;
    const isListed = TYPES.get(type)?.unread?.includes(field.path) === true;
    // Google returns an object of secrets as an empty one.
    const hasUnreturnedMember = field.keys.some((key) => field.at(key).isWriteOnly);
    return isOff || isOfCreate || isListed || hasUnreturnedMember || field.isSecret || field.isIn('notReturned');
  }

  #isSeenTaint({ keys, value }: Setting): boolean {
    return keys.at(-1) === 'taints' && scalarsIn(value).every((scalar) => this.#known.seenTaints.includes(scalar));
  }
}

/** Whether the setting is an entry of this map or list, and not a member of one of its elements. */
function isEntryOf(holder: string, { path, keys }: Setting): boolean {
  const plain = withoutPositions(path);
  if (path.endsWith(']')) return plain === holder;
  return plain === `${holder}.${keys.at(-1)}` && !isPosition(keys.at(-2) ?? '');
}
