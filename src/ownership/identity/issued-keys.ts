// This module matches key steps, such as for service account keys, with the keys in the log. The cloud names most keys
// itself, and two keys of one account may agree in every field. So a key's URN ends in a logical id, which `infra`
// gives and which stays the same when the step is edited or renamed.

import { stackName } from '../../core/log/fold.ts';
import { sourcesIn } from '../../core/secrets/secret-sources.ts';
import { localAddress } from '../../core/steps/step.ts';
import { lastId } from '../../core/text/last-part.ts';
import { objectOf } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { Ownership } from './resource-index.ts';
import { leavesUrnOpen, withFirstUrns, withLogicalId } from './stable-urns.ts';
import { type LinkedStep, StepResources } from './step-resources.ts';

/** A step with the name of its playbook. `playbook` is an empty string where the caller does not know the name. */
type KeyStep = LinkedStep & { readonly playbook: string };

interface LoggedKey {
  readonly urn: string;
  readonly stack: string;
  readonly step: string | null;
  readonly playbook: string | null;
  /** The cloud's id of this key, and the ids of the older keys that its step has yet to delete. */
  readonly ids: readonly string[];
  readonly isOwned: boolean;
}

/** A key step that has no logical id yet, with the evidence for finding its key in the log. */
interface Seeker<T extends KeyStep = KeyStep> {
  readonly item: T;
  /**
   * The step's URN without a logical id: it ends in a hash of the declared fields. Logs of releases up to 0.4.0 have
   * keys under such URNs.
   */
  readonly urnByFields: string | null;
  /** The ids of the keys whose secrets the step's secret version steps last stored, according to the log. */
  readonly storedIds: readonly unknown[];
  /** The logged keys of the same type and account that may be this step's key, newest first. */
  readonly candidates: readonly LoggedKey[];
}

/** Whether the logged `key` belongs to the seeker's step. `free` has the step's candidates that no other step took. */
type Rule = (key: LoggedKey, seeker: Seeker, free: readonly LoggedKey[]) => boolean;

const isStored = ({ declaration }: LinkedStep) => declaration.storedBy !== undefined;

function isOfPlaybook({ stack, playbook }: LoggedKey, item: KeyStep): boolean {
  return stack === stackName(item.stack) && (item.playbook === '' || (playbook ?? item.playbook) === item.playbook);
}

const hasAddress: Rule = (key, { item }) => isOfPlaybook(key, item) && key.step === localAddress(item.step);
const hasFields: Rule = (key, { item, urnByFields }) => key.stack === stackName(item.stack) && key.urn === urnByFields;

/**
 * The rules that match a step with a logged key, strongest first. Each rule is tried for all steps before the next
 * rule. A matching address alone is weak evidence, because renaming a step records no fact.
 */
const RULES: readonly Rule[] = [
  (key, seeker, free) => key.isOwned && hasAddress(key, seeker, free) && hasFields(key, seeker, free),
  // A step that no version step refers to any more keeps its own key, even if those version steps now store the secret
  // of another step's key.
  (key, seeker, free) => key.isOwned && !isStored(seeker.item) && hasAddress(key, seeker, free),
  (key, { storedIds }) => key.isOwned && key.ids.some((id) => storedIds.includes(id)),
  (key, seeker, free) => key.isOwned && hasAddress(key, seeker, free),
  (key, seeker, free) => key.isOwned && hasFields(key, seeker, free),
  // A step without a version step can't make a new key. If exactly one key of its playbook is unmatched, that key must
  // be the step's.
  (key, { item }, free) => {
    const left = free.filter((other) => other.isOwned && isOfPlaybook(other, item));
    return !isStored(item) && left.length === 1 && left[0] === key;
  },
  // Last, match deleted keys too: a resumed destroy must find the tombstone of the key that it has already deleted.
  hasAddress,
];

/**
 * Whether the step declares a key, such as a service account key, and gives neither its `name` nor a `logical_id`.
 * `infra` must then choose the logical id, which is the last segment of the key's URN.
 */
export function lacksLogicalId(item: LinkedStep): boolean {
  return item.spec.secrets?.issued !== undefined && leavesUrnOpen(item);
}

/**
 * A copy of `item` with the logical id and the URN for a new key. The id is `<stack>.<address>`, such as
 * `prod.deploy_key`, with `-2`, `-3` and so on added if that id is in `taken`.
 */
export function withNewLogicalId<T extends LinkedStep>(item: T, taken: readonly string[] = []): T {
  const first = `${stackName(item.stack)}.${localAddress(item.step)}`.replace(/[^\w.-]+/g, '-').replace(/-$/, '');
  let id = first;
  for (let count = 2; taken.includes(id); count += 1) id = `${first}-${count}`;
  return withLogicalId(item, id);
}

const holderIn = (urn: string) => urn.slice(0, urn.lastIndexOf('/'));

/**
 * Returns all the `declared` steps, with URNs that match the log. A step for a key, such as a service account key, that
 * sets no `name` or `logical_id` gets the logical id (the URN's last segment) of its key in the log. If the log has no
 * such key, the step gets a new id, but only if a secret version step stores the key's secret. Edited steps of some
 * other kinds get their first URN back: see `withFirstUrns`. Returns `declared` itself if neither case occurs.
 */
export function withLoggedKeys<T extends KeyStep>(
  declared: ReadonlyMap<string, T>,
  ownership: Ownership,
  open: readonly OpenIntent[] = [],
) {
  const steps = withFirstUrns(declared, ownership, open);
  const seekers = seekersAmong(steps, ownership);
  if (seekers.length === 0) return steps;
  const named = new Set([...steps.values()].flatMap((item) => (lacksLogicalId(item) ? [] : item.declaration.urn)));
  const found = new Map<Seeker, string>();
  for (const rule of RULES)
    for (const seeker of seekers.filter((one) => !found.has(one))) {
      const free = seeker.candidates.filter(({ urn }) => !named.has(urn));
      const key = free.find((one) => rule(one, seeker, free));
      if (key === undefined) continue;
      found.set(seeker, lastId(key.urn));
      named.add(key.urn);
    }
  const all = new Map(steps);
  const newIds: string[] = [];
  for (const seeker of seekers) {
    const { item, candidates } = seeker;
    const id = found.get(seeker) ?? null;
    const isNew = id === null && isStored(item);
    const taken = [...candidates.map(({ urn }) => lastId(urn)), ...newIds];
    const known = isNew ? withNewLogicalId(item, taken) : withLogicalId(item, id);
    if (isNew) newIds.push(known.declaration.logicalId ?? '');
    all.set(item.step.address, known);
  }
  return all;
}

/** The key steps without a logical id, each with the logged keys that may be its own, and the evidence to choose by. */
function seekersAmong<T extends KeyStep>(steps: ReadonlyMap<string, T>, ownership: Ownership): readonly Seeker<T>[] {
  const resources = new StepResources(ownership, steps);
  return [...steps.values()].filter(lacksLogicalId).map((item) => {
    const urnByFields = resources.urnOf(withLogicalId(item, null));
    const versions = (item.declaration.storedBy ?? []).flatMap((address) => steps.get(address) ?? []);
    const mayHaveHolder = ({ urn }: LoggedKey) => urnByFields === null || holderIn(urn) === holderIn(urnByFields);
    return {
      item,
      urnByFields,
      storedIds: versions.flatMap((one) => sourcesIn(objectOf(resources.ownedOf(one)?.lastDesired))),
      candidates: loggedKeys(ownership, item.spec.resourceType).filter(mayHaveHolder),
    };
  });
}

/**
 * The keys of this `type` in the log, such as service account keys: the owned keys first and then the deleted keys,
 * each newest first. A key whose step gave its `name` is left out, because its URN ends in the cloud's id and not in an
 * id that `infra` chose.
 */
function loggedKeys({ model }: Ownership, type: string): readonly LoggedKey[] {
  const owned = [...model.owned.values()]
    .filter(({ resourceType, lastDesired }) => resourceType === type && !('name' in objectOf(lastDesired)))
    .map((one) => ({ ...one, ids: [one.resourceId ?? [], one.memory?.keys?.older ?? []].flat(), isOwned: true }));
  const deleted = [...model.tombstones.values()]
    .filter(({ resource_type, desired }) => resource_type === type && !('name' in objectOf(desired)))
    .map(({ urn, stack, step = null, playbook = null }) => ({ urn, stack, step, playbook, ids: [], isOwned: false }));
  return [...deleted, ...owned].toReversed();
}
