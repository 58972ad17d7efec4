import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Spelling } from '../../../core/facts.ts';
import { type JsonObject, jsonEquals } from '../../../core/value.ts';
import type { Past } from './comparison.ts';
import { type Changed, type Finding, ofKind } from './merge/place.ts';

/** Learns Google's spellings and defaults from its answers after one successful write. */
export class Lessons {
  past: Past;
  readonly warnings: Diagnostic[] = [];
  #sent: JsonObject = {};
  #before: readonly Finding[] = [];

  constructor(past: Past) {
    this.past = past;
  }

  /** `before`: the findings of the merge that the write came from. */
  wrote(sent: JsonObject, before: readonly Finding[]): void {
    this.#sent = sent;
    this.#before = [...this.#before, ...before];
    this.past = { ...this.past, isWritten: true };
  }

  /** Returns whether `past` has changed, so that the answer has to be merged again. */
  learnFrom(answer: readonly Finding[]): boolean {
    const spellings = learnSpellings(this.#before, answer, this.#sent);
    const defaults = findDefaults(this.#before, answer);
    const { learned = [], defaulted = [] } = this.past;
    this.past = {
      ...this.past,
      learned: [...learned, ...spellings],
      defaulted: [...defaulted, ...defaults.map(({ path }) => path)],
    };
    const unchanged = defaults.filter(({ isUnchanged }) => isUnchanged);
    this.warnings.push(...spellings.map(learnedWarning), ...unchanged.map(({ path }) => defaultWarning(path)));
    return spellings.length + defaults.length > 0;
  }
}

/** The texts that Google answers in place of the sent ones. An old value that is still there is no spelling. */
function learnSpellings(before: readonly Finding[], now: readonly Finding[], sent: JsonObject): Spelling[] {
  const oldValues = JSON.stringify(ofKind(before, 'changed').map((change) => change.before));
  return ofKind(now, 'respelled')
    .map(({ spelling }) => spelling)
    .filter(({ path, answered }) => path.replace(/\..*/, '') in sent && !oldValues.includes(JSON.stringify(answered)));
}

/** The cleared fields to which Google has given its default. `isUnchanged`: the default is the value that it had. */
function findDefaults(before: readonly Finding[], now: readonly Finding[]) {
  const implied = (findings: readonly Finding[]) => ofKind(findings, 'changed').filter(({ isImplied }) => isImplied);
  return implied(before).flatMap((then) => {
    const { path } = then.place;
    const still = implied(now).find(({ place }) => place.path === path || place.path.startsWith(`${path}.`));
    const isUnchanged = jsonEquals(still?.before, then.before);
    return still === undefined || (isUnchanged && !mayBeDefault(then)) ? [] : [{ path, isUnchanged }];
  });
}

/** Texts, lists and maps are empty by default, so one that stays was not cleared. */
function mayBeDefault({ place }: Changed): boolean {
  return !['text', 'list', 'map', 'any'].includes(place.field.type);
}

function learnedWarning({ path, sent, answered }: Spelling): Diagnostic {
  const detail = `${path}: Google answers ${JSON.stringify(answered)} for ${JSON.stringify(sent)}. From now on the two count as equal.`;
  return diagnostic('SPELLING_LEARNED', detail, { hint: 'Check that they mean the same.' });
}

function defaultWarning(path: string): Diagnostic {
  const detail = `${path} was cleared, and Google still answers the same value, probably its default. infra no longer manages the field.`;
  return diagnostic('VALUE_NOT_KEPT', detail, { severity: 'warning' });
}
