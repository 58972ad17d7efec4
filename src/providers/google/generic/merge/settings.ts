import { asSet, markOfText, PRESENT, type Setting, type UndeclaredFields } from '../../../../core/changes/baseline.ts';
import {
  hideAt,
  holdsNamedValues,
  innerValuesIn,
  isInArguments,
  namedValuesIn,
  optionOf,
  pairName,
} from '../../../../core/secrets/named-values.ts';
import { REDACTED } from '../../../../core/secrets/redaction.ts';
import { type Keys, mapLeaves, memberAt } from '../../../../core/secrets/secret.ts';
import { isJsonObject, type Json, listOf, mapMembers, memberOf, objectOf } from '../../../../core/values/value.ts';
import { hasChoices } from '../../../kit/dangers.ts';
import type { Field } from '../model/field.ts';
import { isReported } from '../model/reported.ts';
import { isSentBack, type MergeInput, withoutPayloads } from './field-node.ts';
import { fitsIn } from './merge.ts';
import { idOf, keyOf, pairByPosition, pairSurely } from './pairing.ts';
import { isAbsent, isGuard } from './scalars.ts';
import { withSwitches } from './switches.ts';

/** They say which resource it is, and an etag-like `kind` says of which type. */
const IDENTITY = /^(name|parent|id|selfLink(WithId)?)$|(^|\.)kind$/;
/** Many documents don't mark their timestamps as output only. A user chooses only when something starts or ends. */
const CHOSEN_TIME = /(^|\.)(start|end|expir)\w*$/;
/** The console and gcloud write these metadata items whenever somebody logs in. */
const LOGIN_KEYS = ['ssh-keys', 'sshKeys', 'windows-keys'];

interface Node {
  readonly field: Field;
  readonly path: string;
  readonly keys: Keys;
}

/** The settable fields of a live resource that `desired` does not declare. */
export function undeclaredFields(input: MergeInput, desired: Json): UndeclaredFields {
  const walk = new SettingsWalk(input, listOf(memberOf(desired, '@create_only')).map(String));
  walk.visit({ field: input.schema, path: '', keys: [] }, objectOf(desired));
  const { live, settings, skipped, elements } = walk;
  // The mark stays, so drift says that a payload has changed, but not to what.
  const shown = settings.map((one) => ({ ...one, value: withoutPayloads(one.value, one.keys.join('.')) }));
  return withSwitches(
    { live, settings: shown, skipped, elements, hasSharedRules: hasSharedRules(input.schema) },
    input,
  );
}

function hasSharedRules({ rules: { lists, dangers = {} } }: Field): boolean {
  const shared = Object.entries(lists.shared ?? {}).filter(([, isTheirs]) => isTheirs === true);
  return shared.some(([list]) => Object.keys(dangers).some((path) => path.startsWith(`${list}.`)));
}

/** The live resource with only the names of its variables and options: `--port=***redacted***`. */
function namesOnly({ conceal, live, schema }: MergeInput): Json {
  const inner = innerValuesIn(live);
  const hidden = hideAt(conceal(live, schema), [...namedValuesIn(live), ...inner]);
  const options = new Map(inner.filter(({ name }) => name !== '').map((one) => [one.keys.join('\n'), one]));
  if (options.size === 0) return hidden;
  return mapLeaves(hidden, (leaf, keys) => {
    const option = options.get(keys.join('\n'));
    if (option === undefined) return leaf;
    return option.name === option.text ? option.name : `${option.name}=${REDACTED}`;
  }) as Json;
}

class SettingsWalk {
  readonly live: UndeclaredFields['live'];
  readonly settings: Setting[] = [];
  readonly skipped = new Set<string>();
  readonly elements = new Map<string, Keys>();
  readonly #input: MergeInput;
  readonly #createOnly: readonly string[];

  constructor(input: MergeInput, createOnly: readonly string[]) {
    this.#input = input;
    this.#createOnly = createOnly;
    this.live = objectOf(namesOnly(input));
  }

  visit(node: Node, declared: Json | undefined): void {
    const live = memberAt(this.live, node.keys) as Json | undefined;
    if (node.path !== '' && !this.#isWatched(node.field)) this.skipped.add(node.path);
    else if (Array.isArray(declared)) this.#declaredList(node, declared);
    else if (isJsonObject(declared) || (declared === undefined && isJsonObject(live)))
      this.#members(node, objectOf(declared), objectOf(live));
    else if (declared !== undefined) this.skipped.add(node.path);
    else if (Array.isArray(live) && this.#holdsNames(node)) this.#names(node, [...live.keys()]);
    else if (live != null) this.#value(node, live);
  }

  #isWatched(field: Field): boolean {
    const { path, rules } = field;
    const isMoved =
      rules.compare.movedByGoogle?.[path] !== undefined ||
      rules.compare.unwatched?.includes(path) ||
      rules.import.omits?.includes(path) ||
      field.isIn('serverRewritten') ||
      isReported(field) ||
      (field.type === 'time' && !CHOSEN_TIME.test(path));
    const isIdentity = !field.isEntry && IDENTITY.test(path);
    return isSentBack(field) && !isGuard(field) && !isMoved && !isIdentity && !this.#createOnly.includes(path);
  }

  /** A member that the API table does not know may be output only. */
  #members({ field, path, keys }: Node, declared: Record<string, Json>, live: Record<string, Json>): void {
    for (const key of Object.keys({ ...live, ...declared }).filter((one) => field.has(one))) {
      const member = { field: field.at(key), path: path === '' ? key : `${path}.${key}`, keys: [...keys, key] };
      this.visit(member, memberOf(declared, key));
    }
  }

  /** The comparison of the declared fields reports the elements that come or go, unless the list is shared. */
  #declaredList(node: Node, declared: readonly Json[]): void {
    const { field, path, keys } = node;
    const live = listOf(memberAt(this.#input.live, keys) as Json);
    const isSharedHolder = this.#holdsNames(node) && field.rules.lists.shared?.[field.path] !== undefined;
    if (!isSharedHolder) this.skipped.add(path);
    if (!isSharedHolder && (this.#holdsNames(node) || !declared.some(isJsonObject))) return;
    const pairs = pairByPosition(field, declared, live, pairSurely(field, declared, live, fitsIn(this.#input)));
    const key = keyOf(field, declared, declared);
    const pathOf = (our: number) => `${path}[${idOf(declared[our], key) ?? our}]`;
    if (isSharedHolder) {
      for (const our of declared.keys()) this.skipped.add(pathOf(our));
      this.#names(
        node,
        [...live.keys()].filter((their) => ![...pairs.values()].includes(their)),
      );
      return;
    }
    for (const [our, their] of pairs) {
      const element = { field: field.item, path: pathOf(our), keys: [...keys, String(their)] };
      this.elements.set(element.path, element.keys);
      this.visit(element, declared[our]);
    }
  }

  #holdsNames({ field }: Node): boolean {
    return holdsNamedValues(field.path.split('.'));
  }

  /** Variables, headers and metadata items: each is remembered by its name alone. */
  #names({ path, keys }: Node, positions: readonly number[]): void {
    for (const position of positions) {
      const at = [...keys, String(position)];
      const name = pairName(memberAt(this.#input.live, at) as Json) ?? String(position);
      if (!LOGIN_KEYS.includes(name))
        this.settings.push({ path: `${path}[${name}]`, keys: at, value: REDACTED, mark: PRESENT });
    }
  }

  #value({ field, path, keys }: Node, live: Json): void {
    const value = this.#watchedPart(live, field);
    // `false` and `0` are kept, so that a change can say what was there before.
    const isBlank = isAbsent(value, field) && !['boolean', 'number'].includes(typeof value);
    if (!isBlank) this.settings.push({ path, keys, value, mark: markOf(value, field) });
  }

  #watchedPart(value: Json, field: Field): Json {
    if (Array.isArray(value)) {
      const isTheirs = field.rules.lists.shared?.[field.path];
      const own = value.filter((item: Json) => isTheirs !== true && !isTheirs?.(item, this.#input.declared));
      return own.map((item: Json) => this.#watchedPart(item, field.item));
    }
    if (!isJsonObject(value)) return value;
    const members = Object.entries(value).filter(([key]) => field.has(key) && this.#isWatched(field.at(key)));
    const parts = members.map(([key, item]) => [key, this.#watchedPart(item, field.at(key))] as const);
    return Object.fromEntries(parts.filter(([key, item]) => !isAbsent(item, field.at(key))));
  }
}

/** JSON spells these as text. */
const NUMBERS_AND_ENUMS: readonly Field['type'][] = ['enum', 'int64', 'duration'];

function markOf(value: Json, field: Field): Json {
  if (Array.isArray(value)) {
    if (isInArguments(field.path.split('.')) && !value.some(isJsonObject))
      return value.map((argument) => optionOf(String(argument)) || PRESENT);
    const marks = value.map((item: Json) => markOf(item, field.item));
    return field.isOrdered ? marks : asSet(marks);
  }
  if (isJsonObject(value)) return mapMembers(value, (item, key) => markOf(item, field.at(key)));
  if (typeof value !== 'string') return value;
  return markOfText(value, NUMBERS_AND_ENUMS.includes(field.type) || hasChoices(field.rules.dangers, field.path));
}
