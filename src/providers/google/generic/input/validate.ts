import { advice, finished, type Hint, hintText, joinHints } from '../../../../core/command-hints.ts';
import type { Code } from '../../../../core/diagnostics.ts';
import { didYouMean } from '../../../../core/text/did-you-mean.ts';
import { isAtOrBelow } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import { isMap, isUnknown, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { type LinkProblem, problem } from '../../../kit/inputs.ts';
import { isLikelyTypo, uncheckedHint, uncheckedMention, uncheckedRemarks } from '../../../kit/unchecked.ts';
import { TABLES_DATE } from '../../tables/tables.ts';
import type { Field, FieldType } from '../model/field.ts';
import { FROM_ENVIRONMENT } from '../secrets/newer-secrets.ts';
import { durationHint, listHint, longerNameHint, mapHint, nestedForm, pairHint, topLevelHint } from './field-hints.ts';
import { isLaterVersion, likeliestPlace, mayBeNewer } from './newer-names.ts';

type Path = readonly string[];

const PLACE_FIELDS = ['location', 'region', 'zone'];
const WHOLE_NUMBER = { form: /^-?\d+$/, expected: 'a whole number' };
export const SCALARS: Partial<Record<FieldType, { readonly form: RegExp; readonly expected: string }>> = {
  text: { form: /^/, expected: 'a string' },
  integer: WHOLE_NUMBER,
  int64: WHOLE_NUMBER,
  number: { form: /^-?(\d+\.?\d*|\.\d+)(e[+-]?\d{1,2})?$/i, expected: 'a number' },
  boolean: { form: /^(true|false)$/i, expected: 'true or false' },
  duration: { form: /^(-?\d+(\.\d{1,9})?s)?$/, expected: 'a duration in seconds, such as 86400s' },
  time: {
    form: /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d))?$/,
    expected: 'a time such as 2030-01-31T12:00:00Z',
  },
  bytes: { form: /^[\w+/-]*={0,2}$/, expected: 'a base64 string' },
};

/** Checks declared values against their fields, gives them the fields' JSON types, and collects the problems. */
export class Validator {
  readonly problems: LinkProblem[] = [];
  /** The paths of the fields and values that the table lacks, and that `unchecked` lets through or could. */
  readonly newer = new Set<string>();
  /** The paths of the values that pass without `unchecked`, as later versions of known ones. */
  readonly laterVersions = new Set<string>();
  readonly #kind: string;
  /** The objects around the value that is being checked, innermost first. */
  readonly #holders: Field[] = [];
  readonly #unchecked: readonly string[] | null;

  /** `unchecked` is null for values to which that key does not apply. */
  constructor(kind: string, unchecked: readonly string[] | null = null) {
    this.#unchecked = unchecked;
    this.#kind = kind;
  }

  report(code: Code, path: Path, detail: string, hint: Hint | null = null): null {
    this.problems.push({ code, path, detail, isFormat: false, ...(hint === null ? {} : { hint }) });
    return null;
  }

  /** The remarks on the key `unchecked` itself, once all values have passed. `letGo` has newer paths of `create_only`. */
  remarks(letGo: readonly string[] = []): LinkProblem[] {
    if (this.problems.some(({ isDoubt }) => isDoubt !== true)) return [];
    return uncheckedRemarks(this.#unchecked ?? [], [...this.newer], letGo).map((remark) => ({
      ...remark,
      path: ['..', 'unchecked', ...remark.path.map(String)],
      isFormat: true,
      isDoubt: true,
    }));
  }

  /** Checks the form of the key `unchecked`. */
  uncheckedKey(value: Value = null): void {
    const isPath = (entry: Value) => typeof entry === 'string' && !entry.includes('[');
    if (value !== null && !(Array.isArray(value) && value.every(isPath)))
      this.#expect(['..', 'unchecked'], 'a list of field paths without positions, such as [template.containers.image]');
  }

  members(values: ValueObject, field: Field, path: Path): ValueObject {
    const read = (key: string, value: Value) =>
      field.has(key) && field.at(key).isDeclarable
        ? this.value(value, field.at(key), [...path, key])
        : this.#undeclarable(key, value, field, path);
    this.#holders.unshift(field);
    const members = Object.entries(values).map(([key, value]) => [key, read(key, value)]);
    this.#holders.shift();
    return Object.fromEntries(members);
  }

  value(value: Value, field: Field, path: Path): Value {
    if (value === null || isHidden(value)) return value;
    if (field.refusesLiteral && value !== '') {
      const detail = `${quote(path)} is a secret, so its value must come from the environment or from a secret version.`;
      return this.report('INVALID_VALUE', path, detail, FROM_ENVIRONMENT);
    }
    if (isUnknown(value)) return this.#unknown(value, field);
    switch (field.type) {
      case 'any':
        return value;
      case 'list':
        if (!Array.isArray(value)) return this.#expect(path, 'a list', listHint(field));
        if (value.includes(null)) return this.#expect(path, 'a list without empty elements');
        return value.map((item, index) => this.value(item, field.item, [...path, String(index)]));
      case 'map':
      case 'object':
        return isMap(value) ? this.members(value, field, path) : this.#expect(path, 'a map', mapHint(value, field));
      case 'enum':
        return this.#choice(value, field, path);
      default:
        return this.#scalar(value, field.type, path);
    }
  }

  /** A result may bring a newer field or value, so the entries of `unchecked` that reach into it are needed. */
  #unknown(value: Value, field: Field): Value {
    if (field.type in SCALARS) return value;
    if (this.#isUnchecked(field)) this.newer.add(field.path);
    for (const entry of this.#unchecked ?? []) if (isAtOrBelow(entry, field.path)) this.newer.add(entry);
    return value;
  }

  #scalar(value: Value, type: FieldType, path: Path): Value {
    const text = String(value);
    if (typeof value === 'object' || !SCALARS[type]?.form.test(text))
      return this.#expect(path, SCALARS[type]?.expected ?? type, type === 'duration' ? durationHint(text) : null);
    if (type === 'int64') return value;
    if (type === 'boolean') return text.toLowerCase() === 'true';
    return type === 'integer' || type === 'number' ? Number(text) : text;
  }

  #choice(value: Value, field: Field, path: Path): Value {
    const { values } = field;
    if (typeof value === 'string' && (value === '' || values.includes(value.replace(/^\w+_UNSPECIFIED$/, ''))))
      return value;
    const named = values.filter((one) => one !== '');
    const given = typeof value === 'object' ? '' : `, not ${JSON.stringify(value)}`;
    const [expected, near] = [`one of ${named.join(', ')}${given}`, didYouMean(String(value), named)];
    // Where each value has a method of its own, no request could set another one.
    const hasMethodPerValue = typeof field.rules.update.methods?.[field.path] === 'object';
    if (typeof value !== 'string' || hasMethodPerValue || !mayBeNewer(value, named))
      return this.#expect(path, expected, near);
    if (!this.#isUnchecked(field) && isLaterVersion(value, named)) {
      const detail = `infra's tables lack the value ${JSON.stringify(value)} of ${quote(path)}. It looks like a later version, so it is sent as written.`;
      const hint = "check it against Google's documentation";
      this.problems.push({ code: 'DOUBTFUL_VALUE', path, detail, hint, isFormat: true, isDoubt: true });
      this.laterVersions.add(field.path);
      return value;
    }
    this.newer.add(field.path);
    if (this.#isUnchecked(field)) return value;
    const hint = isLikelyTypo(value, named) ? this.#mentioningUnchecked(near) : this.#offeringUnchecked(near, field);
    return this.#expect(path, expected, hint);
  }

  #isUnchecked({ path }: Field): boolean {
    return this.#unchecked?.some((entry) => entry !== '' && isAtOrBelow(path, entry)) === true;
  }

  #offeringUnchecked(first: Hint | null, { path }: Field): Hint | null {
    if (this.#unchecked === null) return first;
    const offer = uncheckedHint(TABLES_DATE, [...this.#unchecked, path]);
    return first === null ? offer : joinHints([first, offer], hintText(first).endsWith('?') ? ' ' : '. ');
  }

  /** A line to paste would lead past the real field or value, and Google may ignore the wrong one. */
  #mentioningUnchecked(...likelier: readonly (string | null)[]): string {
    return [...likelier, this.#unchecked && uncheckedMention(TABLES_DATE)].filter(Boolean).join(' ');
  }

  #expect(path: Path, expected: string, hint: Hint | null = null): null {
    return this.report('INVALID_VALUE', path, `${quote(path)} must be ${expected}.`, hint);
  }

  #undeclarable(key: string, value: Value, field: Field, parent: Path): Value {
    const path = [...parent, key];
    if (field.has(key)) {
      const kind = field.rules.input.declaredAs?.[path.join('.')];
      const hint =
        kind === undefined
          ? `remove it; other steps can read it as steps.<step>.resource.${path.join('.')}`
          : `declare each in a google.${kind}.ensure step`;
      return this.report('UNKNOWN_KEY', path, `${quote(path)} is output only: Google sets it.`, hint);
    }
    const isNewer = mayBeNewer(key, field.keys);
    if (isNewer) this.newer.add(field.at(key).path);
    if (isNewer && this.#isUnchecked(field.at(key))) return value;
    const hint =
      (parent.length === 0 ? topLevelHint(key, value, field) : null) ?? this.#meantField(key, value, field, isNewer);
    const detail = `google.${this.#kind} has no field ${quote(path)}.`;
    if (hint !== null) return this.report('UNKNOWN_KEY', path, detail, hint);
    const explain = finished(`infra explain google.${[this.#kind, field.path].filter(Boolean).join('.')}`);
    const listing = advice`\`${explain}\` lists the fields`;
    // Google's new fields are in camel case, so this is another tool's word.
    const offer = isNewer && !key.includes('_') ? this.#offeringUnchecked(listing, field.at(key)) : null;
    const longer = longerNameHint(key, field);
    const guess = longer !== null && offer !== null ? this.#mentioningUnchecked(longer) : longer;
    this.problems.push({ ...problem(path, detail, 'UNKNOWN_KEY', guess ?? offer ?? listing), isUnexplained: true });
    return null;
  }

  #meantField(key: string, value: Value, field: Field, isNewer: boolean): Hint | null {
    const near = didYouMean(key, field.writableKeys);
    const pair = near === null ? pairHint(key, field) : null;
    if (pair !== null) return pair;
    const ownPlace = PLACE_FIELDS.includes(key) && PLACE_FIELDS.find((one) => field.writableKeys.includes(one));
    if (ownPlace) return `did you mean "${ownPlace}"?`;
    const place = isNewer ? likeliestPlace(key, this.#holders) : null;
    if (place !== null) {
      const elsewhere = `did you mean "${place.path}"${place.path === key ? ', directly under "input"' : ''}?`;
      return this.#mentioningUnchecked(elsewhere, `That is \`${nestedForm(place, value)}\`.`, near && `Or ${near}`);
    }
    if (near !== null) return isNewer ? this.#mentioningUnchecked(near) : near;
    if (field.path === '' && (key === 'project' || PLACE_FIELDS.includes(key)))
      return `remove it: this step's name takes no ${key} from the input`;
    return null;
  }
}

/** The path of a problem with a key beside `input` starts with `..`. */
function quote(path: Path): string {
  return JSON.stringify(path.filter((key) => key !== '..').join('.'));
}
