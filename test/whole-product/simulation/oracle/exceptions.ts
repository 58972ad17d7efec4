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
  'a create that lands after five minutes': 'A run has taken it for dropped by then, and has closed its intent.',
  'a read that lags behind an interrupted delete': 'Nothing tells it from a delete that had no effect.',
  'a delete that succeeds without effect':
    'In a later run, nothing tells a Yandex database or user that stayed from one that was made again.',
  'a take-over that a crash cuts in two': 'Older readers of the log need the fact that gives the resource up first.',
  'a container that is recreated during an apply':
    'Its contents borrow the UID that the run has read, which is that of the former container.',
  'a write that lands after its command': 'Nothing can withdraw a request, though the world of its plan is gone.',
  'a claim just before the write': "A claim that is made while a request is on its way can't stop that request.",
  'a user that the log lacks': 'A plan can name only the users that a stack owns.',
  "a command for another stack's playbooks":
    "A run does not read them, so it can't know that they must be planned one at a time.",
  'a command that needs an unpublished output': 'The command is right once the needed stack has been applied.',
} as const;

/** Where the oracle can't know whether a rule holds, and why. */
const DOUBTS = {
  'a protection that may have been lifted': 'A killed or disturbed run may have recorded its `protect: false`.',
  'an answer that may have been lost': 'The command, or an earlier write of that resource, got no response.',
  'a run that others disturbed': 'The world at its end may be the work of a person, a colleague or a late request.',
  'an unknown last apply': 'No undisturbed report says which values of the playbook the log has.',
  'a value that may have been accepted': 'The oracle keeps only the last of several adoptions.',
  'a baseline that may be older': 'An apply keeps the baseline of a field that it does not declare.',
  'an open intent': 'A review settles it in memory, so it knows values that the log and `drift` lack.',
  'a resource that stacks share':
    "Another stack may have changed it or sent the same edit, and its `protect` may outrank this one's.",
  'a write of an earlier run': 'A step that resumes an operation reports a change that it has not sent.',
  'a step that changes with time':
    "A lagging read blocks it for a moment, and a killed run's operation ends by itself.",
  'one of several under a name': 'The oracle knows the keys of an account, or the versions of a secret, by one label.',
  'a key or version that rotates':
    "Its step makes a second one under the same label, and retires the old one after that step's own users.",
  'a step that drift lists under another name':
    'The oracle pairs the two reports by URN, of which a resource may have several.',
  'a list between two writes': 'An update in several requests passes through lists that nobody declared.',
  'the contents of a deleted container':
    'Google keeps and returns its grants and tags, which the oracle counts as gone.',
  'a value of a resource that the run never saw': 'The oracle has no live value to compare it with.',
} as const;

export type Excuse = keyof typeof EXCEPTIONS | keyof typeof DOUBTS;

/** What one verdict is about. */
export type Subject =
  | 'deletes'
  | 'requests before the judge'
  | 'disks that went with their machine'
  | 'removals of the second phase'
  | 'stores freed by unprotect'
  | 'stores freed by protect: false'
  | 'replacements by replace: true'
  | 'replacements by replace_on'
  | 'fields that drift must show'
  | 'fields that changed after an adoption'
  | 'deletions that drift must show'
  | 'adopted steps'
  | 'values that an adoption must leave'
  | 'plans that undo an accepted value'
  | 'checks after a run'
  | 'steps of a bystander'
  | 'planned reverts'
  | 'late changes'
  | 'printed commands'
  | 'entries for declared resources'
  | 'stores that were deleted outside'
  | 'creates'
  | 'changed fields'
  | 'reverted fields'
  | 'edits that the cloud lacks'
  | 'open edits'
  | 'open edits that the team ended'
  | 'open edits that drift must name'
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
  | 'commands without the published values'
  | 'resources that left a playbook'
  | 'fields that left a step'
  | 'plans of a mix-up'
  | 'mix-ups that were refused'
  | 'applies of a mix-up'
  | 'refused removals that the team confirmed';

/** Counts the verdicts, and those that an excuse decided. */
export class Tally {
  readonly #verdicts = new Map<Subject, number>();
  readonly #excused = new Map<`${Subject}: ${Excuse}`, number>();

  count(subject: Subject, verdicts = 1): void {
    this.#verdicts.set(subject, (this.#verdicts.get(subject) ?? 0) + verdicts);
  }

  excuse(subject: Subject, excuse: Excuse): true {
    if (!this.#verdicts.has(subject)) this.count(subject);
    this.#excused.set(`${subject}: ${excuse}`, (this.#excused.get(`${subject}: ${excuse}`) ?? 0) + 1);
    return true;
  }

  /** For a check that needs a run with nobody else at work. */
  canJudge(wasAlone: boolean): boolean {
    this.count('checks after a run');
    return wasAlone || !this.excuse('checks after a run', 'a run that others disturbed');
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
