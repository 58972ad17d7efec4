// Packs the schemas of a discovery document. docs/maintainers/api-tables.md describes the notation.
import { FLAGS, WITHOUT_PRESENCE } from './corrections.mjs';
import { hasMarker, isCredential, isFixed, isOrdered, isSensitive } from './descriptions.mjs';
import { protoFieldsOf } from './protos.mjs';

const FORMATS = {
  int64: 'l',
  uint64: 'l',
  byte: 'y',
  'google-datetime': 't',
  'date-time': 't',
  'google-duration': 'D',
};
const SCALARS = { string: 's', integer: 'i', number: 'd', boolean: 'b' };
/** Longer enums (currencies, time zones) are taken as text. */
const MAX_ENUM_VALUES = 80;

export function isOutputOnly(property) {
  return property.readOnly === true || hasMarker(property, /output|read/i);
}

export function isRequired(property) {
  return property.required === true || hasMarker(property, /required/i);
}

function flagsOf(name, property, proto) {
  // The documents are newer than the protos, so a proto's marks count only where a field has no description.
  const marks = property.description === undefined ? proto : {};
  return [
    isFixed(name, property) || marks.isFixed ? '!' : '',
    hasMarker(property, /input/i) || /@InputOnly/.test(property.description) || marks.isInputOnly ? '<' : '',
    isCredential(name, property) ? '$' : '',
    isSensitive(name, property) ? '%' : '',
    isRequired(property) ? '*' : '',
    isOrdered(property) ? '>' : '',
  ].join('');
}

/** The names of the `oneof`s that leave a step a choice. */
function choicesIn(properties, protoFields) {
  const names = Object.keys(properties)
    .filter((field) => !isOutputOnly(properties[field]))
    .flatMap((field) => protoFields.get(field)?.oneof ?? []);
  return [...new Set(names.filter((name, index) => names.indexOf(name) < index))];
}

/** A schema's name without its package. */
export function shortTypeName(id) {
  return id.replace(/^Google\w*?V\d+(p\d)?((alpha|beta)\d*)?_*(?=[A-Z])/, '');
}

/** Collects the types that a document's collections use. */
export class Types {
  packed = {};
  #names = new Map();

  constructor(document, messages) {
    this.service = document.name;
    this.schemas = namedSchemas(document);
    this.messages = messages;
  }

  propertiesOf(reference) {
    return this.schemas[reference?.$ref]?.properties ?? {};
  }

  /** Packs a schema and all that it uses. Returns its name without the package, so that versions share it. */
  add(id) {
    if (this.#names.has(id)) return this.#names.get(id);
    const short = shortTypeName(id);
    const name = short in this.packed || short in this.schemas ? id : short;
    this.#names.set(id, name);
    this.packed[name] = {};
    const { properties = {} } = this.schemas[id];
    const protoFields = protoFieldsOf(this.messages, id, Object.keys(properties));
    const choices = choicesIn(properties, protoFields);
    for (const [field, property] of Object.entries(properties)) {
      const proto = protoFields.get(field) ?? {};
      const corrected = FLAGS[this.service]?.[`${name}.${field}`];
      const presence = this.#hasPresence(property, proto) ? '?' : '';
      const flags =
        (corrected ?? flagsOf(field, property, proto) + presence) + (choices.indexOf(proto.oneof) + 1 || '');
      const isWritable = corrected !== undefined || !isOutputOnly(property);
      this.packed[name][field] = isWritable ? this.notation(property) + (flags && `~${flags}`) : '-';
    }
    return name;
  }

  /** Whether the field's `0`, `false` or `{}` says something. Servers drop other empty objects, even `optional` ones. */
  #hasPresence(property, { oneof, isOptional }) {
    if (WITHOUT_PRESENCE.includes(this.service)) return false;
    const members = this.schemas[property.$ref]?.properties;
    if (members !== undefined) return oneof !== undefined || Object.keys(members).length === 0;
    const hasZero = ['boolean', 'integer', 'number'].includes(property.type) || /int64/.test(property.format);
    return hasZero && (oneof !== undefined || isOptional === true);
  }

  notation(property) {
    if (property.$ref !== undefined) {
      const schema = this.schemas[property.$ref];
      return schema.properties === undefined ? '?' : `#${this.add(property.$ref)}`;
    }
    if (property.type === 'array') return `[${this.notation(property.items)}`;
    if (property.additionalProperties !== undefined) return `{${this.notation(property.additionalProperties)}`;
    if (property.enum?.length <= MAX_ENUM_VALUES)
      return `=${property.enum.map((value) => (value.endsWith('_UNSPECIFIED') ? '' : value)).join('|')}`;
    return (property.type === 'string' && FORMATS[property.format]) || (SCALARS[property.type] ?? '?');
  }
}

/** The schemas, with each object that is written inline (Storage, Compute) as a schema of its own. */
function namedSchemas(document) {
  const schemas = {};
  const lift = (property, id) => {
    if (property.items !== undefined) return { ...property, items: lift(property.items, id) };
    if (property.properties === undefined) return property;
    const fields = Object.entries(property.properties).map(([name, field]) => [name, lift(field, `${id}.${name}`)]);
    schemas[id] = { properties: Object.fromEntries(fields) };
    return { ...property, $ref: id };
  };
  for (const [id, schema] of Object.entries(document.schemas ?? {})) {
    schemas[id] = schema;
    lift(schema, id);
  }
  return schemas;
}
