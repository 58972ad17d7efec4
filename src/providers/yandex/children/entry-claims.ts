// Keys and versions write entries of a secret, and an entry holds one value. So one step at a time may claim it.
import { type Diagnostic, diagnostic, failure, shortList } from '../../../core/diagnostics.ts';
import type { OwnershipModel } from '../../../core/log/fold.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { display, textAt, type ValueObject } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import type { WriteOperation } from '../../write-records.ts';
import { CHILD_KINDS, findKind } from '../actions.ts';
import type { Item } from '../live-resource.ts';
import { isFormerPosition, ownerOf, ownerOfUrn } from '../ownership-labels.ts';
import type { Reads } from '../yc/reads.ts';
import { shortDigest } from './identity.ts';
import { currentWriters, entriesTakenBy, unknownEntries } from './lockbox-entries.ts';
import { itemsIn } from './parents.ts';

const OTHER_NAME =
  'Give the entry another name (key, json_entry, pem_entry, id_entry or value_entry), or use another secret.';

/** The errors and warnings of a step that is about to write its entries. */
export async function entryClaims(target: Target, model: OwnershipModel, reads: Reads): Promise<readonly Diagnostic[]> {
  const { declaration, desired } = target;
  const declared = entriesOf(declaration, desired);
  if (declared.length === 0) return [];
  const versions = await versionsOf(desired, reads);
  const writers = currentWriters(versions);
  const wanted = declared.filter((key) => writers.get(key) !== shortDigest(declaration.urn));
  const rivals = declaredToo(target, wanted, new Set(writers.values()));
  if (rivals.length > 0) return rivals;
  const unknown = unknownEntries(versions, shortDigest(declaration.urn));
  return [...Map.groupBy(declared, (key) => (wanted.includes(key) ? writers.get(key) : null))].flatMap(
    ([writer, keys]) => {
      const claims = writer == null ? [] : writtenBy(writer, keys, declaration, model);
      return claims.length > 0 ? claims : ofUnknownOrigin(keys.filter((key) => unknown.includes(key)));
    },
  );
}

/** Throws if a rollback of the create with this nonce would remove or spoil an entry that the secret had before. */
export async function checkRollback({ declaration, desired, nonce }: UndoneCreate, reads: Reads): Promise<void> {
  if (findKind(declaration.action.resourceType)?.child?.entryKeys === undefined) return;
  const taken = entriesTakenBy(nonce, await versionsOf(desired, reads));
  if (taken.length === 0) return;
  const detail = `The secret had ${shortList(taken)} before this run, and a rollback would leave no working value there.`;
  throw failure(
    'CONFLICT',
    detail,
    'To get the former value back, make an earlier version the current one in Lockbox.',
  );
}

type UndoneCreate = Pick<WriteOperation, 'declaration' | 'desired' | 'nonce'>;

async function versionsOf(desired: ValueObject, reads: Reads): Promise<readonly Item[]> {
  const versions = CHILD_KINDS.find(({ results }) => results.hasPayload);
  return versions === undefined ? [] : await itemsIn(versions, textAt(desired, 'lockbox_id'), reads);
}

function ofUnknownOrigin(keys: readonly string[]): readonly Diagnostic[] {
  const detail = `The secret has ${shortList(keys)} in a version that somebody else has added, and this step would replace that value.`;
  return keys.length === 0 ? [] : [diagnostic('ENTRY_TAKEN', detail, { hint: OTHER_NAME })];
}

function entriesOf({ action }: Declaration, desired: ValueObject): readonly string[] {
  const writes = action.kind === 'ensure' && 'lockbox_id' in desired;
  return (writes && findKind(action.resourceType)?.child?.entryKeys?.(desired)) || [];
}

function declaredToo(
  { declaration, desired, peers = [] }: Target,
  keys: readonly string[],
  writers: ReadonlySet<string | null>,
): readonly Diagnostic[] {
  const secret = [declaration.desired, desired].map((values) => display(values['lockbox_id'] ?? ''));
  // A peer may name the secret in another way than this step does. Its entries there still show that it means this one.
  const isInSecret = (peer: Declaration) =>
    secret.includes(display(peer.desired['lockbox_id'] ?? '')) || writers.has(shortDigest(peer.urn));
  return peers
    .filter((peer) => peer.urn !== declaration.urn && 'lockbox_id' in peer.desired && isInSecret(peer))
    .flatMap((peer) => {
      const shared = entriesOf(peer, peer.desired).filter((key) => keys.includes(key));
      const detail = `The step ${peer.address} also writes ${shortList(shared)} into this secret, and one value would replace the other.`;
      return shared.length === 0 ? [] : diagnostic('CONFLICT', detail, { hint: OTHER_NAME });
    });
}

/**
 * The error for entries that another step has written. `writer` is the digest of that step's URN. There is no error if
 * its resource was deleted.
 */
function writtenBy(writer: string, keys: readonly string[], declaration: Declaration, model: OwnershipModel) {
  const isWriter = ({ urn }: { readonly urn: string }) => urn.startsWith('yandex:') && shortDigest(urn) === writer;
  const owner = [...model.owned.values()].find(isWriter);
  const ended = owner === undefined ? [...model.tombstones.values()].find(isWriter) : undefined;
  if (ended !== undefined && ended.forgotten !== true) return [];
  const known = owner ?? ended;
  const step = known
    ? `the step ${known.step ?? known.urn} of stack ${known.stack}`
    : 'a step that this log does not have';
  const detail = `The secret has ${shortList(keys)} from ${step}, and this step would replace that value.`;
  if (known?.stack === ownerOf(declaration).stack) {
    const formerId = (owner && ownerOfUrn(owner.urn, {})?.logicalId) ?? '';
    if (!isFormerPosition(formerId, declaration)) return [diagnostic('ENTRY_TAKEN', detail)];
    const hint = `To keep the value, give this element its former position as its key, or set a logical_id that is ${formerId} for it.`;
    return [diagnostic('CONFLICT', detail, { hint })];
  }
  const hint = `${OTHER_NAME} If nobody needs the value, add a version without the entry by hand.`;
  return [diagnostic('CONFLICT', detail, { hint })];
}
