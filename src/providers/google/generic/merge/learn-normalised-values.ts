import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { Spelling } from '../../../../core/log/facts.ts';
import { isAtOrBelow } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, jsonEquals } from '../../../../core/values/value.ts';
import { contradictsDefault } from '../model/defaults.ts';
import type { MergeHistory } from './comparison.ts';
import { type Changed, type MergeNote, ofKind } from './field-node.ts';

/** Learns Google's normalised values and defaults from the responses after one successful write. */
export class SpellingLearner {
  mergeHistory: MergeHistory;
  readonly warnings: Diagnostic[] = [];
  /** The paths of the strings that the write changed. If any other string changes, somebody else has changed it. */
  #written: readonly string[] = [];
  #oldValues: readonly Json[] = [];
  #before: readonly MergeNote[] = [];

  constructor(mergeHistory: MergeHistory) {
    this.mergeHistory = mergeHistory;
  }

  created(fields: JsonObject): void {
    this.#written = Object.keys(fields);
    this.mergeHistory = { ...this.mergeHistory, isWritten: true, createdWith: this.#written };
  }

  /** An earlier run's operation has ended. It may have carried only some of the planned changes. */
  resumed(planned: readonly MergeNote[]): void {
    this.#written = writtenPaths(planned);
    this.#oldValues = ofKind(planned, 'changed').map(({ before }) => before);
  }

  /** `before` has the findings of the merge that the update was built from. */
  updated(before: readonly MergeNote[]): void {
    this.#written = writtenPaths(before);
    this.#oldValues = ofKind(before, 'changed').flatMap((change) => oldValuesOf(change, this.mergeHistory));
    this.#before = [...this.#before, ...before];
    this.mergeHistory = { ...this.mergeHistory, isWritten: true, createdWith: undefined };
  }

  /** Returns whether `mergeHistory` has changed, so that the response has to be merged again. */
  learnFrom(answer: readonly MergeNote[]): boolean {
    const spellings = learnSpellings(answer, this.#written, this.#oldValues);
    const defaults = [
      ...refilled(this.#before, answer).filter(({ isUnchanged }) => !isUnchanged),
      ...turnedOn(this.#before, answer),
    ];
    const { learned = [] } = this.mergeHistory;
    this.mergeHistory = { ...this.mergeHistory, learned: [...learned, ...spellings] };
    this.#letGo(defaults);
    this.warnings.push(...spellings.map(learnedWarning));
    return spellings.length + defaults.length > 0;
  }

  /**
   * Takes each cleared field that still has its old value for one whose default that value is, unless another default
   * is known. A read that lags behind the write looks the same, so call this only after the last read. Returns whether
   * `mergeHistory` has changed.
   */
  acceptUnchanged(answer: readonly MergeNote[]): boolean {
    const dropped = new Set(ofKind(this.#before, 'dropped').map(({ path }) => path));
    const defaults = refilled(this.#before, answer).filter(
      ({ path, field, still }) =>
        dropped.has(path) && !isShared(field) && !contradictsDefault(still.before, still.node.field),
    );
    this.#letGo(defaults);
    this.warnings.push(...defaults.map(({ path }) => defaultWarning(path)));
    return defaults.length > 0;
  }

  #letGo(fields: readonly { readonly path: string }[]): void {
    const { defaulted = [] } = this.mergeHistory;
    this.mergeHistory = { ...this.mergeHistory, defaulted: [...defaulted, ...fields.map(({ path }) => path)] };
  }
}

/**
 * The normalised values that a killed run would have learned. Somebody may have edited the resource since, so the two
 * strings may differ only in case, white space, and a final dot or slash.
 */
export function spellingsOfUnanswered(
  findings: readonly MergeNote[],
  mergeHistory: MergeHistory,
  intended: Json,
): Spelling[] {
  const plain = (text: string) => text.toLowerCase().replace(/\s|[./]$/g, '');
  const oldValues = ofKind(findings, 'changed').flatMap((change) => oldValuesOf(change, mergeHistory));
  return learnSpellings(findings, writtenPaths(findings), oldValues).filter(
    ({ sent, answered }) => plain(sent) === plain(answered) && JSON.stringify(intended).includes(JSON.stringify(sent)),
  );
}

/** A string with a learned normalised value counts too, because Google may normalise it differently at each write. */
function writtenPaths(findings: readonly MergeNote[]): string[] {
  return [
    ...ofKind(findings, 'changed').map(({ node }) => node.field.path),
    ...ofKind(findings, 'spelled').map(({ spelling }) => spelling.path),
  ];
}

/** After a write without a response, the live value may be the new text already. The log then has the old one. */
function oldValuesOf({ before, after, node: { applied } }: Changed, { unanswered, history }: MergeHistory): Json[] {
  if (unanswered === 'create') return [];
  const isEdited = applied !== undefined && !jsonEquals(applied, after);
  if (unanswered === undefined || !isEdited) return [before];
  return [applied, ...(history?.memory?.spellings ?? []).map(({ answered }) => answered)];
}

/**
 * The strings that Google returns in place of the sent ones. A string that still has its old value was not normalised.
 */
function learnSpellings(now: readonly MergeNote[], written: readonly string[], oldValues: readonly Json[]): Spelling[] {
  const oldTexts = JSON.stringify(oldValues);
  return ofKind(now, 'respelled')
    .map(({ spelling }) => spelling)
    .filter(
      ({ path, answered }) =>
        written.some((outer) => isAtOrBelow(path, outer)) && !oldTexts.includes(JSON.stringify(answered)),
    );
}

/** The cleared fields that have a value again. `isUnchanged`: it is the value that they had. */
function refilled(before: readonly MergeNote[], now: readonly MergeNote[]) {
  const implied = (findings: readonly MergeNote[]) => ofKind(findings, 'changed').filter(({ isImplied }) => isImplied);
  return implied(before).flatMap((then) => {
    const { path, field } = then.node;
    const still = implied(now).find(({ node }) => isAtOrBelow(node.path, path));
    return still === undefined ? [] : [{ path, field, still, isUnchanged: jsonEquals(still.before, then.before) }];
  });
}

/**
 * A `false` that has left the step needs no clearing. But the write of a field in the same object may turn it on, as
 * the model Spot does with `preemptible`.
 */
function turnedOn(before: readonly MergeNote[], now: readonly MergeNote[]) {
  const holderOf = ({ keys }: Changed['node']) => keys.slice(0, -1).join('.');
  const written = ofKind(before, 'changed').map(({ node }) => node);
  const dropped = new Set(ofKind(now, 'dropped').map(({ path }) => path));
  return ofKind(now, 'changed')
    .flatMap(({ node }) => (node.applied === false && dropped.has(node.path) ? node : []))
    .filter((node) => node.keys.length > 1 && written.some((other) => holderOf(other) === holderOf(node)))
    .filter(({ path }) => !written.some((other) => other.path === path));
}

/** The elements of a shared list are entries such as grants, and never a default. */
function isShared({ rules, path }: Changed['node']['field']): boolean {
  return rules.lists.shared?.[path] !== undefined;
}

function learnedWarning({ path, sent, answered }: Spelling): Diagnostic {
  const detail = `${path}: Google returns ${JSON.stringify(answered)} for ${JSON.stringify(sent)}. From now on the two count as equal.`;
  return diagnostic('SPELLING_LEARNED', detail, { hint: 'Check that they mean the same.' });
}

function defaultWarning(path: string): Diagnostic {
  const detail = `${path} was cleared, but Google still returns the same value. That value stays, and infra no longer manages the field.`;
  return diagnostic('VALUE_NOT_KEPT', detail, { severity: 'warning', hint: 'To change it, declare another value.' });
}
