// A resource may be just as it was applied, and still be wrong: a record keeps the address that its machine has lost.
import type { Owned } from '../../core/log/fold.ts';
import { publishedBy } from '../../core/log/stack-rows.ts';
import { isOrigin, isSecretResult } from '../../core/secrets/secret-results.ts';
import { NO_SUCH_RESULT, SOURCES } from '../../core/secrets/secret-sources.ts';
import type { Output } from '../../core/steps/step.ts';
import { eachLeaf, type Keys, memberAt } from '../../core/value-paths.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import {
  isKnown,
  isMap,
  isUnknown,
  type Json,
  jsonEquals,
  memberOf,
  type Reference,
  referencesIn,
  type Value,
} from '../../core/values/value.ts';
import type { Sessions } from '../../ownership/cloud-readers.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { type LiveSteps, openLiveSteps } from '../../plan/decide/read-without-planning.ts';
import type { PreparedStep } from '../../plan/prepare/link-steps.ts';
import { resolveOutput } from '../../plan/prepare/outputs.ts';
import { resultAt } from '../../plan/prepare/references.ts';
import { checkNeeds } from './changed-needed-outputs.ts';
import type { DriftRequest } from './request.ts';
import { type DriftSubject, type DriftSubjects, isOfStack } from './resources-to-check.ts';
import { outputUrn, type Staleness } from './stale-outputs.ts';

/** A result, with the part of a field or an output that was written with it. */
interface Use {
  readonly reference: Reference;
  readonly keys: Keys;
  readonly written: Json;
  /** A filter or a condition lies between the result and the written value. */
  readonly isComputed: boolean;
  /** An edit has added or moved the reference, so `written` is the list or map around it. */
  readonly isMoved: boolean;
}

/** Compares the results that the selected steps and the published outputs use with the live ones. */
export async function checkResults(request: DriftRequest, subjects: DriftSubjects, sessions: Sessions) {
  const { playbooks, ownership, selected } = subjects;
  const byStep = new Map(selected.filter(({ owned }) => owned !== null).map((one) => [one.declaredBy?.address, one]));
  const isWhole = selected.length === subjects.total;
  const checks = playbooks.flatMap((playbook) => {
    const { ensures, live, prepared } = openLiveSteps(request, ownership, playbook, sessions);
    const isAwaited = (use: Use) => awaitsSuccessor(live, prepared.declared.get(use.reference.address), use, ownership);
    const ofSteps = ensures.flatMap((item) => {
      const subject = byStep.get(item.step.address);
      return subject === undefined || isKnown(item.declaration.desired)
        ? []
        : checkStep(live, item, subject, isAwaited);
    });
    const isOfRead = ({ address }: Reference) => prepared.declared.get(address)?.spec.kind === 'read';
    const ofOutputs = (playbook.publishers ?? []).flatMap(({ stack, outputs }) =>
      outputs.flatMap((output) => {
        const published = memberOf(publishedBy(request.state.stackRows, stack)?.outputs, output.name);
        const [source] = referencesIn(output.value).flatMap(({ address }) => byStep.get(address) ?? []);
        const isAskedFor =
          source !== undefined ||
          (isWhole && isOfStack(request, { stack }) && referencesIn(output.value).every(isOfRead));
        return published === undefined || !isAskedFor
          ? []
          : checkOutput(live, output, published, source ?? { urn: outputUrn(stack, output.name), stack });
      }),
    );
    return [...ofSteps, ...ofOutputs];
  });
  const found = await Promise.all([...checks, checkNeeds(request, subjects)]);
  return {
    stale: found.flat().filter((one) => 'why' in one),
    unread: found
      .map((own) => own.flatMap((one) => ('unread' in one ? one.unread : [])))
      .filter(({ length }) => length > 0),
  };
}

async function checkStep(
  live: LiveSteps,
  item: PreparedStep,
  subject: DriftSubject,
  isAwaited: (use: Use) => Promise<boolean>,
): Promise<readonly Staleness[]> {
  const fields = Object.entries(item.declaration.desired).map(async ([path, value]): Promise<readonly Staleness[]> => {
    const applied = memberOf(subject.desired, path);
    if (applied === undefined) return [];
    const unread = { unread: `${item.step.address}'s ${path === SOURCES ? 'secret' : path}` };
    const uses = await changedUses(live, value, applied, path === SOURCES);
    if (uses === 'unread') return [unread];
    const awaited = await Promise.all(uses.map(isAwaited));
    const changed = uses.filter((_, index) => !awaited[index]);
    const [first] = changed;
    if (first === undefined) return [];
    // Only the provider knows whether two spellings are one value.
    const seen = await live.observe(item);
    const stale = (use: Use) => ({
      urn: subject.urn,
      stack: subject.stack,
      path,
      why: `${path === SOURCES ? 'A secret' : path} was applied with ${changedText(use)}`,
    });
    if (seen.kind === 'unreadable')
      return [seen.why.code === 'TEMPLATE_UNDEFINED' && !first.isMoved ? stale(first) : unread];
    const wanted = seen.kind === 'present' ? seen.change.diff[path]?.desired : undefined;
    const outdated = changed.filter((use) => mayBeOutdated(use, wanted));
    if (wanted === undefined || outdated.length === 0) return [];
    const cause = outdated.find((use) => explainsChange(live, use, wanted));
    // The values of an adoption, or of another playbook's step, never came from this result.
    const isForeign = subject.owned?.isAdoption || (subject.owned?.playbook ?? item.playbook) !== item.playbook;
    return [cause === undefined || isForeign ? unread : stale(cause)];
  });
  return (await Promise.all(fields)).flat();
}

/**
 * Whether the value has the id of the former resource of `source`, which the stack keeps while the new one is not
 * ready. The value is then right for now, and the report tells of both resources.
 */
async function awaitsSuccessor(live: LiveSteps, source: PreparedStep | undefined, use: Use, { model }: Ownership) {
  if (source?.spec.kind !== 'ensure') return false;
  const seen = await live.observe(source);
  if (seen.kind !== 'present' || seen.readiness === undefined) return false;
  const own = live.resources.ownedOf(source);
  const isFormer = ({ urn, stack, step }: Owned) => urn !== own?.urn && stack === own?.stack && step === own?.step;
  const written = leavesOf(use.written);
  return [...model.owned.values()].some((one) => isFormer(one) && !!one.resourceId && written.includes(one.resourceId));
}

async function checkOutput(
  live: LiveSteps,
  output: Output,
  published: Json,
  { urn, stack }: Pick<DriftSubject, 'urn' | 'stack'>,
): Promise<readonly Staleness[]> {
  const unread = { unread: `stack ${stack}'s output ${output.name}` };
  const changed = await changedUses(live, output.value, published);
  if (changed === 'unread') return [unread];
  if (changed.length === 0) return [];
  const { value } = resolveOutput(output, (address) => live.results.get(address));
  if (!isKnown(value)) return [unread];
  const outdated = changed.filter((use) => mayBeOutdated(use, value));
  if (outdated.length === 0) return [];
  const cause = outdated.find((use) => explainsChange(live, use, value));
  if (cause === undefined) return [unread];
  const why = `The output ${output.name} was published with ${changedText(cause)}`;
  return [{ urn, stack, path: `outputs.${output.name}`, why }];
}

/** The uses whose written value lacks the live result. An edit of the template around a result leaves it there. */
async function changedUses(live: LiveSteps, declared: Value, applied: Json, isOfSecret = false) {
  // The report counts a secret among those that it can't compare.
  const isSecret = ({ reference, written }: Use) =>
    reference.isPayload ||
    reference.isIssued ||
    holdsHidden(written) ||
    (isOfSecret && (isOrigin(written) || isSecretResult(reference, written)));
  const uses = usesIn(declared, applied).filter((use) => !isSecret(use));
  await Promise.all(uses.map(({ reference }) => live.readReferred(reference.address)));
  if (uses.some(({ reference }) => !hasResults(live, reference))) return 'unread';
  return uses.filter(({ reference: { address, path }, written }) => {
    const value = resultAt(live.results.get(address), path);
    if (value === undefined) return written !== NO_SUCH_RESULT;
    if (typeof value === 'object') return true;
    return !leavesOf(written).some((text) => hasWord(text, String(value)));
  });
}

/** Whether the referred step's results could be read. A pending edit that issues a new version or key hides them. */
function hasResults({ results }: LiveSteps, { address }: Reference): boolean {
  return results.has(address) && !jsonEquals(results.get(address)?.data['resource'], {});
}

/** A new result takes an old one's place. So around a moved reference, a mere addition or removal is the edit's. */
function mayBeOutdated({ keys, written, isMoved }: Use, wanted: Json | undefined): boolean {
  const now = memberAt(wanted, keys);
  if (!isMoved) return !jsonEquals(now, written);
  const [before, after] = [new Set(leavesOf(written)), new Set(leavesOf(now ?? null))];
  return !before.isSubsetOf(after) && !after.isSubsetOf(before);
}

/**
 * Whether the new result explains the changed value. For a plain reference it does. A template may have been edited
 * instead, so there the value must have gained a word of the result.
 */
function explainsChange(
  live: LiveSteps,
  { reference, keys, written, isComputed, isMoved }: Use,
  wanted: Json,
): boolean {
  if (isMoved) return false;
  const result = resultAt(live.results.get(reference.address), reference.path);
  if (!isComputed || result === undefined) return true;
  const [before, after] = [wordsIn(written), wordsIn(memberAt(wanted, keys) ?? '')];
  return [...wordsIn(result)].some((word) => after.has(word) && !before.has(word));
}

function wordsIn(value: Json): ReadonlySet<string> {
  return new Set(leavesOf(value).flatMap((leaf) => leaf.toLowerCase().match(/[\p{L}\d]+/gu) ?? []));
}

/** Follows both values as far as they have one shape. An edit of the playbook may have changed it. */
function usesIn(declared: Value, written: Json, keys: Keys = []): readonly Use[] {
  if (isKnown(declared)) return [];
  const whole = (part: Value, isMoved: boolean) => {
    const isComputed = isUnknown(part) && part.template !== null;
    return referencesIn(part).map((reference) => ({ reference, keys, written, isComputed, isMoved }));
  };
  const areLists = Array.isArray(declared) && Array.isArray(written);
  if (!areLists && !(isMap(declared) && isMap(written))) return whole(declared, false);
  return Object.entries(declared).flatMap(([key, part]: [string, Value]) => {
    if (isKnown(part)) return [];
    const inner = areLists ? formerElement(declared, Number(key), written) : memberAt(written, [key]);
    return inner === undefined ? whole(part, true) : usesIn(part, inner, [...keys, key]);
  });
}

/** The written element with the same literal members, such as a variable's name, or else the one in the same place. */
function formerElement(declared: readonly Value[], at: number, written: readonly Json[]): Json | undefined {
  const element = declared[at];
  const literals = Object.entries(isMap(element) ? element : {}).filter(([, member]) => typeof member !== 'object');
  const alike = written.filter((one) => literals.every(([key, member]) => memberOf(one, key) === member));
  if (literals.length > 0 && alike.length === 1) return alike[0];
  return declared.length === written.length ? written[at] : undefined;
}

/** Whether the text has `word` as a whole word: `10.0.0.1` is not in `10.0.0.12`. */
function hasWord(text: string, word: string): boolean {
  const [before = '', after] = text.split(word);
  return text === word || (word !== '' && after !== undefined && !/\w$/.test(before) && !/^\w/.test(after));
}

function changedText({ reference: { address, path } }: Use): string {
  return `${path} of the step ${address}, which has changed since.`;
}

function leavesOf(value: Json): readonly string[] {
  const leaves: string[] = [];
  eachLeaf(value, (leaf) => void leaves.push(String(leaf)));
  return leaves;
}

const IP_ADDRESS = /^(?:(?:\d{1,3}\.){3}\d{1,3}|[\da-f]{1,4}(?::[\da-f]{0,4}){2,7})(?=$|\/(?:32|128)$)/i;

/**
 * Whether a resource without a step may have an outdated IP address: it has one, and a resource whose result it took
 * has only others.
 */
export function mayHaveOldAddress({ resultsOf = [], lastDesired }: Owned, liveOf: (urn: string) => Json): boolean {
  const addressesIn = (value: Json) => leavesOf(value).flatMap((leaf) => IP_ADDRESS.exec(leaf)?.[0] ?? []);
  const own = resultsOf.length === 0 ? [] : addressesIn(lastDesired);
  const sources = own.length === 0 ? [] : resultsOf.map((urn) => addressesIn(liveOf(urn)));
  return sources.some((live) => live.length > 0 && !live.some((address) => own.includes(address)));
}
