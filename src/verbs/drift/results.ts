// A resource may be just as it was applied, and still be wrong: a record keeps the address that its machine has lost.
import type { Owned } from '../../core/log/fold.ts';
import { publishedBy } from '../../core/log/stack-rows.ts';
import { eachLeaf } from '../../core/paths.ts';
import type { Output } from '../../core/steps/step.ts';
import { holdsHidden } from '../../core/values/hidden.ts';
import { isKnown, type Json, jsonEquals, memberOf, type Reference, referencesIn } from '../../core/values/value.ts';
import type { Sessions } from '../../ownership/readers.ts';
import { type LiveSteps, openLiveSteps } from '../../plan/decide/live-steps.ts';
import type { PreparedStep } from '../../plan/prepare/link.ts';
import { resolveOutput } from '../../plan/prepare/outputs.ts';
import { resultAt } from '../../plan/prepare/references.ts';
import type { DriftRequest } from './request.ts';
import type { Subject, Subjects } from './subjects.ts';

/** A field or an output that was last written with a result which has changed since. */
export interface StaleResult {
  /** The resource that has the field, or that gives the output its value. */
  readonly urn: string;
  readonly path: string;
  readonly why: string;
}

type Finding = StaleResult | 'unread';

/** Compares the results that the selected steps and the published outputs use with the live ones. */
export async function checkResults(request: DriftRequest, subjects: Subjects, sessions: Sessions) {
  const { playbooks, ownership, selected } = subjects;
  const byStep = new Map(selected.filter(({ owned }) => owned !== null).map((one) => [one.declaredBy?.address, one]));
  const checks = playbooks.flatMap((playbook) => {
    const { ensures, live } = openLiveSteps(request, ownership, playbook, sessions);
    const ofSteps = ensures.flatMap((item) => {
      const subject = byStep.get(item.step.address);
      return subject === undefined || isKnown(item.declaration.desired) ? [] : checkStep(live, item, subject);
    });
    const ofOutputs = (playbook.publishers ?? []).flatMap(({ stack, outputs }) =>
      outputs.flatMap((output) => {
        const published = memberOf(publishedBy(request.state.stackRows, stack)?.outputs, output.name);
        const [source] = referencesIn(output.value).flatMap(({ address }) => byStep.get(address) ?? []);
        return published === undefined || source === undefined ? [] : checkOutput(live, output, published, source);
      }),
    );
    return [...ofSteps, ...ofOutputs];
  });
  const found = await Promise.all(checks);
  return {
    stale: found.flat().filter((one) => one !== 'unread'),
    unread: found.filter((own) => own.includes('unread')).length,
  };
}

async function checkStep(live: LiveSteps, item: PreparedStep, subject: Subject): Promise<readonly Finding[]> {
  const fields = Object.entries(item.declaration.desired).map(async ([path, value]): Promise<readonly Finding[]> => {
    const applied = memberOf(subject.desired, path);
    // The report counts a secret among those that it can't compare.
    if (applied === undefined || holdsHidden(applied)) return [];
    const changed = await changedResult(live, referencesIn(value), applied);
    if (changed === null || changed === 'unread') return changed === null ? [] : [changed];
    // Only the provider knows whether two spellings are one value.
    const seen = await live.observe(item);
    const stale = { urn: subject.urn, path, why: `${path} was applied with ${changedText(changed)}` };
    if (seen.kind === 'unreadable') return [seen.why.code === 'TEMPLATE_UNDEFINED' ? stale : 'unread'];
    const wanted = seen.kind === 'present' ? seen.change.diff[path]?.desired : undefined;
    if (wanted === undefined || jsonEquals(wanted, applied)) return [];
    // An adoption records live values, which never came from the result.
    return [subject.owned?.isAdoption ? 'unread' : stale];
  });
  return (await Promise.all(fields)).flat();
}

async function checkOutput(
  live: LiveSteps,
  output: Output,
  published: Json,
  { urn }: Subject,
): Promise<readonly Finding[]> {
  const changed = await changedResult(live, referencesIn(output.value), published);
  if (changed === null || changed === 'unread') return changed === null ? [] : [changed];
  const { value } = resolveOutput(output, (address) => live.results.get(address));
  if (!isKnown(value)) return ['unread'];
  const why = `The output ${output.name} was published with ${changedText(changed)}`;
  return jsonEquals(value, published) ? [] : [{ urn, path: `outputs.${output.name}`, why }];
}

/** The first result whose live value is nowhere in `written`. An edit of the template around a result leaves it there. */
async function changedResult(live: LiveSteps, references: readonly Reference[], written: Json) {
  const results = references.filter(({ isPayload, isIssued }) => !isPayload && !isIssued);
  if (results.length === 0) return null;
  await Promise.all(results.map(({ address }) => live.readReferred(address)));
  if (results.some(({ address }) => !live.results.has(address))) return 'unread';
  const texts = leavesOf(written);
  const isWritten = (leaf: string) => texts.some((text) => hasWord(text, leaf));
  const hasChanged = ({ address, path }: Reference) => {
    const value = resultAt(live.results.get(address), path);
    return value === undefined || typeof value === 'object' || !isWritten(String(value));
  };
  return results.find(hasChanged) ?? null;
}

/** `10.0.0.1` is not in `10.0.0.12`. */
function hasWord(text: string, word: string): boolean {
  const [before = '', after] = text.split(word);
  return text === word || (word !== '' && after !== undefined && !/\w$/.test(before) && !/^\w/.test(after));
}

function changedText({ address, path }: Reference): string {
  return `${path} of the step ${address}, which has changed since.`;
}

function leavesOf(value: Json): readonly string[] {
  const leaves: string[] = [];
  eachLeaf(value, (leaf) => void leaves.push(String(leaf)));
  return leaves;
}

const IP_ADDRESS = /^(?:(?:\d{1,3}\.){3}\d{1,3}|[\da-f]{1,4}(?::[\da-f]{0,4}){2,7})(?=$|\/(?:32|128)$)/i;

/**
 * Without a step, the log tells whose results a resource took, but not which. Addresses are the results that change
 * while their resource stays. So it is in doubt if it has an address, and a source has only other ones.
 */
export function mayHaveOldAddress({ resultsOf = [], lastDesired }: Owned, liveOf: (urn: string) => Json): boolean {
  const addressesIn = (value: Json) => leavesOf(value).flatMap((leaf) => IP_ADDRESS.exec(leaf)?.[0] ?? []);
  const own = resultsOf.length === 0 ? [] : addressesIn(lastDesired);
  const sources = own.length === 0 ? [] : resultsOf.map((urn) => addressesIn(liveOf(urn)));
  return sources.some((live) => live.length > 0 && !live.some((address) => own.includes(address)));
}
