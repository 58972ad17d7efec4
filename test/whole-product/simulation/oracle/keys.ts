// Rules 2, 3 and 6 for Google's keys. An account has many keys of one label, so each is known by its id.
import type { PlannedStep } from '@stateless-infra/infra';
import type { Declared } from '../playbooks.ts';
import { labelOf, type Thing, type Things } from '../world/things.ts';
import type { Ledger } from './ledger.ts';
import type { Owned, Rows } from './ownership.ts';
import { Breach, type Confirmed, declaredLabel, hasCode, stepsOf, thingsLabelled } from './seen.ts';
import { breach, stepFor, type Write } from './writes.ts';

const lastWord = (name: string) => name.split('/').at(-1);

export function isKey({ type }: Thing): boolean {
  return type === 'iam.keys' || type === 'storage.hmacKeys';
}

/** The newest enabled version of the secret that the version belongs to. */
function newestVersion(things: Things, label: string): Thing | undefined {
  return thingsLabelled(things, label)
    .sort((one, other) => Number(lastWord(one.key)) - Number(lastWord(other.key)))
    .at(-1);
}

/** For a key that goes by a request of its own, and not with its account. */
export function judgeKeyDelete(write: Write, key: Thing): void {
  const { ledger, run, exchange } = write;
  if (!ledger.biographyOf(key).isOwn && !run.shown.argv.includes('--include-found')) {
    if (!ledger.biographyOf(key).meetsUnansweredCreate)
      throw breach(write, 2, 'a key was deleted that no stack made or adopted', key);
    ledger.tally.excuse('deletes', 'a resource that somebody else made after a create without a response');
  }
  // A secret that the playbook has renamed keeps its last version.
  const isDeclared = (version: Thing) => run.shown.declared.some((one) => declaredLabel(one) === labelOf(version));
  const isInUse = (version: Thing) =>
    version.secretOf === lastWord(key.key) &&
    isDeclared(version) &&
    newestVersion(exchange.before, labelOf(version)) === version;
  if (stepFor(write, key, 'update', 'create') !== undefined && [...exchange.before.values()].some(isInUse))
    throw breach(write, 2, 'a key was deleted before its successor was stored', key);
}

/** The steps whose resource is as declared, by the report. */
function ensured({ declared, document }: Confirmed): Declared[] {
  const isEnsured = ({ address }: Declared) =>
    stepsOf(document).some((step) => step.address === address && ['changed', 'noop'].includes(step.outcome));
  return declared.filter(isEnsured);
}

/** For a whole apply that exits with 0, with nobody else at work. */
export function judgeStoredKeys(run: Confirmed, things: Things): void {
  const steps = ensured(run);
  for (const version of steps) {
    const key = steps.find((one) => one.kind.id === version.kind.stores && version.needs.includes(declaredLabel(one)));
    if (key === undefined) continue;
    const id = newestVersion(things, declaredLabel(version))?.secretOf;
    if (!thingsLabelled(things, declaredLabel(key)).some((thing) => lastWord(thing.key) === id))
      throw new Breach(3, 'the newest version has the secret of no key that exists', version.address);
  }
}

/** The stack's keys that `log owned` must name after a whole run that exits with 0. A failed run may leave others. */
export function settledKeys(ledger: Ledger, run: Confirmed, things: Things): Thing[] {
  const labels = ensured(run).map(declaredLabel);
  return [...things.values()].filter(isKey).filter((key) => {
    const { maker, wasGivenUp, wasLetGo, landedAfterRepeat } = ledger.biographyOf(key);
    if (maker !== run.stack || wasGivenUp) return false;
    if (!labels.includes(labelOf(key)) && (run.argv[0] !== 'destroy' || run.files.length > 0)) return false;
    ledger.tally.count('owned resources');
    if (wasLetGo === 'with its container')
      return !ledger.tally.excuse('owned resources', 'a container that is recreated during an apply');
    return !(landedAfterRepeat && ledger.tally.excuse('owned resources', 'a create that lands after its repeat'));
  });
}

/** A step owns its newest key, and the older ones that its last fact lists because they still have users. */
export function judgeOwnedKeys(keys: readonly Thing[], { owned = [] }: Owned, { rows = [] }: Rows): void {
  const facts = rows.filter(({ type }) => type === 'provider.fact').flatMap((row) => row.provider_fact ?? []);
  const olderOf = (urn: string) => facts.findLast((fact) => fact.urn === urn)?.memory?.keys?.older ?? [];
  const ids = owned.flatMap(({ urn, resource_id }) => [resource_id ?? '', ...olderOf(urn)]).map(lastWord);
  const forgotten = keys.find(({ key }) => !ids.includes(lastWord(key)));
  if (forgotten !== undefined)
    throw new Breach(6, 'a key that a stack made still works, and is not owned', forgotten.key);
}

/** Whether all that the step has left to do is to delete old keys which, by the `run`'s report, still have users. */
export function hasOnlyKeptKeys({ address, diff }: PlannedStep, run: Confirmed): boolean {
  const isReported = stepsOf(run.document).some((step) => step.address === address && hasCode(step, 'KEY_STAYS'));
  return isReported && Object.keys(diff).join() === 'older';
}
