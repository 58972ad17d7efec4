import * as z from 'zod/mini';
import { failure } from '../../../core/diagnostics.ts';
import { DEFAULT_PASSWORD_LENGTH, generatedPassword } from '../../../core/secrets/generated-password.ts';
import { storedSources } from '../../../core/secrets/secret-sources.ts';
import {
  displayObject,
  isMap,
  type JsonObject,
  jsonEquals,
  listAt,
  objectOf,
  textAt,
} from '../../../core/values/value.ts';
import { accepted, asStatic, listField, numberField, objectField, rejected, textField } from '../../kit/inputs.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { defineChild } from '../children/child.ts';
import { withEntries } from '../children/identity.ts';
import {
  adding,
  currentKeysOf,
  laterChanges,
  payloadOf,
  REMOVAL,
  removalOf,
  usageOfVersions,
} from '../children/lockbox-entries.ts';
import { reference } from '../define-kind.ts';
import { objectsAt, REVISION } from '../inputs/fields.ts';
import { entryKeyRule } from '../inputs/formats.ts';
import type { ChildChange, ChildCommands, Inspected, Inspection, KindDefinition } from '../kind-types.ts';
import { freeText, id, listOf, timestamp, word } from '../yc/response-schemas.ts';
import { lockboxSecret } from './lockbox-secret.ts';

const MOST_BYTES = 65_536;

const sizeProblem = (value: string) => (Buffer.byteLength(value) > MOST_BYTES ? 'is larger than 64 KiB' : null);

const GENERATE = asStatic(
  objectField('generate', [numberField('length', { min: 8, max: 1024, isStatic: true })], (given) =>
    accepted({ length: DEFAULT_PASSWORD_LENGTH, ...given }),
  ),
);

const KEY = textField('key', { isStatic: true, rule: entryKeyRule });

const ENTRY = objectField('entries', [{ ...KEY, required: true }, GENERATE, textField('data')], (entry, path) => {
  const given = ['generate', 'data'].filter((key) => key in entry).length;
  const code = given === 0 ? 'MISSING_KEY' : 'INPUT_CONFLICT';
  return given === 1 ? accepted(entry) : rejected(path, 'An entry needs exactly one of "generate", "data".', code);
});

/** A version's description has room for the digests of this many keys. */
const MOST_ENTRIES = 32;

/** The list keeps its order, because a secret input is identified by its position. */
const ENTRIES = listField(asStatic(ENTRY), { min: 1, max: MOST_ENTRIES, isStatic: true }, (entries, path) => {
  const keys = entries.map((entry) => (isMap(entry) ? textAt(entry, 'key') : ''));
  const twice = keys.findIndex((key, index) => keys.indexOf(key) < index);
  return twice < 0 ? accepted(entries) : rejected([...path, String(twice), 'key'], 'Two entries have this key.');
});

const dataPath = (index: number) => `entries.${index}.data`;

/** One or several entries of a secret. Each change adds a version, which keeps the secret's other entries. */
export const lockboxVersion: KindDefinition = defineChild(
  {
    kind: 'lockbox_version',
    service: 'lockbox',
    noun: 'secret version',
    plural: 'secret versions',
    data: 'lost',
    roles: { read: 'auditor', prefixes: ['lockbox'] },
    subject: 'of {lockbox_id}',
    fields: [
      reference('lockbox', lockboxSecret, 'replace', { required: true }),
      { input: KEY, change: 'unreadable' },
      { input: GENERATE, change: 'unreadable' },
      { input: textField('data'), change: 'unreadable', secret: sizeProblem },
      {
        input: ENTRIES,
        change: 'unreadable',
        secret: sizeProblem,
        secretPaths: Array.from({ length: MOST_ENTRIES }, (_, index) => dataPath(index)),
      },
      REVISION,
    ],
    input: {
      oneOf: [
        ['key', 'entries'],
        ['generate', 'data', 'entries'],
      ],
      defaults: () => ({ revision: '1' }),
    },
    results: {
      hasPayload: true,
      outputs: ['name', 'lockbox_id', 'version_id', 'key'],
      examples: (example) => ({ lockbox_id: example.id, version_id: example.id }),
      lacksPayload: (values) =>
        'entries' in values ? 'it has several entries. Give this one a step of its own.' : null,
    },
  },
  {
    parents: ['lockbox_id'],
    inDeletedParent: 'digest',
    list: ({ id: secretId }) => ['lockbox', 'secret', 'list-versions', '--id', secretId],
    listKey: 'versions',
    row: z.object({
      id,
      created_at: timestamp,
      description: freeText,
      status: word,
      payload_entry_keys: listOf(z.string()),
    }),
    item: ({ id: key, created_at: createdAt, description, status, payload_entry_keys: keys }, parent) => ({
      key,
      createdAt,
      // A destroyed version is no step's any more, but it tells who wrote the entries that later ones have copied.
      description: status === 'ACTIVE' ? description : '',
      fields: { description, keys, is_active: status === 'ACTIVE' },
      outputs: { lockbox_id: parent.id },
    }),
    isMarked: true,
    hasCurrent: true,
    // Any later version may drop the entry.
    isWrittenBy: (metadata) => 'version_id' in metadata,
    inspect,
    entryKeys: (desired) => keysOf(displayObject(desired)),
    create: addVersion,
    update: (change) => (Object.keys(change.changed).length === 0 ? [] : addVersion(change)),
    removalOf,
    remove: removeEntry,
  },
);

function entriesOf(values: JsonObject): readonly JsonObject[] {
  return 'entries' in values ? objectsAt(values, 'entries') : [values];
}

function keysOf(values: JsonObject): readonly string[] {
  return entriesOf(values).map((entry) => textAt(entry, 'key'));
}

async function inspect({ item, applied, desired, itemsOf }: Inspection): Promise<Inspected> {
  const [secretId, key] = [textAt(item.outputs ?? {}, 'lockbox_id'), textAt(applied, 'key')];
  const versions = await itemsOf(lockboxVersion, secretId);
  const { lost, ...changes } = laterChanges(item.key, keysOf(applied), versions);
  // An edit writes the lost entries again, so its diff must show them as new. Without an edit they are only warned of.
  const contentOf = (values: JsonObject) => [values['entries'] ?? null, storedSources(values)];
  const isEdited = 'entries' in applied && !jsonEquals(contentOf(applied), contentOf(desired));
  const held = currentKeysOf(item.description ?? '', versions).filter((one) => !lost.includes(one));
  const rewritten = keysOf(desired).filter((one) => !held.includes(one));
  return {
    ...changes,
    fields: isEdited ? { entries: entriesOf(applied).filter((one) => !rewritten.includes(textAt(one, 'key'))) } : {},
    usage: (side) => (side === 'before' ? usageOfVersions(item, versions) : {}),
    outputs: { name: `${secretId}/${item.key}/${key}`, lockbox_id: secretId, version_id: item.key, key },
  };
}

function addVersion(change: ChildChange): ChildCommands {
  const { parent, desired, actual, marker } = change;
  const keys = keysOf(desired);
  return [
    {
      words: adding(parent.id, withEntries(marker, 'entry', keys)),
      stdin: async ({ secrets, itemsOf }) => {
        const versions = await itemsOf(lockboxVersion, parent.id);
        const hasList = 'entries' in desired || 'entries' in actual;
        // A lone entry's still earlier keys stay, because the plan shows only the last one.
        const isRenamed = (key: string) => key === actual['key'] && !keys.includes(key);
        const ours = currentKeysOf(marker, versions).filter((key) => hasList || isRenamed(key));
        return payloadOf(
          newValues(change, secrets, ours),
          versions,
          ours.filter((key) => !keys.includes(key)),
        );
      },
    },
  ];
}

/** An edit of one entry must not rotate the others. So a generated value among `ours` is left out, and the new version inherits it. */
function newValues({ desired, actual }: ChildChange, secrets: ReadonlyMap<string, string>, ours: readonly string[]) {
  const earlier = desired['revision'] === actual['revision'] ? entriesOf(actual) : [];
  const values = entriesOf(desired).flatMap(({ key: name, generate }, index) => {
    const key = String(name);
    if (generate === undefined)
      return [[key, secrets.get('entries' in desired ? dataPath(index) : 'data') ?? ''] as const];
    const isKept =
      ours.includes(key) && earlier.some((one) => one['key'] === key && jsonEquals(one['generate'], generate));
    return isKept ? [] : [[key, generatedPassword(Number(objectOf(generate)['length']))] as const];
  });
  if (values.reduce((bytes, [, value]) => bytes + Buffer.byteLength(value), 0) > MOST_BYTES)
    throw failure('INVALID_VALUE', 'The values of a version may have 64 KiB in all; nothing was sent.');
  return Object.fromEntries(values);
}

/** The step's newest version goes last, so that an interrupted delete is found again. A plan lists all that may be needed. */
function removeEntry({ parent, key, actual, removal }: ChildChange): ChildCommands {
  const { entries = [PLACEHOLDERS.entryKey], leftovers = [PLACEHOLDERS.leftoverVersions] } = removal ?? {};
  const withoutEntries = {
    words: adding(parent.id, REMOVAL),
    stdin: () => JSON.stringify(entries.map((one) => ({ key: one }))),
  };
  return [
    ...(entries.length === 0 ? [] : [withoutEntries]),
    ...[...leftovers, ...listAt(actual, 'older'), key].map((version) => [
      ...['lockbox', 'secret', 'schedule-version-destruction'],
      ...['--id', parent.id, '--version-id', String(version)],
    ]),
  ];
}
