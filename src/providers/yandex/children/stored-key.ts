// The cloud shows a key's private part once, in the response of its create. infra passes it straight on to Lockbox.
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import { type JsonObject, listAt, omit, textAt } from '../../../core/values/value.ts';
import { problem, textField } from '../../kit/inputs.ts';
import { entryKeyRule } from '../inputs/formats.ts';
import type {
  ChildChange,
  ChildCommands,
  ChildTraits,
  Field,
  KindDefinition,
  PlannedChildChange,
  RuleGroups,
  Words,
} from '../kind-types.ts';
import { AT_REST } from './child.ts';
import { markerOf, withEntries } from './identity.ts';
import { adding, currentKeysOf, laterChanges, payloadOf } from './lockbox-entries.ts';

interface StoredKey {
  /** The words of the `yc` command before its verb. */
  readonly command: Words;
  /** The kind of a secret's versions. */
  readonly versions: KindDefinition;
  /** The inputs that name entries of the secret, each with its default. An entry without a name is not written. */
  readonly entryNames: Readonly<Record<string, string>>;
  readonly createFlags?: (desired: JsonObject) => Words;
  /** The values of the entries, by the keys of `entryNames`. Null if the response lacks the private part. */
  readonly valuesIn: (answer: unknown) => Readonly<Record<string, string>> | null;
}

/** Renaming an entry creates another key, because the cloud does not show the old one again. */
export function entryNameFields({ entryNames }: StoredKey): readonly Field[] {
  return Object.keys(entryNames).map((key) => ({
    input: textField(key, { isStatic: true, rule: entryKeyRule }),
    change: 'unreadable',
  }));
}

export function storedKeyTraits(key: StoredKey): Pick<RuleGroups, 'input' | 'import'> {
  return {
    input: {
      defaults: () => ({ revision: '1', ...AT_REST }),
      neededToCreate: ['lockbox_dependency', 'lockbox_id'],
      check: (values) => {
        const names = namesOf(key, values);
        const given = Object.keys(key.entryNames).filter((input) => input in values);
        return new Set(names).size === names.length
          ? []
          : [problem(given.slice(-1), 'Two entries have the same name.')];
      },
    },
    import: {
      obstacle: (fields) =>
        markerOf({ description: textAt(fields, 'description') }) &&
        'a step has made it, and only that step knows its secret.',
    },
  };
}

type KeyChild = Omit<ChildTraits, 'items' | 'listKey'>;

export function storedKeyChild(key: StoredKey): KeyChild {
  const deleting = (id: unknown) => [...key.command, 'delete', '--id', String(id)];
  return {
    parents: ['service_account_id'],
    list: ({ id: accountId }) => [...key.command, 'list', '--service-account-id', accountId],
    isMarked: true,
    inDeletedParent: 'warning',
    isAdoptable: true,
    derived: Object.keys(AT_REST),
    entryKeys: (desired) => namesOf(key, desired),
    keys: { needsNew, deleting },
    changeNotes: (change) => changeNotes(key, change),
    inspect: async ({ item, applied, desired, itemsOf }) => {
      // infra never had the private part of an adopted key, so a step that names a secret gets a new key.
      if (markerOf(item) === null)
        return { ...item, fields: { ...omit(item.fields, ['description']), is_stored: true, lockbox_id: null } };
      // Drift does not know the values of an interrupted rotation.
      const written = 'lockbox_id' in applied ? applied : desired;
      const secretId = textAt(written, 'lockbox_id');
      const versions = await itemsOf(key.versions, secretId);
      const version = versions.find(({ description }) => description?.startsWith(String(item.description)));
      // A name that has left the step is back at its default, which no diff of the inputs would show.
      const isRenamed = Object.keys(key.entryNames).some((input) => input in written && !(input in desired));
      return {
        ...(version && laterChanges(version.key, namesOf(key, written), versions)),
        fields: version === undefined ? { is_stored: false } : { is_stored: !isRenamed, lockbox_id: secretId },
        outputs: { ...item.outputs, lockbox_id: secretId, version_id: version?.key ?? '' },
      };
    },
    create: (change) => issue(key, change),
    update: (change) => {
      const isNew = needsNew(Object.keys(change.changed));
      const going = change.keepsOldKeys ? [] : outdated(change.key, change.actual, isNew);
      return [...(isNew ? issue(key, change) : []), ...going.map(deleting)];
    },
    remove: ({ key: id, actual }) => outdated(id, actual, true).map(deleting),
  };
}

function needsNew(changed: readonly string[]): boolean {
  return changed.some((field) => field !== 'older');
}

/** The ids of the keys to delete: those that an interrupted run has left, and the newest one if it goes too. */
function outdated(newest: string, actual: JsonObject, newestGoes: boolean): readonly string[] {
  return [...listAt(actual, 'older').map(String), ...(newestGoes ? [newest] : [])];
}

async function changeNotes(key: StoredKey, change: PlannedChildChange): Promise<readonly Diagnostic[]> {
  const { item, desired, actual, changed, itemsOf } = change;
  const newestGoes = changed === null || needsNew(changed);
  if (changed !== null && newestGoes && !('lockbox_id' in desired)) {
    const detail = `The change of ${changed.join(', ')} takes a new key, and the step names no secret for its private part.`;
    return [diagnostic('CONFLICT', detail, { hint: 'Add lockbox_dependency or lockbox_id, or undo the change.' })];
  }
  const ids = outdated(item.key, actual, newestGoes);
  const secretId = textAt(actual, 'lockbox_id');
  const stored = newestGoes ? currentKeysOf(item.description ?? '', await itemsOf(key.versions, secretId)) : [];
  const rewritten = changed !== null && desired['lockbox_id'] === secretId ? namesOf(key, desired) : [];
  const staying = stored.filter((name) => !rewritten.includes(name));
  const goes = `The update deletes ${ids.length === 1 ? 'the key' : 'the keys'} ${shortList(ids)}${newestGoes ? ', once a new one is stored and the steps that use it are updated' : ''}.`;
  const stays = `The secret ${secretId} keeps ${shortList(staying)}, although the key in it no longer works.`;
  return [
    ...(changed === null || ids.length === 0 ? [] : [diagnostic('KEY_GOES', goes)]),
    ...(staying.length === 0 ? [] : [diagnostic('ENTRY_STAYS', stays)]),
  ];
}

function namesOf(key: StoredKey, values: Parameters<typeof textAt>[0]): readonly string[] {
  return Object.values(entriesOf(key, values));
}

/** The names of the entries that a step writes, by input. */
function entriesOf({ entryNames }: StoredKey, values: Parameters<typeof textAt>[0]): Readonly<Record<string, string>> {
  const named = Object.entries(entryNames).map(([input, usual]) => [input, textAt(values, input) || usual]);
  return Object.fromEntries(named.filter(([, name]) => name !== ''));
}

function issue(key: StoredKey, { parent, desired, marker }: ChildChange): ChildCommands {
  const secretId = textAt(desired, 'lockbox_id');
  const flags = key.createFlags?.(desired) ?? [];
  return [
    [...key.command, 'create', '--service-account-id', parent.id, '--description', marker, ...flags],
    {
      words: adding(secretId, withEntries(marker, 'key', namesOf(key, desired))),
      stdin: async ({ answer, itemsOf }) => {
        const values = key.valuesIn(answer);
        if (values === null) return null;
        const entries = Object.entries(entriesOf(key, desired)).map(([input, name]) => [name, values[input]]);
        // The response has the only copy of the secret, so a failed read must not keep it from being stored.
        return payloadOf(Object.fromEntries(entries), await itemsOf(key.versions, secretId).catch(() => []));
      },
    },
  ];
}
