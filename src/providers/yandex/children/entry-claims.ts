// Keys and versions write entries of a secret, and an entry holds one value. So one step at a time may claim it.
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import { groupBy } from '../../../core/graph.ts';
import type { OwnershipModel } from '../../../core/log/fold.ts';
import type { Declaration } from '../../../core/steps/resource.ts';
import { display, textAt, type ValueObject } from '../../../core/values/value.ts';
import type { Target } from '../../lifecycle-provider.ts';
import { CHILD_KINDS, findKind } from '../actions.ts';
import { ownerOf } from '../ownership.ts';
import type { Reads } from '../yc/reads.ts';
import { shortDigest } from './identity.ts';
import { currentWriters } from './lockbox-entries.ts';
import { itemsIn } from './parents.ts';

const OTHER_NAME =
  'Give the entry another name (key, json_entry, pem_entry, id_entry or value_entry), or use another secret.';

/** The errors and warnings of a step that is about to write its entries. */
export async function entryClaims(target: Target, model: OwnershipModel, reads: Reads): Promise<readonly Diagnostic[]> {
  const { declaration, desired } = target;
  const declared = entriesOf(declaration, desired);
  const versions = CHILD_KINDS.find(({ hasPayload }) => hasPayload);
  if (declared.length === 0 || versions === undefined) return [];
  const writers = currentWriters(await itemsIn(versions, textAt(desired, 'lockbox_id'), reads));
  const wanted = declared.filter((key) => writers.get(key) !== shortDigest(declaration.urn));
  const rivals = declaredToo(target, wanted, new Set(writers.values()));
  if (rivals.length > 0) return rivals;
  return [...groupBy(wanted, (key) => writers.get(key))].flatMap(([writer, keys]) =>
    writer == null ? [] : writtenBy(writer, keys, declaration, model),
  );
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
  if (known?.stack === ownerOf(declaration).stack) return [diagnostic('ENTRY_TAKEN', detail)];
  const hint = `${OTHER_NAME} If nobody needs the value, add a version without the entry by hand.`;
  return [diagnostic('CONFLICT', detail, { hint })];
}
