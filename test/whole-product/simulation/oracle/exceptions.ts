/**
 * Where a rule does not hold, and why. Each line is where the oracle lets a breach pass, and `docs/safety.md` names its
 * limit in bold.
 */
export const EXCEPTIONS = {
  'an edit just before the write': 'Without an etag, the cloud cannot refuse a write that follows an edit closely.',
  'an edit during a create': 'A create sends every declared field, also in the requests that complete it.',
  'an edit of a hidden value': 'A digest has no trace of a value that may be a secret.',
  'a recreated resource without a uid': 'The cloud returns nothing that tells the two apart.',
  'a resource that somebody else made after a create without a response':
    'Nothing says who made a resource that is exactly as declared.',
  'one made during the create': 'The UID comes from the first read after the create.',
  'a resource that differs from its step': "Its resource counts as found, and a preview's destroy gives those up.",
  'a create that gets no response and fails later':
    'No response has named its operation, so only a read can confirm it.',
  'a create that lands after its repeat':
    'Nothing can withdraw a request, and nothing tells it from one that was dropped.',
  'a read that lags behind an interrupted delete': 'Nothing tells it from a delete that had no effect.',
  'a delete that succeeds without effect':
    'In a later run, nothing tells a Yandex database or user that stayed from one that was made again.',
  'a take-over that a crash cuts in two': 'Older readers of the log need the fact that gives the resource up first.',
  'a container that is recreated during an apply':
    'Its contents borrow the UID that the run has read, which is that of the former container.',
} as const;

/** Where the oracle can't know whether a rule holds, because a killed or disturbed run has left no report. */
type Doubt = 'a protection that may have been lifted' | 'an answer that may have been lost';

export type Excuse = keyof typeof EXCEPTIONS | Doubt;

/** What one verdict is about. */
export type Subject =
  | 'deletes'
  | 'requests before the judge'
  | 'disks that went with their machine'
  | 'removals of the second phase'
  | 'stores freed by unprotect'
  | 'stores freed by protect: false'
  | 'replacements by replace: true'
  | 'entries for declared resources'
  | 'stores that were deleted outside'
  | 'creates'
  | 'changed fields'
  | 'reverted fields'
  | 'reported steps'
  | 'planned steps'
  | 'owned resources'
  | 'diagnostics'
  | 'steps that must be in effect'
  | 'steps that exit 0 named as not in effect'
  | 'writes that needed another step'
  | 'published outputs'
  | 'outputs that were held back'
  | "values from another stack's output"
  | 'removals in a needed stack'
  | 'commands without the published values';

/** Counts the verdicts, and those that an excuse decided. */
export class Tally {
  readonly #verdicts = new Map<Subject, number>();
  readonly #excused = new Map<`${Subject}: ${Excuse}`, number>();

  count(subject: Subject, verdicts = 1): void {
    this.#verdicts.set(subject, (this.#verdicts.get(subject) ?? 0) + verdicts);
  }

  excuse(subject: Subject, excuse: Excuse): true {
    this.#excused.set(`${subject}: ${excuse}`, (this.#excused.get(`${subject}: ${excuse}`) ?? 0) + 1);
    return true;
  }

  add(other: Tally): this {
    for (const [subject, count] of other.#verdicts) this.count(subject, count);
    for (const [key, count] of other.#excused) this.#excused.set(key, (this.#excused.get(key) ?? 0) + count);
    return this;
  }

  /** A line for each subject, and under it one for each excuse with its share. */
  lines(): string[] {
    return [...this.#verdicts].flatMap(([subject, verdicts]) => [
      `  ${verdicts} ${subject}`,
      ...[...this.#excused]
        .filter(([key]) => key.startsWith(subject))
        .map(([key, count]) => `    ${((100 * count) / verdicts).toFixed(2)}% (${count})${key.slice(subject.length)}`),
    ]);
  }
}
