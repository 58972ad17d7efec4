// Makes a discovery document from an API's protos, by the rules of HTTP transcoding (google.aip.dev/127).
import { jsonName } from './proto-syntax.mjs';

const each = (names, property) => names.split(' ').map((name) => [name, property]);
const text = (format) => ({ type: 'string', format });
const ANYTHING = { type: 'any' };

/** The JSON forms of scalars, and of the types in `google.protobuf`. */
const BUILT_IN = new Map([
  ...each('string StringValue', text()),
  ...each('bool BoolValue', { type: 'boolean' }),
  ...each('int32 uint32 sint32 fixed32 sfixed32 Int32Value UInt32Value', { type: 'integer' }),
  ...each('int64 uint64 sint64 fixed64 sfixed64 Int64Value UInt64Value', text('int64')),
  ...each('float double FloatValue DoubleValue', { type: 'number' }),
  ...each('bytes BytesValue', text('byte')),
  ...each('Struct Any', { type: 'object', additionalProperties: ANYTHING }),
  ...each('Value NullValue Empty', ANYTHING),
  ['ListValue', { type: 'array', items: ANYTHING }],
  ['Timestamp', text('google-datetime')],
  ['Duration', text('google-duration')],
  ['FieldMask', text('google-fieldmask')],
]);

/** A discovery document begins a field's description with these words. */
const MARKERS = {
  REQUIRED: 'Required.',
  OUTPUT_ONLY: 'Output only.',
  INPUT_ONLY: 'Input only.',
  IMMUTABLE: 'Immutable.',
  IDENTIFIER: 'Identifier.',
};

const VARIABLE = /\{([\w.]+)(?:=([^}]*))?\}/g;

export function documentFromProtos(name, version, protos) {
  const host = `${name}.googleapis.com`;
  const { rpcs, messages, enums } = protos.apiOf(host, version);
  const schemas = new Schemas([...messages, ...enums]);
  const methods = rpcs.flatMap((rpc) => rpc.bindings.map((binding) => methodOf(rpc, binding, schemas)));
  return { name, version, rootUrl: `https://${host}/`, servicePath: '', methods, schemas: schemas.byId };
}

function methodOf(rpc, { verb, template, body }, schemas) {
  const request = schemas.propertyOf(rpc.request, rpc.scope);
  const fields = schemas.byId[request.$ref]?.properties ?? {};
  const variables = [...template.matchAll(VARIABLE)].map(([, path, pattern = '*']) => [jsonName(path), pattern]);
  const inPath = variables.map(([path, pattern]) => [
    path.split('.').at(-1),
    { location: 'path', pattern: `^${pattern.replace(/\*\*?/g, (stars) => (stars === '*' ? '[^/]+' : '.*'))}$` },
  ]);
  const others = Object.entries(fields).filter(([field]) => !variables.some(([path]) => path === field));
  const inQuery = others
    .filter(([field, { $ref }]) => body !== '*' && field !== jsonName(body ?? '') && $ref === undefined)
    .map(([field, property]) => [field, { ...property, ...property.items, location: 'query' }]);
  return {
    id: rpc.name,
    description: rpc.comment,
    httpMethod: verb,
    path: template.replace(VARIABLE, (_, __, pattern = '*') => pattern).replace(/\*\*?/g, '{id}'),
    parameters: Object.fromEntries([...inQuery, ...inPath]),
    request: body === '*' ? schemas.bodyOf(request, others) : fields[jsonName(body ?? '')],
    response: schemas.propertyOf(rpc.response, rpc.scope),
  };
}

/** Turns each message into a schema when it is first used. */
class Schemas {
  byId = {};
  #types;
  #ids = new Map();

  constructor(types) {
    this.#types = new Map(types.map((type) => [type.fullName, type]));
  }

  /** `scope` is the full name of the package or message in which `typeName` is written. */
  propertyOf(typeName, scope) {
    const type = this.#find(typeName.replace(/^\./, ''), scope);
    if (type?.values !== undefined) return { type: 'string', enum: type.values };
    if (type !== undefined) return { $ref: this.#add(type) };
    const builtIn = BUILT_IN.get(typeName.replace(/^\.?google\.protobuf\./, ''));
    if (builtIn === undefined) throw new Error(`The protos do not define ${typeName}, which ${scope} uses.`);
    return builtIn;
  }

  /** A request that is sent whole loses the fields that its path has. */
  bodyOf(request, fields) {
    this.byId[request.$ref] = { properties: Object.fromEntries(fields) };
    return request;
  }

  #find(typeName, scope) {
    const words = scope.split('.');
    const candidates = words.map((_, cut) => [...words.slice(0, words.length - cut), typeName].join('.'));
    return this.#types.get([...candidates, typeName].find((name) => this.#types.has(name)));
  }

  #add({ fullName, nestedName, fields }) {
    if (this.#ids.has(fullName)) return this.#ids.get(fullName);
    const id = nestedName in this.byId ? fullName.replaceAll('.', '_') : nestedName;
    this.#ids.set(fullName, id);
    // A message may contain itself, so its id is taken before its fields are read.
    this.byId[id] = {};
    const names = [...fields.keys()].sort();
    this.byId[id].properties = Object.fromEntries(names.map((name) => [name, this.#field(fields.get(name), fullName)]));
    return id;
  }

  #field({ label, type, behaviours, isDeprecated, comment }, scope) {
    const single = this.propertyOf(type, scope);
    const collections = {
      repeated: { type: 'array', items: single },
      map: { type: 'object', additionalProperties: single },
    };
    const markers = behaviours.flatMap((behaviour) => MARKERS[behaviour] ?? []);
    return {
      ...(collections[label] ?? single),
      deprecated: isDeprecated,
      description: [...markers, comment].join(' '),
    };
  }
}
