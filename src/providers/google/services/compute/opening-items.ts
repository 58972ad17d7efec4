// The items of a project's metadata that open its machines. No key, user or script leaves this file.
import type { OrphanDanger } from '../../../../core/documents/authors-and-unmanaged.ts';
import { lastingKeysIn, SSH_ITEMS, sshFingerprint } from '../../../../core/secrets/ssh-keys.ts';
import { type JsonObject, listAt, objectOf, textAt } from '../../../../core/values/value.ts';
import { switchIn } from '../../../kit/metadata-switches.ts';
import type { LiveAsset } from '../../definition/audit-names.ts';
import { type Answer, mapAnswer, type Reads } from '../../read-kit/cached-reads.ts';
import { itemOfProject, METADATA_KIND, readMetadata } from './project-metadata.ts';

interface Opening {
  readonly summary: string;
  /** One for each key, so that a further key is news. */
  readonly dangers: readonly OrphanDanger[];
}

const STARTUP_SCRIPT = /^(startup-script(-url)?|(windows-startup|sysprep-specialize)-script-(url|cmd|bat|ps1))$/;

export const OPENING_ITEMS = { service: 'compute', kind: METADATA_KIND, read };

async function read(project: string, reads: Reads): Promise<Answer<readonly (LiveAsset & Opening)[]>> {
  return mapAnswer(await readMetadata({ project }, reads), (metadata) =>
    listAt(metadata, 'items')
      .map(objectOf)
      .flatMap((item) => {
        const opening = openingOf(item);
        return opening === null ? [] : { ...itemOfProject({ project, key: textAt(item, 'key') }), ...opening };
      }),
  );
}

/** Null for a harmless item. */
function openingOf(item: JsonObject): Opening | null {
  const [key, value] = [textAt(item, 'key'), textAt(item, 'value')];
  const opening = (summary: string, danger: OrphanDanger) => ({ summary, dangers: [danger] });
  if (SSH_ITEMS.includes(key)) return openingOfKeys(lastingKeysIn(value, Date.now()));
  if (STARTUP_SCRIPT.test(key) && value.trim() !== '')
    return opening('start-up script', { kind: 'new-code', text: "the project's machines run it at each boot" });
  if (switchIn([item], 'serial-port-enable') === 'TRUE')
    return opening('serial console on', { kind: 'public-access', text: "it opens the machines' serial consoles" });
  if (switchIn([item], 'enable-oslogin') === 'FALSE')
    return opening('OS Login off', { kind: 'protection-off', text: 'keys in metadata log in, past IAM' });
  return null;
}

/** A line without a fingerprint may be a secret, or a key of a type that is unknown here. It is only counted. */
function openingOfKeys(lines: readonly string[]): Opening | null {
  const keys = [...new Set(lines)].filter((line) => !line.startsWith('#'));
  const fingerprints = new Set(keys.flatMap((line) => sshFingerprint(line) ?? []));
  const unknown = keys.filter((line) => sshFingerprint(line) === null).map((_, at) => `${at + 1} of an unknown form`);
  const names = [...fingerprints, ...unknown];
  if (names.length === 0) return null;
  return {
    summary: `${names.length} lasting SSH ${names.length === 1 ? 'key' : 'keys'}`,
    dangers: names.map((name) => ({ kind: 'public-access', text: `SSH key ${name}`, isSshKey: true })),
  };
}
