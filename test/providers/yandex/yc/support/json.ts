// The JSON form of a message, as `yc` prints it: with the names of the proto, and enums by name.
import { fieldKey, messageOfType, type ProtoType, type Scalar } from './messages.ts';

const matching = (pattern: RegExp) => (value: unknown) => typeof value === 'string' && pattern.test(value);

const SCALARS: Readonly<Record<Scalar, { readonly fits: (value: unknown) => boolean; readonly sample: unknown }>> = {
  string: { fits: (value) => typeof value === 'string', sample: 'abc' },
  bytes: { fits: matching(/^[\w+/]*=*$/), sample: 'YWJj' },
  boolean: { fits: (value) => typeof value === 'boolean', sample: true },
  int64: { fits: matching(/^-?\d+$/), sample: '1' },
  number: { fits: (value) => typeof value === 'number', sample: 1 },
  timestamp: { fits: matching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/), sample: '2030-01-31T12:00:00Z' },
  duration: { fits: matching(/^\d+(\.\d+)?s$/), sample: '3600s' },
  anything: { fits: () => true, sample: {} },
};

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Each member that the type lacks, or has with another type. `fieldsSeen` collects those that were compared. */
export function misfits(
  value: unknown,
  type: ProtoType,
  path: string,
  fieldsSeen = new Set<string>(),
): readonly string[] {
  const wrong = [`${path} is no ${type.is}: ${JSON.stringify(value)}`];
  if (type.is === 'enum') return type.values.includes(String(value)) ? [] : wrong;
  if (type.is === 'anything' && isObject(value) && '@type' in value) {
    const { '@type': url, ...members } = value;
    const named = messageOfType(String(url));
    return named === null ? [`${url} does not exist`] : misfits(members, named, path, fieldsSeen);
  }
  if (type.is === 'message') {
    if (!isObject(value)) return wrong;
    return Object.entries(value).flatMap(([key, member]) => {
      const [field, place] = [key === key.toLowerCase() && type.fields().get(fieldKey(key)), `${type.name}.${key}`];
      fieldsSeen.add(place);
      return field ? misfits(member, field, place, fieldsSeen) : [`${place} does not exist`];
    });
  }
  if (!('of' in type)) return SCALARS[type.is].fits(value) ? [] : wrong;
  if (!(type.is === 'list' ? Array.isArray(value) : isObject(value))) return wrong;
  return Object.values(Object(value)).flatMap((item) => misfits(item, type.of, path, fieldsSeen));
}

/** A reader refuses these fields in any other form, or skips the row. */
const TEXTS: readonly (readonly [RegExp, string])[] = [
  [/^Operation\.id$/, 'a'.repeat(20)],
  [/address$/, '192.0.2.1'],
  [/cidrblocks$/, '192.0.2.0/24'],
  [/^Version\.tags$/, '$latest'],
];

/**
 * A message in which every field is set. `onRead` hears of each field that somebody reads, and whether it exists.
 * Its members are made when they are read, because messages are large and some contain themselves.
 */
export function watchedSample(type: ProtoType, onRead: (field: string, exists: boolean) => void, place = ''): unknown {
  if (type.is === 'enum') return type.values.includes('ACTIVE') ? 'ACTIVE' : (type.values[1] ?? type.values[0]);
  if (type.is === 'string') return TEXTS.find(([pattern]) => pattern.test(place))?.[1] ?? SCALARS.string.sample;
  if ('of' in type) {
    const item = watchedSample(type.of, onRead, place);
    return type.is === 'list' ? [item] : { abc: item };
  }
  if (type.is !== 'message') return SCALARS[type.is].sample;
  const has = (key: string | symbol) => typeof key === 'string' && type.fields().has(fieldKey(key));
  const get = (plain: object, key: string | symbol): unknown => {
    if (typeof key !== 'string' || !/^[a-z][a-z\d_]*$/.test(key) || key in plain) return Reflect.get(plain, key);
    const field = type.fields().get(fieldKey(key));
    onRead(`${type.name}.${key}`, field !== undefined);
    return field && watchedSample(field, onRead, `${type.name}.${fieldKey(key)}`);
  };
  return new Proxy({}, { get, has: (plain, key) => has(key) || key in plain });
}
