// Holds a policy's reading of a create against the resource that Google then returned.
import { Secret } from '../../../../src/core/secrets/secret.ts';
import { isJsonObject, type Json, objectOf } from '../../../../src/core/values/value.ts';
import { Budget } from '../../../../src/policy/condition/budget.ts';
import { Functions } from '../../../../src/policy/condition/functions.ts';
import { Failure, Fields, type Value } from '../../../../src/policy/condition/values.ts';
import { SubjectValues } from '../../../../src/policy/condition-variables.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { isSetByGoogle } from '../../../../src/providers/google/policies/defaults.ts';
import { viewOf } from '../../../../src/providers/google/policies/resource-view.ts';
import { linked, stepOf } from '../../../providers/google/support/steps.ts';
import type { Sample } from './recorded.ts';
import { Recording } from './recording.ts';
import { secretPaths } from './replay-provider.ts';

export interface UnaskedField {
  /** The kind, and the field's path. */
  readonly name: string;
  readonly held: Json;
  readonly reading: 'right' | 'untold' | 'wrong';
}

const functions = new Functions(new Budget(), {});

/** The settable fields that the create omits and the next read has. An empty value counts only if it is misread. */
export function unaskedFields(service: string, sample: Sample): readonly UnaskedField[] {
  const recording = new Recording(service, sample);
  const { kind, version, step, collection } = recording;
  const secrets = new Map(secretPaths(step.input).map((path) => [path, Secret.of('a-secret', 'env.SECRET')]));
  const more = { modifiers: { version, options: step.options }, secrets };
  const declaration = linked([stepOf('it', `${kind}.ensure`, step.input, more)]).declarations.get('it');
  if (declaration === undefined) throw new Error('the step does not link');
  const created = { declaration, desired: declaration.desired, live: null };
  const subject = {
    ...created,
    address: 'it',
    stack: '',
    urn: '',
    change: 'create',
    isUnread: false,
    dangers: () => [],
  };
  const { resource } = new SubjectValues({ ...subject, methods: ['CREATE'] }, kind, viewOf(created, true), functions);
  recording.position = recording.trace.findIndex(({ role }) => role === 'create');
  return unaskedIn(resource, objectOf(recording.live), Field.of(collection)).map((one) => ({
    ...one,
    name: `${kind} ${one.name}`,
  }));
}

function unaskedIn(read: Value, held: Json, field: Field): readonly UnaskedField[] {
  if (Array.isArray(read) && Array.isArray(held))
    return read.flatMap((item, at) => unaskedIn(item, held[at] ?? null, field.item));
  if (!(read instanceof Fields) || field.type !== 'object') return [];
  return Object.entries(objectOf(held)).flatMap(([key, value]) => {
    const member = field.at(key);
    if (!field.has(key) || isSetByGoogle(member)) return [];
    if (read.has(key) === true || member.type === 'object') return unaskedIn(read.get(key), value, member);
    const reading = readingOf(read.get(key), value, member);
    return isEmpty(value) && reading !== 'wrong' ? [] : { name: member.path, held: value, reading };
  });
}

function isEmpty(value: Json): boolean {
  return typeof value === 'object'
    ? Object.keys(value ?? {}).length === 0
    : /^(0|0s|false|(\w+_)?UNSPECIFIED|)$/.test(String(value));
}

function readingOf(read: Value, held: Json, field: Field): UnaskedField['reading'] {
  if (read instanceof Failure) return read.doubt === null ? 'wrong' : 'untold';
  return isSame(read, held, field) ? 'right' : 'wrong';
}

function isSame(read: Value, held: Json, field: Field): boolean {
  if (Array.isArray(held))
    return (
      Array.isArray(read) && read.length === held.length && held.every((one, at) => isSame(read[at], one, field.item))
    );
  if (isJsonObject(held))
    return (
      read instanceof Fields &&
      Object.entries(held).every(
        ([key, one]) => isSetByGoogle(field.at(key)) || isSame(read.get(key), one, field.at(key)),
      )
    );
  if (field.type === 'duration' || field.type === 'time')
    return (
      functions.binary('_==_', false)(
        read,
        functions.convert(field.type === 'time' ? 'timestamp' : 'duration', String(held)),
      ) === true
    );
  return String(read) === String(held).replace(/^(\w+_)?UNSPECIFIED$/, '');
}
