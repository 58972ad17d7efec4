// Turns the validations of Terraform's provider into limits.
import { stringsIn } from '../provider-facts/go-schemas.mjs';
import { find } from '../provider-facts/matching.mjs';
import { folded } from '../terraform/provider-source.mjs';
import { NOT_EXCLUSIVE } from './corrections.mjs';
import { fitting, widest } from './rows.mjs';

const NUMBER = String.raw` ?(-?\d[\d.]*) ?`;
const call = (name, count) => new RegExp(String.raw`\b${name} ?\(${Array(count).fill(NUMBER).join(',')}\)`);

/** The provider's functions, and the limit that each makes of its arguments. Any other function is code. */
const FUNCTIONS = [
  [call('(?:Int|Float)Between', 2), (min, max) => ({ min: Number(min), max: Number(max) })],
  [call('(?:Int|Float)AtLeast', 1), (min) => ({ min: Number(min) })],
  [call('(?:Int|Float)AtMost', 1), (max) => ({ max: Number(max) })],
  [call('StringLenBetween', 2), (_, max) => ({ maxLength: Number(max) })],
  [call('ValidateRFC1035Name', 2), (_, max) => ({ form: 'hostLabel', maxLength: Number(max) })],
  [/\bValidateGCEName$/, () => ({ form: 'hostLabel', maxLength: 63 })],
  [/\bValidateRegexp ?\( ?`(\^[^`]*\$)` ?\)/, ofPattern],
  [/\bIsCIDRNetwork\b/, () => ({ form: 'block' })],
  [/\b(?:IsCIDR|ValidateIpCidrRange)$/, () => ({ form: 'range' })],
];

const HOST_LABEL = /^\^(?:\(\?:)?\[a-z\]\((?:\?:)?\[-a-z0-9\](\*|\{0,61\})\[a-z0-9\]\)\?\)?\$$/;

function ofPattern(pattern) {
  const longest = /^\^\[\\s\\S\]\{0,(\d+)\}\$$/.exec(pattern)?.[1];
  if (longest !== undefined) return { maxLength: Number(longest) };
  const length = HOST_LABEL.exec(pattern)?.[1];
  return length === undefined ? { pattern } : { form: 'hostLabel', ...(length !== '*' && { maxLength: 63 }) };
}

function ofFunction(code = '') {
  const [form, limitOf] = FUNCTIONS.find(([one]) => one.test(code)) ?? [];
  return form === undefined ? {} : limitOf(...form.exec(code).slice(1));
}

/** The limits of one collection's fields. Where several definitions have a field, each of them must give its limit. */
export function validatedLimits(matches, descriptionOf) {
  const all = matches.map((match) => limitsIn(match, descriptionOf));
  const paths = [...new Set(all.flatMap((limits) => [...limits.keys()]))].sort();
  return paths.map((path) => {
    const { field } = find(matches[0].versions, { keys: path.split('.') }) ?? { field: matches[0].versions[0].schema };
    return { path, field, limit: widest(all.flatMap((limits) => limits.get(path) ?? [])) };
  });
}

function limitsIn({ definition, versions }, descriptionOf) {
  const fields = definition.fields.flatMap((declared) => {
    const found = find(versions, declared);
    const isWritten = found?.beyond.length === 0 && found.field.isDeclarable && declared.isInput;
    return isWritten ? { ...declared, ...found } : [];
  });
  const limits = new Map();
  for (const one of fields) {
    const { validations, field, keys } = one;
    const limit = {
      ...ofFunction(validations.ValidateFunc),
      ...sizeOf(validations, definition),
      values: valuesOf(validations, descriptionOf(field)),
      excludes: rivalsOf(one, fields),
    };
    // Several attributes may share a field, as a machine's boot disk and its other disks do.
    const path = keys.join('.');
    limits.set(path, widest([fitting(limit, field), ...(limits.has(path) ? [limits.get(path)] : [])]));
  }
  // A short name is the id, and so is the end of a full one.
  const { form, pattern, maxLength } = ofFunction(definition.idValidations.ValidateFunc);
  return limits.set('name', widest([{ form, pattern, maxLength }]));
}

/** A Go schema has a list of one wherever it means one object. */
function sizeOf({ MinItems, MaxItems }, { source }) {
  const [minItems, maxItems] = [Number(MinItems), Number(MaxItems)];
  return { ...(minItems > 1 && { minItems }), ...(maxItems > Number(source.endsWith('.go')) && { maxItems }) };
}

/**
 * The provider's lists of values lag behind Google's. So one counts only if Google's description names all its values,
 * and then with the other values that the description names.
 */
function valuesOf({ values, ValidateFunc: code = '' }, description) {
  const listed = (values ?? (/\b(StringInSlice|ValidateEnum)\b/.test(code) ? stringsIn(code) : [])).filter(Boolean);
  const named = description.match(/\b[A-Z][A-Z\d_]+\b/g) ?? [];
  const isConfirmed = listed.length > 1 && listed.every((value) => named.includes(value));
  return isConfirmed ? [...new Set([...listed, ...named])] : undefined;
}

/** The members of the same object that a field excludes, unless they are in a `oneof`, which the API table has. */
function rivalsOf({ validations, attribute, keys, field }, fields) {
  const holder = keys.slice(0, -1).join('.');
  const rivals = [...(validations.ConflictsWith ?? []), ...(validations.ExactlyOneOf ?? [])].flatMap((written) => {
    const path = folded(written.replace(/\.0\b/g, ''));
    const beside = [...attribute.slice(0, -1), path].join('.');
    const named = (wanted) => fields.find((other) => other.attribute.join('.') === wanted);
    return named(path) ?? named(beside) ?? [];
  });
  const names = rivals
    .filter((other) => other.keys.slice(0, -1).join('.') === holder && other.keys.at(-1) !== keys.at(-1))
    .filter((other) => !(field.isAlternative && other.field.isAlternative))
    .filter((other) => isExclusive(field) && isExclusive(other.field))
    .map((other) => other.keys.at(-1));
  return names.length === 0 ? undefined : [...new Set(names)].sort();
}

const isExclusive = ({ collection, names }) => NOT_EXCLUSIVE[collection.service]?.includes(names.member) !== true;
