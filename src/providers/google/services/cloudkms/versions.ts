// The versions of a key. Google numbers them from 1, and never gives a number twice.

import { onRealCloud } from '../../../../core/command-hints.ts';
import { diagnostic } from '../../../../core/diagnostics.ts';
import { NO_OBJECTION, obstructed } from '../../../../core/steps/write-assessment.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { displayObject, type JsonObject, textAt, type ValueObject } from '../../../../core/values/value.ts';
import type { BuiltKind } from '../../generic/model/kind-rules.ts';
import { type ListAnswer, mapAnswer, type Reads } from '../../read-kit/cached-reads.ts';
import { encodeName, idsIn } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';

const VERSION_NAME = 'projects/*/locations/*/keyRings/*/cryptoKeys/*/cryptoKeyVersions/*';

export function kmsRequest(method: ApiRequest['method'], name: string, verb = '', body?: JsonObject): ApiRequest {
  return { service: 'cloudkms.googleapis.com', method, path: `v1/${encodeName(name)}${verb}`, ...(body && { body }) };
}

export const numberOf = (version: JsonObject) => Number(lastId(textAt(version, 'name')));

/** The `gcloud` command that acts on a version. */
export function versionCommand(verb: 'destroy' | 'restore', version: JsonObject) {
  const [project, location, ring, key, number] = idsIn(textAt(version, 'name'), VERSION_NAME) ?? [];
  const flags = `--key ${key} --keyring ${ring} --location ${location} --project ${project}`;
  return onRealCloud(`gcloud kms keys versions ${verb} ${number} ${flags}`);
}

/** Lists a key's versions, the oldest first. */
export async function listVersions(key: string, reads: Reads): Promise<ListAnswer> {
  const listed = await reads.list(kmsRequest('GET', `${key}/cryptoKeyVersions`), 'cryptoKeyVersions');
  return mapAnswer(listed, (versions) => versions.toSorted((a, b) => numberOf(a) - numberOf(b)));
}

export const lastNumber = (versions: readonly JsonObject[]) => Math.max(0, ...versions.map(numberOf));

/** Null unless the step names its version. */
export function namedVersion(desired: ValueObject): { key: string; number: number } | null {
  const [, key, number] = /^(.+)\/cryptoKeyVersions\/(\d+)$/.exec(textAt(displayObject(desired), 'name')) ?? [];
  return key === undefined ? null : { key, number: Number(number) };
}

export function previousVersion(desired: ValueObject): readonly string[] {
  const named = namedVersion(desired);
  return named === null ? [] : [`${named.key}/cryptoKeyVersions/${named.number - 1}`];
}

/** A step that names a version can create it, if that version is the key's next one. Imported steps name theirs. */
export function withNamedCreate(built: BuiltKind): BuiltKind {
  return {
    ...built,
    assess: async (write, target, reads) => {
      const [usual, named] = [await built.assess(write, target, reads), namedVersion(target.desired)];
      if (write.kind !== 'create' || write.replaces !== null || named === null) return usual;
      // The key or the previous version is yet to be made, so the write checks the number.
      if (target.pending.size > 0) return NO_OBJECTION;
      const versions = await listVersions(named.key, reads);
      if (versions.kind === 'failed') return usual;
      const last = lastNumber(versions.value);
      return named.number === last + 1 ? NO_OBJECTION : obstructed(notNext(named.number, last));
    },
  };
}

export function notNext(wanted: number, last: number) {
  return diagnostic('NOT_FOUND', `Version ${wanted} does not exist, and the key's next version would be ${last + 1}.`, {
    hint: 'To make a version, write the key as "parent" in place of "name", and revision: 1 beside "input".',
  });
}
