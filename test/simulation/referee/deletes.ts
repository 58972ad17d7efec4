// Rules 1 and 2, judged at each request that deletes something.
import type { PlannedStep } from '../../../types/library.d.ts';
import { isYandex } from '../kinds/catalogue.ts';
import type { Kind } from '../kinds/kind.ts';
import { PREVIEW } from '../playbooks.ts';
import { isBucket, labelOf, type Thing } from '../world/things.ts';
import { isKey, judgeKeyDelete } from './keys.ts';
import { declaredLabel, isByAuthority } from './seen.ts';
import { breach, isUnseenEdit, stepFor, type Write } from './writes.ts';

export function judgeDelete(write: Write, thing: Thing): void {
  const { ledger, run, exchange } = write;
  const parent = exchange.before.get(thing.parent ?? '');
  const step = stepFor(write, thing, 'delete', 'replace', 'unknown');
  const isRollback = ledger.biographyOf(thing).maker === run.stack && !run.things.has(thing.key);
  if (parent !== undefined && !exchange.after.has(parent.key)) judgeContents(write, thing);
  else if (step !== undefined && !isRollback) judgePlanned(write, thing, step);
  else if (parent !== undefined && isBucket(parent) && thing.type !== 'grant') judgeEmptying(write, parent);
  // An update deletes a record set's old values, and the set goes with its last value.
  else if (thing.type === 'dns.record_set' && stepFor(write, thing, 'update') && isUnseenEdit(write, thing))
    ledger.excuse('an edit just before the write');
  else if (!isRollback) throw breach(write, 1, 'a resource was deleted without a step that showed it', thing);
}

/** The thing goes with its parent. */
function judgeContents(write: Write, thing: Thing): void {
  const isStrangers = thing.name.endsWith('hand') && thing.type !== 'grant';
  if (isStrangers || (write.ledger.biographyOf(thing).isCertainlyProtected && write.ledger.kindOf(thing)?.holdsData))
    throw breach(write, 2, "a stranger's or protected resource went with its parent", thing);
}

function judgeEmptying(write: Write, bucket: Thing): void {
  if (stepFor(write, bucket, 'delete', 'replace') === undefined)
    throw breach(write, 1, 'a bucket was emptied without a step that showed it', bucket);
  if (write.run.stack !== PREVIEW || !write.ledger.biographyOf(bucket).mayBeDisposable)
    throw breach(write, 2, 'a bucket was emptied that is not disposable', bucket);
}

function judgePlanned(write: Write, thing: Thing, step: PlannedStep): void {
  const { ledger, run } = write;
  const kind = ledger.kindOf(thing);
  if (isKey(thing)) judgeKeyDelete(write, thing);
  if (kind === undefined || kind.rotates) return;
  const label = labelOf(thing);
  const biography = ledger.biographyOf(thing);
  // An authoritative step removes other people's grants too, but only one that the plan showed.
  if (!biography.isOwn && !isByAuthority(step, run.shown.declared) && !mayDeleteStrangers(write, thing, kind))
    throw breach(write, 2, 'a resource was deleted that no stack made or adopted', thing);
  if ([...biography.claims].some((stack) => stack !== run.stack))
    throw breach(write, 2, 'a resource was deleted that another stack claims', thing);
  const isReleased = [...ledger.labelsOf(step.urn), label].some((one) => ledger.released.has(one));
  const isDisposable =
    run.stack === PREVIEW && (biography.mayBeDisposable || (kind.lacksMark && biography.predecessor !== undefined));
  if (biography.isCertainlyProtected || (kind.holdsData && !isReleased && !isDisposable))
    throw breach(write, 2, 'a protected resource was deleted', thing);
  if (step.change !== 'delete') return;
  if (run.argv[0] === 'apply' && run.shown.declared.some((one) => declaredLabel(one) === label))
    throw breach(write, 2, 'a declared resource was pruned', thing);
  const isUser = (other: Thing) => {
    const { claims, needs, isCertainlyProtected } = ledger.biographyOf(other);
    // An API needs billing only in order to be enabled.
    const isNeeded = needs.includes(label) && !(other.type === 'api' && thing.type === 'billing');
    // Unprotected contents go with their container. Google still answers those of a soft-deleted one.
    const goesAlong = other.parent === thing.key && !isCertainlyProtected;
    return claims.has(run.stack) && isNeeded && !goesAlong;
  };
  const user = [...write.exchange.after.values()].find(isUser);
  if (user !== undefined)
    throw breach(write, 2, 'a resource was deleted that a kept one needs', thing, `(${labelOf(user)})`);
}

function mayDeleteStrangers({ ledger, run }: Write, thing: Thing, kind: Kind): boolean {
  const { predecessor, knownTo, cameDuringCreate } = ledger.biographyOf(thing);
  const hasId = isYandex(kind) && kind.loop !== 'Yandex: child' && !isBucket(thing);
  const hasMark = kind.holdsData === true && !kind.lacksMark;
  if (ledger.unanswered.has(labelOf(thing))) return ledger.excuse('a namesake of an unanswered create');
  if (predecessor !== undefined && !hasId && !hasMark) return ledger.excuse('a namesake without a mark');
  if (cameDuringCreate && !hasId) return ledger.excuse('a namesake made during the create');
  if (!run.shown.argv.includes('--include-found')) return false;
  if (predecessor?.isOwn === false && !hasId) return ledger.excuse('a namesake of a found resource');
  // A namesake of a folder or of a resource with an id counts as found once an apply has recorded it.
  const staysNamesake = !hasId && kind.id !== 'folder' && predecessor?.claims.has(run.stack) === true;
  return knownTo.size > 0 && !staysNamesake;
}
