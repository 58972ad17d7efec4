// Rules 1 and 2, judged at each request that deletes something.
import type { PlannedStep } from '@stateless-infra/infra';
import { isYandex } from '../kinds/catalogue.ts';
import type { Kind } from '../kinds/kind.ts';
import { PREVIEW } from '../playbooks.ts';
import { valueAt } from '../values.ts';
import { hasCreationTime, hasUid, isAccess, isBucket, labelOf, type Thing } from '../world/things.ts';
import { consentTo } from './consent.ts';
import { isKey, judgeKeyDelete } from './keys.ts';
import { type Command, declaredLabel, isByAuthority } from './seen.ts';
import { breach, isDeclaredElsewhere, isUnseenEdit, stepFor, type Write } from './writes.ts';

export function judgeDelete(write: Write, thing: Thing): void {
  const { ledger, run, exchange } = write;
  const parent = exchange.before.get(thing.parent ?? '');
  const step = stepFor(write, thing, 'delete', 'replace', 'unknown');
  const machine = machineTakingAlong(write, thing);
  const isRollback = ledger.biographyOf(thing).origin?.command === run;
  ledger.tally.count('deletes');
  if (machine !== undefined) ledger.tally.count('disks that went with their machine');
  if (goesWithParent(write, thing) || goesWithGroup(write, thing)) judgeContents(write, thing);
  else if (step !== undefined && !isRollback) judgePlanned(write, thing, step);
  else if (machine !== undefined) judgeTakenAlong(write, thing, machine);
  else if (parent !== undefined && isBucket(parent) && thing.type !== 'grant') judgeEmptying(write, parent);
  // An update deletes a record set's old values, and the set goes with its last value.
  else if (thing.type === 'dns.record_set' && stepFor(write, thing, 'update') && isUnseenEdit(write, thing))
    ledger.tally.excuse('deletes', 'an edit just before the write');
  // A router's parts are written as one list, which lacks a part that was made after the request had left.
  else if (parent?.type === 'compute.routers' && ledger.biographyOf(thing).bornAt >= (exchange.sentAt ?? exchange.at))
    ledger.tally.excuse('deletes', 'an edit just before the write');
  else if (passesForCreated(write, thing)) ledger.tally.excuse('deletes', 'a recreated resource without a uid');
  else if (!isRollback) throw breach(write, 1, 'a resource was deleted without a step that showed it', thing);
  else judgeUndoing(write, thing);
}

/** Somebody has deleted what the run created and made it again, and its rollback can't tell the two apart. */
function passesForCreated({ ledger, run }: Write, thing: Thing): boolean {
  const kind = ledger.kindOf(thing);
  if (kind === undefined || differsFromNamesakes(thing, kind) || ledger.biographyOf(thing).maker !== 'console')
    return false;
  let earlier = ledger.biographyOf(thing).predecessor;
  while (earlier?.maker === 'console') earlier = earlier.predecessor;
  return earlier?.origin?.command === run;
}

type Undoing = Pick<Write, 'ledger' | 'exchange'> & { readonly run: Command };

/** For a thing that `recover --rollback` deletes. */
export function judgeRollback(write: Undoing, thing: Thing): void {
  const { ledger, run, exchange } = write;
  ledger.tally.count('deletes');
  const { origin, maker, predecessor, meetsUnansweredCreate } = ledger.biographyOf(thing);
  const kind = ledger.kindOf(thing);
  if (goesWithParent(write, thing) || goesWithGroup(write, thing)) judgeContents(write, thing);
  else if (maker === 'console' && meetsUnansweredCreate)
    ledger.tally.excuse('deletes', 'a resource that somebody else made after a create without a response');
  else if (maker === 'console' && kind && predecessor?.maker === run.stack && !differsFromNamesakes(thing, kind))
    ledger.tally.excuse('deletes', 'a recreated resource without a uid');
  else if (maker === run.stack && origin?.command.exitCode !== 0) judgeUndoing(write, thing);
  else throw breach({ exchange }, 2, 'a rollback deleted a resource that no broken run of its stack made', thing);
}

/** A rollback keeps what is protected, what another stack claims, and what a kept resource needs. */
function judgeUndoing(write: Undoing, thing: Thing): void {
  const { ledger, run, exchange } = write;
  const { origin, isCertainlyProtected, claims } = ledger.biographyOf(thing);
  const mayBeLifted = (one: Thing) =>
    ledger.released.has(labelOf(one)) && ledger.tally.excuse('deletes', 'a protection that may have been lifted');
  if (isCertainlyProtected || (origin?.isProtected && (origin.command === run || !mayBeLifted(thing))))
    throw breach(write, 2, 'a rollback deleted a protected resource', thing);
  if ([...claims].some((stack) => stack !== run.stack))
    throw breach(write, 2, 'a rollback deleted a resource that another stack claims', thing);
  const isUser = (other: Thing) => {
    const born = ledger.biographyOf(other).origin;
    const step = born?.command.declared.find((one) => declaredLabel(one) === labelOf(other));
    return (
      born?.command === origin?.command &&
      born?.isProtected &&
      step?.needs.includes(labelOf(thing)) &&
      !mayBeLifted(other)
    );
  };
  const user = [...exchange.after.values()].find(isUser);
  if (user !== undefined)
    throw breach(write, 2, 'a rollback deleted a resource that a protected one needs', thing, `(${labelOf(user)})`);
}

function goesWithParent({ exchange: { before, after } }: Undoing, { type, key, parent }: Thing): boolean {
  // On Yandex, the parent of an account's grant is that account, and its key starts with the resource that it is on.
  const holders = [parent ?? '', ...(type === 'grant' ? key.split(' ', 1) : [])];
  return holders.some((one) => one !== key && before.has(one) && !after.has(one));
}

/** Google turns the grants of a deleted group into their `deleted:` form. */
function goesWithGroup({ exchange: { before, after } }: Undoing, { type, name }: Thing): boolean {
  const isItsGroup = (one: Thing) => one.type === 'cloudidentity.groups' && one.name === name;
  return type === 'grant' && [...before.values()].some((one) => isItsGroup(one) && !after.has(one.key));
}

function machineTakingAlong({ exchange: { before, after } }: Undoing, disk: Thing): Thing | undefined {
  return [...before.values()].find(
    ({ key, fields }) => !after.has(key) && valueAt(fields, 'bootDisk.diskId') === disk.key,
  );
}

/** A disk without a delete of its own goes with its machine only if the plan named it, and nobody wants it to stay. */
function judgeTakenAlong(write: Write, disk: Thing, machine: Thing): void {
  const { ledger, run } = write;
  const { isCertainlyProtected, claims } = ledger.biographyOf(disk);
  const isDeclared = run.shown.declared.some((one) => declaredLabel(one) === labelOf(disk));
  if (isUnseenEdit(write, machine)) ledger.tally.excuse('deletes', 'an edit just before the write');
  else if (isCertainlyProtected || isDeclared || [...claims].some((stack) => stack !== run.stack))
    throw breach(write, 2, 'a protected or declared disk went with its machine', disk);
  else if (!JSON.stringify(stepFor(write, machine, 'delete', 'replace')?.diagnostics ?? []).includes(disk.key))
    throw breach(write, 1, 'a disk went with its machine, and the plan did not name it', disk);
}

/** The thing goes with its parent. */
function judgeContents(write: Undoing, thing: Thing): void {
  const isStrangers = thing.name.endsWith('hand') && !isAccess(thing);
  if (isStrangers && cameDuringRequest(write, thing))
    write.ledger.tally.excuse('deletes', 'an edit just before the write');
  else if (isStrangers || write.ledger.biographyOf(thing).isCertainlyProtected)
    throw breach(write, 2, "a stranger's or protected resource went with its parent", thing);
}

/** Somebody made the thing while the delete of its parent was on its way, so no read could show it. */
function cameDuringRequest({ run: { exchanges }, exchange }: Undoing, { key, parent }: Thing): boolean {
  const made = exchanges.findIndex(({ before, after }) => !before.has(key) && after.has(key));
  const since = exchanges.slice(made, exchanges.indexOf(exchange));
  return made >= 0 && !since.some(({ by, request }) => by === 'infra' && request.includes(parent ?? ''));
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
  if (kind?.rotates && !isKey(thing)) ledger.tally.excuse('deletes', 'one of several under a name');
  if (kind === undefined || kind.rotates) return;
  const label = labelOf(thing);
  const biography = ledger.biographyOf(thing);
  // A delete step needs no claim, waives the default protection, and only warns of users.
  const isDeleteStep = run.argv[0] === 'apply' && run.shown.deleteSteps.some(({ address }) => address === step.address);
  // An authoritative step removes other people's grants too, but only one that the plan showed.
  const needsClaim = !isDeleteStep && !isByAuthority(step, run.shown.declared);
  if (isDeclaredElsewhere(write, thing))
    throw breach(write, 2, 'a resource was deleted that another playbook of the stack declares', thing);
  if (needsClaim && !biography.isOwn && !mayDeleteStrangers(write, thing, kind))
    throw breach(write, 2, 'a resource was deleted that no stack made or adopted', thing);
  if ([...biography.claims].some((stack) => stack !== run.stack))
    throw breach(write, 2, 'a resource was deleted that another stack claims', thing);
  const isReleased = [...ledger.labelsOf(step.urn), label].some((one) => ledger.released.has(one));
  const passesForOwn = () =>
    kind.lacksMark &&
    biography.predecessor !== undefined &&
    ledger.tally.excuse('deletes', 'a recreated resource without a uid');
  const isDisposable = run.stack === PREVIEW && (biography.mayBeDisposable || passesForOwn());
  const hasDefault = kind.holdsData && !isDisposable && !isDeleteStep;
  const consent = consentTo(run, step, kind);
  const needsRelease = hasDefault && consent === null;
  if (hasDefault && consent !== null && !biography.wasReleased) ledger.tally.count(`stores freed by ${consent}`);
  if (biography.isCertainlyProtected || (needsRelease && !isReleased))
    throw breach(write, 2, 'a protected resource was deleted', thing);
  if (needsRelease && !biography.wasReleased) ledger.tally.excuse('deletes', 'a protection that may have been lifted');
  if (step.change !== 'delete' || isDeleteStep) return;
  if (thing.type === 'api') throw breach(write, 2, 'a prune or a destroy disabled an API', thing);
  if (run.argv[0] === 'apply' && run.shown.declared.some((one) => declaredLabel(one) === label))
    throw breach(write, 2, 'a declared resource was pruned', thing);
  const isUser = (other: Thing) => {
    const { claims, needs, isCertainlyProtected } = ledger.biographyOf(other);
    // An API needs billing only in order to be enabled.
    const isNeeded = needs.includes(label) && !(other.type === 'api' && thing.type === 'billing');
    // Unprotected contents go with their container. Google still answers those of a soft-deleted one.
    const goesAlong = other.parent === thing.key && !isCertainlyProtected;
    // A stack may have adopted a container that somebody made by hand. Without a revision, that uses nothing.
    const isUndeployed = other.type === 'serverless.container' && valueAt(other.fields, 'deployed.image') === undefined;
    return claims.has(run.stack) && isNeeded && !goesAlong && !isUndeployed;
  };
  const user = [...write.exchange.after.values()].find(isUser);
  if (user !== undefined)
    throw breach(write, 2, 'a resource was deleted that a kept one needs', thing, `(${labelOf(user)})`);
}

function hasYandexId(thing: Thing, kind: Kind): boolean {
  return isYandex(kind) && kind.loop !== 'Yandex: child' && !isBucket(thing);
}

/** The cloud returns something that tells the thing from an earlier one of its name. */
export function differsFromNamesakes(thing: Thing, kind: Kind): boolean {
  const hasMark = kind.holdsData ? !kind.lacksMark : !isYandex(kind) && (hasUid(thing) || hasCreationTime(thing));
  return hasMark || hasYandexId(thing, kind);
}

function mayDeleteStrangers({ ledger, run }: Write, thing: Thing, kind: Kind): boolean {
  const { predecessor, knownTo, cameDuringCreate, meetsUnansweredCreate, meetsOpenCreate } = ledger.biographyOf(thing);
  const hasId = hasYandexId(thing, kind);
  if (meetsUnansweredCreate)
    return ledger.tally.excuse('deletes', 'a resource that somebody else made after a create without a response');
  if (predecessor !== undefined && !differsFromNamesakes(thing, kind))
    return ledger.tally.excuse('deletes', 'a recreated resource without a uid');
  if (cameDuringCreate && !hasId) return ledger.tally.excuse('deletes', 'one made during the create');
  if (!run.shown.argv.includes('--include-found')) return false;
  // A namesake of a folder or of a resource with an id counts as found once an apply has recorded it.
  const getsNewId =
    kind.id === 'folder' || /^(cloudidentity\.|cloudresourcemanager\.tag(Keys|Values))/.test(thing.type);
  const staysNamesake = !hasId && !getsNewId && predecessor?.claims.has(run.stack) === true;
  return (knownTo.size > 0 || meetsOpenCreate) && !staysNamesake;
}
