// A stack is rendered with the outputs of its last apply. The stacks that it needs may have published others since.
import { newestStackRows, publishedBy } from '../../core/log/stack-rows.ts';
import { outputsReadBy } from '../../core/steps/needed-outputs.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { memberAt } from '../../core/value-paths.ts';
import { display, displayObject, type Json, jsonEquals, memberOf } from '../../core/values/value.ts';
import { prepareAll } from '../../plan/decide/read-without-planning.ts';
import type { DriftRequest } from './request.ts';
import type { DriftSubjects } from './resources-to-check.ts';
import { outputUrn, type Staleness } from './stale-outputs.ts';

/** An output of the stack `needed` that `stack` was applied with, and that has another value now, or none. */
interface OutdatedNeed {
  readonly stack: string;
  readonly needed: string;
  readonly name: string;
  /** False if the output is gone, or takes no step's result. Then a playbook was edited, and an edit is no drift. */
  readonly isResult: boolean;
}

/**
 * Finds what was applied with an output of another stack that has changed since. Without a stack's playbook, such
 * outputs are only counted.
 */
export async function checkNeeds(request: DriftRequest, subjects: DriftSubjects): Promise<readonly Staleness[]> {
  const { playbook } = request;
  const all = outdatedNeeds(request, subjects);
  if (playbook === null || all.length === 0) return all.map(unreadNeed);
  const isLoaded = ({ stack }: OutdatedNeed) => playbook.dependants?.some((one) => one.stack === stack) === true;
  const reads = outputsReadBy(playbook);
  const isRead = ({ needed, name }: OutdatedNeed) =>
    reads.some((read) => read.stack === needed && (read.name ?? name) === name);
  const changes = await changesBy(all.filter(isLoaded).filter(isRead), request, playbook, subjects);
  const isOfLogAlone = (need: OutdatedNeed) =>
    !isLoaded(need) && !subjects.selected.some((one) => one.stack === need.stack && one.declaredBy);
  return [...changes, ...all.filter(isOfLogAlone).map(unreadNeed)];
}

function unreadNeed({ stack, needed, name }: OutdatedNeed): Staleness {
  return { unread: `stack ${stack}'s use of ${needed}'s output ${name}` };
}

/** Renders the playbook again with the published outputs, and finds what they change. */
async function changesBy(
  outdated: readonly OutdatedNeed[],
  request: DriftRequest,
  playbook: Playbook,
  subjects: DriftSubjects,
): Promise<readonly Staleness[]> {
  const first = outdated.find(({ isResult }) => isResult);
  const newest = first && (await request.withPublishedNeeds?.());
  if (!first || !newest) return outdated.map(unreadNeed);

  const [before, after] = [stepValues(request, playbook), stepValues({ ...request, ...newest }, newest.playbook)];
  const outputs = outdated.map(({ needed, name }) => `${name} of the stack ${needed}`).join(', or ');
  const cause = `the output ${outputs}, which has changed since.`;
  const owned = new Map(
    subjects.selected.filter((one) => one.owned !== null).map((one) => [one.declaredBy?.address, one]),
  );
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
    (address) => !jsonEquals(before.get(address) ?? null, after.get(address) ?? null),
  );
  const ofResources = changed.flatMap((address): readonly Staleness[] => {
    const subject = owned.get(address);
    if (subject === undefined) return [];
    const { urn, stack, desired } = subject;
    const [was, wanted] = [before.get(address), after.get(address)];
    if (wanted === undefined) return [{ urn, stack, path: 'step', why: `Its step depends on ${cause}` }];
    return Object.keys({ ...was, ...wanted }).flatMap((path): readonly Staleness[] => {
      const found = appliedSides(memberOf(desired, path), memberOf(was, path), memberOf(wanted, path));
      if (found.includes('earlier')) return [{ urn, stack, path, why: `${path} was applied with ${cause}` }];
      return found.includes('neither') ? [{ unread: `${address}'s ${path}` }] : [];
    });
  });
  const changesMore =
    changed.some((address) => !owned.has(address)) || !jsonEquals(published(playbook), published(newest.playbook));
  if (!changesMore || subjects.selected.length < subjects.total) return ofResources;
  const why = `The stack was applied with ${cause}`;
  return [...ofResources, { urn: outputUrn(first.needed, first.name), stack: first.stack, path: first.name, why }];
}

/**
 * For each part in which the two renderings differ, the one that was applied. A targeted apply may have written the
 * newest already, and after an edit of the playbook it may be neither.
 */
function appliedSides(applied?: Json, earlier?: Json, newest?: Json): readonly ('earlier' | 'newest' | 'neither')[] {
  if (jsonEquals(earlier, newest)) return [];
  if (jsonEquals(applied, earlier)) return ['earlier'];
  if (jsonEquals(applied, newest)) return ['newest'];
  if (typeof earlier !== 'object' || typeof newest !== 'object') return ['neither'];
  return Object.keys({ ...earlier, ...newest }).flatMap((key) =>
    appliedSides(memberAt(applied, [key]), memberAt(earlier, [key]), memberAt(newest, [key])),
  );
}

function outdatedNeeds({ state: { stackRows } }: DriftRequest, { selected }: DriftSubjects): readonly OutdatedNeed[] {
  const stacks = new Set(selected.flatMap(({ owned, stack }) => (owned === null ? [] : stack)));
  return newestStackRows(stackRows).flatMap((row) => {
    if (row.type !== 'stack.needs' || !stacks.has(row.stack)) return [];
    const { stack, needed } = row;
    const { outputs, resources, from_reads = [] } = publishedBy(stackRows, needed) ?? {};
    return Object.entries(row.outputs).flatMap(([name, applied]) => {
      const value = memberOf(outputs, name);
      const isResult = value !== undefined && ((resources?.[name] ?? []).length > 0 || from_reads.includes(name));
      return jsonEquals(applied, value) ? [] : { stack, needed, name, isResult };
    });
  });
}

/** The values of each step, by its address. */
function stepValues(request: DriftRequest, playbook: Playbook) {
  const { steps } = prepareAll(request, playbook);
  return new Map([...steps].map(([address, { declaration }]) => [address, displayObject(declaration.desired)]));
}

/** The outputs that the stack itself passes on to others. */
function published({ publishers = [] }: Playbook) {
  return publishers.flatMap(({ outputs }) => outputs.map(({ value }) => display(value)));
}
